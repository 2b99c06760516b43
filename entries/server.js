import "#build";

export * from "../dist/server/server.js";
