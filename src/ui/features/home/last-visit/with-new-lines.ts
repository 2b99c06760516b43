import type { NoteLine } from "./note-lines.ts";

const maxLines = 7;
const order: readonly NoteLine["topic"][] = ["me", "village", "neighbours", "passing"];

/**
 * Somebody may be reading the lines that are shown. So they keep their words, and a new one follows
 * those with the same topic.
 */
export const withNewLines = (
  shown: readonly NoteLine[],
  latest: readonly NoteLine[],
): readonly NoteLine[] => {
  const isShown = (line: NoteLine): boolean =>
    shown.some(({ key, text }) => key === line.key || text === line.text);
  return [...shown, ...latest.filter((line) => !isShown(line))]
    .sort((one, other) => order.indexOf(one.topic) - order.indexOf(other.topic))
    .slice(0, maxLines);
};
