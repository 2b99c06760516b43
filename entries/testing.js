import "#build";

export * from "../dist/server/testing.js";
