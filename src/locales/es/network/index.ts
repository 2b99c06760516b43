/** The texts of the Network page, which are loaded with it. */
export { mesh, plaza } from "../views/connection.ts";
export * from "./life.ts";
export * from "./log.ts";
export * from "./map.ts";
export * from "./memory.ts";
export * from "./opinions.ts";
export * from "./page.ts";
export * from "./rewind.ts";
