/**
 * Renders and serves cards: pictures of naras for READMEs, forums and link previews.
 *
 * | request | response |
 * |---|---|
 * | `GET /card/NAME.png` | 200 and the picture; 404 and a placeholder if the server does not know what the nara looks like |
 * | `GET /card/NAME.svg` | the same picture wrapped in an SVG, for websites that accept only SVG |
 *
 * If the render queue is full or the client is rate limited, the response is the stale cached
 * picture, or 429 if there is none.
 *
 * Rendering needs the optional peer dependency `@napi-rs/canvas`. Without it, both requests are
 * redirected to the default picture.
 */
import { createRequire } from "node:module";
import type { SKRSContext2D } from "@napi-rs/canvas";
import { Hono } from "hono";
import { LRUCache } from "lru-cache";
import pLimit from "p-limit";
import type { EmbeddedNara } from "../../app/view/view.ts";
import { common as commonTexts } from "../../locales/en/common.ts";
import { frame as frameTexts } from "../../locales/en/embed.ts";
import { buzzLevel } from "../../locales/formats.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { charactersOf } from "../../nara/codec/written-text.ts";
import type { ClientIp } from "../../relay/admission/client-ips.ts";
import { streamInChunks, type WebRoutes } from "../../relay/web/web-routes.ts";
import {
  type CreatureAppearance,
  creatureSvg,
  unknownAppearance,
} from "../../shared/creature/drawing.ts";
import { scenerySvg } from "../../shared/creature/scenery.ts";
import { publicName } from "../../shared/display-name.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { defaultAura, type Tokens, tokensFromAura } from "../../shared/tokens.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";

export interface CardsDeps extends Pick<ServerContext, "log"> {
  readonly clock: Pick<Clock, "monotonicMs">;
  findNara(name: string): Promise<EmbeddedNara | undefined>;
}

interface CachedPicture {
  readonly status: 200 | 404;
  readonly files: Promise<Files>;
  readonly drawnAtMs: number;
}

/**
 * The encoded picture. All responses share these buffers, so slow clients use no additional memory.
 */
type Files = Readonly<Record<"png" | "svg", Uint8Array<ArrayBuffer>>>;

/** How long a picture is cached. Rendering takes about 50 ms. */
const cacheTtlMs = 60_000;

/** The static picture for link previews that do not show a particular nara. */
export const defaultPicture = { path: "/install/link-preview.jpg", width: 1200, height: 630 };

export function createCards({ clock, log, findNara }: CardsDeps): WebRoutes {
  /** The cache, by nara name. All unknown naras share the placeholder under the key "". */
  const pictures = new LRUCache<string, CachedPicture>({ max: limits.hosting.pictures });
  const renderQueue = pLimit(1);
  let loaded: Promise<DrawCard | undefined> | undefined;

  const reportLoadError = (error: Error): undefined => {
    const [cause] = error.message.split("\n");
    const text = `preview images of naras are disabled. To enable them, run "npm install @napi-rs/canvas" and restart the server (${cause})`;
    log({ level: "warn", service: "web", text });
  };

  const draw = async (drawCard: DrawCard, card: Card): Promise<Files> => {
    const png = await drawCard(card);
    return { png, svg: wrapInSvg(png, `${card.title}: ${card.caption}`) };
  };

  const getPicture = async (
    drawCard: DrawCard,
    name: string,
    clientIp: ClientIp,
  ): Promise<CachedPicture | undefined> => {
    const found = await findNara(name);
    const nara = found?.aura.primary ? found : undefined;
    const key = nara === undefined ? "" : name;
    const cached = pictures.get(key);
    if (cached !== undefined && clock.monotonicMs() - cached.drawnAtMs < cacheTtlMs) return cached;
    const isBusy = renderQueue.pendingCount >= limits.hosting.pictures;
    if (isBusy || !clientIp.mayRequest(limits.cost.file)) return cached;
    const picture: CachedPicture = {
      status: nara === undefined ? 404 : 200,
      files: renderQueue(draw, drawCard, nara === undefined ? placeholderCard : cardOf(nara)),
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
  return routes.get("/card/:file", async ({ req, env }, next) => {
    const [, name, format] = /^(.+)\.(png|svg)$/s.exec(req.param("file")) ?? [];
    if (name === undefined) return next();
    loaded ??= loadCardDrawing().catch(reportLoadError);
    const drawCard = await loaded;
    if (drawCard === undefined) return redirectToDefaultPicture();
    const picture = await getPicture(drawCard, name, env.clientIp);
    if (picture === undefined) return tooManyPictures();
    const { png, svg } = await picture.files;
    const [body, type] = format === "svg" ? [svg, "image/svg+xml"] : [png, "image/png"];
    return new Response(streamInChunks(body), {
      status: picture.status,
      headers: {
        ...commonHeaders,
        "content-type": type,
        "content-length": String(body.length),
        "cache-control": `public, max-age=${cacheTtlMs / 1000}`,
      },
    });
  });
}

const commonHeaders = {
  "content-security-policy": "default-src 'none'; img-src data:",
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

const cardOf = (nara: EmbeddedNara): Card => ({
  appearance: nara,
  isAsleep: !nara.isOnline,
  title: publicName(nara),
  caption: nara.isOnline ? commonTexts.buzz[buzzLevel(nara.buzz)] : frameTexts.asleep,
});

const placeholderCard: Card = {
  appearance: undefined,
  isAsleep: false,
  title: "Who is this?",
  caption: "Nobody here has met this nara yet.",
};

function wrapInSvg(png: Uint8Array, description: string): Uint8Array<ArrayBuffer> {
  const data = Buffer.from(png).toString("base64");
  return new TextEncoder().encode(
    `<svg xmlns="http://www.w3.org/2000/svg" width="320" height="240" role="img">` +
      `<title>${escapeHtml(description)}</title>` +
      `<image width="320" height="240" href="data:image/png;base64,${data}"/></svg>`,
  );
}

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
const maxTextWidth = width - 80;

/**
 * The layout matches the iframe of an embedded nara (public/embed.css), because that iframe
 * replaces the picture once it has loaded.
 */
const sceneryHeight = 348;
const creatureSide = 354;
const creatureMiddleY = 211;

/** The font's subsets, each in a file of its own. */
const fontSubsets = ["latin", "latin-ext", "cyrillic", "vietnamese"];
const fontFamilies = fontSubsets.map((subset) => `"Lora ${subset}"`).join(", ");
const lettersOfFont = /^[\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Common}]*$/u;

/**
 * Loads the canvas library and the font, and returns a function that renders a card: the nara as a
 * creature between hills, in the colours of its aura. A sleeping nara gets a night scene.
 *
 * The library is imported lazily, so that servers that never render a card do not pay for its
 * memory.
 */
export async function loadCardDrawing(): Promise<DrawCard> {
  const { createCanvas, GlobalFonts, loadImage } = await import("@napi-rs/canvas");
  const { resolve } = createRequire(import.meta.url);
  for (const subset of fontSubsets) {
    const file = resolve(`@fontsource-variable/lora/files/lora-${subset}-wght-normal.woff2`);
    GlobalFonts.registerFromPath(file, `Lora ${subset}`);
  }

  return async (card) => {
    const canvas = createCanvas(width, height);
    const context = canvas.getContext("2d");
    const { appearance, isAsleep } = card;
    const aura = appearance?.aura ?? defaultAura;
    const { light, dark } = tokensFromAura(aura);
    const tokens = isAsleep ? dark : light;
    context.roundRect(0, 0, width, height, cornerRadius);
    context.clip();
    context.fillStyle = tokens["hill-near"];
    context.fillRect(0, 0, width, height);
    const scenery = scenerySvg(aura, isAsleep ? "night" : "day", width, sceneryHeight);
    context.drawImage(await loadImage(Buffer.from(scenery)), 0, 0);
    const mood = isAsleep ? "asleep" : "awake";
    const svg = creatureSvg(appearance ?? unknownAppearance, { mood }, creatureSide);
    const corner = [(width - creatureSide) / 2, creatureMiddleY - creatureSide / 2] as const;
    context.drawImage(await loadImage(Buffer.from(svg)), ...corner);
    drawLine(context, card.title, title, tokens);
    drawLine(context, card.caption, caption, tokens);
    return new Uint8Array(await canvas.encode("png"));
  };
}

/**
 * Draws a centred line of text. Long text is scaled down, and then truncated with an ellipsis. Text
 * with characters that the font lacks is omitted.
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
  setSize(Math.max(style.smallest, style.size * Math.min(1, maxTextWidth / widthOf(text))));
  const letters = charactersOf(text);
  let line = text;
  while (widthOf(line) > maxTextWidth + 1) {
    letters.pop();
    line = `${letters.join("")}…`;
  }
  context.fillStyle = tokens[style.colour];
  context.textAlign = "center";
  context.fillText(line, width / 2, style.y);
}
