/** Finds Chromium for tests and benchmarks, and installs it for the current user if there is none. */
import { execSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { chromium } from "@playwright/test";
import {
  debianChromiumPath,
  debianShellPath,
  installDebianChromium,
  isDebian,
} from "./debian-chromium.ts";

const names = ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];

const applications = [
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];

/**
 * Returns the path of Chromium: the environment variable `CHROMIUM`, an installed browser, or one
 * in the user's cache. Installs Chromium if none is found, which needs no root privileges.
 *
 * @throws if the installation fails. The message explains what to do.
 */
export function ensureChromium(): string {
  const found = process.env.CHROMIUM || findChromium();
  if (found) return found;
  try {
    return installChromium();
  } catch (cause) {
    throw new Error(
      "Could not install Chromium. Install Chromium or Chrome, set CHROMIUM to its " +
        'path, or run "npx playwright install --with-deps chromium", which may need root privileges.',
      { cause },
    );
  }
}

/**
 * Returns the path of the headless shell that accompanies `ensureChromium()`, or else of Chromium
 * itself. The shell needs a fifth less CPU time, but installs no apps, and never denies storage.
 */
export function ensureHeadlessShell(): string {
  const full = ensureChromium();
  return full === debianChromiumPath && existsSync(debianShellPath) ? debianShellPath : full;
}

function findChromium(): string | undefined {
  const folders = (process.env.PATH ?? "").split(delimiter).filter((folder) => folder !== "");
  const onPath = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  return [...onPath, ...applications, debianChromiumPath, chromium.executablePath()].find(
    existsSync,
  );
}

/** Prefers Debian's packages, because Playwright's download does not include shared libraries. */
function installChromium(): string {
  if (isDebian()) {
    installDebianChromium();
    return debianChromiumPath;
  }
  // The download needs the real internet.
  const env = { ...process.env, NODE_OPTIONS: "" };
  execSync("npx playwright install --no-shell chromium", { stdio: "inherit", env });
  return chromium.executablePath();
}
