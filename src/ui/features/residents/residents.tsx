/**
 * The entry point of the residents feature. Each resident plays a fictional character, which gives
 * presents once the user has met any resident on enough days (docs/explanation/interface.md). This
 * module records those meetings, and lazy-loads the components, drawings and stories
 * (present-views.tsx).
 */
import { createEffect, createMemo, Show } from "solid-js";
import type { Language } from "../../../locales/languages.ts";
import { createLazyComponent } from "../../components/boundary.tsx";
import { shownOnline } from "../../connection/connection-status.ts";
import { createPageVisibility } from "../../connection/page-visibility.ts";
import { usePage } from "../../context/page-context.ts";
import type { StoryTexts } from "./present-views.tsx";

const storyLoaders: Readonly<Record<Language, () => Promise<StoryTexts>>> = {
  en: () => import("../../../locales/en/resident-stories.ts"),
  es: () => import("../../../locales/es/resident-stories.ts"),
};

export const WithPresentViews = createLazyComponent(async (language) => {
  const [views, texts] = await Promise.all([
    import("./present-views.tsx"),
    storyLoaders[language](),
  ]);
  return { ...views, texts };
});

/** Records a meeting if any character is online while the page is visible. */
export function recordMeetings(today: () => number): void {
  const { view, request } = usePage().client;
  const isVisible = createPageVisibility(document);
  const meeting = createMemo(
    () => ({
      naraId: view.me.id,
      day: today(),
      hasMet:
        isVisible() &&
        view.neighbours.some((nara) => nara.character && shownOnline(nara, view) === "ONLINE"),
    }),
    undefined,
    { equals: (before, after) => JSON.stringify(before) === JSON.stringify(after) },
  );
  createEffect(() => {
    const { day, hasMet } = meeting();
    // Errors are ignored here, because the page has a general notice for storage failures.
    if (hasMet) void request("meetResidents", [day]);
  });
}

/**
 * Shows a waiting present on the Home page. The component stays mounted after the present is
 * opened, so that the user can read the message that comes with it.
 */
export const PresentAtDoor = () => {
  const { view } = usePage().client;
  const hasHadPresent = createMemo(
    (before) =>
      before ||
      view.presents.characters.some(({ presents }) =>
        presents.some(({ state }) => state === "waiting"),
      ),
    false,
  );
  return (
    <Show when={hasHadPresent()}>
      <WithPresentViews>{({ Door, texts }) => <Door texts={texts} />}</WithPresentViews>
    </Show>
  );
};
