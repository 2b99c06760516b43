/** An event that supports a belief or a milestone. */

import { type ParentProps, Show } from "solid-js";
import type { EventActivity } from "../../../../app/activity/activity.ts";
import { EventSentence } from "../../../components/nara-name.tsx";
import { Time } from "../../../components/time.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";

export interface OpensEvents {
  /** Shows the event with this id in the log. */
  readonly onOpenEvent: (id: string) => void;
}

/** @param props.children content to show before the event's time. */
export const EvidenceRow = (
  props: ParentProps<OpensEvents & { readonly entry: EventActivity }>,
) => {
  const texts = useNetworkTexts("life");
  const { now, catalogue, names } = useDisplay();
  return (
    <p class="life-evidence">
      <button type="button" class="link" onClick={() => props.onOpenEvent(props.entry.id)}>
        {/* The text may name the author, which only a signature proves. */}
        <Show when={!props.entry.isHearsay} fallback={texts.unsigned}>
          <EventSentence facts={props.entry} />
        </Show>
      </button>
      <small>
        {props.children}
        <Show when={!props.entry.isHearsay && props.entry.observer}>
          {(observer) => (
            <>{texts.reportedBy(<bdi translate="no">{names.shownName(observer())}</bdi>)} · </>
          )}
        </Show>
        <Time atMs={props.entry.atMs}>{catalogue.common.timeAgo(now(), props.entry.atMs)}</Time>
      </small>
    </p>
  );
};
