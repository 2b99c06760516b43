/**
 * Draws an album item on a canvas as a card with its text, a postage stamp that shows the nara, and
 * a postmark for each nara involved. The album displays this image, and the user can share it.
 */

import {
  type AlbumItem,
  playedGameOf,
  postcardOf,
  stampExchangeOf,
} from "../../../../app/view/album-items.ts";
import type { Catalogue, ViewTexts } from "../../../../locales/catalogue.ts";
import type { ShownText } from "../../../../locales/phrase.ts";
import { charactersOf, rightToLeft } from "../../../../nara/codec/written-text.ts";
import { creatureSvg } from "../../../../shared/creature/drawing.ts";
import type { NameResolver } from "../../../../shared/display-name.ts";
import { type TokenName, type Tokens, tokensFromAura } from "../../../../shared/tokens.ts";
import { gameResult } from "../../../activity/action-results.ts";
import { wrapLines } from "../../../browser/downloads.ts";
import { journeySummary, postmarkName } from "../journey.ts";

type Context = CanvasRenderingContext2D;

/** The size of the card in logical pixels. The canvas is scaled by the pixel ratio. */
const [width, height] = [600, 420];
const edge = 11;
const margin = 38;

/** The colours of the stripes around the card. */
const stripes: Readonly<Record<AlbumItem["kind"], readonly TokenName[]>> = {
  postcard: ["accent", "card", "roof", "card"],
  "resident-postcard": ["accent", "card", "roof", "card"],
  stamp: ["accent", "card"],
  game: ["accent", "lit"],
  checkpoint: ["roof"],
};

const stamp = { x: 452, y: 34, width: 108, height: 128 };
const textArea = { width: stamp.x - margin - 24, height: 186 };
const marksY = 320;
/** The maximum number of postmarks, enough for the author of a postcard and seven residents. */
const maxMarks = 8;
/** Rotations in degrees, so that the postmarks look hand-made. */
const tilts = [-14, 9, -5, 17, -19, 4, -10, 13];

export interface DrawingStyle {
  readonly isDark: boolean;
  readonly withoutEyes: boolean;
  /** A CSS `font-family` value. */
  readonly font: string;
}

/** Resizes the canvas and draws the card on it. */
export const drawAlbumItem = async (
  canvas: HTMLCanvasElement,
  item: AlbumItem,
  { text, day, shownName }: CardTexts,
  { isDark, withoutEyes, font }: DrawingStyle,
  pixelRatio: number,
): Promise<void> => {
  const creature = new Image();
  creature.src = `data:image/svg+xml,${encodeURIComponent(creatureSvg(item.nara, { withoutEyes }, 400))}`;
  await creature.decode();
  const context = canvas.getContext("2d");
  if (context === null) return;
  canvas.width = width * pixelRatio;
  canvas.height = height * pixelRatio;
  context.scale(pixelRatio, pixelRatio);
  const tokensOf = (aura: AlbumItem["nara"]["aura"]): Tokens =>
    tokensFromAura(aura)[isDark ? "dark" : "light"];
  const tokens = tokensOf(item.nara.aura);

  drawPaper(context, item.kind, tokens);
  drawStamp(context, creature, tokens);
  drawText(context, text, tokens, font);
  drawSender(context, shownName(item.nara.name), day, tokens, font);

  const { marks } = item;
  const shown = marks.slice(0, maxMarks);
  const radius = Math.min(58, (width - 2 * margin) / 2 / shown.length);
  shown.forEach((mark, index) => {
    const isKnown = mark.aura.primary !== "";
    context.save();
    context.translate(margin + radius * (1 + 2 * index), marksY + (index % 2 === 0 ? -4 : 5));
    context.rotate(((tilts[index] ?? 0) * Math.PI) / 180);
    context.strokeStyle = (isKnown ? tokensOf(mark.aura) : tokens)["accent-text"];
    drawMark(context, { ...mark, nara: shownName(mark.nara) }, radius, font);
    context.restore();
  });
  if (marks.length > maxMarks) {
    context.font = `700 15px ${font}`;
    context.fillStyle = tokens["ink-soft"];
    context.textAlign = "right";
    context.fillText(`+ ${marks.length - maxMarks}`, width - margin, height - edge - 16);
  }
};

const drawPaper = (context: Context, kind: AlbumItem["kind"], tokens: Tokens): void => {
  context.beginPath();
  context.roundRect(0, 0, width, height, 10);
  context.clip();
  const colours = stripes[kind];
  const stripe = 22;
  for (let index = 0; index * stripe < width + height; index++) {
    context.fillStyle = tokens[colours[index % colours.length] ?? "card"];
    const x = index * stripe;
    context.beginPath();
    context.moveTo(x, 0);
    context.lineTo(x + stripe + 1, 0);
    context.lineTo(x + stripe + 1 - height, height);
    context.lineTo(x - height, height);
    context.fill();
  }
  context.beginPath();
  context.roundRect(edge, edge, width - 2 * edge, height - 2 * edge, 5);
  context.fillStyle = tokens.card;
  context.fill();
  const sky = context.createLinearGradient(0, height * 0.45, 0, height);
  sky.addColorStop(0, `${tokens["sky-top"]}00`);
  sky.addColorStop(1, `${tokens["sky-top"]}8c`);
  context.fillStyle = sky;
  context.fill();
};

const drawStamp = (context: Context, creature: CanvasImageSource, tokens: Tokens): void => {
  const { x, y, width: w, height: h } = stamp;
  context.save();
  context.translate(x + w / 2, y + h / 2);
  context.rotate(0.035);
  const sky = context.createLinearGradient(0, -h / 2, 0, h / 2);
  sky.addColorStop(0, tokens["sky-top"]);
  sky.addColorStop(1, tokens["sky-low"]);
  context.fillStyle = sky;
  context.fillRect(-w / 2, -h / 2, w, h);
  // The perforated edge: a line of dots in the colour of the paper.
  context.strokeStyle = tokens.card;
  context.lineWidth = 6;
  context.lineCap = "round";
  context.setLineDash([0, 9.4]);
  context.strokeRect(-w / 2, -h / 2, w, h);

  context.drawImage(creature, -w / 2, -w / 2, w, w);
  context.restore();
};

/** Draws the text in the largest font size at which it fits. */
const drawText = (context: Context, text: string, tokens: Tokens, font: string): void => {
  context.fillStyle = tokens.ink;
  // A canvas has no equivalent of `dir="auto"`, so derive the direction from the first letter.
  const isRightToLeft = rightToLeft.test(/\p{L}/u.exec(text)?.[0] ?? "");
  context.direction = isRightToLeft ? "rtl" : "ltr";
  context.textAlign = "start";
  const start = isRightToLeft ? margin + textArea.width : margin;
  for (let size = 36; ; size--) {
    context.font = `${size}px ${font}`;
    const lines = wrapLines(context, text, textArea.width);
    const lineHeight = size * 1.3;
    if (lines.length * lineHeight > textArea.height && size > 9) continue;
    lines.forEach((line, index) => {
      context.fillText(line, start, margin + size + index * lineHeight);
    });
    context.direction = "inherit";
    return;
  }
};

/** Draws the nara's name and the date below the postage stamp. */
const drawSender = (
  context: Context,
  name: string,
  day: string,
  tokens: Tokens,
  font: string,
): void => {
  context.fillStyle = tokens["ink-soft"];
  context.textAlign = "center";
  const middle = stamp.x + stamp.width / 2;
  [postmarkName(name), day].forEach((line, index) => {
    context.font = `italic 17px ${font}`;
    context.fillText(line, middle, stamp.y + stamp.height + 25 + index * 21, stamp.width + 20);
  });
};

const separateLetters =
  /^[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\P{L}]*$/u;

/**
 * Draws a postmark: two concentric circles, with the stamp emoji in the centre and the name in the
 * ring.
 */
const drawMark = (
  context: Context,
  { nara, stamp }: AlbumItem["marks"][number],
  radius: number,
  font: string,
): void => {
  context.fillStyle = context.strokeStyle;
  context.lineWidth = radius * 0.04;
  context.globalAlpha = 0.75;
  for (const size of [radius, radius * 0.6]) {
    context.beginPath();
    context.arc(0, 0, size, 0, 2 * Math.PI);
    context.stroke();
  }
  context.globalAlpha = 1;
  context.textAlign = "center";
  context.textBaseline = "middle";
  context.font = `${radius * 0.56}px ${font}`;
  context.fillText(stamp, 0, radius * 0.04);

  context.font = `700 ${radius * 0.23}px ${font}`;
  const name = postmarkName(nara);
  // Draw the name letter by letter along the ring. If the name's writing system joins letters or
  // runs from right to left, draw the name as one string instead.
  const letters = separateLetters.test(name) ? charactersOf(name) : [name];
  const angles = letters.map((letter) => context.measureText(letter).width / (radius * 0.78));
  let angle = -angles.reduce((sum, letterAngle) => sum + letterAngle, 0) / 2;
  letters.forEach((letter, index) => {
    const half = (angles[index] ?? 0) / 2;
    context.save();
    context.rotate(angle + half);
    context.fillText(letter, 0, -radius * 0.79, radius);
    context.restore();
    angle += 2 * half;
  });
};

export interface CardTexts {
  /** The title of the item in the album, such as "Postcard, 4 stops in 12 s". */
  readonly title: ShownText;
  readonly text: string;
  readonly day: string;
  readonly shownName: NameResolver;
}

/** Returns the localised texts of an album item, using the naras' display names. */
export const describeAlbumItem = (
  catalogue: Catalogue & Pick<ViewTexts, "album" | "postcards">,
  item: AlbumItem,
  shownName: CardTexts["shownName"],
): CardTexts => {
  const texts = catalogue.album;
  const { atMs, text, nara, marks, figures } = item;
  const words = (title: ShownText, text: string): CardTexts => ({
    title,
    text,
    day: catalogue.dates.shortDate(atMs),
    shownName,
  });
  if (item.kind === "resident-postcard")
    return words(texts.postcardFrom(shownName(nara.name)), text);
  const card = postcardOf(item);
  if (card) return words(texts.postcardTitle(journeySummary(catalogue.postcards, card)), text);
  const game = playedGameOf(item);
  if (game) {
    const result = gameResult(catalogue.games, game, shownName);
    return words(texts.gameTitle(shownName(game.name)), String(result));
  }
  const stampReply = stampExchangeOf(item);
  if (stampReply) {
    const [from, to] = [shownName(stampReply.from), shownName(stampReply.to)];
    if (stampReply.from !== nara.name)
      return words(texts.stampFrom(from), texts.stampReceived(from, stampReply.stamp));
    const quote = item.authorKey && text && texts.quoteOf(to, text);
    const reply = texts.stampGiven(stampReply.stamp);
    return words(texts.stampFor(to), quote ? `${quote}\n${reply}` : reply);
  }
  const agreed = figures ? texts.certificateText(figures.uptimeS * 1000) : "";
  return words(texts.certificateTitle(marks.length), agreed);
};
