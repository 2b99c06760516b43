/** The diary. */

import { useTexts } from "../../../app/page-context.ts";
import { DiaryDays } from "./diary-days.tsx";

export const Timeline = () => {
  const texts = useTexts("diary");
  return (
    <section class="timeline" aria-labelledby="timeline-title">
      <header class="section-head">
        <h2 id="timeline-title">{texts.title}</h2>
      </header>
      <DiaryDays />
    </section>
  );
};
