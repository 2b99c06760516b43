/** SVG pictures of the dreams about flying and the weather. */
import {
  at,
  bird,
  blue,
  box,
  cloud,
  cloudBank,
  cottage,
  cream,
  creatureShadow,
  cycle,
  type DrawPlace,
  disc,
  distantBird,
  face,
  faded,
  gold,
  hills,
  ink,
  lilac,
  line,
  type Markup,
  mint,
  outlined,
  oval,
  pink,
  red,
  repeat,
  scatter,
  shadow,
  shape,
  sparkle,
  symmetric,
  tree,
  tube,
  white,
  wood,
} from "./kit.ts";

export const balloon: DrawPlace = (stage) => {
  const seeds = [5, 6, 5, 3].map((count, row) =>
    repeat(count, (index) =>
      oval("#ffe9a8", (index - (count - 1) / 2) * 19, row * 19 - 22, 1.8, 3),
    ),
  );
  const strawberry = [
    outlined(
      shape(
        "#ff6478",
        "M0-48C40-60 70-40 62-6Q52 36 16 54q-16 6-32 0Q-52 36-62-6C-70-40-40-60 0-48z",
      ),
    ),
    line("#ff9aa6", 5, "M-53-14q-3-14 6-22"),
    seeds,
    tube("#58b874", 4, "M0-50q0-8 6-11"),
    outlined(
      shape("#6fcf8b", "M0-53q22-8 40 4l-16 4l8 14l-22-8L0-26l-10-13l-22 8l8-14l-16-4q18-12 40-4z"),
    ),
  ];
  const distantFruit = (colour: string): Markup => [
    line("#b08c84", 0.8, "M-7 10l4 13M7 10l-4 13"),
    box(wood, -4, 22, 8, 6, 1.5),
    oval(colour, 0, 0, 14, 15),
    shape("#6fcf8b", "M0-14q2-9 11-7q-2 8-11 7z"),
  ];
  const basket = [
    line(ink, 1.2, "M-40 0l12-72M40 0L28-72"),
    stage.extra({
      x: 62,
      y: 20,
      size: 0.38,
      turn: -24,
      anchor: "middle",
      mood: "startled",
      behind: line(ink, 3, "M0 0q0-50-28-62"),
    }),
    stage.companion({ x: 22, y: 2, size: 0.48, turn: 7, mood: "laughing" }),
    stage.dreamer({ x: stage.hasCompanion ? -16 : 0, y: 2, size: 0.58, turn: -3, mood: "happy" }),
    outlined(
      shape("#e0ac70", "M-40 2h80l-5 25q-1 5-7 5h-56q-6 0-7-5z"),
      box(wood, -44, -1, 88, 8, 4),
    ),
    line("#b9824e", 1.4, "M-34 15h68M-32 23h64M-22 10v19M-8 10v19M8 10v19M22 10v19"),
  ];
  return [
    stage.backdrop("#9fdcf0", "#e4f6ec", "#fff0c8"),
    at({ x: 44, y: 44, size: 0.9 }, cloud(white)),
    at({ x: 284, y: 128, size: 0.8 }, cloud(white)),
    at({ x: 276, y: 52, size: 1.15 }, distantFruit("#ffb454")),
    at({ x: 42, y: 120, size: 0.8 }, distantFruit(lilac)),
    hills("#cfecd0", 222, -4),
    oval("#b4e0a4", 36, 232, 76, 44),
    at({ x: 42, y: 203, size: 0.8 }, face("smiling", 11)),
    oval("#d8e49c", 296, 240, 90, 38),
    line("#c2d480", 3, "M256 210l-14 22M278 207l-6 24M300 206l3 24"),
    hills("#8fd18a", 228, -8),
    at({ x: 278, y: 230, size: 0.5 }, cottage(cream, red, blue)),
    [14, 76, 90, 302].map((x) => at({ x, y: 236, size: 0.36 }, tree("#58b074", "#8a6a54"))),
    at({ x: 158, y: 174, turn: 3 }, basket),
    at(
      { x: 163, y: 68, size: 0.96, turn: 3 },
      strawberry,
      at({ x: 53, y: -38, size: 1.1, turn: 24 }, bird(blue)),
    ),
  ];
};

export const paperPlane: DrawPlace = (stage) => {
  const nearWing = "M128-14L-84 52l-22-46z";
  const airmailBorder = at(
    { x: -84, y: 52, turn: -17.3 },
    repeat(14, (index) =>
      at({ x: index * 15, y: 0 }, shape(cycle([red, "#5c94e0"], index), "M0 0l4-6h9L9 0z")),
    ),
  );
  const stamp = at(
    { x: -62, y: 23, turn: -12 },
    line(pink, 3, "M-11-10h22v20h-22z", "0 4.2"),
    box(pink, -11, -10, 22, 20),
    shape(white, "M0 6C-13-3-4-10 0-3C4-10 13-3 0 6z"),
    faded(0.55, line(ink, 1, "M6 4a8 8 0 1 0 0-.1")),
  );
  const plane = at(
    { x: 172, y: 140, turn: -10 },
    outlined(shape("#fff6e0", "M128-14L-104-52l22 42z"), shape("#d8cce0", "M128-14L-82-10l-6 30z")),
    stage.extra({ x: -74, y: 5, size: 0.42, turn: -18, mood: "laughing" }),
    stage.companion({ x: -32, y: 2, size: 0.58, turn: -10, mood: "startled" }),
    stage.dreamer({ x: 22, y: -1, size: 0.74, mood: "laughing", hat: goggles }),
    stage.clip(shape(white, nearWing), shape("#fffdf6", nearWing), airmailBorder),
    stamp,
    line("#8c9bd6", 1.2, "M-34 12q3-6 5-1t5-1t5-1t5-1t5-1t5-1t5-1t5-1M-32 21q3-6 5-1t5-1t5-1t5-1"),
    outlined(shape("none", nearWing)),
  );
  const island = [
    oval("#b4ecec", 0, 2, 44, 9),
    oval("#ffe9b8", 0, 0, 34, 6),
    shape("#8fd18a", "M-26 0q24-20 52 0z"),
    at({ x: 2, y: -7, size: 0.5 }, cottage(cream, red, blue)),
  ];
  return [
    stage.backdrop("#4f9cec", "#a8dcfa", "#ecf8ff"),
    stage.glow(white, 276, 34, 70),
    disc("#fff6c8", 276, 34, 19),
    box("#6cc8e0", 0, 196, 320, 44),
    line("#b4ecec", 1.6, "M128 210h16M156 226h22M296 206h14"),
    at({ x: 244, y: 218 }, island),
    at({ x: 130, y: 34, size: 0.6 }, cloud(white)),
    at({ x: 300, y: 172, size: 0.8 }, cloud(white)),
    at({ x: 22, y: 232, size: 1.4 }, cloud(white)),
    line(white, 2.2, "M60 160C10 160 4 100 34 72s52 10 22 16S6 50-4 30", "5 7"),
    plane,
    at({ x: 240, y: 76 }, distantBird(white)),
    at({ x: 262, y: 88, size: 0.7 }, distantBird(white)),
  ];
};

const goggles: Markup = [
  tube("#9a6b4a", 4, "M-21 11q21-10 42 0"),
  outlined(symmetric(disc(wood, 9, 4, 8.5), disc("#d8f4ff", 9, 4, 5.5))),
];

export const cloudBath: DrawPlace = (stage) => {
  const rainbow = [red, "#ffb454", gold, mint, blue].map((colour, index) =>
    line(
      colour,
      4.4,
      `M${92 + index * 1.6} ${52 - index * 2.6}Q${112 + index * 7} ${66 - index * 6} ${112 + index * 5} 140`,
    ),
  );
  const shower = [
    tube(gold, 4, "M70 140V48q0-22 18-12"),
    at({ x: 93, y: 43, turn: -52 }, outlined(shape(gold, "M-13 5a13 12 0 0 1 26 0z"))),
  ];
  const foam = (y: number, colour: string): Markup =>
    repeat(11, (index) =>
      disc(colour, 80 + index * 16, y + cycle([0, 3, -1, 4], index), cycle([12, 9, 11], index)),
    );
  const tub = [
    outlined(
      at({ x: 160, y: 190 }, symmetric(shape(gold, "M44-6q14 6 8 16q8 4 16-2q-6-6-2-20z"))),
      shape("#7fd8cc", "M68 146h184q-2 48-48 48h-88q-46 0-48-48z"),
      box(white, 60, 140, 200, 10, 5),
      shape(pink, "M204 139h28v38h-28z"),
    ),
    line(white, 2.4, "M207 166h22M207 171h22"),
    line("#c4f4ec", 4, "M84 160q4 16 18 22"),
  ];
  const duck = [
    outlined(
      shape("#ff9f4a", "M-10-19q-10-1-10 3q4 4 11 2z"),
      shape(gold, "M-8-10a9 9 0 1 1 12-2q8 3 14-4q2 18-15 18q-14 0-11-12z"),
    ),
    disc(ink, -5, -20, 1.4),
    line(ink, 1.2, "M1-6q5 4 9-1"),
  ];
  const bubble = [
    faded(0.35, disc(white, 0, 0, 8)),
    line(white, 1.2, "M-8 0a8 8 0 1 0 0-.1M-4.5-2q1-2.5 3-3"),
  ];
  return [
    stage.backdrop("#b8a8f0", "#ffcfe4", "#c8e0fa"),
    at({ x: 282, y: 96, size: 0.9 }, cloud("#ffe8f4")),
    at({ x: 16, y: 110, size: 0.8 }, cloud("#ffe8f4")),
    repeat(15, (index) =>
      at(
        { x: 62 + index * 14, y: cycle([222, 231, 226], index) },
        line("#6fa8ec", 2, "M0 0l-1.5 5"),
      ),
    ),
    [76, 160, 244].map((x) => at({ x, y: 192, size: 1.25 }, cloud("#f2eaff"))),
    rainbow,
    shower,
    foam(134, "#f4eeff"),
    stage.dreamer({
      x: 156,
      y: 137,
      size: 0.8,
      mood: "happy",
      hat: at({ x: 0, y: -2, size: 0.55 }, cloud(white), at({ x: 0, y: -22, size: 1.4 }, duck)),
    }),
    stage.companion({ x: 218, y: 138, size: 0.6, turn: 8, mood: "stirring" }) ??
      at({ x: 222, y: 133, size: 1.2 }, duck),
    stage.extra({ x: 96, y: 137, size: 0.46, turn: -8, mood: "laughing" }),
    foam(143, white),
    tub,
    repeat(11, (index) => disc(white, 50 + index * 22, 204, cycle([12, 15, 11, 14], index))),
    box(white, 30, 202, 260, 17, 8.5),
    scatter([186, 8, 130, 70], [3, 2], () => bubble),
    scatter([4, 10, 50, 80], [1, 2], () => bubble),
    at({ x: 132, y: 26, size: 1.3 }, sparkle(white)),
  ];
};

export const sockRain: DrawPlace = (stage) => {
  const sock = (colour: string): Markup => [
    outlined(shape(colour, "M-5-14H5V0l7 4q5 7-4 8L-4 6q-2-2-1-6z")),
    line(white, 2, "M-3.2-10h6.4M-3.2-5.5h6.4"),
  ];
  const anySock = (index: number): Markup => sock(cycle([pink, gold, mint, white, red], index));
  const canopy = `M-76 0Q-68-48 0-49Q68-48 76 0${"q-19-12-38 0".repeat(4)}z`;
  const umbrella = at(
    { x: 160, y: 116, turn: -5 },
    tube(wood, 2, "M0-56V84q0 9-7 9t-7-8"),
    outlined(
      shape(red, canopy),
      shape(white, "M0-49Q-32-40-38 0q19-12 38 0z"),
      shape(white, "M0-49Q68-48 76 0q-19-12-38 0Q32-40 0-49z"),
    ),
    at({ x: -38, y: -49, turn: 62 }, sock(gold)),
  );

  return [
    stage.backdrop("#8c9bd6", "#e0d0f0"),
    faded(
      0.4,
      scatter([0, 40, 320, 150], [9, 4], () => oval(white, 0, 0, 1.2, 1.2)),
    ),
    at({ x: 320, y: 56, turn: 180 }, cloudBank("#7c88c8", 0, 22), cloudBank("#6572b8", 12)),
    at({ x: 232, y: 20, size: 1.1 }, face("closed", 11)),
    hills("#b8dcc4", 198, 14),
    hills("#94cca8", 212, -10),
    scatter([4, 60, 72, 132], [2, 3], anySock),
    scatter([238, 54, 76, 118], [2, 3], anySock),
    shadow(160, 216, 68),
    umbrella,
    stage.dreamer({ x: 126, y: 215, size: 0.76, mood: "happy" }),
    stage.companion({ x: 202, y: 216, size: 0.62, mood: "awake" }) ??
      at({ x: 200, y: 214, size: 1.4 }, bird(gold)),
    stage.extra({
      x: 272,
      y: 228,
      size: 0.46,
      mood: "sulking",
      behind: creatureShadow,
      hat: at({ x: 0, y: -6, size: 2, turn: -95 }, sock(lilac)),
    }),
    oval("#b4bce8", 44, 224, 32, 7),
    line(white, 1.4, "M24 220l-5-6M62 219l5-6M28 226h10"),
    at({ x: 44, y: 213, turn: 20 }, sock(mint)),

    at({ x: 226, y: 230, size: 0.9, turn: -100 }, sock(pink)),
  ];
};
