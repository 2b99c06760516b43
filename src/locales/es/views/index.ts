/** The texts that only the views beyond Home need, which are loaded with them. */
export { embed, village } from "../embed.ts";
export * from "./connection.ts";
export * from "./devices.ts";
export * from "./neighbours.ts";
export * from "./post.ts";
export * from "./settings.ts";
export * from "./village.ts";
