/**
 * Runs `vite build` if any source file is newer than the last build. Used by `npm start` and the
 * tests.
 */
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

const listPaths = (/** @type {string} */ folder) => [
  // Include the folder itself, because its mtime reveals that a file was deleted.
  folder,
  ...readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name)),
];
const mtimeMsOf = (/** @type {string} */ path) =>
  statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

const sources = [
  "index.html",
  "village.html",
  "vite.config.ts",
  "vite.lab.config.ts",
  "LICENSE",
  "NOTICE.md",
  "docs/reference/privacy.md",
  "package.json",
  "package-lock.json",
  ...["src", "scripts", "public"].flatMap(listPaths),
];
// A build writes the page first and the server last, so an older server file indicates an
// interrupted build.
const [pageAtMs = 0, serverAtMs = 0] = ["dist/page/index.html", "dist/server/main.js"].map(
  mtimeMsOf,
);
const isCurrent = serverAtMs >= pageAtMs && sources.every((path) => mtimeMsOf(path) < pageAtMs);
// Hosting platforms remove devDependencies after the build. Without Vite, the existing build must
// be used.
const isPrebuilt = serverAtMs > 0 && !existsSync("node_modules/vite");

if (!isCurrent && !isPrebuilt) {
  await import("./require-dev-dependencies.mjs");
  console.log("Building the page and the server …");
  const { createBuilder } = await import("vite");
  await (await createBuilder({ logLevel: "error" })).buildApp();
}
