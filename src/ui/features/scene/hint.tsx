/**
 * The garden, and the hints that stand below the name for a while, one after the other. The first invites a new
 * person to touch their nara. The next says what the plant does tomorrow. Once, one explains what a trend is.
 */

import { createEffect, createMemo, createSignal, Match, onCleanup, Switch } from "solid-js";
import { dayOf } from "../../base/calendar-day.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { drawGarden, gardenOf, visitGarden } from "./garden.ts";

/** How long each hint stays. The invitation ends earlier with a touch. */
const hintLastsMs = { invitation: 40_000, plant: 20_000, trend: 10_000 };
/** Long enough to read the invitation. Later visits do not show it. */
const readAfterMs = 10_000;

interface HintProps {
  /** The person has not touched the nara yet. */
  readonly isNew: boolean;
  /** Somebody on the hill wears a trend. */
  readonly isTrendInSight: boolean;
}

export const Hint = (props: HintProps) => {
  const { client, flags, now } = usePage();
  const texts = useTexts("scene");
  const day = createMemo(() => dayOf(now()));
  const { values } = usePage();
  const isStored = (): boolean => client.storage() === "working";
  createEffect(() => {
    if (isStored()) void visitGarden(client, values, client.view.me.id, day());
  });
  const garden = createMemo(() => gardenOf(client.view.me.id, client.view.plant.steps));
  const [past, setPast] = createSignal<readonly string[]>([]);
  const hint = createMemo(() => {
    const isDue = {
      invitation: props.isNew,
      plant: isStored(),
      trend: props.isTrendInSight && !flags.has("trend-explained"),
    };
    const names = ["invitation", "plant", "trend"] as const;
    return names.find((name) => isDue[name] && !past().includes(name));
  });
  const after = (ms: number, task: () => void): void => {
    const timer = window.setTimeout(task, ms);
    onCleanup(() => window.clearTimeout(timer));
  };
  after(readAfterMs, () => flags.set("introduced", true));
  createEffect(() => {
    const name = hint();
    if (name === undefined) return;
    after(hintLastsMs[name], () => {
      setPast([...past(), name]);
      // Nobody has read it in a hidden page, so the next visit shows it again.
      if (name === "trend") flags.set("trend-explained", !document.hidden);
    });
  });
  return (
    <>
      <svg
        class="garden"
        viewBox="-84 -32 168 34"
        aria-hidden="true"
        innerHTML={drawGarden(garden())}
      />
      <Switch>
        <Match when={hint() === "invitation"}>
          <p class="hint">
            {texts.introduction} <Link view="about">{texts.whatIsNara}</Link>
          </p>
        </Match>
        <Match when={hint() === "plant" && garden()}>
          {(today) => <p class="hint">{texts.tomorrow[today().stage]}</p>}
        </Match>
        <Match when={hint() === "trend"}>
          <p class="hint">{texts.trendExplanation}</p>
        </Match>
      </Switch>
    </>
  );
};
