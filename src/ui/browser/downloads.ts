/** Helpers for the files and images that the user downloads or shares. */

import { charactersOf } from "../../nara/codec/written-text.ts";

/** Saves content as a file in the user's downloads. */
export const downloadFile = (name: string, content: Blob): void => {
  const address = URL.createObjectURL(content);
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
};

/** Opens the share sheet with a PNG file, or downloads it where the browser cannot share files. */
export async function shareImage(canvas: HTMLCanvasElement, fileName: string): Promise<void> {
  const content = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (content === null) return;
  const file = new File([content], fileName, { type: content.type });
  if (navigator.canShare?.({ files: [file] })) {
    // `share` rejects if the user cancels, which is not an error.
    await navigator.share({ files: [file] }).catch(() => {});
  } else downloadFile(file.name, file);
}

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
