/** Builds unless dist matches the sources. Used by `npm install`, `npm start` and the tests. */
import { existsSync, readFileSync } from "node:fs";
import { computeStamp, stampPath } from "./build-stamp.mjs";

const isBuilt = [stampPath, "dist/library", "dist/page", "dist/server"].every(existsSync);
// Hosting platforms remove devDependencies after the build. Without Vite, the existing build must
// be used.
const canBuild = existsSync("node_modules/vite");

if (!isBuilt || (canBuild && readFileSync(stampPath, "utf8") !== computeStamp()))
  await import("./build.mjs");
