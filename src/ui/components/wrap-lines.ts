import { charactersOf } from "../../nara/codec/written-text.ts";

/** Breaks a text into lines of at most `width` pixels in the context's font. */
export function wrapLines(
  context: CanvasRenderingContext2D,
  text: string,
  width: number,
): readonly string[] {
  const fits = (line: string): boolean => context.measureText(line.trimEnd()).width <= width;
  return text.split("\n").flatMap((paragraph) => {
    const lines = [""];
    // A word that is longer than a line is split.
    const words = paragraph.match(/\S*\s*/g) ?? [];
    for (const part of words.flatMap((word) => (fits(word) ? [word] : charactersOf(word)))) {
      const longer = lines.at(-1) + part;
      if (fits(longer)) lines.splice(-1, 1, longer);
      else lines.push(part);
    }
    return lines;
  });
}
