import fc from "fast-check";
import { expect, test } from "vitest";
import { sha256 } from "#sha256";
import { characters } from "../../app/base/characters.ts";
import { auraOf } from "../../nara/identity/aura.ts";
import { personalityOf } from "../../nara/identity/personality.ts";
import { bindSoul, formatSoul } from "../../nara/identity/soul.ts";
import { trendEmojis } from "../../nara/neighbours/status.ts";
import { hexToOklch, type Oklch } from "../oklch.ts";
import { type TokenName, tokensFromAura } from "../tokens.ts";
import { type CreatureAppearance, creatureColours, creatureSvg, hueNameOf } from "./drawing.ts";
import { moods } from "./face.ts";
import { silhouetteOf } from "./silhouette.ts";

const alice: CreatureAppearance = {
  name: "alice",
  id: "",
  aura: { primary: "#8E6BB5", secondary: "#A87315" },
  personality: { agreeableness: 60, sociability: 60, chill: 50 },
};
const coloursIn = (svg: string) => new Set(svg.match(/stop-color="#\w+"/g));

test("all five shapes of the reference implementation occur, and each fits its bounding box", () => {
  const all = Array.from({ length: 300 }, (_, index) => silhouetteOf(`nara-${index}`));
  expect(new Set(all.map(({ shape }) => shape)).size).toBe(5);
  const numbers = all.flatMap(({ path }) => path.match(/[\d.]+/g)!.map(Number));
  expect(Math.max(...numbers)).toBeLessThan(52);
});

test("each mood, trend and character looks different", () => {
  const pictures = [
    ...moods.map((mood) => creatureSvg(alice, { mood })),
    ...characters.map((character) => creatureSvg({ ...alice, character })),
    ...[...trendEmojis, "🕶️"].map((trendEmoji) => creatureSvg({ ...alice, trendEmoji })),
  ];
  expect(new Set(pictures).size).toBe(pictures.length);
});

test("four personalities sulk in four ways", () => {
  const changes = [{}, { chill: 90 }, { sociability: 10 }, { agreeableness: 10 }];
  const faces = changes.map((change) => {
    const appearance = { ...alice, personality: { ...alice.personality, ...change } };
    return creatureSvg(appearance, { mood: "sulking" }).split("gaze")[1]!.replace(/#\w+/g, "");
  });
  expect(new Set(faces).size).toBe(4);
});

test("a sleeping nara keeps its colours, and so does one without eyes", () => {
  const colours = coloursIn(creatureSvg(alice));
  expect(coloursIn(creatureSvg(alice, { mood: "asleep" }))).toEqual(colours);
  expect(coloursIn(creatureSvg(alice, { withoutEyes: true }))).toEqual(colours);
  expect(creatureSvg(alice, { withoutEyes: true })).not.toContain("gaze");
});

test("untrusted strings never reach the markup", () => {
  const text = fc.string().map((words) => `${words}"><script>`);
  fc.assert(
    fc.property(text, fc.integer(), (evil, trait) => {
      const svg = creatureSvg({
        name: evil,
        id: evil,
        trendEmoji: evil,
        aura: { primary: trait % 2 === 0 ? evil : "#8E6BB5", secondary: evil },
        personality: { agreeableness: trait, sociability: trait, chill: trait },
      });
      expect(svg).not.toMatch(/script|NaN|undefined/);
    }),
  );
});

/** The tokens of all backgrounds on which a creature can appear. */
const backgrounds: readonly TokenName[] = [
  ...(["sky-top", "sky-low", "hill-far", "hill-mid", "hill-near"] as const),
  ...(["lit", "unlit", "card", "surface"] as const),
];

/** Several uptimes are sampled, because uptime slightly changes the aura. */
const uptimesS = [0, 600, 86_400, 2_592_000];

const appearanceOf = (number: number) => {
  const seed = sha256(String(number));
  const name = `nara-${number}`;
  const soulText = formatSoul(bindSoul(seed, name));
  const personality = personalityOf(soulText);
  const uptimeS = uptimesS[number % uptimesS.length]!;
  const aura = auraOf({ soulText, name, personality, uptimeS });
  return { name, id: "", buzz: 0, personality, aura };
};

const isGrey = ({ c }: Oklch): boolean => c < 0.085;

/** Detects brown and olive, which are dull or dark shades of red, orange and yellow. */
const isBrown = ({ l, c, h }: Oklch): boolean =>
  (h > 25 && h < 120 && c < 0.125) || (h > 50 && h < 120 && l < 0.69);

test("10,000 souls are neither brown nor grey, and contrast with every background", () => {
  const naras = Array.from({ length: 10_000 }, (_, number) => appearanceOf(number));
  const colours = naras.map(creatureColours);
  const bodies = colours.map(({ body }) => hexToOklch(body)!);
  const outlines = colours.map(({ outline }) => hexToOklch(outline)!);
  // A sample is enough here, because an aura changes only the hue of a background, not its
  // lightness.
  const pages = naras.slice(0, 300).map(({ aura }) => tokensFromAura(aura));
  const backgroundLightness = (scheme: "light" | "dark"): number[] => {
    const colours = new Set(pages.flatMap((page) => backgrounds.map((name) => page[scheme][name])));
    return [...colours].map((hex) => hexToOklch(hex)!.l).sort((a, b) => a - b);
  };
  const darkestByDay = backgroundLightness("light")[0]!;
  const lightestByNight = backgroundLightness("dark").at(-1)!;
  const minDifference = 0.15;

  expect({
    brown: bodies.filter(isBrown).length,
    grey: bodies.filter(isGrey).length,
    faintByDay: outlines.filter(({ l }) => darkestByDay - l < minDifference).length,
    faintByNight: bodies.filter(({ l }) => l - lightestByNight < minDifference).length,
  }).toEqual({ brown: 0, grey: 0, faintByDay: 0, faintByNight: 0 });
});

test("the colours of an aura have everyday names", () => {
  const names = ["#8E6BB5", "#A87315", "#1073AB", "#326F17"].map(hueNameOf);
  expect(names).toEqual(["violet", "gold", "sky", "green"]);
});
