import "#build";

export * from "../dist/server/library.js";
