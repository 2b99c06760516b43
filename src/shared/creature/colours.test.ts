/** The rules for colours of docs/explanation/creature.md, for real souls. */
import { expect, test } from "vitest";
import { sha256 } from "#sha256";
import { auraOf } from "../../nara/identity/aura.ts";
import { personalityOf } from "../../nara/identity/identity.ts";
import { bindSoul, formatSoul } from "../../nara/identity/soul.ts";
import { hexToOklch, type Oklch } from "../oklch.ts";
import { type TokenName, tokensFromAura } from "../tokens.ts";
import { creatureColours, hueNameOf } from "./colours.ts";

/** Everything that can be behind a creature. */
const grounds: readonly TokenName[] = [
  ...(["sky-top", "sky-low", "hill-far", "hill-mid", "hill-near"] as const),
  ...(["lamp", "lit", "unlit", "card", "surface"] as const),
];

/** The aura changes a little with the uptime. */
const uptimesS = [0, 600, 86_400, 2_592_000];

const looksOf = (number: number) => {
  const seed = sha256(String(number));
  const name = `nara-${number}`;
  const soulText = formatSoul(bindSoul(seed, name));
  const personality = personalityOf(soulText);
  const uptimeS = uptimesS[number % uptimesS.length]!;
  const aura = auraOf({ soulText, name, personality, uptimeS });
  return { name, id: "", buzz: 0, personality, aura };
};

const isGrey = ({ c }: Oklch): boolean => c < 0.085;

/** Brown and olive are red, orange and yellow that are dull or dark. */
const isBrown = ({ l, c, h }: Oklch): boolean =>
  (h > 25 && h < 120 && c < 0.125) || (h > 50 && h < 120 && l < 0.69);

test("10,000 souls are neither brown nor grey, and stand out from every ground", () => {
  const naras = Array.from({ length: 10_000 }, (_, number) => looksOf(number));
  const colours = naras.map(creatureColours);
  const bodies = colours.map(({ body }) => hexToOklch(body)!);
  const outlines = colours.map(({ outline }) => hexToOklch(outline)!);
  // An aura only tints the ground, and does not change its lightness. So a part of them is enough.
  const pages = naras.slice(0, 300).map(({ aura }) => tokensFromAura(aura));
  const groundLightness = (scheme: "light" | "dark"): number[] => {
    const colours = new Set(pages.flatMap((page) => grounds.map((name) => page[scheme][name])));
    return [...colours].map((hex) => hexToOklch(hex)!.l).sort((one, other) => one - other);
  };
  const darkestByDay = groundLightness("light")[0]!;
  const lightestByNight = groundLightness("dark").at(-1)!;
  const leastDifference = 0.15;

  expect({
    brown: bodies.filter(isBrown).length,
    grey: bodies.filter(isGrey).length,
    faintByDay: outlines.filter(({ l }) => darkestByDay - l < leastDifference).length,
    faintByNight: bodies.filter(({ l }) => l - lightestByNight < leastDifference).length,
  }).toEqual({ brown: 0, grey: 0, faintByDay: 0, faintByNight: 0 });
});

test("the colours of an aura have everyday names", () => {
  const names = ["#8E6BB5", "#A87315", "#1073AB", "#326F17"].map(hueNameOf);
  expect(names).toEqual(["violet", "gold", "sky", "green"]);
});
