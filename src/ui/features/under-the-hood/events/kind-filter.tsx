/** A button for each kind of event that was ever remembered, with the number of events. None pressed means all kinds. */
import { createMemo, For } from "solid-js";
import { usePage, useTexts } from "../../../app/page-context.ts";

interface KindFilterProps {
  readonly chosen: readonly string[];
  readonly onChoose: (kinds: readonly string[]) => void;
}

export const KindFilter = (props: KindFilterProps) => {
  const { client } = usePage();
  const texts = useTexts("memoryBrowser");
  const memory = useTexts("memory");
  const common = useTexts("common");
  const kinds = createMemo(() => client.view.memory.kinds.map(({ kind }) => kind));
  const held = (kind: string): number =>
    client.view.memory.kinds.find((one) => one.kind === kind)?.held ?? 0;
  const toggle = (kind: string): void =>
    props.onChoose(
      props.chosen.includes(kind)
        ? props.chosen.filter((one) => one !== kind)
        : [...props.chosen, kind],
    );
  return (
    <fieldset class="kind-filter">
      <legend class="hidden">{texts.kinds}</legend>
      <button
        type="button"
        aria-pressed={props.chosen.length === 0}
        onClick={() => props.onChoose([])}
      >
        {texts.allKinds}
      </button>
      <For each={kinds()}>
        {(kind) => (
          <button
            type="button"
            aria-pressed={props.chosen.includes(kind)}
            onClick={() => toggle(kind)}
          >
            {memory.kind(kind)} <span class="count">{common.count(held(kind))}</span>
          </button>
        )}
      </For>
    </fieldset>
  );
};
