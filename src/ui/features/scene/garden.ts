/**
 * A plant beside my nara grows one step on each new day on which the person comes. It is part of the
 * picture, like a habit, and its age is user data (docs/explanation/living-scene.md).
 */
import * as v from "valibot";
import { disc, outlined, shape } from "../../../shared/creature/worn.ts";
import type { NaraClient } from "../../base/nara-client.ts";
import { type PageValues, parseJson } from "../../base/page-values.ts";

export type PlantStage = "seed" | "sprout" | "leaves" | "flower";

export interface Garden {
  /** On the day of a flower, its seed lies there already. */
  readonly stage: PlantStage;
  /** The colours of the latest flowers, the newest last. */
  readonly flowers: readonly FlowerColour[];
}

const oldKey = "garden";
const oldGrowth = v.object({
  naraId: v.string(),
  day: v.number(),
  steps: v.pipe(v.number(), v.minValue(0), v.maxValue(10_000)),
});
const stepsToFlower = 3;
const flowerColours = ["pink", "yellow", "red", "blue", "violet"] as const;
type FlowerColour = (typeof flowerColours)[number];
const maxFlowers = 3;

/**
 * Records today's visit. Version 0.2 stored the last day and the number of steps in local storage;
 * they are migrated as that many consecutive days.
 */
export async function visitGarden(
  { ask }: Pick<NaraClient, "ask">,
  values: PageValues,
  naraId: string,
  today: number,
): Promise<void> {
  const old = parseJson(values.read(oldKey));
  const isMine = v.is(oldGrowth, old) && old.naraId === naraId;
  const earlier = isMine ? Array.from({ length: old.steps + 1 }, (_, ago) => old.day - ago) : [];
  // The storage notice already reports a failure.
  const saved = await ask("growPlant", [[...earlier, today]]);
  if (saved.ok && isMine) values.write(oldKey, undefined);
}

export const gardenOf = (naraId: string, steps: number): Garden => {
  const bloomed = Math.floor(steps / stepsToFlower);
  const age = steps % stepsToFlower;
  const firstKind = naraId.charCodeAt(naraId.length - 1);
  const flowers = Array.from(
    { length: bloomed },
    (_, at) => flowerColours[(firstKind + at) % flowerColours.length] ?? "pink",
  );
  return {
    stage: ([bloomed > 0 ? "flower" : "seed", "sprout", "leaves"] as const)[age] ?? "seed",
    flowers: flowers.slice(-maxFlowers),
  };
};

const stem = (height: number): string => shape("green", `M-.9 0v${-height}h1.8V0z`);
const leaves = (y: number): string =>
  shape("green", `M0 ${y}c-6 1-8-3-8-6 5-1 8 2 8 6zM0 ${y - 1}c0-5 4-8 9-7 0 4-3 8-9 7z`);
const soil = shape("brown", "M-7 0q7-6 14 0z");
const seed = [
  shape("orange", "M-4.5-8c0 11 9 11 9 0z"),
  shape("brown", "M-6-8c0-6 12-6 12 0zM0-12.5l1-2.5"),
];
const plants: Readonly<Record<PlantStage, readonly string[]>> = {
  seed,
  sprout: [stem(8), leaves(-7), soil],
  leaves: [stem(18), leaves(-5), leaves(-14), disc("pink", 0, -21, 2.6), soil],
  flower: seed,
};

const flower = (colour: FlowerColour, height: number): readonly string[] => [
  stem(height),
  leaves(-2),
  ...[0, 1, 2, 3, 4].map((petal) => {
    const angle = petal * 0.4 * Math.PI;
    return disc(colour, 4 * Math.sin(angle), -height - 4 * Math.cos(angle), 3.1);
  }),
  disc("cream", 0, -height, 2.3),
];

/** SVG in the units of a creature, whose foot is at (0, 0): the flowers on the left, and the plant on the right. */
export const drawGarden = ({ stage, flowers }: Garden): string =>
  [
    ...flowers.map((colour, at) => [-38 - 9 * at, flower(colour, at === 1 ? 13 : 19)] as const),
    [44, plants[stage]] as const,
  ]
    .map(([x, shapes]) => `<g transform="translate(${x}) scale(.8)">${outlined(shapes)}</g>`)
    .join("");
