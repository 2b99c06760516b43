import { createCanvas, loadImage } from "@napi-rs/canvas";
import { describe, expect, test } from "vitest";
import { type Place, placeNames } from "../../../../app/services/dreams/places.ts";
import * as english from "../../../../locales/en/dreams.ts";
import * as spanish from "../../../../locales/es/dreams.ts";
import { type CreatureAppearance, unknownAppearance } from "../../../../shared/creature/drawing.ts";
import { asShownName } from "../../../../shared/display-name.ts";
import { sampleAppearance } from "../../../testing/sample-view.ts";
import { drawDream } from "./draw-dream.ts";

const [ana, ben, pim] = [sampleAppearance(1), sampleAppearance(2), sampleAppearance(3)];

const draw = (place: Place, ...companions: CreatureAppearance[]): string =>
  drawDream(place, { dreamer: ana, companions }, { idPrefix: "dream" });

const capturesOf = (svg: string, pattern: RegExp): string[] =>
  [...svg.matchAll(pattern)].map((match) => match[1]!);

/** Renders an SVG to pixels. Rejects if the SVG is not well-formed. */
async function rasterise(svg: string): Promise<Uint32Array> {
  const context = createCanvas(320, 240).getContext("2d");
  context.drawImage(await loadImage(Buffer.from(svg)), 0, 0);
  return new Uint32Array(context.getImageData(0, 0, 320, 240).data.buffer);
}

/** Measures the visible area of a creature by counting the pixels that change with its colour. */
async function visibleArea(drawWith: (appearance: CreatureAppearance) => string): Promise<number> {
  const coloured = (primary: string) =>
    rasterise(drawWith({ ...ben, aura: { primary, secondary: primary } }));
  const [red, blue] = [await coloured("#CC3344"), await coloured("#3366CC")];
  return red.filter((pixel, index) => pixel !== blue[index]).length;
}

describe.each(placeNames)("the picture of %s", (place) => {
  test("is self-contained SVG with any cast, and its ids are unique and prefixed", async () => {
    for (const svg of [draw(place), draw(place, unknownAppearance), draw(place, ben, pim)]) {
      await rasterise(svg);
      expect(svg).not.toMatch(/NaN|undefined|<text|style|filter|href|<animate/);
      const ids = capturesOf(svg, / id="([^"]*)"/g);
      expect(ids.filter((id) => !id.startsWith("dream"))).toEqual([]);
      expect(capturesOf(svg, /url\(#([^)]*)\)/g).sort()).toEqual([...new Set(ids)].sort());
    }
  });

  test("shows the dreamer and both companions, not hidden by scenery", async () => {
    const asDreamer = (dreamer: CreatureAppearance) =>
      drawDream(place, { dreamer, companions: [ana, pim] }, { idPrefix: "dream" });
    expect(await visibleArea(asDreamer)).toBeGreaterThan(700);
    expect(await visibleArea((appearance) => draw(place, appearance, pim))).toBeGreaterThan(700);
    expect(await visibleArea((appearance) => draw(place, pim, appearance))).toBeGreaterThan(300);
  });
});

test("each place and cast produces a distinct, deterministic picture", () => {
  const drawAll = () =>
    placeNames.flatMap((place) => [draw(place), draw(place, ben), draw(place, ben, pim)]);
  const pictures = drawAll();
  expect(new Set(pictures).size).toBe(3 * placeNames.length);
  expect(drawAll()).toEqual(pictures);
});

test("creatures can be drawn without eyes", () => {
  const cast = { dreamer: ana, companions: [ben, pim] };
  expect(drawDream("tandem", cast, { idPrefix: "dream" })).toContain("gaze");
  expect(drawDream("tandem", cast, { idPrefix: "dream", withoutEyes: true })).not.toContain("gaze");
});

test("no title or caption repeats in either language, and shared dreams name the companion", () => {
  const entries = [...Object.values(english.places), ...Object.values(spanish.places)];
  const named = entries.flatMap(({ together }) =>
    together.map((caption) => caption(asShownName("Ben"))),
  );
  const texts = [...entries.flatMap(({ title, alone }) => [title, ...alone]), ...named];
  expect(new Set(texts).size).toBe(texts.length);
  expect(named.filter((caption) => !caption.includes("Ben"))).toEqual([]);
});
