/** A village of the server has a number. That of a website has the name from its URL. */
import { limits } from "../base/limits.ts";
export type VillageId = number | string;

/** Names a village in the log, the store and the bus. */
export const labelOf = (village: VillageId): string =>
  typeof village === "number" ? `village ${village}` : `website ${village}`;

export const limitsOf = (village: VillageId) =>
  typeof village === "number" ? limits.village : limits.website;
