/** Explains each emoji of a flair. The page calls them badges. */
import { For } from "solid-js";
import type { MeView, NeighbourView } from "../nara/view/view.ts";
import { legendOf } from "./flair-meanings.ts";
import { useTexts } from "./page-context.ts";
import { shownFlair } from "./shown-flair.ts";
import { commonTexts } from "./texts/en/common.ts";
import { flairTexts } from "./texts/en/flair.ts";

export const FlairLegend = (props: { readonly of: MeView | NeighbourView }) => {
  const texts = useTexts(flairTexts);
  const common = useTexts(commonTexts);
  return (
    <ul class="flair-legend" aria-label={texts.legend}>
      <For each={legendOf(texts, common, { ...props.of, flair: shownFlair(props.of) })}>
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
