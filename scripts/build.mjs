/** `npm run build`: builds the page, the server and the library into dist. */
import { rmSync, writeFileSync } from "node:fs";
import "./require-dev-dependencies.mjs";
import { computeStamp, stampPath } from "./build-stamp.mjs";

// Standard output belongs to the caller, such as `npm pack --json`.
console.error("Building the page, the server and the library …");
const stamp = computeStamp();
rmSync(stampPath, { force: true });
const { createBuilder } = await import("vite");
await (await createBuilder({ logLevel: "error" })).buildApp();
await import("./build-library.mjs");
writeFileSync(stampPath, stamp);
