/** The diary. Its stories are below the first screen, so the first paint does not wait for their code. */

import { lazyComponent } from "../lazy-component.ts";
import { useTexts } from "../page-context.ts";
import { timelineTexts } from "../texts/en/timeline.ts";

const DiaryDays = lazyComponent(async () => (await import("./diary-days.tsx")).DiaryDays);

export const Timeline = () => {
  const texts = useTexts(timelineTexts);
  return (
    <section class="timeline" aria-labelledby="timeline-title">
      <header class="section-head">
        <h2 id="timeline-title">{texts.title}</h2>
      </header>
      <DiaryDays />
    </section>
  );
};
