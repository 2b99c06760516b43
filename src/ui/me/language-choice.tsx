/** Lets the person choose the language. The page is then loaded again (docs/explanation/texts.md). */

import type { Language } from "../../nara/texts/languages.ts";
import { Answer, createAnswer } from "../answer.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { Segments } from "../segments.tsx";
import { meTexts } from "../texts/en/me.ts";
import { languages } from "../texts/languages.ts";
import { storeLanguage } from "../texts/page-language.ts";

const options = (Object.keys(languages) as Language[]).map((language) => ({
  value: language,
  label: languages[language].name,
  lang: language,
}));

export const LanguageChoice = () => {
  const { language } = usePage().translation;
  const texts = useTexts(meTexts);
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
