/** Two naras side by side: the present one, and the one that would replace it. */
import { For, onMount } from "solid-js";
import type { NaraLooks } from "../../../nara/view/view.ts";
import { useTexts } from "../../app/page-context.ts";
import { Creature } from "../../components/creature/creature.tsx";

type Shown = Pick<NaraLooks, "name" | "id" | "aura" | "personality">;

interface BeforeAndAfterProps {
  readonly before: Shown;
  readonly after: Shown;
}

export const BeforeAndAfter = (props: BeforeAndAfterProps) => {
  const texts = useTexts("name");
  let pictures!: HTMLDivElement;
  // In the middle, so that the buttons below it are visible, too.
  onMount(() => pictures.scrollIntoView({ block: "center" }));
  return (
    <div class="before-after" ref={pictures}>
      <For
        each={[
          { label: texts.before, nara: () => props.before },
          { label: texts.after, nara: () => props.after },
        ]}
      >
        {({ label, nara }) => (
          <figure>
            <Creature looks={nara()} />
            <figcaption>
              {label}: <bdi>{nara().name}</bdi>
            </figcaption>
          </figure>
        )}
      </For>
    </div>
  );
};
