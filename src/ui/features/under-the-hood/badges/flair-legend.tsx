/** Explains each emoji of a flair. The page calls them badges. */
import { For } from "solid-js";
import type { MeView, NeighbourView } from "../../../../nara/view/view.ts";
import { useTexts } from "../../../app/page-context.ts";
import { legendOf } from "./flair-meanings.ts";
import { shownFlair } from "./shown-flair.ts";

export const FlairLegend = (props: { readonly of: MeView | NeighbourView }) => {
  const texts = useTexts("flair");
  const common = useTexts("common");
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
