/** Loads the code and the texts of the Network page when it is first opened. */
import type { Language } from "../../../locales/languages.ts";
import { createLazyComponent } from "../../components/boundary.tsx";
import type { NetworkTexts } from "./base/network-texts.ts";

const textLoaders: Readonly<Record<Language, () => Promise<NetworkTexts>>> = {
  en: () => import("../../../locales/en/network/index.ts"),
  es: () => import("../../../locales/es/network/index.ts"),
};

export const WithNetworkPage = createLazyComponent(async (language) => {
  const [{ NetworkPage }, texts] = await Promise.all([
    import("./network-page.tsx"),
    textLoaders[language](),
  ]);
  return { NetworkPage, texts };
});
