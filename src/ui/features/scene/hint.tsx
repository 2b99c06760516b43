/**
 * The line below the sentence. It invites a new person to touch their nara. After that, it says what the
 * plant beside my nara does tomorrow. Once, it explains what a trend is.
 */
import { createEffect, createMemo, createSignal, onCleanup, Show } from "solid-js";
import { Link } from "../../app/navigation.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { dayOf, visitGarden } from "./garden.ts";

/** Long enough to read the invitation. Later visits do not show it. */
const readAfterMs = 10_000;
/** After this time, the invitation ends even without a touch. */
const invitesForMs = 40_000;

interface HintProps {
  /** The person has not touched the nara yet. */
  readonly isNew: boolean;
  /** The emoji of a trend that somebody on the hill wears; "" for none. */
  readonly trendEmoji: string;
}

export const Hint = (props: HintProps) => {
  const { client, flags, now } = usePage();
  const texts = useTexts("scene");
  const [isInviting, setInviting] = createSignal(true);
  const timers = [
    window.setTimeout(() => flags.set("introduced", true), readAfterMs),
    window.setTimeout(() => setInviting(false), invitesForMs),
  ];
  onCleanup(() => {
    for (const timer of timers) window.clearTimeout(timer);
  });
  const [isExplained, setExplained] = createSignal(flags.has("trend-explained"));
  const explainsTrend = createMemo(
    () => !isInviting() && !isExplained() && props.trendEmoji !== "",
  );
  createEffect(() => {
    if (!explainsTrend()) return;
    const timer = window.setTimeout(() => {
      // Nobody has read it in a hidden page, so the next visit shows it again.
      flags.set("trend-explained", document.visibilityState === "visible");
      setExplained(true);
    }, readAfterMs);
    onCleanup(() => window.clearTimeout(timer));
  });
  const day = createMemo(() => dayOf(now()));
  const garden = createMemo(() => visitGarden(window, client.view.me.id, day()));
  const plant = (
    <Show when={garden()}>
      {(today) => (
        <>
          <p class="garden" aria-hidden="true">
            <span class="flowers">{today().flowers.join("")}</span>
            <span>{today().plant}</span>
          </p>
          <p class="hint">
            {explainsTrend()
              ? texts.trendExplanation(props.trendEmoji)
              : texts.tomorrow[today().stage]}
          </p>
        </>
      )}
    </Show>
  );
  return (
    <Show when={props.isNew && isInviting()} fallback={plant}>
      <p class="hint">
        {texts.introduction}{" "}
        <Link view="about" class="link">
          {texts.whatIsNara}
        </Link>
      </p>
    </Show>
  );
};
