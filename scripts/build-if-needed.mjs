/** Runs `vite build` if a source is newer than the last build. `npm start` and the tests call it. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

const pathsIn = (/** @type {string} */ folder) => [
  // The time of a folder changes when a file is removed.
  folder,
  ...readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name)),
];
const changedAtMs = (/** @type {string} */ path) =>
  statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

const sources = [
  ...["index.html", "village.html", "vite.config.ts", "package.json", "package-lock.json"],
  ...["src", "scripts", "public"].flatMap(pathsIn),
];
// A build writes the first file in its first step, and the second one in its last step.
const [pageAtMs = 0, serverAtMs = 0] = ["dist/page/index.html", "dist/server/main.js"].map(
  changedAtMs,
);
const isCurrent = serverAtMs >= pageAtMs && sources.every((path) => changedAtMs(path) < pageAtMs);
// Platforms build first, and then remove the tools for it.
const isFinal = serverAtMs > 0 && !existsSync("node_modules/vite");

if (!isCurrent && !isFinal) {
  console.log("Building the page and the server …");
  // Tests set another value, with which the page would have no service worker.
  process.env.NODE_ENV = "production";
  const { createBuilder } = await import("vite");
  await (await createBuilder({ logLevel: "error" })).buildApp();
}
