/** The status beside the links of the page about my nara. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { PlazaView, StashView } from "../../../nara/view/view.ts";
import { isLeftOnPurpose } from "../../components/left-on-purpose.ts";

/** "kept by 3". */
export const noteStatus = (
  texts: Catalogue["me"],
  { confidants, wanted }: Pick<StashView, "confidants" | "wanted">,
  isInDanger: boolean,
): string =>
  isInDanger ? texts.noteInDanger : texts.noteKeptBy(Math.min(confidants.length, wanted));

/** The state of the connection to the plaza, in one word. */
export const plazaStatus = ({ plaza: texts }: Catalogue["common"], plaza: PlazaView): string => {
  if (plaza.state === "open") return texts.connected;
  if (plaza.state === "offline" && isLeftOnPurpose(plaza)) return texts.switchedOff;
  return plaza.state === "connecting" && plaza.attempt === 1
    ? texts.connecting
    : texts.reconnecting;
};
