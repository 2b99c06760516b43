/** Lets the person choose the language. The page is then loaded again (docs/explanation/texts.md). */

import { languages } from "../../../locales/catalogue.ts";
import type { Language } from "../../../locales/languages.ts";
import { usePage, useTexts } from "../../app/page-context.ts";
import { storeLanguage } from "../../app/page-language.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Segments } from "../../components/segments.tsx";

const options = (Object.keys(languages) as Language[]).map((language) => ({
  value: language,
  label: languages[language].name,
  lang: language,
}));

export const LanguageChoice = () => {
  const { language } = usePage().catalogue;
  const texts = useTexts("me");
  const answer = createAnswer();
  const choose = (chosen: Language): void => {
    if (!storeLanguage(window, chosen)) answer.show(texts.languageNotStored);
    else if (chosen !== language) location.reload();
  };
  return (
    <section class="language-choice">
      <h2>{texts.language}</h2>
      <Segments label={texts.language} options={options} chosen={language} onChoose={choose} />
      <Answer answer={answer} />
    </section>
  );
};
