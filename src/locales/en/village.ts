/** The part of the catalogue that the iframe of a website village loads. */

export { common } from "./common.ts";
export { linkErrors } from "./devices.ts";
export { embed, village } from "./embed.ts";
export { errors } from "./errors.ts";
export { games, interactionResults } from "./friends.ts";
export { auraNames as aura, notices } from "./home.ts";
export { jokes, scene, touch } from "./scene.ts";
export { unreadable } from "./settings.ts";
export { broken, client } from "./startup.ts";
