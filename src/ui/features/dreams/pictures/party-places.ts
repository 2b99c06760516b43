/** SVG pictures of the dreams about games and celebrations. */
import {
  at,
  blue,
  bow,
  box,
  cloudBank,
  cream,
  creatureShadow,
  cycle,
  type DrawPlace,
  disc,
  face,
  faded,
  gold,
  hills,
  ink,
  lilac,
  line,
  type Markup,
  mint,
  musicNote,
  outlined,
  oval,
  pine,
  pink,
  radial,
  red,
  repeat,
  scatter,
  shadow,
  shape,
  sparkle,
  starfield,
  starlight,
  symmetric,
  tent,
  tube,
  white,
  wood,
} from "./kit.ts";

const steel = "#e4e8f4";

export const giantHands: DrawPlace = (stage) => {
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
    symmetric(outlined(shape(steel, "M-10-50L44-132Q44-92 12-44z"))),
    symmetric(tube(red, 7, "M4-40l10 12a13 14 0 1 0 1 0")),
    outlined(disc(steel, 0, -58, 21)),
    at({ x: 0, y: -60, size: 0.85 }, glare),
    outlined(disc(gold, 0, -45, 3)),
    at({ x: 43, y: -130, size: 2 }, sparkle(white)),
  ];
  const spoon = [
    tube(gold, 3, "M0 0v-52"),
    outlined(oval(gold, 0, -62, 9, 13)),
    line(white, 2, "M-4-62q0-5 3-7"),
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
    at({ x: 264, y: 176, size: 1, turn: -3 }, scissors),

    at({ x: 168, y: 216, turn: 22 }, spoon),
    stage.dreamer({ x: 158, y: 228, size: 0.66, mood: "happy", behind: creatureShadow }),

    stage.companion({
      x: 102,
      y: 231,
      size: 0.5,
      mood: "startled",
      behind: [creatureShadow, at({ x: -12, y: -16, size: 1.8, turn: -38 }, whiteFlag)],
    }),
    stage.extra({ x: 234, y: 231, size: 0.44, mood: "startled", behind: creatureShadow }),
    at({ x: 290, y: 216 }, tumbleweed),
  ];
};

export const giftBox: DrawPlace = (stage) => {
  /** Draws an open box, with the centre of its front rim at (0, 0). */
  const openBox = (
    width: number,
    [paper, lining, ribbon]: readonly [string, string, string],
    content: Markup,
  ): Markup => {
    const half = width / 2;
    return [
      outlined(
        shape(lining, `M${-half} 0l8-16H${half - 8}l8 16z`),
        symmetric(shape(paper, `M${half} 0l-8-16l22-14l12 17z`)),
      ),
      content,
      box(paper, -half, 0, width, 56),
      faded(
        0.6,
        scatter([3 - half, 4, width - 6, 48], [Math.round(width / 20), 3], () =>
          disc(white, 0, 0, 2.6),
        ),
      ),
      outlined(box("none", -half, 0, width, 56), box(ribbon, -8, 0, 16, 56)),
    ];
  };
  const lid = (width: number, paper: string, ribbon: string): Markup => [
    at({ x: 0, y: -8, size: 0.8 }, bow(ribbon)),
    outlined(box(paper, -width / 2, -7, width, 14, 2), box(ribbon, -6, -7, 12, 14)),
  ];
  const surprise = stage.dreamer({
    x: 0,
    y: 3,
    size: 0.74,
    mood: "laughing",
    hat: at({ x: 0, y: 2, turn: 10 }, bow(red)),
  });
  const small = at({ x: 2, y: -36, turn: 15 }, openBox(72, [gold, "#b88030", red], surprise));
  const medium = at(
    { x: stage.hasCompanion ? -22 : 0, y: -40, turn: -8 },
    openBox(108, [pink, "#b05078", mint], small),
  );
  const large = at(
    { x: 160, y: 174 },
    openBox(
      180,
      ["#62c8c8", "#2c7484", gold],
      [medium, stage.companion({ x: 64, y: 3, size: 0.58, turn: 10, mood: "startled" })],
    ),
  );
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
    shadow(160, 230, 104),
    large,
    stage.extra({ x: 36, y: 230, size: 0.5, mood: "happy", behind: creatureShadow }),
    at({ x: 52, y: 52, turn: -26 }, lid(72, pink, mint)),
    at({ x: 260, y: 58, turn: 24 }, lid(62, gold, red)),
    at({ x: 284, y: 230, size: 1.3 }, tinyPresent),
    line(ink, 1.2, "M166 176q16 6 22 22"),
    at(
      { x: 188, y: 198, turn: 30 },
      outlined(shape(cream, "M0 0l7-7h20v14H7z")),
      shape(red, "M16 4C7-2 13-7 16-2C19-7 25-2 16 4z"),
    ),
  ];
};

export const cakeSummit: DrawPlace = (stage) => {
  /**
   * Draws one tier of the cake, with the centre of its top at (160, y). Each drip of icing is 20
   * units wide.
   */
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

  const cupcakePeak = [
    shape("#c098d4", "M-20 0l-6-34h52L20 0z"),
    oval("#f4dcf4", 0, -38, 30, 10),
    oval("#f4dcf4", 0, -49, 21, 9),
    oval("#f4dcf4", 0, -58, 12, 7),
    disc("#e884a8", 0, -68, 5),
  ];
  return [
    stage.backdrop("#5c74d0", "#c4a8e8", "#ffd0c0"),
    starfield(84),
    at({ x: 22, y: 204, size: 0.8 }, cupcakePeak),
    at({ x: 302, y: 200, size: 0.62 }, cupcakePeak),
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
    stage.extra({ x: 260, y: 181, size: 0.42, mood: "asleep" }),
    // The tent is the climbers' base camp. Omit it if there is a companion, because one of this
    // dream's captions says that the companion has eaten the base camp.
    stage.hasCompanion ? undefined : at({ x: 260, y: 180, size: 0.85 }, tent("#ffb454")),
    at(
      { x: 190, y: 180, turn: 8 },
      line("#8c5844", 2.2, `M-7 0v-50M7 0v-50M7 2${"m-14-9h14".repeat(5)}`),
    ),
    cloudBank(white, 218),
  ];
};

export const mothBall: DrawPlace = (stage) => {
  const tiles = repeat(64, (index) =>
    box(
      cycle(["#fff8d8", "#ffe9a8", "#fffdf2", "#f7dc94", "#fff3c4"], index * 7 + (index >> 4)),
      116 + (index % 8) * 11,
      18 + (index >> 3) * 11,
      10,
      10,
      1,
    ),
  );
  const mirrorMoon = [
    stage.glow(starlight, 160, 62, 92),
    line(starlight, 1.4, "M160 0v22"),
    disc("#f4dc98", 160, 62, 41),
    stage.clip(disc(white, 160, 62, 40), tiles),
    faded(
      0.45,
      disc("#d8b060", 178, 38, 7),
      disc("#d8b060", 132, 76, 5),
      disc("#d8b060", 166, 91, 4),
    ),
    at({ x: 160, y: 62, size: 1.4 }, face("smiling", 9)),
    at({ x: 134, y: 38, size: 2.4 }, sparkle(white)),
    at({ x: 194, y: 84, size: 1.6 }, sparkle(white)),
  ];
  const beams = faded(
    0.09,
    shape(starlight, "M160 62L70 240h180zM160 62L0 150v50zM160 62l160 88v50z"),
  );
  const danceFloor = [
    outlined(
      shape("#8a5f52", "M72 200q2 26-14 44h204q-16-18-14-44z"),
      oval("#f0cf9e", 160, 200, 88, 19),
    ),
    line("#d9ac78", 1.3, "M92 200a68 13 0 1 0 0-.1M116 200a44 8 0 1 0 0-.1"),
    line("#6d4848", 1.6, "M92 220l-3 18M126 226v12M190 226l1 14M226 221l4 16"),
  ];
  return [
    stage.backdrop("#10283f", "#1f6168", "#38908c"),
    starfield(90),
    repeat(9, (index) =>
      at({ x: index * 41, y: 216, size: cycle([2.3, 1.6, 1.9], index) }, pine("#133c4e")),
    ),
    hills("#0e2f3e", 212, 14),
    beams,
    mirrorMoon,
    danceFloor,
    shadow(130, 203, 22),
    shadow(194, 203, 18),
    stage.dreamer({ x: 132, y: 198, size: 0.78, turn: -12, mood: "laughing" }),
    stage.companion({ x: 194, y: 199, size: 0.64, turn: 13, mood: "happy" }) ??
      at({ x: 198, y: 168, size: 1.1, turn: 14 }, moth(mint)),
    at({ x: 58, y: 84, size: 1.3, turn: -18 }, moth(pink)),
    at({ x: 248, y: 46, size: 0.8, turn: -24 }, moth(gold)),
    at({ x: 272, y: 122, size: 1.1, turn: 16 }, moth(lilac)),
    at({ x: 84, y: 26, size: 0.5, turn: 30 }, moth(mint)),
    stage.extra({ x: 38, y: 226, size: 0.48, turn: -6, mood: "happy" }),
    at({ x: 70, y: 152, turn: -14 }, musicNote(starlight)),
    at({ x: 226, y: 104, turn: 12 }, musicNote(starlight)),
    at({ x: 284, y: 184, size: 1.2, turn: 10 }, musicNote(mint)),
  ];
};

const moth = (wings: string): Markup => [
  symmetric(
    outlined(
      shape(wings, "M2 2C26 0 26 24 12 21Q3 18 2 2z"),
      shape(wings, "M2-3C14-24 38-22 31-5Q26 7 2 4z"),
    ),
    disc(cream, 21, -7, 5),
    disc(ink, 21, -7, 2),
    disc(cream, 13, 13, 2.5),
    line(cream, 1.3, "M2-13q1-9 8-12M4-19l-2-3M6-22l-1-4M4-19l4 1M6-22l4 1"),
  ),
  outlined(oval(cream, 0, 7, 5.5, 12), disc(cream, 0, -8, 7.5)),
  at({ x: 0, y: -9, size: 0.55 }, face("open", 5.5)),
  at({ x: 0, y: 2.5, size: 0.34 }, bow(red)),
];
