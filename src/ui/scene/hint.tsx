/**
 * The line below the sentence. It invites a new person to touch their nara. After that, it says what the
 * plant beside my nara does tomorrow.
 */
import { createMemo, createSignal, onCleanup, Show } from "solid-js";
import { usePage, useTexts } from "../page-context.ts";
import { sceneTexts } from "../texts/en/scene.ts";
import { Link } from "../views/navigation.tsx";
import { dayOf, visitGarden } from "./garden.ts";

/** Long enough to read the invitation. Later visits do not show it. */
const readAfterMs = 10_000;
/** Then the invitation ends also without a touch. */
const invitesForMs = 40_000;

/** @param props.isNew the person has not touched the nara yet */
export const Hint = (props: { readonly isNew: boolean }) => {
  const { client, flags, now } = usePage();
  const texts = useTexts(sceneTexts);
  const [isInviting, setInviting] = createSignal(true);
  const timers = [
    window.setTimeout(() => flags.set("introduced", true), readAfterMs),
    window.setTimeout(() => setInviting(false), invitesForMs),
  ];
  onCleanup(() => {
    for (const timer of timers) window.clearTimeout(timer);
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
          <p class="hint">{texts.tomorrow[today().stage]}</p>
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
