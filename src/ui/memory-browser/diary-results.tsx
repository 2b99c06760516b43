/** What a search has found in the diary and on postcards. */
import { Index, Show } from "solid-js";
import { hiddenWords } from "../hidden-words.tsx";
import { useTexts } from "../page-context.ts";
import { memoryBrowserTexts } from "../texts/en/memory-browser.ts";
import { EntryContent } from "../timeline/entry-content.tsx";
import { Link } from "../views/navigation.tsx";
import type { DiaryResult } from "./diary-search.ts";

interface DiaryResultsProps {
  readonly results: readonly DiaryResult[];
  /** The naras with a profile. */
  readonly names: ReadonlySet<string>;
}

export const DiaryResults = (props: DiaryResultsProps) => {
  const texts = useTexts(memoryBrowserTexts);
  return (
    <section class="diary-results" aria-labelledby="diary-results-title" tabindex="0">
      <h3 id="diary-results-title" class="diary-day">
        {texts.inDiary}
      </h3>
      <ul class="diary">
        <Index each={props.results}>
          {(result, index) => (
            <li class="entry">
              <EntryContent
                entry={result().entry}
                id={`diary-result-${index}`}
                hasProfile={props.names.has(result().entry.about) && !result().link}
              >
                <Show when={result().link}>
                  {(link) => (
                    <Link {...link()} class="link">
                      {texts.openPostcard(result().entry.detail, hiddenWords)}
                    </Link>
                  )}
                </Show>
              </EntryContent>
            </li>
          )}
        </Index>
      </ul>
    </section>
  );
};
