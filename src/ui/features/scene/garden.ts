/**
 * The garden beside the user's nara. Its plant grows by one step on each day on which the user
 * visits, and flowers every third step. The garden is purely decorative, and the plant's age is
 * stored as user data.
 */
import { disc, outlined, shape } from "../../../shared/creature/accessories.ts";

export type PlantStage = "seed" | "sprout" | "leaves" | "flower";

export interface Garden {
  /**
   * The stage of the growing plant. In the `flower` stage, a flower has just bloomed and the next
   * seed is shown.
   */
  readonly stage: PlantStage;
  /** The colours of the most recent flowers, oldest first. */
  readonly flowers: readonly FlowerColour[];
}

const stepsToFlower = 3;
const flowerColours = ["pink", "yellow", "red", "blue", "violet"] as const;
type FlowerColour = (typeof flowerColours)[number];
const maxFlowers = 3;

export const gardenOf = (naraId: string, steps: number): Garden => {
  const bloomed = Math.floor(steps / stepsToFlower);
  const age = steps % stepsToFlower;
  const firstKind = naraId.charCodeAt(naraId.length - 1);
  const flowers = Array.from(
    { length: bloomed },
    (_, index) => flowerColours[(firstKind + index) % flowerColours.length] ?? "pink",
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

/**
 * Returns the garden as SVG markup, with the foot of the nara at (0, 0). The flowers are on the
 * nara's left and the growing plant is on its right.
 */
export const drawGarden = ({ stage, flowers }: Garden): string =>
  [
    ...flowers.map(
      (colour, index) => [-38 - 9 * index, flower(colour, index === 1 ? 13 : 19)] as const,
    ),
    [44, plants[stage]] as const,
  ]
    .map(([x, shapes]) => `<g transform="translate(${x}) scale(.8)">${outlined(shapes)}</g>`)
    .join("");
