/** Loads the pictures and texts of dreams. No other module may import them statically (vite.config.ts). */
import { type JSX, Show } from "solid-js";
import type { Language } from "../../../locales/languages.ts";
import { usePage } from "../../base/page-context.ts";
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
