import { execFileSync } from "node:child_process";

/** The tests use the built page and server, like `npm start`. */
export default function buildIfNeeded(): void {
  execFileSync(process.execPath, ["scripts/build-if-needed.mjs"], { stdio: "inherit" });
}
