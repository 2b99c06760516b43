/** Lazy-loads the views of clout over time, with their texts. */
import type { Language } from "../../../locales/languages.ts";
import { createLazyComponent } from "../../components/boundary.tsx";
import type { ChartTexts } from "./clout-chart.tsx";

const textLoaders: Readonly<Record<Language, () => Promise<{ readonly chart: ChartTexts }>>> = {
  en: () => import("../../../locales/en/clout-chart.ts"),
  es: () => import("../../../locales/es/clout-chart.ts"),
};

export const WithCloutChart = createLazyComponent(async (language) => {
  const [views, { chart }] = await Promise.all([
    import("./clout-chart.tsx"),
    textLoaders[language](),
  ]);
  return { ...views, texts: chart };
});
