/** Shares a souvenir as a picture, or saves the picture where the browser cannot share files. */

import type { Souvenir } from "../../../base/album.ts";
import { downloadFile } from "../../../components/download-file.ts";
import { type DrawingStyle, drawSouvenir } from "./draw-souvenir.ts";
import type { CardWords } from "./souvenir-words.ts";

export const shareSouvenir = async (
  souvenir: Souvenir,
  words: CardWords,
  style: DrawingStyle,
): Promise<void> => {
  const canvas = document.createElement("canvas");
  await drawSouvenir(canvas, souvenir, words, style, 2);
  const content = await new Promise<Blob | null>((take) => canvas.toBlob(take));
  if (content === null) return;
  const file = new File([content], `${souvenir.nara.name}-${souvenir.kind}.png`, {
    type: content.type,
  });
  if (navigator.canShare?.({ files: [file] })) {
    // It rejects if the person changes their mind.
    await navigator.share({ files: [file] }).catch(() => {});
  } else downloadFile(file.name, file);
};
