/**
 * Draws the picture of a nara for other websites: its creature between hills, in the colours of its
 * aura. By day it is awake, and at night it sleeps.
 */
import { createRequire } from "node:module";
import type { SKRSContext2D } from "@napi-rs/canvas";
import { type CreatureLooks, creatureSvg } from "../../shared/creature/drawing.ts";
import { type Tokens, tokensFromAura } from "../../shared/tokens.ts";

export interface Card {
  readonly looks: CreatureLooks;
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
const title = { y: 384, size: 56, smallest: 34, weight: 600, colour: "ink" } as const;
const caption = { y: 428, size: 30, smallest: 26, weight: 400, colour: "ink-soft" } as const;
const textRoom = width - 80;

const creatureSide = 376;
const creatureMiddleY = 178;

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
    const { light, dark } = tokensFromAura(card.looks.aura);
    const tokens = card.isAsleep ? dark : light;
    context.roundRect(0, 0, width, height, cornerRadius);
    context.clip();
    drawSky(context, tokens, card.isAsleep);
    drawHills(context, tokens);
    const svg = creatureSvg(card.looks, { mood: card.isAsleep ? "asleep" : "awake" }, creatureSide);
    const corner = [(width - creatureSide) / 2, creatureMiddleY - creatureSide / 2] as const;
    context.drawImage(await loadImage(Buffer.from(svg)), ...corner);
    drawLine(context, card.title, title, tokens);
    drawLine(context, card.caption, caption, tokens);
    return new Uint8Array(await canvas.encode("png"));
  };
}

function drawSky(context: SKRSContext2D, tokens: Tokens, isNight: boolean): void {
  const sky = context.createLinearGradient(0, 0, 0, 300);
  sky.addColorStop(0, tokens["sky-top"]);
  sky.addColorStop(1, tokens["sky-low"]);
  context.fillStyle = sky;
  context.fillRect(0, 0, width, height);
  const disc = (colour: string, x: number, y: number, radius: number, alpha = 1): void => {
    context.globalAlpha = alpha;
    context.fillStyle = colour;
    context.beginPath();
    context.arc(x, y, radius, 0, 2 * Math.PI);
    context.fill();
    context.globalAlpha = 1;
  };
  if (isNight) for (const [x, y, radius] of stars) disc("#fff", x, y, radius, 0.8);
  const glow = isNight ? 0.07 : 0.25;
  disc(tokens.orb, 548, 84, 70, glow);
  disc(tokens.orb, 548, 84, 50, glow);
  disc(tokens.orb, 548, 84, 34);
}

/** Position and radius. */
const stars = [
  [46, 62, 2],
  [92, 148, 1.4],
  [128, 40, 1.6],
  [176, 104, 1.2],
  [214, 30, 2.2],
  [322, 22, 1.4],
  [418, 46, 1.8],
  [462, 132, 1.4],
  [504, 186, 2],
  [606, 176, 1.6],
  [36, 214, 1.6],
] as const;

function drawHills(context: SKRSContext2D, tokens: Tokens): void {
  const hill = (colour: string, left: number, middle: number, right: number): void => {
    context.fillStyle = colour;
    context.beginPath();
    context.moveTo(0, left);
    context.bezierCurveTo(width * 0.3, middle, width * 0.6, middle, width, right);
    context.lineTo(width, height);
    context.lineTo(0, height);
    context.fill();
  };
  hill(tokens["hill-far"], 250, 160, 270);
  hill(tokens["hill-mid"], 300, 290, 230);
  hill(tokens["hill-near"], 324, 294, 330);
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
  const letters = [...text];
  let line = text;
  while (widthOf(line) > textRoom + 1) {
    letters.pop();
    line = `${letters.join("")}…`;
  }
  context.fillStyle = tokens[style.colour];
  context.textAlign = "center";
  context.fillText(line, width / 2, style.y);
}
