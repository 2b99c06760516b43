/** The CommonJS packages that options are read with. They are apart from commonjs.ts, which is slow to load. */
import { createRequire } from "node:module";

const require = createRequire(import.meta.url);

export const ipaddr: typeof import("ipaddr.js") = require("ipaddr.js");

/** Loads the JSON parser that reports positions, which only a configuration file needs. */
export const requireJsonParser = (): typeof import("jsonc-parser") => require("jsonc-parser");
