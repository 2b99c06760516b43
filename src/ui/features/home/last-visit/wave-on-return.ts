/**
 * A nara in a hidden page stays online, so residents cannot know when its owner is back. It tells one
 * of them with a wave, and they welcome it (docs/explanation/living-scene.md).
 */
import { type Accessor, createEffect } from "solid-js";
import type { NaraClient } from "../../../app/nara-client.ts";
import type { Absence } from "./absence.ts";

/** Waves once after each time in which the page was hidden, as soon as a resident can be reached. */
export const waveOnReturn = (
  { view, ask }: Pick<NaraClient, "view" | "ask">,
  absence: Accessor<Absence | undefined>,
): void => {
  let wavedAfter: Absence | undefined;
  createEffect(() => {
    const latest = absence();
    if (!latest?.hidden || latest === wavedAfter || view.plaza.state !== "open") return;
    const guide = view.neighbours.find(({ isGuide, online }) => isGuide && online === "ONLINE");
    if (guide === undefined) return;
    wavedAfter = latest;
    void ask("wave", { name: guide.name, reason: "wave-on-return" });
  });
};
