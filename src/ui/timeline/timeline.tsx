/** The diary. */

import { useTexts } from "../page-context.ts";
import { diaryTexts } from "../texts/en/diary.ts";
import { DiaryDays } from "./diary-days.tsx";

export const Timeline = () => {
  const texts = useTexts(diaryTexts);
  return (
    <section class="timeline" aria-labelledby="timeline-title">
      <header class="section-head">
        <h2 id="timeline-title">{texts.title}</h2>
      </header>
      <DiaryDays />
    </section>
  );
};
