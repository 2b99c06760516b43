/** Invites a new person to touch their nara. Later visits do not show it. */
import { onCleanup, onMount, Show } from "solid-js";
import { usePage, useTexts } from "../page-context.ts";
import { sceneTexts } from "../texts/en/scene.ts";
import { Link } from "../views/navigation.tsx";

/** Long enough to read it. */
const readAfterMs = 10_000;

/** @param props.isNew the person has not touched the nara yet */
export const Introduction = (props: { readonly isNew: boolean }) => {
  const { flags } = usePage();
  const texts = useTexts(sceneTexts);
  onMount(() => {
    const timer = window.setTimeout(() => flags.set("introduced", true), readAfterMs);
    onCleanup(() => window.clearTimeout(timer));
  });
  return (
    <Show when={props.isNew}>
      <p class="introduction">
        {texts.introduction}{" "}
        <Link view="about" class="link">
          {texts.whatIsNara}
        </Link>
      </p>
    </Show>
  );
};
