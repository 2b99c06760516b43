/**
 * A plant beside my nara grows one step on each new day on which the person comes. It is part of the
 * picture, like a habit, and is stored in this browser only (docs/explanation/living-scene.md).
 */

export type PlantStage = "seed" | "sprout" | "leaves" | "flower";

export interface Garden {
  /** On the day of a flower, its seed lies there already. */
  readonly stage: PlantStage;
  /** The emoji of the growing plant. */
  readonly plant: string;
  /** The emojis of the latest flowers, the newest last. */
  readonly flowers: readonly string[];
}

interface Growth {
  readonly naraId: string;
  /** The last day on which the person came. See `dayOf`. */
  readonly day: number;
  readonly steps: number;
}

const key = "nara-tab:garden";
const plants = ["🌰", "🌱", "🌿"] as const;
const flowerKinds = ["🌷", "🌻", "🌹", "🌼", "🌺"] as const;
const maxFlowers = 3;

/** The number of the day in the person's calendar. */
export const dayOf = (atMs: number): number =>
  Math.floor((atMs - new Date(atMs).getTimezoneOffset() * 60_000) / 86_400_000);

/** Lets the plant grow if this is a new day. Undefined if the browser stores nothing, because then it never grows. */
export const visitGarden = (
  page: { readonly localStorage: Pick<Storage, "getItem" | "setItem"> },
  naraId: string,
  day: number,
): Garden | undefined => {
  try {
    const stored: Growth | null = JSON.parse(page.localStorage.getItem(key) ?? "null");
    const before = stored?.naraId === naraId ? stored : { naraId, day, steps: 0 };
    const growth = day > before.day ? { naraId, day, steps: before.steps + 1 } : before;
    page.localStorage.setItem(key, JSON.stringify(growth));
    return gardenOf(growth);
  } catch {
    return undefined;
  }
};

const gardenOf = ({ naraId, steps }: Growth): Garden => {
  const bloomed = Math.floor(steps / plants.length);
  const age = steps % plants.length;
  const firstKind = naraId.charCodeAt(naraId.length - 1);
  const flowers = Array.from(
    { length: bloomed },
    (_, at) => flowerKinds[(firstKind + at) % flowerKinds.length] ?? "",
  );
  return {
    stage: ([bloomed > 0 ? "flower" : "seed", "sprout", "leaves"] as const)[age] ?? "seed",
    plant: plants[age] ?? "",
    flowers: flowers.slice(-maxFlowers),
  };
};
