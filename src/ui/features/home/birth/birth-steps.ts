/** The steps of the birth animation. The nara already runs while the animation plays. */
import { type Accessor, createEffect, createSignal, onCleanup } from "solid-js";

/** `home` is the last step. Later visits begin with it. */
export type BirthStep = "stirring" | "condensing" | "named" | "in-character" | "home";

const after: Readonly<Record<BirthStep, { readonly lastsMs: number; readonly next: BirthStep }>> = {
  stirring: { lastsMs: 1700, next: "condensing" },
  condensing: { lastsMs: 2300, next: "named" },
  named: { lastsMs: 1900, next: "in-character" },
  "in-character": { lastsMs: 2100, next: "home" },
  home: { lastsMs: 0, next: "home" },
};

export interface BirthSteps {
  readonly step: Accessor<BirthStep>;
  skip(): void;
}

/**
 * @param isShown false on later visits, and for people who want no animation.
 * @param isCovered while a sheet covers the home page, the animation waits.
 */
export const createBirthSteps = (
  page: Window,
  isShown: boolean,
  isCovered: Accessor<boolean>,
): BirthSteps => {
  const [step, setStep] = createSignal<BirthStep>(isShown ? "stirring" : "home");
  createEffect(() => {
    const { lastsMs, next } = after[step()];
    if (next === step() || isCovered()) return;
    const timer = page.setTimeout(() => setStep(next), lastsMs);
    onCleanup(() => page.clearTimeout(timer));
  });
  return { step, skip: () => setStep("home") };
};
