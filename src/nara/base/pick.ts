import type { Random } from "./ports.ts";

/** One of the items, at random. Undefined if there are none. */
export const pick = <Item>(
  items: readonly Item[],
  random: Pick<Random, "fraction">,
): Item | undefined => items[Math.floor(random.fraction() * items.length)];
