/** SVG pictures of the dreams that are set in or around a house. */
import {
  at,
  bird,
  blue,
  box,
  cloud,
  cottage,
  cream,
  creatureShadow,
  cycle,
  type DrawPlace,
  disc,
  faded,
  flower,
  gold,
  hills,
  ink,
  lilac,
  line,
  type Markup,
  mint,
  nightcap,
  outlined,
  oval,
  pine,
  pink,
  red,
  repeat,
  scatter,
  shadow,
  shape,
  sparkle,
  starlight,
  symmetric,
  tree,
  tube,
  white,
  wood,
} from "./kit.ts";

export const pancakeBed: DrawPlace = (stage) => {
  const friedEggSun = [
    shape(white, "M-20-4q-2-16 14-15q10-6 19 3q12 6 6 18q0 14-16 14q-10 6-17-4q-10-4-6-16z"),
    disc("#ffc23c", 0, 0, 9.5),
    disc("#ffe9a8", -3, -3, 2.4),
  ];
  const morning = [
    outlined(box(cream, 226, 18, 78, 80, 6), box("#a8dcfa", 232, 24, 66, 68, 3)),
    at({ x: 266, y: 54 }, friedEggSun),
    shape("#a8dca0", "M233 91v-8q30-14 64-2v10z"),
    outlined(box(cream, 220, 94, 90, 7, 3)),
  ];
  const pancake = (y: number, shift: number): Markup => [
    outlined(box("#fadc9c", 56 + shift, y, 190, 17, 8.5)),
    line("#e8b064", 3, `M${66 + shift} ${y + 4}h170`),
  ];
  const duvetOutline =
    "M50 164q0-34 40-36q60-8 122 0q40 2 40 36q-4 12-22 6q-80 12-158 0q-18 6-22-6z";
  const duvet = [
    shape("#fadc9c", duvetOutline),
    shape("#eeb060", "M53 154q6-24 37-26q60-8 122 0q33 2 37 26q-96 20-196 0z"),
    outlined(shape("none", duvetOutline)),
    shape(
      "#c0702c",
      "M100 138q50-12 104 0q18 6 4 14v30a5 5 0 0 1-10 0v-20q-6-8-12 0v8a5 5 0 0 1-10 0q0-12-26-11t-26 6v26a5 5 0 0 1-10 0v-30q0-6-12-8t-2-15z",
    ),
    line("#e8a458", 2, "M110 142q10-3 20-3M119 172v14"),
    at(
      { x: 156, y: 142, turn: -5 },
      outlined(box("#ffec8c", -15, -8, 30, 15, 4)),
      line(white, 2, "M-9-3h9"),
    ),
  ];
  const blueberry = [outlined(disc("#7c84dc", 0, 0, 7)), line(ink, 1.1, "M-2-3l4 2M2-4l-3 4")];
  const fork = [
    tube("#e4e0f0", 4, "M0 0v-104"),
    tube("#e4e0f0", 2.4, "M-8-130v16q0 10 8 10t8-10v-16M0-130v26"),
    line("#e4e0f0", 4, "M0-90v-14"),
  ];
  const sleeperX = stage.hasCompanion ? 112 : 150;
  return [
    stage.backdrop("#ffd8d0", "#ffe8d8"),
    repeat(10, (index) => faded(0.35, box(white, index * 34 + 4, 0, 14, 190))),
    morning,
    box("#9cd0e8", 0, 186, 320, 54),
    faded(
      0.4,
      repeat(8, (index) => box(white, index * 42, 186, 21, 54)),
    ),
    faded(0.4, box(white, 0, 198, 320, 13), box(white, 0, 224, 320, 13)),
    shadow(22, 201, 10),
    at({ x: 22, y: 200, turn: 3 }, fork),
    outlined(oval(white, 152, 211, 126, 18)),
    line("#d4dcf0", 1.6, "M44 211a108 12 0 0 0 216 0"),
    outlined(shape("#e8a85c", "M70 150V92q0-30 30-30h92q30 0 30 30v58z")),
    repeat(12, (index) =>
      box("#cc8840", 82 + (index % 6) * 22, 74 + Math.floor(index / 6) * 22, 17, 17, 5),
    ),
    outlined(box(white, 76, 104, 70, 34, 14), box(white, 150, 104, 68, 34, 14)),
    stage.companion({ x: 188, y: 129, size: 0.68, turn: 7, mood: "stirring" }),
    stage.dreamer({
      x: sleeperX,
      y: 128,
      size: 0.8,
      turn: -4,
      mood: "asleep",
      hat: at({ x: 0, y: 0, mirrored: true }, nightcap(blue)),
    }),
    [pancake(196, 2), pancake(182, -3), pancake(168, 2)],
    duvet,
    stage.extra({ x: 282, y: 222, size: 0.5, mood: "happy", behind: creatureShadow }),
    [
      at({ x: 52, y: 213 }, blueberry),
      at({ x: 67, y: 218, turn: 50 }, blueberry),
      at({ x: 238, y: 216 }, blueberry),
    ],
  ];
};

export const library: DrawPlace = (stage) => {
  const shelf = (row: number): Markup => [
    repeat(27, (index) => {
      const height = cycle([34, 40, 30, 38, 36, 28, 41], index + row * 3);
      const colour = cycle(
        ["#8c4c5c", "#4c6c74", "#a0704c", "#64548c", "#7c4468"],
        index * 3 + row,
      );
      return at(
        { x: index * 12, y: row * 50 + 46 },
        box(colour, 0, -height, 10.5, height, 1.5),
        faded(0.3, box(gold, 2, 6 - height, 6.5, 2)),
      );
    }),
    box("#6c4444", 0, row * 50 + 46, 320, 5),
  ];
  const archedWindow = [
    tube("#a0704c", 5, "M222 150V62a38 38 0 0 1 76 0v88z"),
    shape("#34448c", "M224 148V62a36 36 0 0 1 72 0v86z"),
    scatter([228, 46, 64, 96], [3, 3], () => at({ x: 0, y: 0, size: 0.6 }, sparkle(starlight))),
  ];
  const closedBook = (x: number, y: number, width: number, cover: string): Markup =>
    at(
      { x, y },
      outlined(
        box(cover, -width / 2, -16, width, 16, 4),
        box(cream, 8 - width / 2, -12, width - 8, 8),
      ),
      line("#d8c4a4", 1, `M${16 - width / 2} -8H${width / 2 - 4}`),
    );
  const flyingBook = (cover: string): Markup =>
    outlined(
      symmetric(
        shape(cover, "M0 8Q10-4 28-2l-2-6L0 0z"),
        shape(cream, "M0 4Q8-10 26-7l-6-11Q4-16 0-2z"),
      ),
    );
  const openBook = (cover: string): Markup =>
    symmetric(
      outlined(shape(cream, "M0-6q8-8 21-8v12H0z"), shape(cover, "M0-4l25-7v22L0 17z")),
      line(gold, 1.4, "M7 2l12-3.5M7 7l8-2"),
    );
  const bookworm = [
    tube("#a8dc7c", 8, "M-20 0q4-16 12-6t12-20"),
    outlined(disc("#a8dc7c", 5, -30, 9), disc(white, 0, -31, 4.4), disc(white, 10, -31, 4.4)),
    [disc(ink, -0.5, -31, 1.5), disc(ink, 9.5, -31, 1.5)],
  ];
  return [
    stage.backdrop("#38243c", "#4c2c40"),
    repeat(4, shelf),
    archedWindow,
    box("#7c4c48", 0, 200, 320, 40),
    oval("#b85c5c", 150, 222, 132, 15),
    line("#e8a878", 1.4, "M30 222a120 11 0 1 0 0-.1", "4 5"),
    stage.glow("#ffdc94", 128, 112, 128),
    line(gold, 1.6, "M128 0v22"),
    outlined(disc(starlight, 128, 42, 7), shape("#58b894", "M104 42q2-22 24-22t24 22z")),
    [red, "#4fbcae", gold, lilac, blue].map((cover, index) =>
      closedBook(128 + cycle([0, 5, -5, 3, -1], index), 224 - index * 16, 104 - index * 6, cover),
    ),
    stage.dreamer({ x: 126, y: 143, size: 0.8, mood: "awake" }),
    at({ x: 128, y: 146, size: 0.85, turn: 4 }, openBook(red)),
    closedBook(230, 226, 68, pink),
    closedBook(227, 210, 60, mint),
    stage.companion({ x: 227, y: 194, size: 0.6, turn: -6, mood: "laughing" }),
    at(stage.hasCompanion ? { x: 290, y: 226 } : { x: 232, y: 190 }, bookworm),
    stage.extra({
      x: 40,
      y: 224,
      size: 0.52,
      mood: "asleep",
      hat: at({ x: 0, y: -4, turn: 180 }, flyingBook(blue)),
    }),
    at({ x: 52, y: 84, size: 1.05, turn: -16 }, flyingBook(blue)),
    at({ x: 196, y: 92, size: 1.1, turn: 14 }, flyingBook(gold)),
    at({ x: 246, y: 66, size: 0.75, turn: -8 }, flyingBook(pink)),
    at({ x: 276, y: 48, size: 0.42, turn: 12 }, flyingBook(mint)),
  ];
};

export const snowGlobe: DrawPlace = (stage) => {
  const fur = "#f4a860";
  const cat = at(
    { x: 248, y: 104, turn: -10 },
    outlined(
      shape(fur, "M-56 30q-20 40-24 90h160q4-50-22-90z"),
      symmetric(shape(fur, "M20-52l38-30q12 26 6 58z"), shape(pink, "M36-52l18-16q5 14 3 30z")),
      oval(fur, 0, 0, 74, 60),
    ),
    line("#d8843c", 5, "M0-56v16M-15-54l2 12M15-54l-2 12M71 0H59M70 13l-10-2"),
    oval(cream, 0, 29, 26, 19),
    [-30, 30].map((x) => [
      outlined(oval("#e4f08c", x, -4, 16, 15)),
      oval(ink, x - 5, -1, 7.5, 11),
      disc(white, x - 8, -6, 2.8),
    ]),
    outlined(shape(pink, "M-6 16H6L0 23z")),
    symmetric(line(ink, 1.5, "M0 23q2 11 12 7"), line(cream, 1.4, "M32 24l48-2M32 31l44 10")),
  );
  const paw = [
    outlined(shape(cream, "M-21 8C-26-22 26-22 21 8Q0 13-21 8z")),
    line(ink, 1.4, "M-7 1v9M7 1v9"),
  ];
  const woollyHat = outlined(
    shape(red, "M-18 5c0-24 36-24 36 0z"),
    shape(cream, "M-20 3q20-6 40 0l1 7q-21-6-42 0z"),
    disc(cream, 0, -16, 5.5),
  );
  const snowman = [
    outlined(disc(white, 0, -12, 14), disc(white, 0, -32, 10)),
    shape("#ff9f4a", "M0-32l-12 3l12 2z"),
    symmetric(disc(ink, 3.6, -35, 1.3)),
    tube(mint, 2.5, "M-8-23q8 3 16 0v9"),
  ];
  const winter = [
    box("#8cc0f0", 30, 30, 180, 180),
    stage.glow(white, 116, 140, 96),
    at({ x: 56, y: 152, size: 1.1 }, pine("#4f9c9c")),
    at({ x: 178, y: 150, size: 1.2 }, pine("#4f9c9c")),
    oval("#e0ecff", 130, 172, 100, 34),
    stage.extra({ x: 130, y: 72, size: 0.36, turn: 150, anchor: "middle", mood: "laughing" }),
    at({ x: 124, y: 138, size: 0.8 }, cottage("#e88a7c", "#6c78b8", gold)),
    oval(white, 110, 186, 100, 26),
    stage.dreamer({ x: 94, y: 172, size: 0.64, mood: "happy", hat: woollyHat }),
    stage.companion({ x: 149, y: 174, size: 0.52, turn: -5, mood: "startled" }) ??
      at({ x: 148, y: 174 }, snowman),
    scatter([40, 40, 156, 84], [7, 4], () => disc(white, 0, 0, 2.2)),
  ];
  return [
    stage.backdrop("#4c3c78", "#845c8c"),
    faded(
      0.14,
      scatter([0, 0, 320, 200], [7, 5], () => flower(white)),
    ),
    cat,
    box("#b87c58", 0, 200, 320, 40),
    line("#a46848", 1.6, "M0 214h50M220 222h80M14 230h30M250 232h70"),
    [222, 290].map((x) => at({ x, y: 200 }, paw)),
    shadow(118, 227, 72),
    stage.clip(disc(white, 118, 116, 80), winter),
    outlined(
      disc("none", 118, 116, 80),
      shape("#d85c6c", "M68 186h100l12 38q-62 8-124 0z"),
      box(gold, 64, 180, 108, 9, 4),
      box(gold, 102, 200, 32, 13, 3),
    ),
    faded(0.75, line(white, 5, "M52 96q8-28 34-42M49 110v1")),
  ];
};

export const upsideDownHouse: DrawPlace = (stage) => {
  const topHat = outlined(
    shape("#6d5a9c", "M-14 2l-3-28h34L14 2z"),
    box(red, -15, -7, 30, 7),
    box("#6d5a9c", -26, 0, 52, 6, 3),
  );
  // The room is drawn upright, with the centre of its floor at (0, 0), and is rotated below.
  const room = [
    outlined(box("#fae0b8", -88, -104, 176, 110), box("#fff6dc", -80, -100, 160, 100)),
    faded(
      0.3,
      repeat(8, (index) => box(pink, index * 20 - 75, -99, 9, 98)),
    ),
    outlined(
      box(wood, -92, 0, 184, 9, 3),
      box(blue, 46, -94, 26, 26, 3),
      box(gold, -36, -94, 24, 20, 2),
    ),
    line(cream, 2, "M59-92v22M48-81h22"),
    at({ x: -24, y: -84, size: 1.1 }, flower(red)),
    tube(wood, 3, "M0-26V-2M-9-2H9"),
    outlined(box(red, -22, -32, 44, 7, 3)),
    tube(mint, 2, "M-8-44q-9-2-7 5q1 3 6 3M8-38q6-1 8-10"),
    outlined(disc(mint, 0, -52, 2), oval(mint, 0, -41, 10, 9)),
    line("#c98747", 3, "M17-51q3-14 2-34"),
    tube(white, 1.6, "M28-88q8 0 6-5t-8-2"),
    outlined(shape(white, "M9-85h20q0-14-10-14T9-85z")),
    line(blue, 2, "M12-89h14"),
    stage.dreamer({
      x: -50,
      y: 0,
      size: 0.62,
      mood: "awake",
      hat: topHat,
    }),
    stage.companion({ x: 52, y: 0, size: 0.54, mood: "startled" }) ?? [
      outlined(shape("#e88a64", "M42-16h20L59 0H45z")),
      line("#58b074", 2.4, "M52-17v-18M52-22l-8-7M52-24l8-6"),
      at({ x: 52, y: -40, size: 1.8 }, flower(pink)),
    ],
  ];
  const roofOutline = "M-104-102L0-172l104 70z";
  const roof = [
    outlined(box("#c87c74", 44, -160, 18, 40), box(cream, 41, -165, 24, 7, 2)),
    stage.clip(
      shape(white, roofOutline),
      box("#f07868", -104, -174, 208, 74),
      repeat(5, (row) =>
        line(
          "#d05c58",
          1.4,
          `M${-104 - (row % 2) * 8} ${-110 - row * 12}${"q8 9 16 0".repeat(14)}`,
        ),
      ),
    ),
    outlined(shape("none", roofOutline), disc(cream, 0, -132, 12), disc(gold, 0, -132, 8)),
  ];
  return [
    stage.backdrop("#a4e4d4", "#f0f8d8"),
    at({ x: 30, y: 44, size: 0.8, turn: 180 }, cloud(white)),
    at({ x: 296, y: 100, size: 0.7, turn: 180 }, cloud(white)),
    hills("#bce4a4", 194, 24),
    hills("#8cd08c", 210, -8),
    at(
      { x: 286, y: 152, size: 1.3, turn: 180 },
      tree("#58b880", "#9a6b4a"),
      line("#9a6b4a", 2, "M0 0l-7 7M0 0l1 9M0 0l8 6"),
    ),
    shadow(154, 219, 50),
    [
      disc(white, 94, 216, 4),
      disc(white, 81, 221, 6),
      at({ x: 48, y: 224, size: 0.55 }, cloud(white)),
    ],
    at(
      { x: 164, y: 46, turn: 183 },
      room,
      roof,
      at({ x: 50, y: 9, turn: 180 }, bird(gold)),
      stage.extra({ x: -50, y: 9, size: 0.33, turn: 180, mood: "awake" }),
    ),
    scatter([120, 226, 200, 12], [5, 1], (index) => flower(cycle([white, pink], index))),
  ];
};
