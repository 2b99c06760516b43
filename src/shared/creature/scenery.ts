/**
 * Draws the small landscape in which embeds and cards show a creature, in the colours of its aura. Pure.
 * Like the creature, it is SVG without styles, filters or text.
 */
import type { Aura } from "../../nara/view/view.ts";
import { type TokenName, tokensFromAura } from "../tokens.ts";

/** `auto` follows the colour scheme of the element, and only works in browsers. */
export type TimeOfDay = "day" | "night" | "auto";

/** It is very wide, and shows as much of its middle as fits. Its lower edge has the colour `hill-near`. */
export function scenerySvg(aura: Aura, time: TimeOfDay, width = 320, height = 170): string {
  const { light, dark } = tokensFromAura(aura);
  const by = (day: string, night: string): string =>
    ({ day, night, auto: `light-dark(${day}, ${night})` })[time];
  const token = (name: TokenName): string => by(light[name], dark[name]);
  const [clear, lamp] = ["transparent", "#ffdf94"];
  const outline = `stroke="${by(light.roof, dark["sky-top"])}" stroke-width="1.5"`;

  const house = (place: string): string =>
    `<g transform="${place}"><g ${outline}><path d="M15-26v-18h8v18z" fill="${token("wall")}"/>` +
    `<path d="M-23-26v22q0 4 4 4h38q4 0 4-4v-22z" fill="${token("wall")}"/>` +
    `<path d="M-29-19q-7 1-3-6Q-16-50 0-52q16 2 32 27q4 7-3 6q-29-7-58 0z" fill="${token("roof")}"/></g>` +
    `<path d="M-15 0v-11a6 6 0 0 1 12 0V0z" fill="${token("roof")}"/>` +
    `<circle cx="11" cy="-11" r="12" fill="${by(clear, lamp)}" opacity=".18"/><circle cx="11" cy="-11" r="5" fill="${lamp}"/>` +
    `<ellipse transform="translate(-13 -38) rotate(-42)" rx="6" ry="2.4" fill="#fff" opacity=".35"/></g>`;
  const tree = (place: string): string =>
    `<g transform="${place}"><path d="M0-40c9 6 14 17 12 25q-2 8-12 8t-12-8c-2-8 3-19 12-25z" fill="${token("hill-far")}" ${outline}/>` +
    `<path d="M0 0v-22M0-13l5-5" fill="none" stroke="${token("roof")}" stroke-width="2"/></g>`;
  const sky =
    `<linearGradient id="sky" x2="0" y2="1"><stop stop-color="${token("sky-top")}"/><stop offset=".7" stop-color="${token("sky-low")}"/></linearGradient>` +
    `<rect x="-640" width="1280" height="160" fill="url(#sky)"/>` +
    `<path d="${stars}" fill="${by(clear, "#fff6dc")}" opacity=".85"/>` +
    `<path d="${[-138, -400, 250, 480].map((x, at) => `M${x} ${62 - (at % 2) * 20}${cloud}`).join("")}" fill="${by("#fff", clear)}" opacity=".8"/>` +
    `<g transform="translate(112 56)"><g fill="${token("orb")}"><circle r="31" opacity=".07"/><circle r="23" opacity=".08"/></g>` +
    `<g fill="${by("#ffe7a3", clear)}"><circle r="23" opacity=".4"/><circle r="15"/></g>` +
    `<path d="M2-14a14 14 0 1 0 11 19A12 12 0 0 1 2-14z" fill="${by(clear, "#fff0c2")}"/></g>`;
  const hill = (name: TokenName, ridge: string): string =>
    `<path d="M-640 171${ridge}V171z" fill="${token(name)}"/>`;
  const ground =
    hill("hill-far", "V110q130-50 260-8t260-12t240 22t260-14t260 10") +
    hill("hill-mid", "V126q130 14 260-2t260-2t240 8t260-6t260 4") +
    [
      house("translate(-112 130) scale(.68)"),
      tree("translate(-146 127) scale(.66)"),
      tree("translate(104 137) scale(.72)"),
      tree("translate(127 138) scale(.52)"),
      house("translate(232 134) scale(.56)"),
      tree("translate(-286 122) scale(.7)"),
      house("translate(-420 134) scale(.56)"),
      tree("translate(410 130) scale(.66)"),
    ].join("") +
    hill("hill-near", "V150q220 22 440 10q200-32 400 0q220 12 440-10");
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="-640 0 1280 170" preserveAspectRatio="xMidYMax slice" width="${width}" height="${height}" stroke-linecap="round" stroke-linejoin="round">${sky}${ground}</svg>`;
}

const cloud = "a6 6 0 0 1 1-12a10 10 0 0 1 18-5a8 8 0 0 1 13 5a6 6 0 0 1 1 12z";

/** Sparkles with four points. Their heights only look random. */
const stars = Array.from({ length: 90 }, (_, at) => {
  const [x, y] = [at * 14 - 634, 7 + ((at * at * 17 + at * 29) % 71)];
  const size = at % 4 === 0 ? 3.6 : 1.8;
  return `M${x} ${y - size}q0 ${size} ${size} ${size}q${-size} 0 ${-size} ${size}q0 ${-size} ${-size} ${-size}q${size} 0 ${size} ${-size}z`;
}).join("");

/** Stands for a nara whose looks nobody knows. Its box is that of `creatureSvg`. */
export const eggSvg = (pixels = 152): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="-76 -76 152 152" width="${pixels}" height="${pixels}" stroke-linecap="round" stroke-linejoin="round">` +
  `<radialGradient id="egg" cx=".36" cy=".26" r=".85"><stop stop-color="#fffdf4"/><stop offset=".55" stop-color="#ffe9c4"/><stop offset="1" stop-color="#f7c594"/></radialGradient>` +
  `<ellipse cy="49" rx="27" ry="3.4" fill="#1c1430" opacity=".17"/><g transform="rotate(6 0 47)">` +
  `<path d="M0-38c19 0 33 28 33 52c0 21-14 33-33 33s-33-12-33-33c0-24 14-52 33-52z" fill="url(#egg)" stroke="#c98a54" stroke-width="1.3"/>` +
  `<ellipse transform="translate(-13 -19) rotate(-52)" rx="6.5" ry="3.2" fill="#fff"/>` +
  `<circle cx="13" cy="-18" r="4" fill="#c9a8f5"/><circle cx="-17" cy="30" r="4.6" fill="#8fd8c8"/><circle cx="16" cy="33" r="3.4" fill="#ff9db5"/><circle cx="1" cy="27" r="2" fill="#c9a8f5"/>` +
  // Somebody looks out through a crack.
  `<path d="M-24 6l7-9l8 3l9-6l9 6l8-3l7 9l-7 9l-8-2l-9 5l-9-5l-8 2zM-24 6l-8-3M24 6l8 3" fill="#3a2a55" stroke="#c98a54" stroke-width="1.3"/>` +
  `<path d="M-13 6a4.4 5 0 1 0 0-.1zM4.2 6a4.4 5 0 1 0 0-.1z" fill="#fff"/><circle cx="-7.6" cy="6" r="2.4" fill="#3a2a55"/><circle cx="9.6" cy="6" r="2.4" fill="#3a2a55"/></g></svg>`;
