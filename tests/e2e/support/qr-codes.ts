/** Scans the QR code of a page, or shows it to the fake camera of another browser. */
import { writeFileSync } from "node:fs";
import { createCanvas, loadImage } from "@napi-rs/canvas";
import type { Locator } from "@playwright/test";
import decodeQR from "qr/decode.js";

/** An image with four bytes (RGBA) per pixel. */
export interface Pixels {
  readonly width: number;
  readonly height: number;
  readonly data: Uint8Array;
}

/** The camera's resolution. */
const camera = { width: 640, height: 480 };

/** Decodes a QR code as it appears on the screen. */
export async function scanScreen(code: Locator): Promise<string> {
  const image = await loadImage(await code.screenshot());
  const context = createCanvas(image.width, image.height).getContext("2d");
  context.drawImage(image, 0, 0);
  return decodeQR(context.getImageData(0, 0, image.width, image.height));
}

/** Returns the pixels of a square image, scaled to fit the camera's resolution. */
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

/**
 * Writes a Y4M video with a single greyscale frame, which Chromium loops
 * (`--use-file-for-fake-video-capture`).
 */
export function showToCamera(file: string, { width, height, data }: Pixels): void {
  const brightness = Buffer.alloc(width * height);
  for (let index = 0; index < brightness.length; index++) brightness[index] = data[4 * index] ?? 0;
  const noColour = Buffer.alloc((width * height) / 2, 128);
  const head = `YUV4MPEG2 W${width} H${height} F10:1 Ip A1:1 C420jpeg\n`;
  writeFileSync(file, Buffer.concat([Buffer.from(`${head}FRAME\n`), brightness, noColour]));
}
