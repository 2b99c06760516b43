/** Random choices from the injected source of randomness. */
import type { Random } from "./ports.ts";

/** One of the items, at random. Undefined if there are none. */
export const pick = <Item>(
  items: readonly Item[],
  random: Pick<Random, "fraction">,
): Item | undefined => items[Math.floor(random.fraction() * items.length)];

/** A copy of `items` in random order. Every order is equally likely. */
export function shuffled<Item>(
  items: readonly Item[],
  { fraction }: Pick<Random, "fraction">,
): Item[] {
  const copy = [...items];
  for (let end = copy.length; end > 1; end--) {
    const [picked] = copy.splice(Math.floor(fraction() * end), 1);
    if (picked !== undefined) copy.push(picked);
  }
  return copy;
}
