/** My nara in its landscape, with its name below. Around it, events are played. */
import { createSignal, For, Show } from "solid-js";
import type { Mood } from "../../../shared/creature/face.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Creature } from "../../components/creature/creature.tsx";
import { InTurn } from "../../components/in-turn.tsx";
import { Scene } from "../scene/scene.tsx";
import { Birth } from "./birth/birth.tsx";
import type { BirthSteps } from "./birth/birth-steps.ts";

export const Hero = (props: {
  readonly birth: BirthSteps;
  /** Replaces the nara's mood while it naps or shows its dream. */
  readonly sleep: "asleep" | "stirring" | undefined;
}) => {
  const { client, names } = usePage();
  const texts = useTexts("firstScreen");
  const common = useTexts("common");
  const me = client.view.me;
  const [mood, setMood] = createSignal<Mood>("awake");
  let hero!: HTMLElement;
  const isBeingBorn = (): boolean => props.birth.step() !== "home";
  const shownName = (): string => names.shownName(me.name);

  return (
    <section class="hero" aria-label={texts.yourNara} ref={hero}>
      <button type="button" class="pat" aria-label={texts.pat(shownName())}>
        <span class="figure">
          <InTurn isFirst>
            <Creature looks={me} mood={newbornMoods[props.birth.step()] ?? props.sleep ?? mood()} />
          </InTurn>
        </span>
      </button>
      <div class="plate">
        <h1 class="my-name" aria-label={isBeingBorn() ? shownName() : undefined}>
          <bdi translate="no" data-me={me.name}>
            <Show when={isBeingBorn()} fallback={shownName()}>
              <For each={shownName().split(/(?<=[ -])/)}>
                {(word, at) => <span style={{ "--at": at() }}>{word}</span>}
              </For>
            </Show>
          </bdi>
        </h1>
        <p class="identity">{common.character(me.personality).join(", ")}</p>
        <InTurn isFirst>
          <Show when={!isBeingBorn()}>
            <Scene area={hero} onMood={setMood} isPaused={props.sleep !== undefined} />
          </Show>
        </InTurn>
      </div>
      <Show when={isBeingBorn()}>
        <InTurn isFirst>
          <Birth birth={props.birth} />
        </InTurn>
      </Show>
    </section>
  );
};

/** A nara is born asleep, and its name wakes it. */
const newbornMoods: Partial<Record<ReturnType<BirthSteps["step"]>, Mood>> = {
  stirring: "asleep",
  condensing: "asleep",
  named: "startled",
  "in-character": "happy",
};
