import { residentEndpoints } from "../../nara/mesh/endpoints/resident-endpoints.ts";
import { createNara, type Nara, type NaraParts } from "../../nara/nara.ts";

/** Creates a nara that lives in a server. It proposes its first checkpoint early, and can be a guide. */
export const createResidentNara = (
  parts: Omit<NaraParts, "checkpointSchedule" | "extraEndpoints">,
): Nara => createNara({ ...parts, checkpointSchedule: "early", extraEndpoints: residentEndpoints });
