/**
 * Renders and serves cards and badges: pictures of naras for READMEs, forums and link previews.
 *
 * | request | response |
 * |---|---|
 * | `GET /card/NAME.png` | 200 and the picture; 404 and a placeholder if the server does not know what the nara looks like |
 * | `GET /card/NAME.svg` | the same picture as vector graphics, at a twentieth of the size |
 * | `GET /card/NAME.svg?look=bare` | only the creature and its aura, on a transparent background |
 * | `GET /badge/NAME.svg` | 200 and the badge (badge.ts), or an egg: GitHub's image proxy shows no 404 |
 *
 * With `?key=`, a nara that has another key counts as unknown.
 *
 * If the render queue is full or the client is rate limited, the response is the stale cached
 * picture, or 429 if there is none.
 *
 * On a platform for which `@napi-rs/canvas` has no binary, a request for a PNG is redirected to the
 * default picture.
 */

import { createRequire } from "node:module";
import { homedir } from "node:os";
import type { SKRSContext2D } from "@napi-rs/canvas";
import { Hono } from "hono";
import { accepts } from "hono/accepts";
import { LRUCache } from "lru-cache";
import pLimit from "p-limit";
import type { EmbeddedNara } from "../../app/view/view.ts";
import { common as commonTexts } from "../../locales/en/common.ts";
import { frame as frameTexts } from "../../locales/en/embed.ts";
import { buzzLevel } from "../../locales/formats.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { charactersOf } from "../../nara/codec/written-text.ts";
import type { ClientIp } from "../../relay/admission/client-ips.ts";
import { type StaticFile, toStaticFile } from "../../relay/web/static-pages.ts";
import { streamInChunks, type WebRoutes } from "../../relay/web/web-routes.ts";
import {
  type CreatureAppearance,
  creatureSvg,
  unknownAppearance,
} from "../../shared/creature/drawing.ts";
import { scenerySvg } from "../../shared/creature/scenery.ts";
import { publicName } from "../../shared/display-name.ts";
import type { EmbedSubject } from "../../shared/embed-paths.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { defaultAura, type Tokens, tokensFromAura } from "../../shared/tokens.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { badgeSvg } from "./badge.ts";

export interface CardsDeps extends Pick<ServerContext, "log"> {
  readonly clock: Pick<Clock, "monotonicMs">;
  findNara(name: string, key?: string): Promise<EmbeddedNara | undefined>;
}

interface CachedPicture {
  readonly status: 200 | 404;
  /** All responses share these buffers, so slow clients use no additional memory. */
  readonly file: Promise<Pick<StaticFile, "plain" | "gzipped">>;
  readonly drawnAtMs: number;
}

type DrawFile = (nara: EmbeddedNara | undefined) => CachedPicture["file"];

/** How long a picture is cached. Rendering a PNG takes about 50 ms. */
const cacheTtlMs = 60_000;

/** The static picture for link previews that do not show a particular nara. */
export const defaultPicture = { path: "/install/link-preview.jpg", width: 1200, height: 630 };

export function createCards({ clock, log, findNara }: CardsDeps): WebRoutes {
  /** The cache, by nara and format. All unknown naras share the placeholder, whose name is empty. */
  const pictures = new LRUCache<string, CachedPicture>({ max: limits.hosting.pictures });
  const renderQueue = pLimit(1);
  let loaded: Promise<DrawCard | undefined> | undefined;

  const reportLoadError = (error: Error): undefined => {
    const [cause] = error.message.split("\n");
    const text = `preview images of naras are disabled, because the renderer failed to load (${cause})`;
    log({ level: "warn", service: "web", text });
  };

  /** Returns undefined if the format cannot be rendered. */
  const findRenderer = async (format: string): Promise<DrawFile | undefined> => {
    if (format === "badge") return async (nara) => toStaticFile(Buffer.from(badgeSvg(nara)));
    if (format === "bare") return async (nara) => toStaticFile(Buffer.from(bareSvg(cardOf(nara))));
    if (format === "svg") return async (nara) => toStaticFile(Buffer.from(cardSvg(cardOf(nara))));
    loaded ??= loadCardDrawing().catch(reportLoadError);
    const drawPng = await loaded;
    return (
      drawPng &&
      (async (nara) => ({ plain: await drawPng(cardOf(nara)), gzipped: () => undefined }))
    );
  };

  const getPicture = async (
    draw: DrawFile,
    format: string,
    { name, key: shortKey }: EmbedSubject,
    clientIp: ClientIp,
  ): Promise<CachedPicture | undefined> => {
    const found = await findNara(name, shortKey);
    const nara = found?.aura.primary ? found : undefined;
    const key = `${nara === undefined ? "" : `${name} ${nara.publicKey}`}.${format}`;
    const cached = pictures.get(key);
    if (cached !== undefined && clock.monotonicMs() - cached.drawnAtMs < cacheTtlMs) return cached;
    const isBusy = renderQueue.pendingCount >= limits.hosting.pictures;
    if (isBusy || !clientIp.mayRequest(limits.cost.file)) return cached;
    const picture: CachedPicture = {
      status: nara === undefined && format !== "badge" ? 404 : 200,
      file: renderQueue(draw, nara),
      drawnAtMs: clock.monotonicMs(),
    };
    pictures.set(key, picture);
    return picture;
  };

  const routes: WebRoutes = new Hono();
  // Other websites may show the default picture, because it can replace a card.
  routes.get(defaultPicture.path, async ({ header }, next) => {
    await next();
    header("cross-origin-resource-policy", "cross-origin");
  });
  return routes.on("GET", ["/card/:file", "/badge/:file"], async (context, next) => {
    const { req, env } = context;
    const [, name, type = ""] = /^(.+)\.(png|svg)$/s.exec(req.param("file") ?? "") ?? [];
    const isBare = type === "svg" && req.query("look") === "bare";
    const format = req.path.startsWith("/badge/") ? "badge" : isBare ? "bare" : type;
    if (name === undefined || (format === "badge" && type !== "svg")) return next();
    const draw = await findRenderer(format);
    if (draw === undefined) return redirectToDefaultPicture();
    const picture = await getPicture(draw, format, { name, key: req.query("key") }, env.clientIp);
    if (picture === undefined) return tooManyPictures();
    const file = await picture.file;
    const [plain, gzipped] = [file.plain, file.gzipped()];
    const encoding = accepts(context, {
      header: "Accept-Encoding",
      supports: ["gzip"],
      default: "identity",
    });
    const body = (encoding === "gzip" && gzipped) || plain;
    return new Response(streamInChunks(body), {
      status: picture.status,
      headers: {
        ...commonHeaders,
        "content-type": type === "svg" ? "image/svg+xml" : "image/png",
        ...(gzipped && { vary: "Accept-Encoding" }),
        ...(body === gzipped && { "content-encoding": "gzip" }),
        "content-length": String(body.length),
        "cache-control": `public, max-age=${cacheTtlMs / 1000}`,
      },
    });
  });
}

const commonHeaders = {
  "content-security-policy": "default-src 'none'",
  "cross-origin-resource-policy": "cross-origin",
  "x-content-type-options": "nosniff",
};

const redirectToDefaultPicture = (): Response =>
  new Response(null, { status: 302, headers: { ...commonHeaders, location: defaultPicture.path } });

const tooManyPictures = (): Response =>
  new Response("Too many image requests. Try again in a minute.\n", {
    status: 429,
    headers: { ...commonHeaders, "content-type": "text/plain; charset=utf-8", "retry-after": "60" },
  });

const cardOf = (nara: EmbeddedNara | undefined): Card =>
  nara === undefined
    ? placeholderCard
    : {
        appearance: nara,
        isAsleep: !nara.isOnline,
        title: publicName(nara),
        caption: nara.isOnline ? commonTexts.buzz[buzzLevel(nara.buzz)] : frameTexts.asleep,
      };

const placeholderCard: Card = {
  appearance: undefined,
  isAsleep: false,
  title: "Who is this?",
  caption: "Nobody here has met this nara yet.",
};

export interface Card {
  /** If undefined, the card shows an egg. */
  readonly appearance: CreatureAppearance | undefined;
  readonly isAsleep: boolean;
  readonly title: string;
  readonly caption: string;
}

/** Renders a card as a PNG file. */
export type DrawCard = (card: Card) => Promise<Uint8Array<ArrayBuffer>>;

/** Twice the display size, for high-density screens. */
export const cardPixels = { width: 640, height: 480 };
const { width, height } = cardPixels;
const cornerRadius = 32;
/** Link previews often crop the bottom edge, so the name is not on the last line. */
const title = { y: 394, size: 50, smallest: 34, weight: 600, colour: "ink" } as const;
const caption = { y: 438, size: 28, smallest: 26, weight: 400, colour: "ink-soft" } as const;
type TextStyle = typeof title | typeof caption;
const maxTextWidth = width - 80;

/**
 * The layout matches the iframe of an embedded nara (src/ui/embed/frame.css), because that iframe
 * replaces the picture once it has loaded.
 */
const sceneryHeight = 348;
const creatureSide = 354;
const creatureCorner = [(width - creatureSide) / 2, 34] as const;

/**
 * Draws the nara as a creature between hills, in the colours of its aura. A sleeping nara gets a
 * night scene.
 */
function layersOf({ appearance, isAsleep }: Card) {
  const aura = appearance?.aura ?? defaultAura;
  const mood = isAsleep ? "asleep" : "awake";
  return {
    tokens: tokensFromAura(aura)[isAsleep ? "dark" : "light"],
    scenery: scenerySvg(aura, isAsleep ? "night" : "day", width, sceneryHeight),
    creature: creatureSvg(appearance ?? unknownAppearance, { mood }, creatureSide),
  };
}

/** The fonts of the iframe. An embedded font would be ten times as large as the picture. */
const systemFonts = "Iowan Old Style,Palatino Linotype,Palatino,Georgia,serif";

/** The reader's font cannot be measured, so any character that may be wide counts as a whole em. */
const estimateWidth = (line: string, size: number): number =>
  charactersOf(line).reduce(
    (sum, letter) => sum + size * (/[a-ln-vx-z\d .-]/.test(letter) ? 0.58 : 1),
    0,
  );

const bareSvg = ({ appearance = unknownAppearance, isAsleep }: Card): string =>
  creatureSvg(appearance, { mood: isAsleep ? "asleep" : "awake" });

/** Renders a card as an SVG document. */
export function cardSvg(card: Card): string {
  const { tokens, scenery, creature } = layersOf(card);
  const textOf = (text: string, style: TextStyle): string => {
    const { line, size } = fitLine(text, style, estimateWidth);
    return `<text x="${width / 2}" y="${style.y}" font-size="${Math.floor(size)}" font-weight="${style.weight}" fill="${tokens[style.colour]}">${escapeHtml(line)}</text>`;
  };
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width / 2}" height="${height / 2}" role="img">`,
    `<title>${escapeHtml(`${card.title}: ${card.caption}`)}</title>`,
    `<clipPath id="card"><rect width="${width}" height="${height}" rx="${cornerRadius}"/></clipPath>`,
    `<g clip-path="url(#card)" font-family="${systemFonts}" text-anchor="middle">`,
    `<rect width="${width}" height="${height}" fill="${tokens["hill-near"]}"/>`,
    scenery,
    `<g transform="translate(${creatureCorner.join(" ")})">${creature}</g>`,
    textOf(card.title, title),
    textOf(card.caption, caption),
    "</g></svg>",
  ].join("");
}

/** The font's subsets, each in a file of its own. */
const fontSubsets = ["latin", "latin-ext", "cyrillic", "vietnamese"];
const fontFamilies = fontSubsets.map((subset) => `"Lora ${subset}"`).join(", ");
const lettersOfFont = /^[\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Common}]*$/u;

/**
 * Loads the canvas library and the font, and returns a function that renders a card as a PNG.
 *
 * The library is imported lazily, so that servers that never render a card do not pay for its
 * memory.
 */
export async function loadCardDrawing(): Promise<DrawCard> {
  // The library looks for fonts in the home directory while it loads, and throws if there is none.
  // Cards bring their own font.
  if (!hasHomeDirectory()) process.env.DISABLE_SYSTEM_FONTS_LOAD = "1";
  const { createCanvas, GlobalFonts, loadImage } = await import("@napi-rs/canvas");
  const { resolve } = createRequire(import.meta.url);
  for (const subset of fontSubsets) {
    const file = resolve(`@fontsource-variable/lora/files/lora-${subset}-wght-normal.woff2`);
    GlobalFonts.registerFromPath(file, `Lora ${subset}`);
  }

  return async (card) => {
    const canvas = createCanvas(width, height);
    const context = canvas.getContext("2d");
    const { tokens, scenery, creature } = layersOf(card);
    context.roundRect(0, 0, width, height, cornerRadius);
    context.clip();
    context.fillStyle = tokens["hill-near"];
    context.fillRect(0, 0, width, height);
    context.drawImage(await loadImage(Buffer.from(scenery)), 0, 0);
    context.drawImage(await loadImage(Buffer.from(creature)), ...creatureCorner);
    drawLine(context, card.title, title, tokens);
    drawLine(context, card.caption, caption, tokens);
    return new Uint8Array(await canvas.encode("png"));
  };
}

function hasHomeDirectory(): boolean {
  try {
    homedir();
    return true;
  } catch {
    return false;
  }
}

/** Draws a centred line of text. Text with characters that the font lacks is omitted. */
function drawLine(context: SKRSContext2D, text: string, style: TextStyle, tokens: Tokens): void {
  if (!lettersOfFont.test(text)) return;
  const fontOf = (size: number): string => `${style.weight} ${size}px ${fontFamilies}`;
  const { line, size } = fitLine(text, style, (candidate, candidateSize) => {
    context.font = fontOf(candidateSize);
    return context.measureText(candidate).width;
  });
  context.font = fontOf(size);
  context.fillStyle = tokens[style.colour];
  context.textAlign = "center";
  context.fillText(line, width / 2, style.y);
}

/** Scales long text down, and then truncates it with an ellipsis. */
function fitLine(text: string, style: TextStyle, widthOf: (line: string, size: number) => number) {
  const scale = Math.min(1, maxTextWidth / widthOf(text, style.size));
  const size = Math.max(style.smallest, style.size * scale);
  const letters = charactersOf(text);
  let line = text;
  while (widthOf(line, size) > maxTextWidth + 1) {
    letters.pop();
    line = `${letters.join("")}…`;
  }
  return { line, size };
}
