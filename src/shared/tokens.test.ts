import { readFileSync } from "node:fs";
import fc from "fast-check";
import { expect, test } from "vitest";
import { applyAura } from "../ui/naras/apply-aura.ts";
import { contrast, hexToOklch, oklchToHex } from "./oklch.ts";
import { defaultAura, tokensFromAura } from "./tokens.ts";

const hex = fc
  .integer({ min: 0, max: 0xffffff })
  .map((value) => `#${value.toString(16).toUpperCase().padStart(6, "0")}`);

test("a colour survives a round trip through OKLCH", () => {
  fc.assert(
    fc.property(hex, (colour) => {
      const back = oklchToHex(hexToOklch(colour)!);
      for (let offset = 1; offset < 7; offset += 2) {
        const drift =
          Number.parseInt(colour.slice(offset, offset + 2), 16) -
          Number.parseInt(back.slice(offset, offset + 2), 16);
        expect(Math.abs(drift)).toBeLessThanOrEqual(1);
      }
    }),
  );
});

test("OKLCH agrees with published values", () => {
  const red = hexToOklch("#FF0000")!;
  expect(red.l).toBeCloseTo(0.628, 3);
  expect(red.c).toBeCloseTo(0.2577, 3);
  expect(red.h).toBeCloseTo(29.23, 1);
  expect(contrast("#000000", "#ffffff")).toBeCloseTo(21, 5);
  expect(contrast("#777777", "#ffffff")).toBeCloseTo(4.48, 2);
});

test("text meets WCAG AA contrast for every aura, in light and dark mode", () => {
  fc.assert(
    fc.property(hex, hex, (primary, secondary) => {
      const both = tokensFromAura({ primary, secondary });
      for (const tokens of [both.light, both.dark]) {
        for (const background of ["surface", "card", "sky-top", "sky-low", "unlit"] as const) {
          for (const text of ["ink", "ink-soft", "accent-text"] as const) {
            expect(contrast(tokens[text], tokens[background])).toBeGreaterThanOrEqual(4.5);
          }
        }
        expect(contrast(tokens.ink, tokens.lit)).toBeGreaterThanOrEqual(4.5);
        expect(contrast(tokens["accent-ink"], tokens.accent)).toBeGreaterThanOrEqual(4.5);
        expect(contrast(tokens.ring, tokens.surface)).toBeGreaterThanOrEqual(3);
        expect(contrast(tokens.ring, tokens.card)).toBeGreaterThanOrEqual(3);
      }
    }),
    { numRuns: 300 },
  );
});

test("no background is brown or olive in dark mode", () => {
  const backgrounds = [
    "surface",
    "card",
    "sky-top",
    "sky-low",
    "hill-far",
    "hill-mid",
    "lit",
  ] as const;
  fc.assert(
    fc.property(hex, hex, (primary, secondary) => {
      const { dark } = tokensFromAura({ primary, secondary });
      const brown = backgrounds.filter((background) => {
        const { c, h } = hexToOklch(dark[background])!;
        return c > 0.015 && h > 20 && h < 120;
      });
      expect(brown).toEqual([]);
    }),
  );
});

test("an unknown or invalid aura gives the default colours", () => {
  const tokens = tokensFromAura(defaultAura);
  expect(tokensFromAura({ primary: "", secondary: defaultAura.secondary })).toEqual(tokens);
  expect(tokensFromAura({ primary: "red;}", secondary: defaultAura.secondary })).toEqual(tokens);
});

test("the stylesheet contains the default tokens", async () => {
  const lines: string[] = [];
  applyAura({ setProperty: (name, value) => lines.push(`    ${name}: ${value};`) }, defaultAura);
  const sheet = `/* The default tokens (tokens.ts, defaultAura); tokens.test.ts checks them. */
@layer tokens {
  :root {
    color-scheme: light dark;
${lines.join("\n")}
  }
}
`;
  await expect(sheet).toMatchFileSnapshot("../ui/styles/tokens.css");
});

test("the browser's toolbar has the default colour until an aura is known", () => {
  const page = readFileSync(new URL("../../index.html", import.meta.url), "utf8");
  const tokens = tokensFromAura(defaultAura);
  expect(page).toContain(
    `content="${tokens.light["sky-top"]}" media="(prefers-color-scheme: light)"`,
  );
  expect(page).toContain(
    `content="${tokens.dark["sky-top"]}" media="(prefers-color-scheme: dark)"`,
  );
});
