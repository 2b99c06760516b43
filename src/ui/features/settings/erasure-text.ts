/** What deleting a nara means, which depends on what its server stores. */

import type { ShownName } from "../../../shared/display-name.ts";
import type { NaraClient } from "../../connection/nara-client.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";

export function erasureScope({ offers, lacks }: NaraClient) {
  if (offers("erasure")) return "everywhere";
  if (!lacks("erasure")) return "unknownScope";
  return lacks("mailboxes") ? "onlyHere" : "untilRestart";
}

export function useErasureText(): (name: ShownName) => string {
  const { client } = usePage();
  const { erase: texts } = useViewTexts("devices");
  return (name) =>
    `${texts[erasureScope(client)](name)} ${client.lacks("mailboxes") ? texts.othersHere : texts.others}`;
}
