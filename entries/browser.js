import "#build";

export * from "../dist/library/index.js";
