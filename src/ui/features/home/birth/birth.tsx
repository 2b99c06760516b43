/** The animation of a nara's birth. Escape, the mouse wheel and a button skip it. */
import { For, onCleanup } from "solid-js";
import { useTexts } from "../../../base/page-context.ts";
import type { BirthSteps } from "./birth-steps.ts";

export const Birth = (props: { readonly birth: BirthSteps }) => {
  const texts = useTexts("birth");
  const line = (): string => {
    const step = props.birth.step();
    return step === "home" ? "" : texts.steps[step];
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === "Escape") props.birth.skip();
  };
  const onWheel = (): void => props.birth.skip();
  window.addEventListener("keydown", onKey);
  window.addEventListener("wheel", onWheel, { passive: true });
  onCleanup(() => {
    window.removeEventListener("keydown", onKey);
    window.removeEventListener("wheel", onWheel);
  });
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
