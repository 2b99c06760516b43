import { execFileSync } from "node:child_process";

/**
 * Builds the page and the server if they are out of date. The tests run against that build, as `npm
 * start` does.
 */
export default function buildIfNeeded(): void {
  execFileSync(process.execPath, ["scripts/build-if-needed.mjs"], { stdio: "inherit" });
}
