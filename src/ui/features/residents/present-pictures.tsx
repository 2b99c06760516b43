/**
 * SVG drawings of the presents that residents give to the user. Each resident plays a fictional
 * character, and each character has three presents, drawn on a 64 by 64 grid.
 */
import { For } from "solid-js";
import type { CharacterId } from "../../../app/base/characters.ts";
import type { StoryPart } from "../../../app/services/dreams/presents.ts";

/** The attributes of an SVG path. By default, a path has an outline and no fill. */
interface Stroke {
  readonly d: string;
  readonly fill?: string;
  readonly stroke?: string;
  readonly "stroke-width"?: number;
}
type Drawing = readonly Stroke[];

const ink = "#4a3568";
const stone = "#b9b4cc";
const red = "#ff7b7b";
const pink = "#f7a8c4";
const gold = "#ffd766";
const wood = "#d9a066";
const bark = "#a9703f";
const paper = "#fff3d6";
const green = "#8fd6a0";
const blue = "#7cc4f2";
const glass = "#e2f4ff";
const violet = "#a98be6";
const silver = "#e1e4ee";
const white = "#fff";

const shape = (fill: string, d: string): Stroke => ({ d, fill });
const patch = (fill: string, d: string): Stroke => ({ d, fill, stroke: "none" });
const line = (d: string, stroke = ink, width = 1.6): Stroke => ({
  d,
  stroke,
  "stroke-width": width,
});
const shine = (d: string): Stroke => line(d, white, 2.4);
/** Draws a thick line with an outline. */
const rod = (colour: string, d: string, width = 3): Drawing => [
  line(d, ink, width + 3.2),
  line(d, colour, width),
];
const oval = (x: number, y: number, rx: number, ry = rx): string =>
  `M${x - rx} ${y}a${rx} ${ry} 0 1 0 ${2 * rx} 0a${rx} ${ry} 0 1 0 ${-2 * rx} 0z`;
const sparkle = (x: number, y: number): Stroke =>
  patch("#f5b82e", `M${x} ${y - 4}q.6 3.4 4 4q-3.4.6-4 4q-.6-3.4-4-4q3.4-.6 4-4z`);

/** Draws one row of scales of a pine cone. */
const scales = (colour: string, y: number, xs: readonly number[]): Drawing =>
  xs.map((x) => shape(colour, `M${x - 5.5} ${y + 2}q5.5-4 11 0q1 7-5.5 11q-6.5-4-5.5-11z`));

/** Draws a sock whose toe points to the right (1) or to the left (-1). */
const sock = (side: 1 | -1): Drawing => {
  const x = (offset: number): number => 32 + side * offset;
  const toe = `Q${x(22)} 43 ${x(19)} 51Q${x(16)} 58 ${x(7)} 55`;
  return [
    shape(
      pink,
      `M${x(-15)} 14H${x(3)}V34L${x(14)} 40${toe}L${x(-10)} 47Q${x(-15)} 44 ${x(-15)} 38z`,
    ),
    line(`M${x(-13)} 21H${x(1)}M${x(-13)} 28H${x(1)}`, white, 2.6),
    shape(violet, `M${x(14)} 40${toe}Q${x(7)} 45 ${x(14)} 40z`),
    shape(violet, `M${x(-15)} 36Q${x(-5)} 37 ${x(-6)} 49L${x(-10)} 47Q${x(-15)} 44 ${x(-15)} 38z`),
    shape(white, `M${x(-16)} 8H${x(4)}V15H${x(-16)}z`),
  ];
};

const drawings: Readonly<Record<CharacterId, readonly [Drawing, Drawing, Drawing]>> = {
  pim: [
    [shape(stone, "M11 44q-4-24 15-29q23-4 27 17q2 18-19 17z"), shine("M21 26q4-6 10-6")],
    [
      ...rod(bark, "M40 40l14 14", 5),
      shape(gold, oval(27, 27, 19)),
      shape(glass, oval(27, 27, 14.5)),
      shine("M17 26q1-8 9-9"),
      shape(stone, "M23 35q-1-7 5-8q7-1 8 5q0 4-6 4z"),
    ],
    [
      shape(red, "M8 38q24-8 48 0q-3 7 0 15q-24 7-48 0q3-8 0-15z"),
      shape(gold, oval(7, 38, 3) + oval(57, 38, 3) + oval(7, 53, 3) + oval(57, 53, 3)),
      shape(stone, "M19 42q-3-17 10-19q14-2 17 11q1 12-12 11z"),
      shine("M25 32q2-4 6-4"),
      shape(gold, "M25 23l-2-12 6 5 3-8 4 8 6-4-3 11z"),
      sparkle(52, 18),
      sparkle(12, 23),
    ],
  ],
  oda: [
    [
      ...rod(wood, "M32 30v21q0 6-5 6t-5-5", 2.2),
      line("M32 10V5"),
      shape(red, "M6 33q2-22 26-23q24 1 26 23q-6-6-13 0q-6-6-13 0q-7-6-13 0q-7-6-13 0z"),
      shape(white, "M32 10q-12 6-13 23q6-6 13 0z"),
      shape(white, "M32 10q24 1 26 23q-6-6-13 0q-1-17-13-23z"),
    ],
    [
      ...rod(bark, "M32 14q0-5 4-8", 2),
      ...scales(bark, 48, [32]),
      ...scales(wood, 41, [27, 37]),
      ...scales(bark, 33, [22, 42, 32]),
      ...scales(wood, 25, [18, 46, 27, 37]),
      ...scales(bark, 17, [22, 42, 32]),
      ...scales(wood, 11, [27, 37]),
    ],
    [
      shape(glass, "M21 14h22q7 4 7 11v26q0 7-7 7H21q-7 0-7-7V25q0-7 7-11z"),
      shape(blue, "M14 45q5-4 9 0t9 0t9 0t9 0v6q0 7-7 7H21q-7 0-7-7z"),
      shape(white, "M25 31a4 4 0 0 1 0-8a7 6 0 0 1 13-1a4.5 4.5 0 0 1 1 9z"),
      line("M26 35l-1 3M33 35l-1 4M40 35l-1 3", "#3d9be0", 2),
      shape(gold, "M19 7h26v7H19z"),
      shine("M19 50q0 3 4 3"),
    ],
  ],
  bram: [
    [
      ...rod(wood, "M11 55l24-25", 4),
      shape(wood, "M31 33q-6-9 4-19q12-10 19-3t-3 18q-11 10-20 4z"),
      shape("#ffb25b", "M36 28q-3-5 3-11q7-6 11-2t-2 10q-7 6-12 3z"),
      patch(green, oval(44, 20, 2)),
      shape(red, "M22 43l-10-5 1 9zM22 43l5 10 4-8z"),
    ],
    [
      shape(paper, "M12 9l37-3 4 49-37 3z"),
      line("M22 15l18-1.5", red, 2.6),
      line("M20 23l24-2M20.5 29l18-1.500M21 35l24-2M21.5 41l12-1M22 48l8-.6"),
      patch("#f0a04b", "M28 47q-1-7 7-6q5-5 9 0q7 1 4 7q-1 6-9 4q-10 3-11-5z"),
      patch("#f0a04b", oval(47, 37, 1.6)),
    ],
    [
      line("M22 21q-4-4 0-7t0-7M32 19q-4-4 0-7t0-7M42 21q-4-4 0-7t0-7", stone, 2.2),
      shape(white, "M23 52h18v5H23z"),
      shape(blue, "M7 32q1 22 25 22t25-22z"),
      shape("#ffb25b", oval(32, 32, 25, 6.5)),
      patch(green, oval(22, 32, 3, 1.5) + oval(42, 33, 3, 1.5)),
      patch(paper, oval(32, 31, 4, 2.2)),
      patch(white, "M32 50q-9-6-4-8.500q3-1 4 1.500q1-2.5 4-1.500q5 2.5-4 8.500z"),
    ],
  ],
  fen: [
    [
      shape(green, "M13 9l46 17-46 16z"),
      ...rod(wood, "M12 7v51", 2.4),
      shape(gold, "M28 17l-9 10h6l-3 8 12-11h-7l4-6z"),
      line("M40 26h8", white, 2.4),
    ],
    [
      ...rod(silver, "M32 16v-6M46 21l4-4"),
      shape(red, "M26 5h12v5H26z"),
      shape(silver, oval(32, 37, 21)),
      shape(white, oval(32, 37, 16.5)),
      patch(pink, "M32 37V22a15 15 0 0 1 13 7.500z"),
      line("M32 23v2M46 37h-2M32 51v-2M18 37h2M32 37l10-6"),
      shape(ink, oval(32, 37, 1.5)),
    ],
    [
      shape(blue, "M50 5H38L26 28h11z"),
      shape(red, "M14 5h12l12 23H27z"),
      shape(silver, oval(32, 42, 17)),
      shape(paper, "M21 49h18q4 0 4-6v-3q-2-2-4 0v5H25z"),
      shape(pink, oval(30, 40, 7)),
      line("M30 40q3 0 2.5-2.500q-4-3-6 2.500q1 4 5 3.500M40 39l-1-4M42 39l2-4", ink, 1.2),
      sparkle(55, 32),
    ],
  ],
  ivo: [
    [
      shape(green, "M6 15l17-5 18 5 17-5v39l-17 5-18-5-17 5z"),
      shape("#b7e6b0", "M23 10l18 5v39l-18-5z"),
      shape(blue, oval(15, 25, 5, 3.5)),
      patch(white, "M40 25q0-7 8-7q8-1 7 7q1 9-8 8q-8 0-7-8z"),
      line("M12 45l3-2M19 41l4-1M27 41l4 1M35 40l2-3", "#e05252", 2),
      line("M45 23q1-3 4-2q3 2-1 5v1M48 30v.1"),
      shape(wood, "M26 30l5-9 6 9z"),
    ],
    [
      ...rod(gold, oval(32, 10, 4), 1.6),
      shape(gold, oval(32, 36, 22)),
      shape(paper, oval(32, 36, 17)),
      shape(white, "M28 34l-5 14 12-9z"),
      shape(red, "M28 34l9-7-2 12z"),
      shape(blue, "M37 28v-4l3-3 3 3v4z"),
      line("M18 36h2M44 36h2M32 50v-2M29 22v2"),
    ],
    [
      shape(green, "M7 57q7-13 22-13t24 13z"),
      shape(red, "M26 8q8-3 15 1t15 1l-4 5 3 3-3 3 4 6q-8 3-15-1t-15-1z"),
      ...rod(wood, "M25 6v42", 2.2),
      patch(white, "M38 23q-9-6-4-8.500q3-1 4 1.500q1-2.5 4-1.500q5 2.5-4 8.500z"),
      shape(white, "M37 51q2-11 13-12q0 10-13 12z"),
      line("M35 53l10-9"),
    ],
  ],
  lumi: [
    [
      shape(gold, "M31 8l8 16 17 2-13 13 4 17-16-9-15 9 3-17L7 26l17-2z"),
      line("M24 34q2 2 4 0M34 34q2 2 4 0"),
      patch(pink, oval(23, 38.5, 2.2, 1.4) + oval(39, 38.5, 2.2, 1.4)),
      shine("M29 21l2-4"),
      sparkle(53, 11),
    ],
    [
      ...rod(wood, "M32 36L21 58M32 36l11 22", 2),
      shape(gold, "M6 38l11-6 4 8-11 5z"),
      shape(blue, "M15 31l17-9 6 12-17 8z"),
      shape(violet, "M30 20l17-9 8 17-18 8z"),
      shape(gold, "M45 10l5-2 9 19-5 2z"),
      shine("M36 21l7-4"),
      sparkle(16, 13),
    ],
    [
      patch("#fff0b3", oval(32, 36, 26)),
      line("M23 16q0-11 9-11t9 11"),
      shape(gold, "M21 21h22q7 14 0 29H21q-7-15 0-29z"),
      shape(white, "M32 27l2.6 5.5 6 .8-4.4 4.2 1.1 6-5.3-3-5.3 3 1.1-6-4.4-4.2 6-.8z"),
      shape(violet, "M18 22l6-8h16l6 8zM19 50h26v6H19z"),
    ],
  ],
  zuzu: [
    sock(1),
    [
      shape(paper, "M17 25l13-4 28 17-13 20-28-18z"),
      shape(red, oval(24, 30, 3.5)),
      line("M24 30q-16-3-15-14q2-10 9-7q5 5-3 8q-5 1-10-4", bark, 2),
      line("M38 35l5-1-7 11M33 43l6 4", ink, 2.2),
      line("M49 41l-5 8", wood),
    ],
    [...sock(-1), patch(red, "M14 26q-11-7-5-11q4-1 5 2q1-3 5-2q6 4-5 11z")],
  ],
};

/**
 * Renders a present. The image is hidden from screen readers, because the present's name is always
 * shown beside it.
 */
export const PresentPicture = (props: {
  readonly character: CharacterId;
  readonly part: StoryPart;
}) => (
  <svg
    class="present-picture"
    viewBox="0 0 64 64"
    fill="none"
    stroke={ink}
    stroke-width="1.6"
    stroke-linecap="round"
    stroke-linejoin="round"
    aria-hidden="true"
  >
    <For each={drawings[props.character][props.part]}>
      {(path) => (
        <path
          d={path.d}
          fill={path.fill}
          stroke={path.stroke}
          stroke-width={path["stroke-width"]}
        />
      )}
    </For>
  </svg>
);
