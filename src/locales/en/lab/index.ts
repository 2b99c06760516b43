/** The texts of the lab. */
export * from "./experiments.ts";
export * from "./page.ts";
export * from "./panels.ts";
