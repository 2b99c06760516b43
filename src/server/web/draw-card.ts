/**
 * Draws the picture of a nara for other websites: its creature between hills, in the colours of its
 * aura. By day it is awake, and at night it sleeps.
 */

import { createRequire } from "node:module";
import type { SKRSContext2D } from "@napi-rs/canvas";
import { charactersOf } from "../../nara/codec/written-text.ts";
import { type CreatureLooks, creatureSvg, unknownLooks } from "../../shared/creature/drawing.ts";
import { scenerySvg } from "../../shared/creature/scenery.ts";
import { defaultAura, type Tokens, tokensFromAura } from "../../shared/tokens.ts";

export interface Card {
  /** Undefined shows an egg. */
  readonly looks: CreatureLooks | undefined;
  readonly isAsleep: boolean;
  readonly title: string;
  readonly caption: string;
}

/** Returns a PNG file. */
export type DrawCard = (card: Card) => Promise<Uint8Array<ArrayBuffer>>;

/** Twice the size at which pages show the picture, for sharp screens. */
export const cardPixels = { width: 640, height: 480 };
const { width, height } = cardPixels;
const cornerRadius = 32;
/** Link previews often cut off the lower edge, so the name is not at the bottom. */
const title = { y: 394, size: 50, smallest: 34, weight: 600, colour: "ink" } as const;
const caption = { y: 438, size: 28, smallest: 26, weight: 400, colour: "ink-soft" } as const;
const textRoom = width - 80;

/** As in the frame that replaces the picture (public/embed.css). */
const sceneryHeight = 348;
const creatureSide = 354;
const creatureMiddleY = 211;

/** The files of the font, each for some scripts. */
const fontParts = ["latin", "latin-ext", "cyrillic", "vietnamese"];
const fontFamilies = fontParts.map((part) => `"Lora ${part}"`).join(", ");
const lettersOfFont = /^[\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Common}]*$/u;

/** Loads the canvas and the font. Only servers that draw cards need their memory. */
export async function loadCardDrawing(): Promise<DrawCard> {
  const { createCanvas, GlobalFonts, loadImage } = await import("@napi-rs/canvas");
  const { resolve } = createRequire(import.meta.url);
  for (const part of fontParts) {
    const file = resolve(`@fontsource-variable/lora/files/lora-${part}-wght-normal.woff2`);
    GlobalFonts.registerFromPath(file, `Lora ${part}`);
  }

  return async (card) => {
    const canvas = createCanvas(width, height);
    const context = canvas.getContext("2d");
    const { looks, isAsleep } = card;
    const aura = looks?.aura ?? defaultAura;
    const { light, dark } = tokensFromAura(aura);
    const tokens = isAsleep ? dark : light;
    context.roundRect(0, 0, width, height, cornerRadius);
    context.clip();
    context.fillStyle = tokens["hill-near"];
    context.fillRect(0, 0, width, height);
    const scenery = scenerySvg(aura, isAsleep ? "night" : "day", width, sceneryHeight);
    context.drawImage(await loadImage(Buffer.from(scenery)), 0, 0);
    const mood = isAsleep ? "asleep" : "awake";
    const svg = creatureSvg(looks ?? unknownLooks, { mood }, creatureSide);
    const corner = [(width - creatureSide) / 2, creatureMiddleY - creatureSide / 2] as const;
    context.drawImage(await loadImage(Buffer.from(svg)), ...corner);
    drawLine(context, card.title, title, tokens);
    drawLine(context, card.caption, caption, tokens);
    return new Uint8Array(await canvas.encode("png"));
  };
}

/**
 * Draws a line of text in the middle. A long one is smaller, and may lose its end. Texts with letters
 * that the font lacks are omitted.
 */
function drawLine(
  context: SKRSContext2D,
  text: string,
  style: typeof title | typeof caption,
  tokens: Tokens,
): void {
  if (!lettersOfFont.test(text)) return;
  const setSize = (size: number): void => {
    context.font = `${style.weight} ${size}px ${fontFamilies}`;
  };
  const widthOf = (line: string): number => context.measureText(line).width;
  setSize(style.size);
  setSize(Math.max(style.smallest, style.size * Math.min(1, textRoom / widthOf(text))));
  const letters = charactersOf(text);
  let line = text;
  while (widthOf(line) > textRoom + 1) {
    letters.pop();
    line = `${letters.join("")}…`;
  }
  context.fillStyle = tokens[style.colour];
  context.textAlign = "center";
  context.fillText(line, width / 2, style.y);
}
