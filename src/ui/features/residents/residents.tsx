/**
 * What other features show of the residents' characters (docs/explanation/residents.md). The views
 * with their drawings and stories are loaded on demand (present-views.tsx).
 */
import { type Component, createEffect, createMemo, Show } from "solid-js";
import type { Language } from "../../../locales/languages.ts";
import type { CharacterId } from "../../../nara/identity/looks.ts";
import { shownOnline } from "../../base/connection-status.ts";
import { usePage } from "../../base/page-context.ts";
import { createPageInSight } from "../../base/page-visibility.ts";
import { loadOnDemand } from "../../components/on-demand.ts";
import { Part } from "../../components/part.tsx";
import type { StoryTexts } from "./present-views.tsx";

type PresentViews = typeof import("./present-views.tsx");

const storyLoaders: Readonly<Record<Language, () => Promise<StoryTexts>>> = {
  en: () => import("../../../locales/en/resident-stories.ts"),
  es: () => import("../../../locales/es/resident-stories.ts"),
};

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
      <Door />
    </Show>
  );
};

const Door = loadView<object>((views) => views.Door);

/** The album's section with all presents, and empty slots for those to come. */
export const PresentsSection = loadView<object>((views) => views.PresentSlots);

/** For a resident's profile: how well the two know each other, and its story so far. */
export const CharacterSections = loadView<{ readonly character: CharacterId }>(
  (views) => views.CharacterStory,
);

function loadView<Props extends object>(
  pick: (views: PresentViews) => Component<Props & { readonly texts: StoryTexts }>,
): Component<Props> {
  const Loaded = (props: Props) => {
    const { language } = usePage().catalogue;
    const loaded = loadOnDemand(() =>
      Promise.all([import("./present-views.tsx"), storyLoaders[language]()]),
    );
    return (
      <Show when={loaded()} keyed>
        {([views, texts]) => {
          const View = pick(views);
          return <View {...props} texts={texts} />;
        }}
      </Show>
    );
  };
  return (props) => (
    <Part>
      <Loaded {...props} />
    </Part>
  );
}
