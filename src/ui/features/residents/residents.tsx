/**
 * What other features show of the residents' characters (docs/explanation/residents.md). The views
 * with their drawings and stories are loaded on demand (present-views.tsx).
 */
import { createEffect, createMemo, Show } from "solid-js";
import type { Language } from "../../../locales/languages.ts";
import { shownOnline } from "../../base/connection-status.ts";
import { usePage } from "../../base/page-context.ts";
import { createPageInSight } from "../../base/page-visibility.ts";
import { onDemand } from "../../components/part.tsx";
import type { StoryTexts } from "./present-views.tsx";

const storyLoaders: Readonly<Record<Language, () => Promise<StoryTexts>>> = {
  en: () => import("../../../locales/en/resident-stories.ts"),
  es: () => import("../../../locales/es/resident-stories.ts"),
};

export const WithPresentViews = onDemand(async (language) => {
  const [views, texts] = await Promise.all([
    import("./present-views.tsx"),
    storyLoaders[language](),
  ]);
  return { ...views, texts };
});

/** Records a meeting with each character that is online while the user can see the page. */
export function recordMeetings(today: () => number): void {
  const { view, ask } = usePage().client;
  const isInSight = createPageInSight(document);
  const meeting = createMemo(
    () => ({
      naraId: view.me.id,
      day: today(),
      met: view.neighbours.flatMap((nara) =>
        nara.character && isInSight() && shownOnline(nara, view) === "ONLINE" ? nara.character : [],
      ),
    }),
    undefined,
    { equals: (before, after) => JSON.stringify(before) === JSON.stringify(after) },
  );
  createEffect(() => {
    const { day, met } = meeting();
    // The storage notice already reports a failure.
    if (met.length > 0) void ask("meetResidents", [day, met]);
  });
}

/** The card on Home. It stays after the present has been opened, so that its note can be read. */
export const PresentAtDoor = () => {
  const { view } = usePage().client;
  const hasHadPresent = createMemo(
    (before) =>
      before ||
      view.acquaintances.characters.some(({ presents }) =>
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
