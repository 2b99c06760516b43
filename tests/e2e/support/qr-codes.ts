/** Shows QR codes on pages to the simulated camera of another browser. */
import { writeFileSync } from "node:fs";
import type { Locator } from "@playwright/test";

/** A picture with four bytes (RGBA) for each pixel. */
export interface Pixels {
  readonly width: number;
  readonly height: number;
  readonly data: Uint8Array;
}

/** The size of the camera's pictures. */
const camera = { width: 640, height: 480 };

/** The picture, as large as it fits into the view of the camera. */
export async function pixelsOf(image: Locator): Promise<Pixels> {
  const data = await image.evaluate(async (element, { width, height }) => {
    const picture = element as HTMLImageElement;
    await picture.decode();
    const canvas = new OffscreenCanvas(width, height);
    const context = canvas.getContext("2d");
    if (context === null) throw new Error("no canvas");
    context.fillStyle = "white";
    context.fillRect(0, 0, width, height);
    context.imageSmoothingEnabled = false;
    context.drawImage(picture, (width - height) / 2, 0, height, height);
    return [...context.getImageData(0, 0, width, height).data];
  }, camera);
  return { ...camera, data: Uint8Array.from(data) };
}

/** Writes a video with one grey picture. Chromium repeats it (`--use-file-for-fake-video-capture`). */
export function showToCamera(file: string, { width, height, data }: Pixels): void {
  const brightness = Buffer.alloc(width * height);
  for (let at = 0; at < brightness.length; at++) brightness[at] = data[4 * at] ?? 0;
  const noColour = Buffer.alloc((width * height) / 2, 128);
  const head = `YUV4MPEG2 W${width} H${height} F10:1 Ip A1:1 C420jpeg\n`;
  writeFileSync(file, Buffer.concat([Buffer.from(`${head}FRAME\n`), brightness, noColour]));
}
