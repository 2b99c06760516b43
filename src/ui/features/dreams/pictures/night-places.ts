/** SVG pictures of the dreams that are set at night. */
import {
  at,
  blue,
  box,
  cloud,
  cloudBank,
  cottage,
  cream,
  cycle,
  type DrawPlace,
  disc,
  face,
  faded,
  gold,
  grass,
  hills,
  ink,
  lilac,
  line,
  type Markup,
  mint,
  nightcap,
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

export const moonFishing: DrawPlace = (stage) => {
  const moon = [
    outlined(shape("#ffe9a8", "M116 34A72 72 0 1 0 198 136A60 60 0 0 1 116 34z")),
    disc("#f5d47e", 76, 92, 7),
    disc("#f5d47e", 88, 64, 3.5),
    disc("#f5d47e", 164, 162, 4.5),
    at({ x: 104, y: 140, turn: 38 }, face("closed", 10)),
  ];
  const rod = [line("#e9b583", 3.2, "M156 122Q200 50 262 52"), line(cream, 1.4, "M262 52v86")];
  const boot = at(
    { x: 262, y: 134, turn: -20 },
    outlined(
      shape(red, "M-2 0h22v36h-34q-3-14 12-15z"),
      box(cream, -4, -2, 26, 7, 3),
      box(cream, -16, 34, 38, 5, 2),
    ),
  );
  const bucket = at(
    { x: 198, y: 137 },
    line(cream, 1.2, "M0 0v8M-13 30L0 8l13 22"),
    at({ x: 0, y: 25, size: 0.95, turn: 14 }, star(gold), symmetric(disc(ink, 2.2, -1, 0.9))),
    outlined(shape(blue, "M-14 29h28l-4 19h-20z")),
    line(white, 1.6, "M-10 35h20"),
  );
  return [
    stage.backdrop("#1d1850", "#5b3f94"),
    starfield(190),
    faded(0.12, disc(lilac, 132, 106, 104)),
    faded(0.14, disc(lilac, 132, 106, 84)),
    rod,
    stage.dreamer({ x: 152, y: 151, size: 0.76, turn: 4, mood: "happy" }),
    bucket,
    moon,
    cloudBank("#8468c4", 198, 20),
    stage.companion({ x: 262, y: 134, size: 0.6, turn: 10, anchor: "head", mood: "startled" }) ??
      boot,
    stage.extra({ x: 46, y: 214, size: 0.48, mood: "asleep" }),
    cloudBank("#b49aea", 218),
  ];
};

export const nightTrain: DrawPlace = (stage) => {
  const viaduct = [
    shape("#5d62a8", `M0 180h320v60${"h-9v-20a23 23 0 0 0-46 0v20h-9".repeat(5)}z`),
    box("#8a8fd0", 0, 176, 320, 7),
    repeat(5, (index) => line("#7479bd", 2, `M${index * 64 - 6} 193h10M${index * 64 - 1} 200h8`)),
  ];
  const wheel = (x: number, radius: number): Markup =>
    at(
      { x, y: 176 - radius },
      outlined(disc(gold, 0, 0, radius)),
      radial(3, line(ink, 1.1, `M${-radius} 0H${radius}`)),
      disc(ink, 0, 0, 2),
    );
  const bed = (x: number, blanket: string, sleeper: Markup): Markup => [
    at({ x, y: 0 }, outlined(box(white, -27, 130, 30, 16, 7))),
    sleeper,
    at(
      { x, y: 0 },
      outlined(box(blanket, -30, 143, 60, 20, 5), box(cream, -30, 141, 60, 6, 3)),
      repeat(4, (index) => disc(cream, index * 13 - 20, 154, 1.8)),
      tube(wood, 3, "M-32 126v38h64v-28"),
    ),
    wheel(x - 19, 7),
    wheel(x + 19, 7),
  ];
  const engine = [
    box("#ffe9a8", 164, 88, 52, 50),
    stage.dreamer({ x: 190, y: 139, size: 0.56, mood: "happy" }),
    outlined(
      shape("#3d9c94", "M250 124l-6-26h24l-6 26z"),
      box(gold, 241, 93, 30, 7, 3),
      shape(gold, "M224 122a8 10 0 0 1 16 0z"),
      box(gold, 272, 130, 11, 15, 4),
      box("#4fbcae", 212, 120, 64, 40, 13),
      shape(red, "M160 86h6v50h48V86h6v78h-60z"),
      shape("#3d9c94", "M153 88q37-18 74 0z"),
      shape(red, "M220 156h56l14 17h-22l-3-9h-45z"),
    ),
    line(gold, 2.5, "M234 122v33M256 122v33"),
    wheel(188, 16),
    wheel(228, 9),
    wheel(252, 9),
  ];
  const sheep = [
    line("#cfd2f5", 2.4, "M-9 8l-5 9M-4 9l-2 9M7 9l4 8M11 7l7 7"),
    oval(white, 0, 0, 14, 9),
    repeat(8, (index) => disc(white, 13 * Math.cos(index * 0.785), 7 * Math.sin(index * 0.785), 6)),
    oval("#8d84b8", -18, -2, 7, 6),
    oval("#736a9f", -12, -5, 4, 2.2),
    disc(white, -17, -8, 3.6),
    line(ink, 1.1, "M-22-2q2 2 4 0"),
  ];
  return [
    stage.backdrop("#141c4d", "#34499a", "#8a7fc4"),
    starfield(96),
    shape("#2d3a82", "M0 150l44-46 50 44 40-26 60 40 76-52 50 36v94H0z"),
    hills("#222b68", 218, 16),
    [32, 160, 224].map((x) => at({ x, y: 236, size: 0.7 }, cottage("#39438c", "#181f52", gold))),
    viaduct,
    stage.glow(gold, 284, 138, 40),
    line(ink, 3, "M60 160h110"),
    bed(42, lilac, stage.extra({ x: 44, y: 143, size: 0.46, mood: "asleep" })),
    bed(
      118,
      pink,
      stage.companion({ x: 118, y: 143, size: 0.54, mood: "asleep", hat: nightcap(blue) }) ??
        at({ x: 120, y: 130, size: 0.95, mirrored: true }, sheep),
    ),
    engine,
    disc(white, 257, 84, 5),
    at({ x: 247, y: 68, size: 0.36 }, cloud(white)),
    at({ x: 208, y: 46, size: 0.7, turn: 16 }, sheep),
    at({ x: 148, y: 36, size: 1, turn: 4 }, sheep),
    at({ x: 72, y: 50, size: 1.25, turn: -12 }, sheep),
  ];
};

export const lighthouse: DrawPlace = (stage) => {
  const towerOutline = "M82 100h60l12 102H70z";
  const tower = [
    stage.clip(
      shape(white, towerOutline),
      box(cream, 60, 100, 100, 104),
      shape(red, "M60 124l100-14v22L60 146zM60 168l100-14v22L60 190z"),
      faded(0.14, shape(ink, "M128 100h30v104h-22z")),
    ),
    outlined(
      shape("none", towerOutline),
      shape("#6d5a9c", "M103 202v-14a9 9 0 0 1 18 0v14z"),
      disc(gold, 112, 148, 6),
    ),
  ];
  const lantern = [
    box("#fff6c8", 82, 40, 60, 56),
    stage.dreamer({ x: 112, y: 95, size: 0.58, mood: "happy" }),
    tube(cream, 2, "M81 40v56M143 40v56"),
    outlined(
      disc(gold, 112, 13, 4),
      shape(red, "M73 41q14-25 39-25t39 25z"),
      box("#6d5a9c", 72, 94, 80, 8, 3),
    ),
  ];
  const skin = "#e88fc8";
  const octopus = at(
    { x: 262, y: 150 },
    tube(skin, 7, "M-32 52q4-16-6-22t-2-14M36 52q-4-14 6-22t-2-16"),
    outlined(shape(skin, "M-25 54L-22 10C-40-40 40-40 22 10l3 44z")),
    disc("#f7b8de", 10, -18, 3.5),
    disc("#f7b8de", 17, -11, 2),
    at(
      { x: -3, y: -3 },
      face("open", 8.5),
      line(ink, 1.2, "M-15 0a6.5 6.5 0 1 0 0-.1M2 0a6.5 6.5 0 1 0 0-.1M-2 0h4"),
    ),
    at(
      { x: -8, y: 19, turn: -8 },
      symmetric(
        outlined(
          shape(white, "M0-6l15-7v10H0z"),
          shape("#4fbcae", "M0-4l19-6v19L0 14z"),
          disc(skin, 19, 3, 4),
        ),
      ),
    ),
  );
  const paperBoat = at(
    { x: 196, y: 210, turn: -7 },
    stage.companion({ x: 0, y: -3, size: 0.5, mood: "startled", hat: sailorHat }) ??
      outlined(shape(cream, "M-16-4L0-30L16-4z")),
    outlined(shape(white, "M-36-12L0-5l36-7L22 12h-44z"), line(ink, 1, "M-22 12L0-5l22 17")),
  );
  return [
    stage.backdrop("#1b2350", "#39568c", "#6b8fb0"),
    starfield(70),
    at({ x: 22, y: 140, size: 0.9 }, cloud("#5877a6")),
    faded(0.36, shape("#ffe9a0", "M112 58l208 14v108L112 78zM112 58L0 10v78l112-10z")),
    faded(0.5, shape("#ffe680", "M112 64l208 36v54L112 72z")),
    stage.glow("#ffefa0", 112, 68, 80),
    waves("#2f6496", 178, 10),
    octopus,
    waves("#27558a", 192, 34),
    tower,
    lantern,
    outlined(shape("#6f6a94", "M14 230q0-30 30-30q14-8 34 0q40-6 70 0q18 6 20 30z")),
    line("#8d88b4", 2, "M58 210q10-4 20 0M116 210q12-4 24 1"),
    stage.extra({ x: 44, y: 201, size: 0.42, mood: "asleep" }),
    paperBoat,
    waves("#1f4577", 220, 20),
    waves("#183664", 234, 50),
  ];
};

export const mushroomForest: DrawPlace = (stage) => {
  const silhouette = (colour: string): Markup =>
    shape(colour, "M-5 0l2-52q-24 2-24-5C-22-84 22-84 27-57q0 7-24 5L5 0z");
  const toadstool = (cap: string): Markup => [
    outlined(
      shape(cream, "M-6 0q0-16 2-28h8q2 12 2 28q-6 3-12 0z"),
      shape(cap, "M-24-26C-22-54 22-54 24-26q-24 7-48 0z"),
    ),
    oval(cream, -11, -33, 4, 3),
    oval(cream, 3, -40, 3.5, 2.4),
    oval(cream, 13, -31, 3, 2.4),
  ];
  const house = [
    outlined(
      box("#b9a0c8", 192, 76, 11, 28),
      box(cream, 189, 73, 17, 6, 2),
      shape(cream, "M124 130q-16 50-10 82q42 10 84 0q6-32-10-82z"),
      oval("#ecc9b0", 156, 134, 72, 12),
      shape("#f7657a", "M78 130C84 68 228 68 234 130q-78 8-156 0z"),
      shape("#4fbcae", "M126 215v-26a14 14 0 0 1 28 0v28z"),
      disc(gold, 149, 199, 2),
      disc("#ffe27a", 176, 170, 13),
    ),
    scatter([104, 106, 108, 20], [4, 1], () => oval(cream, 0, 0, 9, 7)),
    scatter([126, 88, 62, 14], [2, 1], () => oval(cream, 0, 0, 8, 6)),
    // A mouse looks out of the window.
    at(
      { x: 176, y: 176 },
      outlined(
        symmetric(disc("#c9b8d8", 6.5, -7, 4)),
        shape("#c9b8d8", "M-9 3a9 10 0 0 1 18 0q-9 8-18 0z"),
      ),
      symmetric(disc(ink, 3.4, -1, 1.2)),
      disc(red, 0, 3, 1.5),
    ),
  ];
  const firefly = [faded(0.25, disc(gold, 0, 0, 5)), disc("#fff0a0", 0, 0, 2.2)];
  return [
    stage.backdrop("#35204f", "#6b3f78", "#3f8a86"),
    [14, 84, 236, 306].map((x, index) =>
      at(
        { x, y: 200, size: cycle([2.3, 1.5, 1.7, 2.4], index), turn: cycle([4, -8, 7, -3], index) },
        silhouette(cycle(["#54336b", "#6f4c88", "#6f4c88", "#54336b"], index)),
      ),
    ),
    stage.glow("#ffc9a0", 156, 120, 130),
    hills("#2f7470", 198, 18),
    hills("#245c5e", 216, -12),
    faded(0.3, shape("#ffe27a", "M126 216h28l14 24h-64z")),
    house,
    line(cream, 1.6, "M112 78q-8-8-8-18M102 84q-8-6-10-14M174 70q6-6 6-14"),
    stage.dreamer({ x: 144, y: 71, size: 0.62, turn: -12, mood: "laughing" }),
    stage.glow(mint, 270, 170, 56),
    at({ x: 268, y: 220, size: 1.4, turn: 4 }, toadstool("#62d4cc")),
    stage.extra({ x: 272, y: 157, size: 0.48, mood: "asleep" }),
    at({ x: 234, y: 230, size: 0.55, turn: -10 }, toadstool(gold)),
    at({ x: 24, y: 226, size: 0.95, turn: -8 }, toadstool(lilac)),
    stage.companion({ x: 86, y: 222, size: 0.6, turn: 8, mood: "awake" }) ??
      at({ x: 76, y: 222, size: 0.65, turn: 8 }, toadstool(pink)),
    scatter([0, 226, 320, 14], [8, 1], () => grass("#4fa08c")),
    scatter([0, 10, 90, 170], [2, 4], () => firefly),
    scatter([226, 10, 94, 110], [2, 3], () => firefly),
  ];
};
