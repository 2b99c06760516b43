/** The large picture of my nara in its landscape, with its name. Around it, events are played. */

import { createSignal, For, Show } from "solid-js";
import type { Mood } from "../../../shared/creature/face.ts";
import { InTurn } from "../../app/in-turn.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Creature } from "../../components/creature/creature.tsx";
import { Traits } from "../me/traits.tsx";
import { Scene } from "../scene/scene.tsx";
import { Birth } from "./birth/birth.tsx";
import type { BirthSteps } from "./birth/birth-steps.ts";

export const Hero = (props: { readonly birth: BirthSteps }) => {
  const { client } = usePage();
  const texts = useTexts("firstScreen");
  const common = useTexts("common");
  const me = client.view.me;
  const [mood, setMood] = createSignal<Mood>("awake");
  let hero!: HTMLElement;
  const isBeingBorn = (): boolean => props.birth.step() !== "home";

  return (
    <section class="hero" aria-label={texts.yourNara} ref={hero}>
      <button type="button" class="pat" aria-label={texts.pat(me.name)}>
        <span class="figure">
          <InTurn isFirst>
            <Creature looks={me} mood={mood()} />
          </InTurn>
        </span>
      </button>
      <div class="plate">
        <h1 class="my-name" data-me aria-label={isBeingBorn() ? me.name : undefined}>
          <Show when={isBeingBorn()} fallback={me.name}>
            <For each={me.name.split(/(?<=-)/)}>
              {(word, at) => (
                <span ref={(span) => span.style.setProperty("--at", String(at()))}>{word}</span>
              )}
            </For>
          </Show>
        </h1>
        <bdi class="real-name">{client.settings().manners.nickname}</bdi>
        {/* After the avatar, which the scene needs. */}
        <InTurn isFirst>
          <Show when={isBeingBorn()} fallback={<Scene area={hero} onMood={setMood} />}>
            <p class="character">{common.character(me.personality).join(", ")}</p>
            <Traits />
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
