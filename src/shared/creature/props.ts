/**
 * Draws the prop by which each resident character is recognised. In the smallest avatars, a prop is
 * only ten pixels wide, so each has its own outline and main colour. A prop stands on (0, 0), and
 * is at most 46 units wide.
 */
import type { CharacterId } from "../../app/base/characters.ts";
import { disc, outlined, shape, stroke } from "./accessories.ts";

const props: Readonly<Record<CharacterId, readonly string[]>> = {
  // A stack of stones.
  pim: [
    shape("night", "M-20-7c0-13 41-14 41-1C21 3-20 3-20-7z"),
    shape("grey", "M-12-23c1-12 32-9 31 2-1 9-32 8-31-2z"),
    shape("night", "M-5-35c-1-11 20-13 21-2 1 8-20 10-21 2z"),
    shape("grey", "M0-48c0-8 13-8 13 0 0 6-13 6-13 0z"),
  ],
  // An umbrella.
  oda: [
    shape("brown", "M1-60h4v46a7 7 0 0 1-14 0h4a3 3 0 0 0 6 0z"),
    shape("navy", "M-23-59c4-34 51-29 46 6q-7-6-15-2-7-7-16-2-7-6-15-2z"),
    shape("blue", "M3-81Q-6-73-8-57q9-5 16 2 2-16-5-26z"),
    disc("yellow", 3, -83, 2.4),
  ],
  // A pot of soup with a wooden spoon.
  bram: [
    shape("brown", "M4-25l8-22q3-3 6 2l-7 20z"),
    shape("night", "M-19-19h38a3 3 0 0 1 0 7h-38a3 3 0 0 1 0-7z"),
    shape("red", "M-18-25h36v15Q18 0 8 0H-8q-10 0-10-10z"),
    shape("yellow", "M-18-25c0-7 36-7 36 0s-36 7-36 0z"),
    disc("cream", -8, -11, 2.6),
    disc("cream", 1, -7, 2.6),
    disc("cream", 10, -12, 2.6),
  ],
  // A snail.
  fen: [
    stroke("M14-23l-2-9M19-23l2-9"),
    shape("yellow", "M-23 0q5-8 33-9v-10c0-9 13-9 13 0v8Q23 0 12 0z"),
    shape("orange", "M-21-19a15.5 15.5 0 1 1 0 .1z"),
    stroke("M-5-19a3 3 0 0 1-6 0 6 6 0 0 1 13 0A10 11 0 0 1-16-10"),
    disc("cream", 12, -33, 2.4),
    disc("cream", 21, -33, 2.4),
    disc("line", 18, -18, 0.8),
  ],
  // A folded map.
  ivo: [
    shape("forest", "M-19-30l14-5 13 3 14-6v32L8 0-5-3l-14 5z"),
    shape("cream", "M-5-35l13 3V0L-5-3z"),
    stroke("M-15-7l3-3m3-2h3m4 1 3-1m3-2 2-2"),
    shape("red", "M14-18c-17-19 17-19 0 0z"),
  ],
  // A star on a stick.
  lumi: [
    shape("violet", "M-7-8 0-56l4 1-7 48z"),
    shape("yellow", "M5-87l5 15 14 4-12 10 0 15-12-9-15 5 5-14-9-13 15 0z"),
  ],
  // A striped sock.
  zuzu: [
    shape("magenta", "M1-50h20v33q0 7-6 10L-6 1c-14 3-18-13-6-17L1-22z"),
    shape("cream", "M0-53h22v8H0zM1-37h20v6H1zM-12-16Q-3-11-4 0c-15 5-21-11-8-16z"),
  ],
};

/** Returns the SVG of a character's prop. A pale rim separates it from any body and background. */
export function drawProp(character: CharacterId): string {
  const shapes = props[character];
  return `<g stroke="#fffaf0" stroke-width="4.5" stroke-linejoin="round" stroke-linecap="round">${shapes.join("")}</g>${outlined(shapes)}`;
}
