/** The English catalogue. Modules that are loaded on demand are not exported here. */

export * from "./common.ts";
export * from "./devices.ts";
export * from "./errors.ts";
export * from "./events.ts";
export * from "./friends.ts";
export * from "./home.ts";
export * from "./notifications.ts";
export * from "./post.ts";
export * from "./scene.ts";
export * from "./settings.ts";
export * from "./startup.ts";
