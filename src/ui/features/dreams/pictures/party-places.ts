/** Places of games and celebrations. */
import {
  at,
  blue,
  box,
  cream,
  cycle,
  disc,
  faded,
  gold,
  ink,
  line,
  type Markup,
  mint,
  outlined,
  oval,
  pink,
  radial,
  red,
  scatter,
  shape,
  symmetric,
  tube,
  white,
  wood,
} from "./kit.ts";
import { bow, cloudBank, shadow, sparkle, starfield } from "./props.ts";
import type { DreamPicture } from "./stage.ts";

const steel = "#e4e8f4";

export const giantHands: DreamPicture = (stage) => {
  const glare = symmetric(
    outlined(shape(white, "M4-2l15-5q3 14-7 14q-8 0-8-9z")),
    disc(ink, 11, 2, 2.6),
    line(ink, 2.6, "M3-2l18-7"),
  );
  const rock = [
    outlined(shape("#a8a4c0", "M-46 0l-8-42l16-42l36-16l36 20l16 42L42 0z")),
    shape("#c4c0d8", "M-50-43l14-39l34-15l-20 22z"),
    shape("#8c88a8", "M33-78l15 40l-7 37H14l20-30z"),
    at({ x: 0, y: -54, turn: 6 }, glare, line(ink, 2, "M-8 20q8-5 16 0")),
    at(
      { x: -28, y: -24, turn: -30 },
      outlined(box("#ffd8b0", -11, -4, 22, 8, 4)),
      box("#e8b488", -3, -3, 6, 6),
    ),
  ];
  const paper = [
    outlined(
      shape(white, "M-42 0q8-56-2-116h66l20 20q8 50-2 96z"),
      shape("#dcdcf0", "M22-116v20h20z"),
    ),
    line("#b4d4f4", 1.3, "M-38-50h80M-37-38h79M-37-26h78M-38-14h78"),
    line(pink, 1.3, "M-32-113q9 56 2 110"),
    at({ x: 3, y: -80 }, glare, line(ink, 2, "M-7 17q9 4 15-3")),
  ];
  const scissors = [
    symmetric(outlined(shape(steel, "M-12-40Q-8-96 34-134Q28-84 10-40z"))),
    symmetric(tube(red, 7, "M4-40l10 12a13 14 0 1 0 1 0")),
    outlined(disc(steel, 0, -58, 23)),
    at({ x: 0, y: -60, size: 0.85 }, glare),
    outlined(disc(gold, 0, -45, 3)),
    at({ x: 33, y: -130, size: 2 }, sparkle(white)),
  ];
  const spoon = [
    tube(steel, 3, "M0 0v-52"),
    outlined(oval(steel, 0, -62, 8.5, 12)),
    line(white, 2, "M-4-62q0-5 3-7"),
    at({ x: 9, y: -72, size: 1.4 }, sparkle(gold)),
  ];
  const whiteFlag = [
    tube(wood, 1.6, "M0 0v-56"),
    outlined(shape(white, "M-1-56q-8-4-13 0t-12 0v15q7 4 12 0t13 0z")),
  ];
  const tumbleweed = radial(5, line("#a86c44", 1.2, "M-10-3q8-14 18 0q-4 12-14 5"));
  return [
    stage.backdrop("#e8586c", "#ffb064", "#ffd890"),
    faded(0.14, at({ x: 160, y: 160 }, radial(14, shape(white, "M0 0l-28-260h56z")))),
    shape("#d87060", "M0 170v-44h18l6 26h70l6-16h20l6 34zM200 170l8-26h80l6-24h26v50z"),
    box("#f0b878", 0, 164, 320, 76),
    faded(
      0.16,
      shape("#7c3c44", "M18 176h86l-8 64H-30zM118 168h82l18 72H100zM230 176h62l50 64h-96z"),
    ),
    at({ x: 158, y: 168, size: 1.15, turn: -2 }, paper),
    at({ x: 58, y: 178, size: 0.98, turn: 3 }, rock),
    at({ x: 262, y: 176, size: 1.05, turn: -7 }, scissors),
    shadow(160, 229, 24),
    at({ x: 168, y: 216, turn: 30 }, spoon),
    stage.dreamer({ x: 158, y: 228, size: 0.66, mood: "happy" }),
    stage.hasCompanion ? at({ x: 92, y: 222, turn: -24 }, whiteFlag) : undefined,
    stage.companion({ x: 102, y: 231, size: 0.5, turn: -6, mood: "startled" }),
    stage.extra({ x: 234, y: 231, size: 0.44, mood: "startled" }),
    at({ x: 290, y: 216 }, tumbleweed),
  ];
};

export const giftBox: DreamPicture = (stage) => {
  /** An open box, with the middle of its front rim at (160, y). */
  const openBox = (
    y: number,
    width: number,
    paper: string,
    inside: string,
    ribbon: string,
    content: Markup,
  ): Markup => {
    const half = width / 2;
    return [
      at({ x: 160, y }, outlined(shape(inside, `M${-half} 0l10-13H${half - 10}l10 13z`))),
      content,
      at(
        { x: 160, y },
        box(paper, -half, 0, width, 44),
        faded(
          0.6,
          scatter([-half + 3, 4, width - 6, 36], [Math.round(width / 20), 2], () =>
            disc(white, 0, 0, 2.6),
          ),
        ),
        outlined(box("none", -half, 0, width, 44), box(ribbon, -8, 0, 16, 44)),
      ),
    ];
  };
  const lid = (width: number, paper: string, ribbon: string): Markup => [
    at({ x: 0, y: -8, size: 0.8 }, bow(ribbon)),
    outlined(box(paper, -width / 2, -7, width, 14, 2), box(ribbon, -6, -7, 12, 14)),
  ];
  const surprise = stage.dreamer({
    x: 160,
    y: 113,
    size: 0.8,
    mood: "laughing",
    hat: at({ x: 0, y: 2, turn: 10 }, bow(red)),
  });
  const small = openBox(106, 82, gold, "#d8a038", red, surprise);
  const medium = openBox(144, 132, pink, "#d06c8c", mint, small);
  const large = openBox(184, 232, "#62c8c8", "#38909c", gold, [
    stage.companion({ x: 246, y: 188, size: 0.58, turn: 10, mood: "startled" }),
    stage.extra({ x: 72, y: 187, size: 0.5, turn: -10, mood: "happy" }),
    medium,
  ]);
  const tinyPresent = [
    at({ x: 0, y: -15, size: 0.36 }, bow(gold)),
    outlined(box(red, -8, -14, 16, 14, 1)),
    box(gold, -1.5, -13, 3, 12),
  ];
  const confetti = (index: number): Markup => {
    const colour = cycle([gold, pink, mint, white, blue], index);
    return cycle(
      [box(colour, -3, -1.5, 6, 3, 1), sparkle(colour), line(colour, 1.8, "M-7 0q3-6 6 0t6 0")],
      index,
    );
  };
  return [
    stage.backdrop("#7c5cd0", "#c08ce0"),
    faded(0.1, at({ x: 160, y: 84 }, radial(12, shape(white, "M0 0l-32-260h64z")))),
    stage.glow("#fff3c4", 160, 80, 96),
    scatter([0, 0, 320, 170], [8, 4], confetti),
    box("#7c54b0", 0, 208, 320, 32),
    shadow(160, 229, 126),
    large,
    at({ x: 62, y: 70, turn: -26 }, lid(84, pink, mint)),
    at({ x: 250, y: 52, turn: 24 }, lid(62, gold, red)),
    at({ x: 298, y: 230 }, tinyPresent),
    line(ink, 1.2, "M166 186q16 2 22 12"),
    at(
      { x: 188, y: 198, turn: 30 },
      outlined(shape(cream, "M0 0l7-7h20v14H7z")),
      shape(red, "M16 4C7-2 13-7 16-2C19-7 25-2 16 4z"),
    ),
  ];
};

export const cakeSummit: DreamPicture = (stage) => {
  /** One tier, with the middle of its top at (160, y). Each drip of icing is 20 wide. */
  const tier = (y: number, drips: number, sponge: string): Markup => {
    const half = drips * 10;
    const icing = Array.from({ length: drips }, (_, index) =>
      cycle(["c0 14-11 14-11 0q-4.5-7-9 0", "c0 7-11 7-11 0q-4.5-7-9 0"], index),
    ).join("");
    return at(
      { x: 160, y },
      outlined(box(sponge, 2 - half, 4, 2 * half - 4, 50)),
      line(cream, 3, `M${5 - half} 34H${half - 5}`),
      faded(0.1, box(ink, half - 20, 4, 18, 50)),
      outlined(shape(white, `M${-half} 13V8q0-8 8-8H${half - 8}q8 0 8 8v5${icing}z`)),
      scatter([6 - half, 3, 2 * half - 12, 6], [drips, 1], (index) =>
        line(cycle([red, blue, gold], index), 2, "M-2 0h4"),
      ),
    );
  };
  const candle = [
    stage.glow("#fff0a0", 186, 34, 46),
    outlined(box(white, 180, 46, 12, 46, 2)),
    line(blue, 3, "M182.5 57l7-4M182.5 69l7-4M182.5 81l7-4"),
    outlined(shape("#ffb454", "M186 18q16 22 0 26q-15-3 0-26z")),
    shape("#fff6c8", "M186 30q7 10 0 12q-7-2 0-12z"),
  ];
  const partyHat = outlined(
    shape(gold, "M-13 5L0-24L13 5Q0 10-13 5z"),
    shape(red, "M-9-4l14-9l3 7l-20 9z"),
    disc(mint, 0, -24, 4),
  );
  const cherry = [
    line("#58a064", 1.6, "M0-14q0-9 7-13"),
    outlined(disc("#f04c64", 0, -8, 8)),
    disc(white, -3, -11, 1.8),
  ];
  const baseCamp = outlined(shape("#ffb454", "M-18 0L0-26L18 0z"), shape(ink, "M-5 0l5-13L5 0z"));
  const distantCake = (colour: string): Markup => [
    shape(colour, "M-30 0v-30h10v-24h10v-18h20v18h10v24h10V0z"),
    line(colour, 3, "M0-72v-10"),
    disc("#fff0a0", 0, -87, 2.6),
  ];
  return [
    stage.backdrop("#5c74d0", "#c4a8e8", "#ffd0c0"),
    starfield(84),
    at({ x: 24, y: 206, size: 0.95 }, distantCake("#c098d4")),
    at({ x: 298, y: 204, size: 0.75 }, distantCake("#c8a0d4")),
    cloudBank("#ffe4e4", 190, 16),
    tier(90, 5, pink),
    tier(134, 8, "#fad08c"),
    tier(180, 12, "#b07c64"),
    candle,
    line("#e8584c", 1.8, "M140 78q-30 2-34 20T84 140"),
    stage.dreamer({ x: 144, y: 91, size: 0.66, mood: "laughing", hat: partyHat }),
    stage.companion({ x: 78, y: 152, size: 0.52, turn: 16, anchor: "middle", mood: "happy" }) ??
      at({ x: 86, y: 140 }, cherry),
    at({ x: 226, y: 134 }, cherry),
    stage.extra({ x: 260, y: 181, size: 0.42, mood: "asleep" }) ??
      at({ x: 260, y: 180, size: 0.9 }, baseCamp),
    tube("#f0c890", 1.6, "M186 180l6-42M198 180l6-42M188 171h11M189 162h11M190 153h11M192 144h11"),
    cloudBank(white, 218),
  ];
};
