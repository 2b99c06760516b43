/**
 * Renders the small landscape behind a nara's avatar in embeds and preview cards, coloured by the
 * nara's aura. The function is pure. The SVG uses no styles, filters or text, so all renderers draw
 * it identically.
 */
import type { Aura } from "../../app/view/view.ts";
import { type TokenName, tokensFromAura } from "../tokens.ts";

/**
 * `auto` uses CSS `light-dark()` to follow the element's colour scheme, and therefore works only in
 * browsers.
 */
export type TimeOfDay = "day" | "night" | "auto";

/**
 * Returns the landscape as an SVG document. The artwork is very wide, and is cropped around its
 * centre to the given size. Its bottom edge has the colour of the `hill-near` token.
 */
export function scenerySvg(aura: Aura, time: TimeOfDay, width = 320, height = 170): string {
  const { light, dark } = tokensFromAura(aura);
  const byTime = (day: string, night: string): string =>
    ({ day, night, auto: `light-dark(${day}, ${night})` })[time];
  const token = (name: TokenName): string => byTime(light[name], dark[name]);
  const [clear, lamp] = ["transparent", "#ffdf94"];
  const leaf = byTime("#a5dfb4", "#2b5352");
  const line = `stroke="${byTime("#5d4670", "#251a38")}" stroke-width="1.8"`;
  const glint = `fill="none" stroke="#fff" stroke-opacity=".55"`;

  // The houses and trees have the same shapes as those on the home screen (index.html).
  const house = (transform: string): string =>
    `<g transform="${transform}" ${line}><path fill="${token("wall")}" d="M-25 0q-3-14 0-28h50q3 14 0 28q-25 3-50 0zM14-38v-16q5-3 10 0v24z"/>` +
    `<path fill="${token("roof")}" d="M-33-20q-6-1-3-7C-24-46-12-57 0-57s24 11 36 30q3 6-3 7-33-8-66 0zM-16 1v-11a7 7 0 0 1 14 0v11z"/>` +
    `<circle cx="12" cy="-11" r="12" fill="${byTime(clear, lamp)}" stroke="none" opacity=".2"/><circle cx="12" cy="-11" r="5.5" fill="${lamp}"/>` +
    `<path ${glint} stroke-width="4.5" d="M-19-39q4-6 10-9"/></g>`;
  const tree = (transform: string, crown: keyof typeof crowns): string =>
    `<g transform="${transform}" ${line}><path fill="${token("wall")}" d="M-3 0v-18h6V0z"/><path fill="${leaf}" d="${crowns[crown]}"/>` +
    `<path ${glint} stroke-width="3.5" d="M-6-36q1-5 4-8"/></g>`;
  const sky =
    `<linearGradient id="sky" x2="0" y2="1"><stop stop-color="${token("sky-top")}"/><stop offset=".7" stop-color="${token("sky-low")}"/></linearGradient>` +
    `<rect x="-640" width="1280" height="160" fill="url(#sky)"/>` +
    `<path d="${stars}" fill="${byTime(clear, "#fff6dc")}" opacity=".85"/>` +
    `<path d="${[-138, -400, 250, 480].map((x, index) => `M${x} ${62 - (index % 2) * 20}${cloud}`).join("")}" fill="${byTime("#fff", clear)}" opacity=".8"/>` +
    `<g transform="translate(100 56)"><g fill="${token("orb")}"><circle r="31" opacity=".07"/><circle r="23" opacity=".08"/></g>` +
    `<g fill="${byTime("#ffe7a3", clear)}"><circle r="23" opacity=".4"/><circle r="15"/></g>` +
    `<path d="M2-14a14 14 0 1 0 11 19A12 12 0 0 1 2-14z" fill="${byTime(clear, "#fff0c2")}"/></g>`;
  const hill = (name: TokenName, ridge: string): string =>
    `<path d="M-640 171${ridge}V171z" fill="${token(name)}"/>`;
  const ground =
    hill(
      "hill-far",
      "V110c90-40 170-26 260-10s170-30 260-16s110 26 190 8s130 14 210 10s220-44 360 0",
    ) +
    hill("hill-mid", "V126q130 14 260-2t260-2t240 8t260-6t260 4") +
    [
      '<g class="houses">',
      house("translate(-104 130) scale(.66)"),
      tree("translate(-142 128) scale(.6)", "fir"),
      tree("translate(100 137) scale(.66)", "round"),
      tree("translate(128 138) scale(.52)", "fir"),
      house("translate(232 134) scale(.56)"),
      tree("translate(-286 124) scale(.6)", "round"),
      house("translate(-420 134) scale(.56)"),
      tree("translate(410 130) scale(.6)", "round"),
      "</g>",
    ].join("") +
    hill("hill-near", "V150q220 22 440 10q200-32 400 0q220 12 440-10");
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="-640 0 1280 170" preserveAspectRatio="xMidYMax slice" width="${width}" height="${height}" stroke-linecap="round" stroke-linejoin="round">${sky}${ground}</svg>`;
}

const crowns = {
  round: "M0-13c-24 0-22-22-13-25 0-16 26-16 26 0 9 3 11 25-13 25z",
  fir: "M0-58C10-58 26-9 0-9S-10-58 0-58z",
};
const cloud = "a6 6 0 0 1 1-12a10 10 0 0 1 18-5a8 8 0 0 1 13 5a6 6 0 0 1 1 12z";

/** The path of the four-pointed stars. Their heights are deterministic, but look random. */
const stars = Array.from({ length: 90 }, (_, index) => {
  const [x, y] = [index * 14 - 634, 7 + ((index * index * 17 + index * 29) % 71)];
  const size = index % 4 === 0 ? 3.6 : 1.8;
  return `M${x} ${y - size}q0 ${size} ${size} ${size}q${-size} 0 ${-size} ${size}q0 ${-size} ${-size} ${-size}q${size} 0 ${size} ${-size}z`;
}).join("");
