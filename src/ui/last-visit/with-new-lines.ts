import type { AwayLine } from "../../nara/view/view.ts";

const maxLines = 7;

/** Somebody may be reading the lines that are shown. So they stay as they are, and new ones follow. */
export const withNewLines = (
  shown: readonly AwayLine[],
  latest: readonly AwayLine[],
): readonly AwayLine[] => {
  const isShown = (line: AwayLine): boolean =>
    shown.some(({ eventId, text }) => eventId === line.eventId || text === line.text);
  return [...shown, ...latest.filter((line) => !isShown(line))].slice(0, maxLines);
};
