/** The part of the catalogue that the iframe of a website village loads. */
import { linkErrors } from "./devices.ts";

export { common } from "./common.ts";
export { embed, village } from "./embed.ts";
export { errors } from "./errors.ts";
export { auraNames as aura, notices } from "./home.ts";
export { games, interactionResults } from "./neighbours.ts";
export { jokes, scene, touch } from "./scene.ts";
export { unreadable } from "./settings.ts";
export { broken, client } from "./startup.ts";

export const devices = { errors: linkErrors };
