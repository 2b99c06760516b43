/** What naras say with their events. Embedded naras load only these texts. */
export { quips } from "../../nara/web-api/quips.ts";

export const said = { "hey-there": "hey there", chau: "chau" };
