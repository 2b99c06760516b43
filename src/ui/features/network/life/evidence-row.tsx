/** An event that supports a belief or a milestone. */
import { type ParentProps, Show } from "solid-js";
import type { TimelineEntry } from "../../../../app/view/view.ts";
import { NamesIn } from "../../../components/nara-name.tsx";
import { Time } from "../../../components/time.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";

export interface OpensEvents {
  /** Shows the event with this id in the log. */
  readonly onOpenEvent: (id: string) => void;
}

/** @param props.children content to show before the event's time. */
export const EvidenceRow = (
  props: ParentProps<OpensEvents & { readonly entry: TimelineEntry }>,
) => {
  const texts = useNetworkTexts("life");
  const { now, catalogue, names } = useDisplay();
  return (
    <p class="life-evidence">
      <button type="button" class="link" onClick={() => props.onOpenEvent(props.entry.id)}>
        {/* The text may name the author, which only a signature proves. */}
        <Show when={props.entry.signed} fallback={texts.unsigned}>
          <NamesIn text={props.entry.text} among={[props.entry.actor, props.entry.target]} />
        </Show>
      </button>
      <small>
        {props.children}
        <Show when={props.entry.signed && props.entry.kind === "observation" && props.entry.actor}>
          {(observer) => (
            <>{texts.reportedBy(<bdi translate="no">{names.shownName(observer())}</bdi>)} · </>
          )}
        </Show>
        <Time atMs={props.entry.atMs}>{catalogue.common.timeAgo(now(), props.entry.atMs)}</Time>
      </small>
    </p>
  );
};
