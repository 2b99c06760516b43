/** Shortens stamps and names so that they fit on a postmark. */
import type { PostcardHop } from "../../../nara/view/view.ts";

/** The first character of a stamp, because other naras may send any text as a stamp. */
export const firstCharacter = ({ stamp }: Pick<PostcardHop, "stamp">): string => {
  const [first] = new Intl.Segmenter(undefined, { granularity: "grapheme" }).segment(stamp);
  return first?.segment ?? "";
};

/** Shortens a name so that it fits on a postmark. */
export const postmarkName = (name: string): string =>
  name.length <= maxNameLength ? name : `${name.slice(0, maxNameLength - 1)}…`;

const maxNameLength = 17;
