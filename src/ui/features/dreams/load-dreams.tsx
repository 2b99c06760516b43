/**
 * The part of the dreams feature that is in the initial bundle. A dream is a picture with a
 * caption, which the user's nara composes once a day (docs/explanation/interface.md). This module
 * lazy-loads the pictures and texts, and reports the user's visits to the nara.
 */
import { createEffect, createMemo, on } from "solid-js";
import type { Language } from "../../../locales/languages.ts";
import { createLazyComponent } from "../../components/boundary.tsx";
import { createPageVisibility } from "../../connection/page-visibility.ts";
import { usePage } from "../../context/page-context.ts";
import { dayOf } from "../../context/time.ts";
import type { DreamTexts } from "./dream-views.tsx";

const textLoaders: Readonly<Record<Language, () => Promise<DreamTexts>>> = {
  en: () => import("../../../locales/en/dreams.ts"),
  es: () => import("../../../locales/es/dreams.ts"),
};

export const WithDreamViews = createLazyComponent(async (language) => {
  const [views, texts] = await Promise.all([import("./dream-views.tsx"), textLoaders[language]()]);
  return views.createDreamViews(texts);
});

/**
 * How often the nara records which neighbours are present, as candidates for its next dream.
 * Recording only at the end of a visit would be unreliable, because a page can be closed without
 * warning.
 */
const recordNeighboursIntervalMs = 15_000;

/**
 * Tells the nara that a visit has begun whenever the page becomes visible, and periodically asks
 * the nara to record its neighbours. Runs until the calling component is unmounted. Request errors
 * are ignored, because the page has a general notice for storage failures.
 */
export function recordVisits(): void {
  const { client, now } = usePage();
  const isVisible = createPageVisibility(document);
  // A visit begins when the page becomes visible or the nara restarts. Passing midnight with the
  // page open does not begin a visit, because a nara dreams only while the user is away.
  const start = createMemo(() => `${client.view.me.id} ${client.view.me.lastStartAtMs}`);
  createEffect(
    on([isVisible, start], ([visible]) => {
      if (visible) void client.request("beginVisit", [dayOf(client.nowMs())]);
    }),
  );
  const interval = createMemo(() => Math.floor(now() / recordNeighboursIntervalMs));
  createEffect(on(interval, () => void client.request("rememberCompany", []), { defer: true }));
}
