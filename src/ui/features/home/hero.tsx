/**
 * The top of the Home page: the user's nara in its landscape, its name, and the area in which
 * recent events are animated. On the first visit, a birth animation plays here.
 */

import { type Accessor, createEffect, createSignal, For, Show } from "solid-js";
import type { Mood } from "../../../shared/creature/face.ts";
import type { ShownName } from "../../../shared/display-name.ts";
import { listen, runAfter } from "../../base/scoped.ts";
import { Deferred } from "../../components/boundary.tsx";
import { Creature } from "../../components/creature.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { Scene } from "../scene/scene.tsx";

export const Hero = (props: {
  readonly birth: BirthSteps;
  /** Overrides the nara's mood: `asleep` during a nap, and `stirring` while its dream is shown. */
  readonly sleep: "asleep" | "stirring" | undefined;
}) => {
  const { client, names } = usePage();
  const texts = useTexts("firstScreen");
  const common = useTexts("common");
  const me = client.view.me;
  const [mood, setMood] = createSignal<Mood>("awake");
  let hero!: HTMLElement;
  const isBeingBorn = (): boolean => props.birth.step() !== "home";
  const shownName = (): ShownName => names.shownName(me.name);

  return (
    <section class="hero" aria-label={texts.yourNara} ref={hero}>
      <button type="button" class="pat" aria-label={texts.pat(shownName())}>
        <span class="figure">
          <Creature
            appearance={me}
            mood={newbornMoods[props.birth.step()] ?? props.sleep ?? mood()}
          />
        </span>
      </button>
      <div class="plate">
        <h1 class="my-name">
          <bdi translate="no" data-me={me.name}>
            {shownName()}
          </bdi>
        </h1>
        <p class="identity">{common.character(me.personality).join(", ")}</p>
        <Deferred isFirst>
          <Show when={!isBeingBorn()}>
            <Scene area={hero} onMood={setMood} isPaused={props.sleep !== undefined} />
          </Show>
        </Deferred>
      </div>
      <Show when={isBeingBorn()}>
        <Deferred isFirst>
          <Birth birth={props.birth} />
        </Deferred>
      </Show>
    </section>
  );
};

/** The nara's mood in each step of the birth animation. */
const newbornMoods: Partial<Record<BirthStep, Mood>> = {
  stirring: "asleep",
  condensing: "asleep",
  waking: "startled",
  "in-character": "happy",
};

/** Renders the birth animation. The user can skip it with Escape, the mouse wheel or a button. */
const Birth = (props: { readonly birth: BirthSteps }) => {
  const texts = useTexts("birth");
  const line = (): string | undefined => {
    const step = props.birth.step();
    return step === "home" ? undefined : texts.steps[step];
  };
  listen(window, "keydown", ({ key }: KeyboardEvent) => key === "Escape" && props.birth.skip());
  listen(window, "wheel", () => props.birth.skip(), { passive: true });
  return (
    <>
      <div class="motes" aria-hidden="true">
        <For each={Array.from({ length: 18 })}>
          {(_, index) => <i ref={(mote) => placeMote(mote, index())} />}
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

/**
 * Sets the start position of a particle. Successive particles are a golden angle (2.4 rad) apart,
 * which spreads them evenly around the centre.
 */
const placeMote = (mote: HTMLElement, index: number): void => {
  const angle = index * 2.4;
  const reach = 9 + (index % 5) * 2.5;
  mote.style.setProperty("--from-x", `${(Math.cos(angle) * reach).toFixed(1)}rem`);
  mote.style.setProperty("--from-y", `${(Math.sin(angle) * reach).toFixed(1)}rem`);
  // Use a negative delay, so that all animations start at once. With positive delays, the main
  // thread would have to start each one separately.
  mote.style.setProperty("animation-delay", `${index * -130}ms`);
};

/**
 * The steps of the birth animation, in order. `home` is the final state. Later visits skip the
 * animation and start in `home`.
 */
export type BirthStep = "stirring" | "condensing" | "waking" | "in-character" | "home";

const transitions: Readonly<
  Record<BirthStep, { readonly durationMs: number; readonly next: BirthStep }>
> = {
  stirring: { durationMs: 1700, next: "condensing" },
  condensing: { durationMs: 2300, next: "waking" },
  waking: { durationMs: 1900, next: "in-character" },
  "in-character": { durationMs: 2100, next: "home" },
  home: { durationMs: 0, next: "home" },
};

type BirthSteps = ReturnType<typeof createBirthSteps>;

/**
 * Creates the state machine of the birth animation. The nara is already running while the animation
 * plays.
 *
 * @param isShown false skips the animation, for example on later visits or with reduced motion.
 * @param isCovered true while a dialog covers the Home page, which pauses the animation.
 */
export const createBirthSteps = (isShown: boolean, isCovered: Accessor<boolean>) => {
  const [step, setStep] = createSignal<BirthStep>(isShown ? "stirring" : "home");
  createEffect(() => {
    const { durationMs, next } = transitions[step()];
    if (next !== step() && !isCovered()) runAfter(durationMs, () => setStep(next));
  });
  return { step, skip: () => setStep("home") };
};
