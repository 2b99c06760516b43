/** The entry point of the lab. It does not read the app's settings, so its language is part of the URL. */
import { render } from "solid-js/web";
import { languages, loadCatalogue } from "../../locales/catalogue.ts";
import * as englishLab from "../../locales/en/lab/index.ts";
import * as englishNetwork from "../../locales/en/network/index.ts";
import * as spanishLab from "../../locales/es/lab/index.ts";
import * as spanishNetwork from "../../locales/es/network/index.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";
import { NetworkTextsProvider } from "../features/network/base/network-texts.ts";
import { LabPage } from "./lab-page.tsx";

const requested = new URLSearchParams(location.search).get("lang") ?? "";
const preferred = firstLanguageIn(languages, [requested, ...navigator.languages]);
const texts = {
  en: { network: englishNetwork, lab: englishLab },
  es: { network: spanishNetwork, lab: spanishLab },
};

void loadCatalogue(preferred).then((catalogue) => {
  const { network, lab } = texts[catalogue.language];
  document.documentElement.lang = catalogue.language;
  document.title = lab.page.title;
  render(
    () => (
      <NetworkTextsProvider.Provider value={network}>
        <LabPage catalogue={catalogue} texts={lab} />
      </NetworkTextsProvider.Provider>
    ),
    document.body,
  );
});
