/** The online status of a neighbour as an icon and a word. Each status has its own shape. */

import { useTexts } from "../../base/page-context.ts";
import type { ShownOnline } from "../../components/shown-online.ts";

export const OnlineStatus = (props: { readonly online: ShownOnline }) => {
  const texts = useTexts("common");
  return (
    <span class="online-status" data-online={props.online}>
      <svg viewBox="0 0 12 12" aria-hidden="true">
        <circle cx="6" cy="6" r="4.200" />
      </svg>
      {texts.online[props.online]}
    </span>
  );
};
