/** Loads the pictures and texts of dreams. No other module may import them statically (vite.config.ts). */
import { createEffect, createMemo, type JSX, on, Show } from "solid-js";
import type { Language } from "../../../locales/languages.ts";
import { usePage } from "../../base/page-context.ts";
import { createPageInSight } from "../../base/page-visibility.ts";
import { dayOf } from "../../base/time.ts";
import { loadOnDemand } from "../../components/on-demand.ts";
import { Part } from "../../components/part.tsx";
import type { DreamTexts, DreamViews } from "./dream-views.tsx";

const textsIn: Readonly<Record<Language, () => Promise<DreamTexts>>> = {
  en: () => import("../../../locales/en/dreams.ts"),
  es: () => import("../../../locales/es/dreams.ts"),
};

/** Renders its children when the views have loaded. A failed download is reported here, and retried. */
export const WithDreamViews = (props: {
  readonly children: (views: DreamViews) => JSX.Element;
}) => {
  const { language } = usePage().catalogue;
  const load = async (): Promise<DreamViews> => {
    const [views, texts] = await Promise.all([import("./dream-views.tsx"), textsIn[language]()]);
    return views.createDreamViews(texts);
  };
  const Loader = () => {
    const views = loadOnDemand(load);
    return (
      <Show when={views()} keyed>
        {(loaded) => props.children(loaded)}
      </Show>
    );
  };
  return (
    <Part>
      <Loader />
    </Part>
  );
};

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
