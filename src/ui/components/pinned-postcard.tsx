/** The postcard that a keeper has pinned, as Home and Post show it. */

import type { ParentProps } from "solid-js";
import type { ClosedVillage } from "../../app/base/village-api.ts";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";
import { NaraName } from "./nara-name.tsx";

/** @param props.children the buttons */
export const PinnedPostcard = (
  props: ParentProps<{ readonly card: NonNullable<ClosedVillage["pinned"]> }>,
) => {
  const { now } = usePage();
  const { pinned } = useTexts("villageNews");
  const { timeAgo } = useTexts("common");
  return (
    <section class="notice pinned-postcard" aria-label={pinned}>
      <p class="help">
        <b>{pinned}</b> · <NaraName name={props.card.from.name} /> ·{" "}
        {timeAgo(now(), Math.min(now(), props.card.atMs))}
      </p>
      <p class="pinned-message" dir="auto" translate="no">
        {props.card.message}
      </p>
      {props.children}
    </section>
  );
};
