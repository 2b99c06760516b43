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

import { Hono } from "hono";
import { LRUCache } from "lru-cache";
import pLimit from "p-limit";
import { common as commonTexts } from "../../locales/en/common.ts";
import { frame as frameTexts } from "../../locales/en/embed.ts";
import { buzzLevel } from "../../locales/formats.ts";
import type { Clock } from "../../nara/base/ports.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { shortName } from "../../shared/short-name.ts";
import { limits } from "../base/limits.ts";
import type { Source } from "../entry/source.ts";
import { type Card, type DrawCard, loadCardDrawing } from "./draw-card.ts";
import { inPieces, type WebRoutes } from "./web-routes.ts";

export interface CardsParts {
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

export function createCards({ clock, findNara }: CardsParts): WebRoutes {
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
