import type { NeighbourView } from "../../nara/view/view.ts";

/** Whether a person may control this neighbour. Guides are residents of the server. */
export const mayBeControlledByPerson = (
  neighbours: readonly NeighbourView[],
  name: string,
): boolean => neighbours.some((one) => one.name === name && !one.isGuide);
