/** A nara's ledger as a bar. What it forgets first is at the open end, from which it falls. */
import { For, Show } from "solid-js";
import type { NaraTruth } from "../../../lab/contract/snapshot.ts";
import { memoryTiers } from "../../../worker/protocol.ts";
import { useNetworkTexts } from "../../features/network/base/network-texts.ts";
import { CategoryDot } from "../../features/network/base/panel.tsx";

const longestKeptFirst = memoryTiers.toReversed();

export const MemoryBar = (props: { readonly nara: NaraTruth }) => {
  const capacity = () => Math.max(props.nara.maxEvents, props.nara.heldEvents);
  return (
    <span class="ledger-bar" aria-hidden="true">
      <span>
        <For each={longestKeptFirst}>
          {(tier) => (
            <i
              data-category={tier}
              style={{
                width: `${Math.round((100 * (props.nara.memory.held[tier] ?? 0)) / capacity())}%`,
              }}
            />
          )}
        </For>
      </span>
      <Show when={props.nara.memory.forgetting}>{(tier) => <b data-category={tier()} />}</Show>
    </span>
  );
};

/** Names the colours of the bars, in their order. */
export const MemoryLegend = () => {
  const texts = useNetworkTexts("page");
  return (
    <span class="ledger-key">
      <b>{texts.keptLongest}</b>
      <For each={longestKeptFirst}>
        {(tier) => (
          <span>
            <CategoryDot category={tier} /> {texts.tiers[tier]}
          </span>
        )}
      </For>
      <b>{texts.forgottenFirst}</b>
    </span>
  );
};
