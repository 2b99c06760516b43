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
import { common as commonTexts } from "../../locales/en/common.ts";
import { frame as frameTexts } from "../../locales/en/embed.ts";
import { buzzLevel } from "../../locales/formats.ts";
import { setNewest } from "../../nara/base/bounded-map.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { decodeSubject } from "../../shared/addresses.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { cardLimits } from "../limits.ts";
import { createSharedBudgets } from "../relay/budgets.ts";
import type { EmbeddedNara } from "../residents/embedded-naras.ts";
import { inPieces } from "../web/in-pieces.ts";
import { type Card, type DrawCard, loadCardDrawing } from "./draw-card.ts";

export interface Cards {
  /** Undefined if the request is not for a picture of a nara. */
  answer(request: Request, source: NetworkSource): Promise<Response | undefined>;
}

export interface CardsParts {
  readonly clock: Pick<Clock, "monotonicMs">;
  findNara(name: string): EmbeddedNara | undefined;
  /** Called before the first picture is drawn. */
  readonly loadDrawing?: () => Promise<DrawCard>;
}

interface CachedPicture {
  readonly status: 200 | 404;
  readonly files: Promise<Files>;
  readonly drawnAtMs: number;
}

/** The same bytes go to everybody, so slow readers need no memory of their own. */
type Files = Readonly<Record<"png" | "svg", Uint8Array<ArrayBuffer>>>;

export function createCards(parts: CardsParts): Cards {
  const { clock, findNara, loadDrawing = loadCardDrawing } = parts;
  const { drawings, alwaysPerAddress } = cardLimits;
  const budget = createSharedBudgets(drawings, clock.monotonicMs, alwaysPerAddress);
  /** By name. All unknown naras share the picture with the name "". */
  const pictures = new Map<string, CachedPicture>();
  let loaded: Promise<DrawCard> | undefined;
  let lastDrawn: Promise<unknown> = Promise.resolve();

  const draw = (card: Card): Promise<Files> => {
    loaded ??= loadDrawing();
    const drawn = Promise.all([loaded, lastDrawn]).then(async ([drawCard]) => {
      const png = await drawCard(card);
      return { png, svg: svgAround(png, `${card.title}: ${card.caption}`) };
    });
    lastDrawn = drawn.catch(() => {});
    return drawn;
  };

  const pictureOf = (name: string, source: NetworkSource): CachedPicture | undefined => {
    const isFresh = (picture: CachedPicture): boolean =>
      clock.monotonicMs() - picture.drawnAtMs < cardLimits.keptMs;
    const ofName = pictures.get(name);
    if (ofName !== undefined && isFresh(ofName)) return ofName;
    const found = findNara(name);
    const nara = found?.aura.primary ? found : undefined;
    const key = nara === undefined ? "" : name;
    const kept = pictures.get(key);
    if (kept !== undefined && isFresh(kept)) return kept;
    if (!budget.take("cards", source)) return kept;
    const card = nara === undefined ? cardOfUnknown : cardOf(nara);
    const picture: CachedPicture = {
      status: nara === undefined ? 404 : 200,
      files: draw(card),
      drawnAtMs: clock.monotonicMs(),
    };
    setNewest(pictures, key, picture, cardLimits.maxKept);
    return picture;
  };

  return {
    async answer(request, source) {
      const path = /^\/card\/([^/]+)\.(png|svg)$/.exec(new URL(request.url).pathname);
      if (path === null || !["GET", "HEAD"].includes(request.method)) return undefined;
      const [, name = "", format] = path;
      const picture = pictureOf(decodeSubject(name), source);
      if (picture === undefined) return tooManyPictures();
      const { png, svg } = await picture.files;
      const isSvg = format === "svg";
      const body = isSvg ? svg : png;
      return new Response(request.method === "HEAD" ? null : inPieces(body), {
        status: picture.status,
        headers: {
          ...headersForAll,
          "content-type": isSvg ? "image/svg+xml" : "image/png",
          "content-length": String(body.length),
          "cache-control": `public, max-age=${cardLimits.keptMs / 1000}`,
        },
      });
    },
  };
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
  title: nara.name,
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
