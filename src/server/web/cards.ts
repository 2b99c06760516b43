/**
 * Answers with pictures of naras, for READMEs, forums and link previews.
 *
 * | request | answer |
 * |---|---|
 * | `GET /card/NAME.png` | 200 and the picture; 404 and a general picture if the looks of the nara are unknown |
 * | `GET /card/NAME.svg` | the same picture in an SVG, for websites that accept only these |
 *
 * If too many pictures must be drawn, the answer is the last picture, or 429 if there is none.
 */
import { createRequire } from "node:module";
import type { SKRSContext2D } from "@napi-rs/canvas";
import { Hono } from "hono";
import { LRUCache } from "lru-cache";
import pLimit from "p-limit";
import { common as commonTexts } from "../../locales/en/common.ts";
import { frame as frameTexts } from "../../locales/en/embed.ts";
import { buzzLevel } from "../../locales/formats.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { charactersOf } from "../../nara/codec/written-text.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import { type CreatureLooks, creatureSvg, unknownLooks } from "../../shared/creature/drawing.ts";
import { scenerySvg } from "../../shared/creature/scenery.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { shortName } from "../../shared/short-name.ts";
import { defaultAura, type Tokens, tokensFromAura } from "../../shared/tokens.ts";
import { limits } from "../base/limits.ts";
import type { Source } from "../entry/sources.ts";
import { inPieces, type WebRoutes } from "./web-routes.ts";

export interface CardsDeps {
  readonly clock: Pick<Clock, "monotonicMs">;
  findNara(name: string): Promise<EmbeddedNara | undefined>;
}

interface CachedPicture {
  readonly status: 200 | 404;
  readonly files: Promise<Files>;
  readonly drawnAtMs: number;
}

/** The same bytes go to everybody, so slow readers need no memory of their own. */
type Files = Readonly<Record<"png" | "svg", Uint8Array<ArrayBuffer>>>;

/** A picture is drawn again after this time. Drawing takes 50 ms. */
const freshMs = 60_000;

export function createCards({ clock, findNara }: CardsDeps): WebRoutes {
  /** By name. All unknown naras share the picture with the name "". */
  const pictures = new LRUCache<string, CachedPicture>({ max: limits.server.pictures });
  const oneAtATime = pLimit(1);
  let loaded: Promise<DrawCard> | undefined;

  const draw = async (card: Card): Promise<Files> => {
    loaded ??= loadCardDrawing();
    const png = await (await loaded)(card);
    return { png, svg: svgAround(png, `${card.title}: ${card.caption}`) };
  };

  const pictureOf = async (name: string, source: Source): Promise<CachedPicture | undefined> => {
    const found = await findNara(name);
    const nara = found?.aura.primary ? found : undefined;
    const key = nara === undefined ? "" : name;
    const kept = pictures.get(key);
    if (kept !== undefined && clock.monotonicMs() - kept.drawnAtMs < freshMs) return kept;
    const isBusy = oneAtATime.pendingCount >= limits.server.pictures;
    if (isBusy || !source.mayRequest(limits.cost.file)) return kept;
    const picture: CachedPicture = {
      status: nara === undefined ? 404 : 200,
      files: oneAtATime(draw, nara === undefined ? cardOfUnknown : cardOf(nara)),
      drawnAtMs: clock.monotonicMs(),
    };
    pictures.set(key, picture);
    return picture;
  };

  const routes: WebRoutes = new Hono();
  return routes.get("/card/:file", async ({ req, env }, next) => {
    const [, name, format] = /^(.+)\.(png|svg)$/s.exec(req.param("file")) ?? [];
    if (name === undefined) return next();
    const picture = await pictureOf(name, env.source);
    if (picture === undefined) return tooManyPictures();
    const { png, svg } = await picture.files;
    const [body, type] = format === "svg" ? [svg, "image/svg+xml"] : [png, "image/png"];
    return new Response(inPieces(body), {
      status: picture.status,
      headers: {
        ...headersForAll,
        "content-type": type,
        "content-length": String(body.length),
        "cache-control": `public, max-age=${freshMs / 1000}`,
      },
    });
  });
}

const headersForAll = {
  "content-security-policy": "default-src 'none'; img-src data:",
  "cross-origin-resource-policy": "cross-origin",
  "x-content-type-options": "nosniff",
};

const tooManyPictures = (): Response =>
  new Response("Too many pictures are being drawn. Try again in a minute.\n", {
    status: 429,
    headers: { ...headersForAll, "content-type": "text/plain; charset=utf-8", "retry-after": "60" },
  });

const cardOf = (nara: EmbeddedNara): Card => ({
  looks: nara,
  isAsleep: !nara.isOnline,
  title: shortName(nara.name),
  caption: nara.isOnline ? commonTexts.buzz[buzzLevel(nara.buzz)] : frameTexts.asleep,
});

const cardOfUnknown: Card = {
  looks: undefined,
  isAsleep: false,
  title: "Who is this?",
  caption: "Nobody here has met this nara yet.",
};

function svgAround(png: Uint8Array, description: string): Uint8Array<ArrayBuffer> {
  const data = Buffer.from(png).toString("base64");
  return new TextEncoder().encode(
    `<svg xmlns="http://www.w3.org/2000/svg" width="320" height="240" role="img">` +
      `<title>${escapeHtml(description)}</title>` +
      `<image width="320" height="240" href="data:image/png;base64,${data}"/></svg>`,
  );
}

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

/**
 * Draws the picture of a nara for other websites: its creature between hills, in the colours of its
 * aura. By day it is awake, and at night it sleeps.
 *
 * Loads the canvas and the font. Only servers that draw cards need their memory.
 */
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
