/** SVG pictures of the dreams that are set in the countryside. */
import {
  at,
  bird,
  blue,
  box,
  cloud,
  cream,
  creatureShadow,
  cycle,
  type DrawPlace,
  disc,
  distantBird,
  face,
  faded,
  fish,
  flower,
  gold,
  hills,
  ink,
  line,
  type Markup,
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
  snore,
  sparkle,
  starlight,
  tent,
  tree,
  tube,
  waves,
  white,
  wood,
} from "./kit.ts";

export const snailRace: DrawPlace = (stage) => {
  const eye = (x: number, y: number): Markup => [
    outlined(disc(white, x, y, 7)),
    disc(ink, x + 2, y + 1, 2.8),
  ];
  const snail = [
    tube("#ffe2b0", 2.5, "M234 136l-7-26M248 136l9-24"),
    outlined(
      shape("#ffe2b0", "M42 212q10-22 50-24h110q14-4 16-34q2-22 22-22t22 26q0 54-56 54z"),
      disc("#f59fb5", 142, 148, 52),
    ),
    line(
      "#c9658a",
      4,
      "M142 148a8 8 0 0 1 14 6a19 19 0 0 1-34 4a30 30 0 0 1 44-36a38 38 0 0 1-8 66",
    ),
    line("#ffd0dc", 4, "M102 136q4-16 18-25"),
    eye(226, 106),
    eye(258, 108),
    tube(red, 5, "M223 145q18-5 36 1"),
    outlined(shape(red, "M221 144l-15-7l2 8l-5 6z")),
    line(ink, 1.6, "M242 164q7 6 14 0"),
    oval(pink, 233, 163, 5, 3),
  ];
  const finishFlag = at(
    { x: 288, y: 138 },
    tube(wood, 2, "M0 0v68"),
    box(white, 1, 0, 24, 18),
    repeat(6, (index) =>
      box(ink, 1 + (index % 2) * 12 + ((index >> 1) % 2) * 6, (index >> 1) * 6, 6, 6),
    ),
    outlined(box("none", 1, 0, 24, 18)),
    at({ x: 2, y: -1, size: 0.9 }, bird(blue, true)),
    at({ x: 10, y: -24, size: 0.6 }, snore("#6c8cc8")),
  );
  return [
    stage.backdrop("#b4e0ff", "#fdf3e0"),
    at({ x: 48, y: 44, size: 0.9 }, cloud(white)),
    at({ x: 262, y: 54, size: 0.75 }, cloud(white)),
    hills("#bce6a8", 178, 36),
    hills("#8fd18a", 202, 10),
    line("#f4e4bc", 20, "M0 213q160-8 320-2"),
    line(white, 4, "M40 150h34M22 168h40M50 132h22"),
    [disc(white, 32, 204, 7), disc(white, 20, 207, 5), disc(white, 9, 206, 3)],
    finishFlag,
    shadow(146, 213, 100),
    stage.extra({ x: 72, y: 196, size: 0.42, turn: -16, mood: "asleep" }),
    stage.companion({ x: 113, y: 110, size: 0.54, turn: -34, mood: "startled" }),
    line("#9a6b4a", 1.4, "M164 76q24 62 58 66"),
    stage.dreamer({ x: 156, y: 101, size: 0.72, turn: 8, mood: "laughing" }),
    snail,
    scatter([0, 226, 320, 12], [8, 1], (index) => flower(cycle([white, pink], index))),
  ];
};

export const tandem: DrawPlace = (stage) => {
  const orangeWheel = (x: number): Markup =>
    at(
      { x, y: 184, turn: x },
      outlined(disc("#ff9f4a", 0, 0, 29)),
      disc(cream, 0, 0, 24.5),
      radial(8, shape("#ffb864", "M0-4l-6.5-16q6.5-3.5 13 0z")),
    );
  const seats = [84, 142, 200];
  const frame = [
    tube(
      "#3fb8b0",
      3.5,
      "M52 184l34-36h156M52 184h158l32-36M252 184l-16-66M84 138l12 46l48-36M142 138l12 46l48-36M200 138l10 46",
    ),
    tube("#e4e0f0", 3, "M236 118q0-9-12-8"),
    seats.map((x) => [
      outlined(shape("#9a6b4a", `M${x - 16} 132h32q0 5-12 7q-20 3-20-7z`)),
      at(
        { x: x + 11, y: 184, turn: x * 2 },
        line(ink, 2.4, "M0-12v24M-4-12h8M-4 12h8"),
        outlined(disc(gold, 0, 0, 5.5)),
      ),
    ]),
    tube("#e6b878", 6, "M256 124l12-26"),
    at({ x: 252, y: 112, size: 1.3 }, flower(pink)),
    outlined(shape("#e0ac70", "M242 120h34l-4 22h-26z")),
    line("#b9824e", 1.3, "M246 127h26M247 134h24"),
  ];
  const goose = [
    outlined(
      shape("#ff9f4a", "M17-48l13 4l-13 4z"),
      shape(white, "M-22-22q12 6 26 0V-44a7.5 7.5 0 0 1 15 0q-4 14-1 26Q18 0-2 0T-22-22z"),
    ),
    line(ink, 1.3, "M-11-13q8 9 17 0"),
    disc(ink, 13, -45, 1.4),
    tube(red, 3, "M4-31h12M3-31q-8-6-17-3"),
  ];
  const passengerPlant = [
    at({ x: 0, y: -12, size: 0.55 }, cactus),
    outlined(shape("#e88a64", "M-12-15h24L9 0H-9z")),
  ];
  const leaf = (index: number): Markup =>
    shape(cycle(["#f08a4c", "#e8604c", "#f0b040"], index), "M-6 0q6-7 12 0q-6 7-12 0z");
  return [
    stage.backdrop("#a8dcd8", "#fff0c8", "#ffe0a8"),
    disc("#fffbe4", 268, 48, 24),
    at({ x: 244, y: 62, size: 0.6 }, cloud(white)),
    at({ x: 70, y: 36, size: 0.7 }, cloud(white)),
    hills("#f4d494", 160, 34),
    at({ x: 18, y: 170, size: 1.7 }, tree("#f4a868", "#c08460")),
    at({ x: 302, y: 180, size: 1.5 }, tree("#ec8c74", "#b87458")),
    hills("#dcc474", 184, -16),
    shape("#fae8c8", "M0 206q160-14 320-8v24q-160-2-320 10z"),
    shape("#b8ac58", "M0 232q160-12 320-10v18H0z"),
    shadow(152, 214, 124),
    at(
      { x: 6, y: 4, turn: -1.5 },
      orangeWheel(52),
      orangeWheel(252),
      frame,
      stage.extra({ x: 82, y: 133, size: 0.56, turn: -12, mood: "asleep" }) ??
        at({ x: 84, y: 132, turn: -8 }, passengerPlant),
      stage.companion({ x: 140, y: 133, size: 0.6, turn: -6, mood: "laughing" }) ??
        at({ x: 142, y: 132 }, goose),
      stage.dreamer({ x: 199, y: 133, size: 0.7, turn: 7, mood: "happy" }),
    ),
    scatter([0, 14, 220, 56], [5, 2], leaf),
    scatter([0, 224, 320, 16], [7, 1], leaf),
  ];
};

/** A cactus with its base at (0, 0). */
const cactus: Markup = [
  tube("#6cc090", 9, "M0-24h-11q-7 0-7-8v-10M0-32h11q7 0 7-8v-10"),
  outlined(shape("#6cc090", "M-10 0v-56a10 10 0 0 1 20 0V0z")),
  at({ x: 0, y: -46, size: 0.6 }, face("open", 6.5)),
  line("#48a070", 1.3, "M-4-32v26M4-32v26"),
  at({ x: 4, y: -66, size: 1.3 }, flower(pink)),
];

export const mountain: DrawPlace = (stage) => {
  const summit = [
    at({ x: -9, y: 3, size: 0.2, turn: -8 }, pine("#3f9c7c")),
    at({ x: -15, y: 5, size: 0.15, turn: -14 }, pine("#58b48c")),
    at(
      { x: 4, y: 2, size: 0.4 },
      tube(wood, 1.5, "M0 0v-26"),
      outlined(shape(red, "M1-26l17 6l-17 6z")),
    ),
  ];
  const peakOutline = "M70 216L170 62q26-34 52 0l108 154z";
  const peak = [
    stage.clip(
      shape(white, peakOutline),
      box("#a89ce0", 60, 30, 270, 190),
      shape(white, "M130 30h130v66q-12 14-24 0q-14 20-28 0q-14 16-28 0q-16 16-30-2z"),
      faded(0.12, shape(ink, "M206 30q30 90 50 190h80V30z")),
    ),
    outlined(shape("none", peakOutline)),
    at({ x: 198, y: 140, size: 2.4 }, face("closed", 10)),
    at({ x: 254, y: 56, size: 2 }, snore("#8878c8")),
  ];
  const ladder = at(
    { x: 84, y: 216, turn: 24 },
    tube(wood, 2, `M-7 0v-92M7 0v-92M7 4${"m-14-14h14".repeat(6)}`),
  );
  return [
    stage.backdrop("#ffb09c", "#ffe9b8"),
    faded(0.3, disc("#fff6d0", 52, 62, 38)),
    disc("#fff6d0", 52, 62, 26),
    shape("#f4b8a8", "M0 170l36-46l34 34l30-20l60 70H0z"),
    at({ x: 96, y: 34 }, distantBird("#c87c7c")),
    hills("#c4e0b4", 184, 8),
    stage.companion({ x: 198, y: 206, size: 2.2, mood: "asleep", hat: summit }) ?? peak,
    at({ x: 298, y: 146, size: 0.7 }, cloud(white)),
    at({ x: 122, y: 104, size: 0.62 }, cloud(white)),
    hills("#9ed9b0", 196, 10),
    [268, 290, 308].map((x, index) =>
      at({ x, y: 214, size: cycle([0.6, 0.85], index) }, pine("#4fa888")),
    ),
    hills("#7cc79a", 220, -10),
    ladder,
    stage.dreamer({ x: 95, y: 190, size: 0.48, turn: 16, mood: "awake" }),
    at({ x: 26, y: 220 }, tent(gold)),
    stage.extra({ x: 62, y: 230, size: 0.36, mood: "startled" }),
    scatter([120, 226, 200, 12], [5, 1], () => flower(white)),
  ];
};

export const desertDoor: DrawPlace = (stage) => {
  const doorway = "M142 196V92a35 35 0 0 1 70 0v104z";
  const seaAtNight = [
    box("#28307c", 140, 50, 76, 150),
    scatter([144, 70, 36, 60], [2, 2], () => at({ x: 0, y: 0, size: 0.7 }, sparkle(starlight))),
    shape(starlight, "M188 74a12 12 0 1 0 13 17a11 11 0 0 1-13-17z"),
    waves("#3878c0", 148, 10, 8),
    waves("#48a0dc", 166, 34, 8),
    stage.companion({ x: 177, y: 184, size: 0.6, turn: -5, mood: "awake" }) ??
      at({ x: 178, y: 132, size: 1.1, turn: 30 }, fish(pink)),
    waves("#68c8ec", 184, 20, 7),
  ];
  const door = [
    tube(cream, 9, doorway.replace("z", "")),
    stage.clip(shape(white, doorway), seaAtNight),
    outlined(
      shape("#3fb8b0", "M214 196V84q10-26 40-24v150z"),
      shape("#68d0c4", "M222 94q6-18 24-20v56l-24 2zM222 146h24v48l-24-7z"),
      disc(gold, 249, 138, 3.6),
    ),
  ];
  const sunHat = outlined(
    shape(cream, "M-15 6q0-19 15-19t15 19z"),
    box(red, -15, 0, 30, 6),
    shape(cream, "M-31 7q31-6 62 0q-31 11-62 0z"),
  );
  const flood = [
    shape("#68c8ec", "M142 194h70q-2 12 18 18t-8 16q-30 0-46 6t-46-4q-14-8 4-16t8-20z"),
    line(white, 1.6, "M154 200q8 3 16 0M184 204q8 3 16 0M140 222q8 3 16 0"),
    at({ x: 190, y: 218, size: 0.85, turn: 14 }, fish(gold)),
  ];
  return [
    stage.backdrop("#ff9c78", "#ffd898", "#fff0c0"),
    faded(0.3, disc("#fff8dc", 58, 52, 40)),
    disc("#fff8dc", 58, 52, 26),
    shape("#f0b080", "M4 156l34-40l40 40zM60 156l24-26l28 26z"),
    shape("#e09c74", "M38 116l40 40H48zM84 130l28 26H92z"),
    hills("#f8c884", 154, 12),
    hills("#f0b068", 180, -30),
    hills("#fad698", 198, 18),
    repeat(6, (index) =>
      oval("#e4b070", 4 + index * 11, 232 - index * 3 + cycle([0, 4], index), 3.4, 1.6),
    ),
    shadow(290, 200, 16),
    at({ x: 290, y: 200, size: 0.95 }, cactus),
    door,
    flood,

    stage.extra({ x: 32, y: 204, size: 0.44, mood: "stirring", behind: creatureShadow }),
    stage.dreamer({
      x: 92,
      y: 212,
      size: 0.76,
      turn: 5,
      mood: "startled",
      hat: sunHat,
      behind: creatureShadow,
    }),
  ];
};
