/** Finds Chromium for tests and benchmarks, and installs it if there is none. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { chromium } from "@playwright/test";

const names = ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];

const applications = [
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];

/**
 * Returns the path of Chromium: the environment variable `CHROMIUM`, an installed browser, or
 * Playwright's own. Installs Chromium if none is found.
 *
 * @throws if the installation fails. The message explains what to do.
 */
export function ensureChromium(): string {
  const found = process.env.CHROMIUM || findChromium();
  if (found) return found;
  const command = isDebianRoot()
    ? "apt-get update -qq && apt-get install -qq --no-install-recommends chromium"
    : "npx playwright install chromium";
  console.log(`No Chromium found. Installing it with: ${command}`);
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  spawnSync(command, { shell: true, env, stdio: ["ignore", "ignore", "inherit"] });
  const installed = findChromium();
  if (installed !== undefined) return installed;
  throw new Error(
    `"${command}" did not install Chromium. Install Chromium or Chrome, or set CHROMIUM to its path.`,
  );
}

function findChromium(): string | undefined {
  const folders = (process.env.PATH ?? "").split(delimiter).filter((folder) => folder !== "");
  const onPath = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  return [...onPath, ...applications, chromium.executablePath()].find(existsSync);
}

const isDebianRoot = (): boolean =>
  process.getuid?.() === 0 &&
  existsSync("/etc/os-release") &&
  /^ID=debian$/m.test(readFileSync("/etc/os-release", "utf8"));
