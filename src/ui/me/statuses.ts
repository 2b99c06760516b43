/** The status beside the links of the page about my nara. */
import type { PlazaView, StashView } from "../../nara/view/view.ts";
import { isLeftOnPurpose } from "../left-on-purpose.ts";
import type { commonTexts } from "../texts/en/common.ts";
import type { meTexts } from "../texts/en/me.ts";

/** "kept by 3". */
export const noteStatus = (
  texts: typeof meTexts,
  { confidants, wanted }: Pick<StashView, "confidants" | "wanted">,
  isInDanger: boolean,
): string =>
  isInDanger ? texts.noteInDanger : texts.noteKeptBy(Math.min(confidants.length, wanted));

/** The state of the connection to the plaza, in one word. */
export const plazaStatus = ({ plaza: texts }: typeof commonTexts, plaza: PlazaView): string => {
  if (plaza.state === "open") return texts.connected;
  if (plaza.state === "offline" && isLeftOnPurpose(plaza)) return texts.switchedOff;
  return plaza.state === "connecting" && plaza.attempt === 1
    ? texts.connecting
    : texts.reconnecting;
};
