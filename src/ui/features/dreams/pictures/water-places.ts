/** SVG pictures of the dreams that are set on or under water, and of the flying whale. */
import {
  at,
  bird,
  blue,
  bow,
  box,
  cloud,
  cottage,
  cream,
  cycle,
  type DrawPlace,
  disc,
  distantBird,
  face,
  faded,
  fish,
  gold,
  hills,
  ink,
  line,
  type Markup,
  musicNote,
  outlined,
  oval,
  pink,
  radial,
  red,
  repeat,
  sailorHat,
  scatter,
  shape,
  star,
  starfield,
  symmetric,
  tube,
  waves,
  white,
  wood,
} from "./kit.ts";

export const teaSea: DrawPlace = (stage) => {
  const lemonSun = at(
    { x: 262, y: 54 },
    faded(0.35, disc(white, 0, 0, 44)),
    outlined(disc("#ffe66e", 0, 0, 33)),
    disc("#fffbe0", 0, 0, 28),
    radial(8, shape("#ffe66e", "M0-4l-8-19q8-4 16 0z")),
  );
  const teapotIsland = at(
    { x: 38, y: 160 },
    line("#eeb79a", 5, "M-20-26q-20-4-14 14M20-10q12-2 14-18"),
    oval("#eeb79a", 0, -12, 25, 22),
    disc("#eeb79a", 0, -37, 4),
    line(white, 2, "M36-36q-5-6 0-11t0-11"),
  );
  const sail = [
    tube("#e4e0f0", 2.5, "M0 0v-92"),
    outlined(
      oval("#e4e0f0", 0, -100, 6.5, 10),
      shape(cream, "M-4-84q-22 0-38 8l-6 11l8 9q18 6 36 5z"),
    ),
    scatter([-38, -76, 30, 20], [4, 2], () => disc("#b9793e", 0, 0, 1.3)),
  ];
  const cup = at(
    { x: 152, y: 134, turn: -6 },
    at({ x: -52, y: 4, turn: -3 }, sail),

    stage.dreamer({
      x: stage.hasCompanion ? -20 : 2,
      y: 5,
      size: 0.76,
      mood: "laughing",
      hat: sailorHat,
    }),
    stage.companion({ x: 33, y: 4, size: 0.58, turn: 6, mood: "awake" }),
    tube(white, 8, "M64 12q34-6 30 18t-42 24"),
    outlined(shape(white, "M-72 0H72Q70 74 0 74T-72 0z")),
    shape(blue, "M-70 13H70l-2 10H-68z"),
    repeat(7, (index) => disc(pink, index * 17 - 51, 33, 2.6)),
  );
  const sugarLump = outlined(box(white, -13, -13, 26, 26, 5));
  return [
    stage.backdrop("#ffcdbb", "#fff1d6", "#fff1d6"),
    lemonSun,
    at({ x: 178, y: 30, size: 0.6 }, cloud(white)),
    at({ x: 22, y: 44, size: 0.7 }, cloud(white)),
    teapotIsland,
    faded(0.8, line(white, 3, "M272 150q-7-8 0-15t0-15M290 146q-7-8 0-15t0-15")),
    waves("#dea265", 160),
    cup,
    waves("#c98747", 192, 0, 14),
    at({ x: 40, y: 204, turn: 10 }, sugarLump, at({ x: 0, y: -13 }, bird(blue))),
    stage.extra({ x: 276, y: 197, size: 0.48, turn: -10, mood: "startled" }),
    at({ x: 278, y: 208, turn: -10 }, sugarLump),
    waves("#b06d35", 213, 20),
    line("#e6b57e", 2, "M96 226q10-5 20-2M178 228q10-4 20-1M254 174q8-3 16 0"),
  ];
};

export const underseaPost: DrawPlace = (stage) => {
  const bubble = (x: number, y: number, radius: number): Markup =>
    at(
      { x, y },
      faded(0.16, disc(white, 0, 0, radius)),
      faded(0.85, line(white, 1.6, `M${-radius} 0a${radius} ${radius} 0 1 0 0-.1`)),
      at({ x: 0, y: 0, size: radius / 50 }, line(white, 3, "M-38-18q6-14 20-20")),
    );
  const seaweed = (colour: string): Markup => line(colour, 8, "M0 0q-13-20 0-38t0-38");
  const envelope = outlined(
    box(white, -16, -10, 32, 21, 2),
    shape(white, "M-15-9L0 3L15-9z"),
    disc(red, 0, 3, 2.6),
  );
  const postbox = at(
    { x: 234, y: 214, turn: 3 },
    outlined(
      box(wood, -4, -46, 8, 48),
      shape(red, "M-28-42v-30a22 22 0 0 1 22-22h12a22 22 0 0 1 22 22v30z"),
      box(cream, -10, -61, 20, 12, 2),
    ),
    box(ink, -17, -74, 34, 7, 3.5),
    symmetric(disc(white, 4, -70.5, 2.2), disc(ink, 4, -70.5, 1)),
    at({ x: 20, y: -88, turn: 20 }, star(gold)),
  );
  const crab = at(
    { x: 184, y: 216 },
    symmetric(
      line(ink, 1.6, "M10 2l9 2l2 6M8 5l6 3v4M11-3l9-6M4-8v-6"),
      outlined(shape("#ff9466", "M20-8q-9-6-2-14l3 7l5-6q5 10-6 13z"), disc(white, 4.5, -15, 3.4)),
      disc(ink, 4.5, -15, 1.4),
    ),
    outlined(oval("#ff9466", 0, 0, 14, 9)),
    line(ink, 1.3, "M-3 1h6"),
  );
  return [
    stage.backdrop("#7fe0e0", "#1f6fb0"),
    faded(0.11, shape(white, "M60 0h40L50 240H0zM170 0h26l-20 240h-50zM260 0h36l24 240h-56z")),
    hills("#2d86b8", 190, -26),
    at({ x: 300, y: 216, size: 1.1 }, seaweed(pink)),
    at({ x: 282, y: 216, size: 0.7, mirrored: true }, seaweed("#f7b8de")),
    at({ x: 14, y: 218 }, seaweed("#3fbf8f")),
    at({ x: 32, y: 218, size: 0.75 }, seaweed("#2fa57c")),
    hills("#f6dfa8", 212, 18),
    scatter([0, 222, 320, 18], [9, 1], () => oval("#e3c486", 0, 0, 3, 1.8)),
    postbox,
    crab,
    stage.extra({
      x: 76,
      y: 182,
      size: 0.38,
      turn: 8,
      anchor: "middle",
      mood: "stirring",
      behind: bubble(0, 0, 66),
    }),
    stage.companion({
      x: 52,
      y: 82,
      size: 0.52,
      turn: -12,
      anchor: "middle",
      mood: "happy",
      behind: bubble(0, 0, 66),
    }) ?? at({ x: 50, y: 84, size: 1.2, mirrored: true }, fish(pink)),
    stage.dreamer({ x: 134, y: 122, size: 0.78, turn: 12, anchor: "middle", mood: "awake" }),
    bubble(134, 122, 50),
    at({ x: 190, y: 138, turn: -12 }, envelope),
    [bubble(120, 54, 6), bubble(134, 34, 4), bubble(116, 18, 3)],
    at(
      { x: 252, y: 58, size: 1.3 },
      at({ x: -19, y: 3, size: 0.45, turn: -20 }, envelope),
      fish(gold),
    ),
    at({ x: 290, y: 86, size: 0.9 }, fish(pink)),
    at({ x: 204, y: 30, size: 0.8 }, fish(white)),
  ];
};

export const frogPond: DrawPlace = (stage) => {
  const padOutline = "M14 4l18 3.1A42 11 0 1 0 20 9.7z";
  const lilyPad = (x: number, y: number, size: number): Markup =>
    at(
      { x, y, size },
      line("#b8ecdc", 1.4 / size, "M-50 2a50 12 0 0 0 100 0"),
      at({ x: 0, y: 2.5 }, shape("#3c9c78", padOutline)),
      shape("#84d484", padOutline),
    );
  const frog = (skin: string): Markup => [
    outlined(
      symmetric(oval(skin, 18, -8, 9, 9)),
      shape(skin, "M-17 0q-8-22-2-34a9 9 0 1 1 15-7h8a9 9 0 1 1 15 7q6 12 2 34z"),
      symmetric(oval(skin, 12, 0, 7, 3)),
    ),
    oval("#f4fac8", 0, -9, 10, 8),
    at({ x: 0, y: -40 }, face("closed", 11.5)),
    oval(ink, 0, -28, 6, 7),
    oval(red, 0, -24.5, 3.8, 2.8),
    at({ x: 0, y: -15, size: 0.36 }, bow(red)),
  ];
  const reed = (colour: string): Markup => [
    line(colour, 2.4, "M0 0q4-50 0-104M0 0q-2-40-16-64M2 0q6-34 20-52"),
    box("#a8714f", -3.5, -98, 8, 26, 4),
  ];
  const lotus = outlined(
    [-62, 62, -30, 30, 0].map((turn) =>
      at({ x: 0, y: 0, turn }, shape(turn === 0 ? "#ffd6e4" : pink, "M0 0Q-10-10 0-21Q10-10 0 0z")),
    ),
  );
  return [
    stage.backdrop("#ffe0b0", "#f4f7c4", "#f4f7c4"),
    faded(0.6, disc("#fffdf0", 176, 78, 58)),
    disc("#fffdf0", 176, 78, 42),
    repeat(8, (index) => disc("#bfe0a4", index * 48, 122, cycle([40, 26, 32, 20, 18], index))),
    box("#7fd0c0", 0, 116, 320, 124),
    waves("#6cc4ba", 160, 10, 4),
    waves("#58b4b2", 204, 40, 5),
    line("#d4f5e4", 2, "M110 124h40M18 148h26M128 178h22M150 230h30M280 174h22"),
    at({ x: 14, y: 150, size: 1.15 }, reed("#5aa870")),
    at({ x: 36, y: 138, size: 0.8, turn: 8 }, reed("#74bc7c")),
    at({ x: 308, y: 140, size: 1.1, mirrored: true }, reed("#5aa870")),
    lilyPad(146, 148, 0.7),
    at({ x: 146, y: 147, size: 0.8, turn: -7 }, frog("#b4dc6c")),
    lilyPad(274, 150, 0.72),
    stage.extra({ x: 274, y: 151, size: 0.48, mood: "happy" }) ??
      at({ x: 274, y: 149, size: 0.75, turn: 8 }, frog("#7cd8b0")),
    lilyPad(208, 166, 1.15),
    at(
      { x: 208, y: 164, size: 1.5 },
      frog("#8ed470"),
      at(
        { x: 0, y: -46, size: 0.9, turn: 6 },
        outlined(shape(gold, "M-6 2l-2-11l5 4l3-6l3 6l5-4l-2 11z")),
      ),
    ),
    lilyPad(254, 216, 0.95),
    stage.companion({ x: 254, y: 217, size: 0.58, turn: 7, mood: "laughing" }) ??
      at({ x: 254, y: 215, size: 0.85, turn: 6 }, frog("#d8dc6c")),
    lilyPad(76, 208, 1.3),
    line(white, 1.6, "M88 126q8-8 18-8M90 136q6-6 12-6"),
    line(ink, 2.6, "M80 194l36-72"),
    line(white, 2.6, "M112 130l4-8"),
    stage.dreamer({ x: 72, y: 209, size: 0.8, turn: 5, mood: "happy" }),
    at({ x: 160, y: 214 }, lotus),
    repeat(5, (index) =>
      at(
        { x: 200, y: 130, turn: index * 26 - 56 },
        at(
          { x: 0, y: -84, size: cycle([1.1, 1.5], index) },
          musicNote(cycle([ink, "#e0607e"], index)),
        ),
      ),
    ),
  ];
};

export const whale: DrawPlace = (stage) => {
  const bodyOutline =
    "M40 128C40 86 90 80 130 84c50 4 84 40 116 28q12-6 12-22q-22-4-24-26q20 0 30 14q8-16 30-16q0 24-20 30C278 150 210 176 126 176C70 176 40 160 40 128z";
  const body = [
    stage.clip(
      shape(white, bodyOutline),
      box("#6f8fe0", 30, 50, 280, 130),
      shape("#e4ecff", "M30 140q60 16 110 8t130-12v50H30z"),
      line("#b4c4f0", 1.4, "M50 154q60 16 160 0M66 164q60 12 120 1"),
      line("#9db6f5", 4, "M58 106q10-12 28-14"),
    ),
    outlined(shape("none", bodyOutline), shape("#5c7ad0", "M128 152q6 32 38 36q4-22-10-38")),
    line(ink, 1.6, "M42 142q28 9 48 5q6-1 8-6"),
    line(ink, 2, "M78 126q5 6 10 0"),
    oval(pink, 96, 133, 6, 3.5),
    repeat(4, (index) =>
      outlined(
        disc("#ffe9a8", 130 + index * 25, 122 + cycle([0, 2, 5, 7], index), 8 - index * 0.7),
      ),
    ),
    at({ x: 155, y: 124, size: 0.36 }, fish(red)),
  ];
  const spout = [
    line("#d8f4ff", 5, "M92 84V66M92 84q-4-22-20-14M92 84q4-22 20-14"),
    [66, 118].map((x) => disc("#d8f4ff", x, 77, 2.4)),
    oval("#d8f4ff", 92, 64, 14, 4),
  ];
  const town = (y: number, wall: string, roof: string, shift: number): Markup =>
    repeat(10, (index) =>
      at(
        {
          x: index * 37 - shift,
          y: y + cycle([0, 7, 2, 9], index),
          size: cycle([1.1, 0.9, 1.25], index),
        },
        box(wall, -13, 0, 26, 30),
        cottage(wall, roof, index % 3 === 1 ? roof : "#ffe08a"),
      ),
    );
  return [
    stage.backdrop("#6a58b0", "#e88fb0", "#ffcf94"),
    starfield(60),
    disc("#fff0c0", 262, 200, 36),
    at({ x: 26, y: 178, size: 0.8 }, cloud("#ffd0c0")),
    at({ x: 306, y: 146, size: 0.7 }, cloud("#ffc4c4")),
    town(226, "#c07fa8", "#a86c9e", 18),
    town(243, "#6c4f94", "#523c7c", 0),
    spout,
    stage.companion({ x: 92, y: 63, size: 0.48, turn: -12, mood: "startled" }) ??
      at({ x: 92, y: 52, size: 1.1, turn: 20 }, fish(gold)),
    stage.extra({ x: 204, y: 110, size: 0.46, turn: 16, mood: "asleep" }),
    stage.dreamer({ x: 152, y: 91, size: 0.68, turn: 8, mood: "happy" }),
    body,
    at({ x: 22, y: 96 }, distantBird(cream)),
    at({ x: 34, y: 80, size: 0.7 }, distantBird(cream)),
  ];
};
