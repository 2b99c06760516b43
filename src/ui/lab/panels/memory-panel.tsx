/** What one ledger holds and has evicted, in the order in which it forgets. */

import { For } from "solid-js";
import type { NaraTruth } from "../../../lab/contract/snapshot.ts";
import { memoryTiers } from "../../../worker/protocol.ts";
import { useDisplay } from "../../context/display-context.ts";
import { useNetworkTexts } from "../../features/network/base/network-texts.ts";
import { CategoryDot, Panel } from "../../features/network/base/panel.tsx";
import { useLab } from "../base/lab-context.ts";

export const MemoryPanel = (props: { readonly nara: NaraTruth }) => {
  const texts = useLab().texts.panels.memory;
  const { tiers } = useNetworkTexts("page");
  const { names } = useDisplay();
  return (
    <Panel title={texts.title(names.shownName(props.nara.name))} class="lab-panel">
      <p class="principle">{texts.summary(props.nara.heldEvents, props.nara.maxEvents)}</p>
      <table class="ledger-table">
        <thead>
          <tr>
            <td />
            <th scope="col">{texts.held}</th>
            <th scope="col">{texts.forgotten}</th>
          </tr>
        </thead>
        <tbody>
          <For each={memoryTiers}>
            {(tier) => (
              <tr>
                <th scope="row">
                  <CategoryDot category={tier} /> {tiers[tier]}
                </th>
                <td>{props.nara.memory.held[tier] || "–"}</td>
                <td>{props.nara.memory.forgotten[tier] || "–"}</td>
              </tr>
            )}
          </For>
        </tbody>
      </table>
    </Panel>
  );
};
