import type { NaraView } from "../../nara/view/view-parts.ts";
import { isCutOff } from "../shown-online.ts";
import type { neighbourTexts } from "../texts/en/neighbours.ts";

/** "3 of 4 online", or "3 of 4 were online" while the nara is cut off. */
export const neighbourCounts = (
  texts: typeof neighbourTexts,
  view: Pick<NaraView, "neighbours" | "plaza" | "mesh">,
): string => {
  const { neighbours } = view;
  if (neighbours.length === 0) return texts.none;
  const online = neighbours.filter(({ online }) => online === "ONLINE").length;
  return (isCutOff(view) ? texts.wereOnline : texts.areOnline)(online, neighbours.length);
};
