/** Finds the meaning of each emoji in a flair (docs/protocol/identity.md §4; docs/differences.md). */
import { firstMarks } from "./shown-flair.ts";
import type { commonTexts } from "./texts/en/common.ts";
import type { flairTexts } from "./texts/en/flair.ts";

export interface FlairMark {
  readonly mark: string;
  readonly meaning: string;
}

/** The most emojis that are explained. The reference makes flairs of about twenty. */
const maxMarks = 32;

/** The emojis in order, each once. */
export function legendOf(
  texts: typeof flairTexts,
  common: typeof commonTexts,
  nara: {
    readonly name: string;
    readonly flair: string;
    readonly trend: string;
    readonly trendEmoji: string;
  },
): readonly FlairMark[] {
  const meanings = new Map(Object.entries(texts.marks));
  const marks = firstMarks(nara.flair, maxMarks);
  const legend = marks.map((mark, at) => ({ mark, meaning: meaningOf(mark, at) }));
  return legend.filter(({ mark }, at) => marks.indexOf(mark) === at);

  function meaningOf(mark: string, at: number): string {
    const known = meanings.get(mark);
    if (known !== undefined) return known;
    if (at === 0) return texts.gemstone;
    if (nara.trend !== "" && mark === nara.trendEmoji) return common.trend(nara.trend, nara.name);
    return texts.liking;
  }
}
