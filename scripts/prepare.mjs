/**
 * The `prepare` script, which npm runs for `npm install`, `npm pack` and an install from a Git URL.
 *
 * For a Git URL, npm makes a temporary clone, and runs `npm install` in it. That inner install
 * inherits `--global` (npm 9 to 11). It then installs no development dependencies, and replaces the
 * package's folder with a link to the clone, which npm deletes afterwards. This script corrects both.
 */
import { execFileSync } from "node:child_process";
import { existsSync, realpathSync, rmSync, unlinkSync } from "node:fs";
import { join } from "node:path";

// npm sets the first variable, which is internal, only for the install in its clone.
const { _PACOTE_NO_PREPARE_: isInClone, npm_execpath: npmPath = "" } = process.env;

const npm = (/** @type {string[]} */ ...args) =>
  execFileSync(process.execPath, [npmPath, ...args, "--ignore-scripts"], { encoding: "utf8" });

if (isInClone && !existsSync("node_modules/vite")) {
  const folder = join(npm("root", "--global").trim(), "nara-tab");
  const isLinked = existsSync(folder) && realpathSync(folder) === realpathSync(".");
  // The outer install may still be writing dependencies, which must not end up in the clone.
  if (isLinked) unlinkSync(folder);
  npm("ci", "--include=dev", "--global=false", "--location=project", "--prefix=.");
  await import("./build-if-needed.mjs");
  if (isLinked) {
    rmSync(folder, { recursive: true, force: true });
    npm("install", "--global", "--install-links", ".");
  }
} else await import("./build-if-needed.mjs");
