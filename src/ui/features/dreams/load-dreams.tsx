/** The part of dreams that the first screen has. Their pictures and texts are loaded on demand. */
import { createEffect, createMemo, on } from "solid-js";
import type { Language } from "../../../locales/languages.ts";
import { usePage } from "../../base/page-context.ts";
import { createPageInSight } from "../../base/page-visibility.ts";
import { dayOf } from "../../base/time.ts";
import { onDemand } from "../../components/part.tsx";
import type { DreamTexts } from "./dream-views.tsx";

const textsIn: Readonly<Record<Language, () => Promise<DreamTexts>>> = {
  en: () => import("../../../locales/en/dreams.ts"),
  es: () => import("../../../locales/es/dreams.ts"),
};

export const WithDreamViews = onDemand(async (language) => {
  const [views, texts] = await Promise.all([import("./dream-views.tsx"), textsIn[language]()]);
  return views.createDreamViews(texts);
});

/** A page can be closed without warning, so the nara records its company at this interval. */
const rememberIntervalMs = 15_000;

/**
 * Reports the user's visits to the nara, which dreams of them (docs/explanation/dreams.md).
 * Runs until the calling component is removed. The storage notice reports failures.
 */
export function reportVisits(): void {
  const { client, now } = usePage();
  const isVisible = createPageInSight(document);
  // A visit that lasts past midnight brings no dream, because the nara has not slept.
  const start = createMemo(() => `${client.view.me.id} ${client.view.me.lastStartAtMs}`);
  createEffect(
    on([isVisible, start], ([visible]) => {
      if (visible) void client.ask("beginVisit", [dayOf(client.nowMs())]);
    }),
  );
  const interval = createMemo(() => Math.floor(now() / rememberIntervalMs));
  createEffect(on(interval, () => void client.ask("rememberCompany", []), { defer: true }));
}
