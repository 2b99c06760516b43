/**
 * The garden, and the line below the nara's name. That line introduces the nara to a new user, and
 * explains the plant or the hat when the user taps it.
 */
import { createEffect, createMemo, createSignal, Show } from "solid-js";
import { listen, runAfter } from "../../base/scoped.ts";
import { useIsPageInSight } from "../../contacts/read-marks.ts";
import { useTexts } from "../../context/display-context.ts";
import { hasUserActed, useNoticeSlot } from "../../context/notice-slot.ts";
import { usePage } from "../../context/page-context.ts";
import { drawGarden, gardenOf } from "./garden.ts";

const introductionDurationMs = 40_000;
/** After this time in sight, the introduction counts as read, and is not shown on later visits. */
const readAfterMs = 10_000;
const explanationDurationMs = 8000;

interface HintProps {
  /** True until a new user has touched the nara. */
  readonly isNew: boolean;
  /** The element that contains the user's nara. */
  readonly area: HTMLElement;
}

export const Hint = (props: HintProps) => {
  const { client, flags } = usePage();
  const { view } = client;
  const texts = useTexts("scene");

  const [isIntroductionOver, setIntroductionOver] = createSignal(false);
  const introduces = (): boolean => props.isNew && !isIntroductionOver();
  const isInSight = useIsPageInSight();
  createEffect(() => {
    if (!isInSight()) return;
    runAfter(readAfterMs, () => flags.set("introduced", true));
    runAfter(introductionDurationMs, () => setIntroductionOver(true));
  });
  // The name prompt is rendered later than the scene, so its turn is not known yet at first.
  const suggestsPat = useNoticeSlot("pat", () => introduces() && flags.has("name-asked"));

  const garden = createMemo(() => gardenOf(view.me.id, view.plant.steps));
  /** The first seed appears once the user has done something. */
  const hasGarden = createMemo((before) => before || hasUserActed(view));
  const [tapped, setTapped] = createSignal<"plant" | "hat" | undefined>(undefined, {
    equals: false,
  });
  createEffect(() => tapped() && runAfter(explanationDurationMs, () => setTapped(undefined)));
  // Some hats are mostly gaps, so the box around the hat counts.
  listen(props.area, "pointerup", ({ clientX: x, clientY: y }: PointerEvent) => {
    const hat = props.area.querySelector(".pat .accessory")?.getBoundingClientRect();
    if (hat && x > hat.left && x < hat.right && y > hat.top && y < hat.bottom) setTapped("hat");
  });
  const explanation = (): string | undefined => {
    if (tapped() === "plant") return texts.tomorrow[garden().stage];
    return tapped() === "hat" && view.me.trendEmoji ? texts.trendExplanation : undefined;
  };

  return (
    <>
      <Show when={hasGarden()}>
        <svg
          class="garden"
          viewBox="-84 -32 168 34"
          aria-hidden="true"
          innerHTML={drawGarden(garden())}
        />
        {/* Without storage, the plant has no tomorrow. */}
        <Show when={client.storage() === "working"}>
          <button
            type="button"
            class="link plant"
            aria-label={texts.plant}
            onClick={() => setTapped("plant")}
          />
        </Show>
      </Show>
      <div aria-live="polite">
        <Show when={explanation()}>{(text) => <p class="hint">{text()}</p>}</Show>
      </div>
      <Show when={introduces() && !explanation()}>
        <p class="hint">
          {texts.introduction} {suggestsPat() && texts.givePat}
        </p>
      </Show>
    </>
  );
};
