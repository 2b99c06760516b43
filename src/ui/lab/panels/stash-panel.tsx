/** Who has a nara's note, and in which form. */

import { For } from "solid-js";
import type { NaraTruth } from "../../../lab/contract/snapshot.ts";
import { Face } from "../../components/creature.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { useDisplay } from "../../context/display-context.ts";
import { Panel } from "../../features/network/base/panel.tsx";
import { useLab } from "../base/lab-context.ts";

export const StashPanel = (props: { readonly nara: NaraTruth }) => {
  const { panels, page } = useLab().texts;
  const { names } = useDisplay();
  const ownCopy = () => (props.nara.note ? page.map.note(props.nara.note) : panels.stash.lost);
  return (
    <Panel title={panels.stash.title(names.shownName(props.nara.name))} class="lab-panel">
      <p class="principle">{panels.stash.summary}</p>
      <ul class="belief-list">
        <For each={[props.nara.name, ...props.nara.confidants]}>
          {(name) => (
            <li>
              <Face name={name} size={32} />
              <NaraName name={name} />
              <span class="belief-answer">
                {name === props.nara.name ? ownCopy() : panels.stash.copy}
              </span>
            </li>
          )}
        </For>
      </ul>
    </Panel>
  );
};
