/** What a search has found in the diary and on postcards. */
import { Index, Show } from "solid-js";
import { Link } from "../../../app/navigation.tsx";
import { useTexts } from "../../../app/page-context.ts";
import { hiddenWords } from "../../../components/hidden-words.tsx";
import { EntryContent } from "../../home/diary/entry-content.tsx";
import type { DiaryResult } from "./diary-search.ts";

interface DiaryResultsProps {
  readonly results: readonly DiaryResult[];
  /** The naras with a profile. */
  readonly names: ReadonlySet<string>;
}

export const DiaryResults = (props: DiaryResultsProps) => {
  const texts = useTexts("memoryBrowser");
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
