import type { Catalogue } from "../../../locales/catalogue.ts";
import type { NaraView } from "../../../nara/view/view-parts.ts";
import { isCutOff } from "../../components/shown-online.ts";

/** "3 of 4 online", or "3 of 4 were online" while the nara is cut off. */
export const neighbourCounts = (
  texts: Catalogue["neighbours"],
  view: Pick<NaraView, "neighbours" | "plaza" | "mesh">,
): string => {
  const { neighbours } = view;
  if (neighbours.length === 0) return texts.none;
  const online = neighbours.filter(({ online }) => online === "ONLINE").length;
  return (isCutOff(view) ? texts.wereOnline : texts.areOnline)(online, neighbours.length);
};
