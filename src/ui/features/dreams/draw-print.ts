/** Draws a dream with its caption on white paper, for sharing as an image. */
import { wrapLines } from "../../components/wrap-lines.ts";

interface PrintTexts {
  readonly caption: string;
  readonly note: string;
  /** Font families, as in CSS. */
  readonly font: string;
}

/** In pixels. */
const picture = { width: 1120, height: 840 };
const margin = 48;
const lineHeight = 68;

export async function drawPrint(
  image: HTMLImageElement,
  { caption, note, font }: PrintTexts,
): Promise<HTMLCanvasElement> {
  await image.decode();
  const canvas = document.createElement("canvas");
  const context = canvas.getContext("2d");
  if (context === null) return canvas;
  const captionFont = `italic 54px ${font}`;
  context.font = captionFont;
  const lines = wrapLines(context, caption, picture.width);
  const captionTop = picture.height + 1.5 * margin;
  const noteY = captionTop + (lines.length + 1) * lineHeight;

  // Resizing a canvas resets its context.
  canvas.width = picture.width + 2 * margin;
  canvas.height = noteY + margin;
  context.fillStyle = "#fffdf8";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.font = captionFont;
  context.fillStyle = "#3a2a10";
  for (const [index, line] of lines.entries())
    context.fillText(line, margin, captionTop + (index + 1) * lineHeight);
  context.font = `36px ${font}`;
  context.fillStyle = "#7b6a4c";
  context.fillText(note, margin, noteY);

  context.beginPath();
  context.roundRect(margin, margin, picture.width, picture.height, 32);
  context.clip();
  context.drawImage(image, margin, margin, picture.width, picture.height);
  return canvas;
}
