/** My nara in its landscape, with its name below. Around it, events are played. */

import { type Accessor, createEffect, createSignal, For, Show } from "solid-js";
import type { Mood } from "../../../shared/creature/face.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { listen, runAfter } from "../../base/scoped.ts";
import { Creature } from "../../components/creature.tsx";
import { InTurn } from "../../components/part.tsx";
import { Scene } from "../scene/scene.tsx";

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
const newbornMoods: Partial<Record<BirthStep, Mood>> = {
  stirring: "asleep",
  condensing: "asleep",
  named: "startled",
  "in-character": "happy",
};

/** The animation of a nara's birth. Escape, the mouse wheel and a button skip it. */
const Birth = (props: { readonly birth: BirthSteps }) => {
  const texts = useTexts("birth");
  const line = (): string => {
    const step = props.birth.step();
    return step === "home" ? "" : texts.steps[step];
  };
  listen(window, "keydown", ({ key }: KeyboardEvent) => key === "Escape" && props.birth.skip());
  listen(window, "wheel", () => props.birth.skip(), { passive: true });
  return (
    <>
      <div class="motes" aria-hidden="true">
        <For each={Array.from({ length: 18 })}>
          {(_, at) => <i ref={(mote) => placeMote(mote, at())} />}
        </For>
      </div>
      <p class="birth-line" role="status">
        <span>{line()}</span>
      </p>
      <button type="button" class="quiet skip" onClick={() => props.birth.skip()}>
        {texts.skip}
      </button>
    </>
  );
};

/** Spreads the motes around the centre, each a golden angle (2.4 rad) after the one before. */
const placeMote = (mote: HTMLElement, at: number): void => {
  const angle = at * 2.4;
  const reach = 9 + (at % 5) * 2.5;
  mote.style.setProperty("--from-x", `${(Math.cos(angle) * reach).toFixed(1)}rem`);
  mote.style.setProperty("--from-y", `${(Math.sin(angle) * reach).toFixed(1)}rem`);
  // Negative, because the main thread would have to start each mote that waits.
  mote.style.setProperty("animation-delay", `${at * -130}ms`);
};

/** `home` is the last step. Later visits begin with it. */
export type BirthStep = "stirring" | "condensing" | "named" | "in-character" | "home";

const after: Readonly<Record<BirthStep, { readonly lastsMs: number; readonly next: BirthStep }>> = {
  stirring: { lastsMs: 1700, next: "condensing" },
  condensing: { lastsMs: 2300, next: "named" },
  named: { lastsMs: 1900, next: "in-character" },
  "in-character": { lastsMs: 2100, next: "home" },
  home: { lastsMs: 0, next: "home" },
};

type BirthSteps = ReturnType<typeof createBirthSteps>;

/**
 * Advances the birth animation step by step. The nara already runs while the animation plays.
 *
 * @param isShown false on later visits, and for people who want no animation.
 * @param isCovered while a sheet covers the home page, the animation waits.
 */
export const createBirthSteps = (isShown: boolean, isCovered: Accessor<boolean>) => {
  const [step, setStep] = createSignal<BirthStep>(isShown ? "stirring" : "home");
  createEffect(() => {
    const { lastsMs, next } = after[step()];
    if (next !== step() && !isCovered()) runAfter(lastsMs, () => setStep(next));
  });
  return { step, skip: () => setStep("home") };
};
