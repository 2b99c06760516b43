/** Chooses what a nara says, so that it does not repeat itself. */

export type LinePicker = (lines: readonly string[]) => string;

/** Gives the lines of each list one after the other. @param start any whole number that is not negative */
export const createLinePicker = (start: number): LinePicker => {
  const counts = new Map<readonly string[], number>();
  return (lines) => {
    const count = counts.get(lines) ?? start;
    counts.set(lines, count + 1);
    return lines[count % lines.length] ?? "";
  };
};
