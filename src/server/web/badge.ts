/** Draws a badge: a nara's creature, name and clout in one line, as READMEs show a build's status. */
import type { EmbeddedNara } from "../../app/view/view.ts";
import { frame as texts } from "../../locales/en/embed.ts";
import { formatPoints } from "../../locales/formats.ts";
import { charactersOf } from "../../nara/codec/written-text.ts";
import { creatureSvg, unknownAppearance } from "../../shared/creature/drawing.ts";
import { publicName } from "../../shared/display-name.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { defaultAura, tokensFromAura } from "../../shared/tokens.ts";

const height = 20;
const fontSize = 11;
const padding = 6;
/** The drawing has a margin for the aura, which may leave the badge. */
const creatureSide = 26;

/** In ems of Verdana. The reader's font cannot be measured, so `textLength` fits it to this estimate. */
const widthOfLetter = (letter: string): number => {
  if (/[fijlrtI .,:'!-]/.test(letter)) return 0.35;
  if (/[mwMW]/.test(letter)) return 0.92;
  return /[\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Greek}\p{ASCII}−]/u.test(letter) ? 0.63 : 1;
};

const widthOf = (text: string): number =>
  Math.ceil(charactersOf(text).reduce((sum, letter) => sum + fontSize * widthOfLetter(letter), 0));

/** Darkens a colour of the aura until white text can be read on it. */
const behindWhite = (colour: string): string =>
  tokensFromAura({ primary: colour, secondary: colour }).light["accent-text"];

function wordsOf(nara: EmbeddedNara | undefined) {
  if (nara === undefined) return { name: "nara", value: "not met", title: texts.notMet };
  const name = publicName(nara);
  if (nara.clout === undefined)
    return { name, value: "clout ?", title: `The clout of ${name} is not known.` };
  const points = formatPoints(nara.clout);
  const title = `${name} has clout ${points}, in the median opinion of its village's residents.`;
  return { name, value: `clout ${points}`, title };
}

/** @param nara if undefined, the badge shows an egg */
export function badgeSvg(nara: EmbeddedNara | undefined): string {
  const { name, value, title } = wordsOf(nara);
  const { primary, secondary } = nara?.aura ?? defaultAura;
  const nameX = creatureSide;
  const split = nameX + widthOf(name) + padding;
  const width = split + widthOf(value) + 2 * padding;
  const textAt = (x: number, text: string): string =>
    `<text x="${x}" y="14" textLength="${widthOf(text)}" lengthAdjust="spacingAndGlyphs">${escapeHtml(text)}</text>`;
  const creature = creatureSvg(nara ?? unknownAppearance, { mood: "awake" }, creatureSide);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" role="img">`,
    `<title>${escapeHtml(title)}</title>`,
    `<clipPath id="badge"><rect width="${width}" height="${height}" rx="3"/></clipPath>`,
    `<linearGradient id="aura"><stop stop-color="${behindWhite(primary)}"/><stop offset="1" stop-color="${behindWhite(secondary)}"/></linearGradient>`,
    `<g clip-path="url(#badge)" fill="#fff" font-family="Verdana,DejaVu Sans,sans-serif" font-size="${fontSize}">`,
    `<rect width="${split}" height="${height}" fill="#4a4a4a"/>`,
    `<rect x="${split}" width="${width - split}" height="${height}" fill="url(#aura)"/>`,
    `<g transform="translate(-1 -3)">${creature}</g>`,
    textAt(nameX, name),
    textAt(split + padding, value),
    "</g></svg>",
  ].join("");
}
