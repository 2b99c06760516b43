/**
 * Draws a souvenir as a card: its text, a stamp with the nara, and a postmark of everybody who took
 * part. The album shows this picture, and the person can share it.
 */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import { charactersOf, rightToLeft } from "../../../../nara/codec/written-text.ts";
import { creatureSvg } from "../../../../shared/creature/drawing.ts";
import { type TokenName, type Tokens, tokensFromAura } from "../../../../shared/tokens.ts";
import { gameResult } from "../../../base/action-results.ts";
import { wrapLines } from "../../../base/downloads.ts";
import { journeySummary, postmarkName } from "../journey.ts";
import { playedGameOf, postcardOf, type Souvenir, stampAnswerOf } from "../souvenir.ts";

type Context = CanvasRenderingContext2D;

/** The card has this size. The canvas can have more pixels. */
const [width, height] = [600, 420];
const edge = 11;
const margin = 38;

/** The colours of the stripes around the card. */
const stripes: Readonly<Record<Souvenir["kind"], readonly TokenName[]>> = {
  postcard: ["accent", "card", "roof", "card"],
  "resident-postcard": ["accent", "card", "roof", "card"],
  stamp: ["accent", "card"],
  game: ["accent", "lit"],
  checkpoint: ["roof"],
};

const stamp = { x: 452, y: 34, width: 108, height: 128 };
const textRoom = { width: stamp.x - margin - 24, height: 186 };
const marksY = 320;
/** Enough for a postcard that seven residents and its writer have stamped. */
const maxMarks = 8;
/** Rotations in degrees, so that the postmarks look hand-made. */
const tilts = [-14, 9, -5, 17, -19, 4, -10, 13];

export interface DrawingStyle {
  readonly isDark: boolean;
  readonly withoutEyes: boolean;
  /** Font families, as in CSS. */
  readonly font: string;
}

/** Sets the size of the canvas, too. */
export const drawSouvenir = async (
  canvas: HTMLCanvasElement,
  souvenir: Souvenir,
  { text, day, shownName }: CardWords,
  { isDark, withoutEyes, font }: DrawingStyle,
  pixelRatio: number,
): Promise<void> => {
  const creature = new Image();
  creature.src = `data:image/svg+xml,${encodeURIComponent(creatureSvg(souvenir.nara, { withoutEyes }, 400))}`;
  await creature.decode();
  const context = canvas.getContext("2d");
  if (context === null) return;
  canvas.width = width * pixelRatio;
  canvas.height = height * pixelRatio;
  context.scale(pixelRatio, pixelRatio);
  const tokensOf = (aura: Souvenir["nara"]["aura"]): Tokens =>
    tokensFromAura(aura)[isDark ? "dark" : "light"];
  const tokens = tokensOf(souvenir.nara.aura);

  drawPaper(context, souvenir.kind, tokens);
  drawStamp(context, creature, tokens);
  drawText(context, text, tokens, font);
  drawSender(context, shownName(souvenir.nara.name), day, tokens, font);

  const { marks } = souvenir;
  const shown = marks.slice(0, maxMarks);
  const radius = Math.min(58, (width - 2 * margin) / 2 / shown.length);
  shown.forEach((mark, at) => {
    const isKnown = mark.aura.primary !== "";
    context.save();
    context.translate(margin + radius * (1 + 2 * at), marksY + (at % 2 === 0 ? -4 : 5));
    context.rotate(((tilts[at] ?? 0) * Math.PI) / 180);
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

const drawPaper = (context: Context, kind: Souvenir["kind"], tokens: Tokens): void => {
  context.beginPath();
  context.roundRect(0, 0, width, height, 10);
  context.clip();
  const colours = stripes[kind];
  const stripe = 22;
  for (let at = 0; at * stripe < width + height; at++) {
    context.fillStyle = tokens[colours[at % colours.length] ?? "card"];
    const x = at * stripe;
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

/** A long text is smaller. */
const drawText = (context: Context, text: string, tokens: Tokens, font: string): void => {
  context.fillStyle = tokens.ink;
  // The canvas has no `dir="auto"`. The first letter decides.
  const isFromRight = rightToLeft.test(/\p{L}/u.exec(text)?.[0] ?? "");
  context.direction = isFromRight ? "rtl" : "ltr";
  context.textAlign = "start";
  const start = isFromRight ? margin + textRoom.width : margin;
  for (let size = 36; ; size--) {
    context.font = `${size}px ${font}`;
    const lines = wrapLines(context, text, textRoom.width);
    const lineHeight = size * 1.3;
    if (lines.length * lineHeight > textRoom.height && size > 9) continue;
    lines.forEach((line, at) => {
      context.fillText(line, start, margin + size + at * lineHeight);
    });
    context.direction = "inherit";
    return;
  }
};

/** Whose souvenir it is, and its day, below the stamp. */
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
  [postmarkName(name), day].forEach((line, at) => {
    context.font = `italic 17px ${font}`;
    context.fillText(line, middle, stamp.y + stamp.height + 25 + at * 21, stamp.width + 20);
  });
};

const separateLetters =
  /^[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\P{L}]*$/u;

/** Two circles with the stamp in the middle and the name between them. */
const drawMark = (
  context: Context,
  { nara, stamp }: Souvenir["marks"][number],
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
  // In other scripts, letters may join or run from right to left. Such a name is drawn in one piece.
  const letters = separateLetters.test(name) ? charactersOf(name) : [name];
  const angles = letters.map((letter) => context.measureText(letter).width / (radius * 0.78));
  let angle = -angles.reduce((sum, one) => sum + one, 0) / 2;
  letters.forEach((letter, at) => {
    const half = (angles[at] ?? 0) / 2;
    context.save();
    context.rotate(angle + half);
    context.fillText(letter, 0, -radius * 0.79, radius);
    context.restore();
    angle += 2 * half;
  });
};

export interface CardWords {
  /** Below the card: "Postcard, 4 stops in 12 s". */
  readonly title: string;
  readonly text: string;
  readonly day: string;
  shownName(name: string): string;
}

/** Puts the stored facts of a souvenir into words, in the language of the page and with nicknames. */
export const wordsOf = (
  catalogue: Catalogue,
  souvenir: Souvenir,
  shownName: CardWords["shownName"],
): CardWords => {
  const texts = catalogue.album;
  const { atMs, text, nara, marks, figures } = souvenir;
  const words = (title: string, text: string): CardWords => ({
    title,
    text,
    day: catalogue.dates.shortDate(atMs),
    shownName,
  });
  if (souvenir.kind === "resident-postcard")
    return words(texts.postcardFrom(shownName(nara.name)), text);
  const card = postcardOf(souvenir);
  if (card) return words(texts.postcardTitle(journeySummary(catalogue.postcards, card)), text);
  const game = playedGameOf(souvenir);
  if (game) {
    const name = shownName(game.name);
    return words(texts.gameTitle(name), gameResult(catalogue.games, { ...game, name }));
  }
  const answer = stampAnswerOf(souvenir);
  if (answer) {
    const [from, to] = [shownName(answer.from), shownName(answer.to)];
    if (answer.from !== nara.name)
      return words(texts.stampFrom(from), texts.stampReceived(from, answer.stamp));
    const quote = souvenir.authorKey ? texts.quoteOf(to, text) : texts.anonymousQuote(text);
    const reply = texts.stampGiven(answer.stamp);
    return words(texts.stampFor(to), text === "" ? reply : `${quote}\n${reply}`);
  }
  const agreed = figures ? texts.certificateText(figures.uptimeS * 1000) : text;
  return words(texts.certificateTitle(marks.length), agreed);
};
