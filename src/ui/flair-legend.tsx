/** Explains each emoji of a flair. The page calls them badges. */
import { For } from "solid-js";
import { legendOf } from "./flair-meanings.ts";
import { useTexts } from "./page-context.ts";
import { commonTexts } from "./texts/en/common.ts";
import { flairTexts } from "./texts/en/flair.ts";

export const FlairLegend = (props: {
  readonly of: { readonly flair: string; readonly trend: string; readonly trendEmoji: string };
}) => {
  const texts = useTexts(flairTexts);
  const common = useTexts(commonTexts);
  return (
    <ul class="flair-legend" aria-label={texts.legend}>
      <For each={legendOf(texts, common, props.of)}>
        {({ mark, meaning }) => (
          <li>
            <span class="flair" aria-hidden="true">
              {mark}
            </span>
            <span>{meaning}</span>
          </li>
        )}
      </For>
    </ul>
  );
};
