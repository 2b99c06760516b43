/** Random selection and shuffling, using the injected `Random` port. */
import type { Random } from "./ports.ts";

/** Returns a random item, or undefined if `items` is empty. */
export const pick = <Item>(
  items: readonly Item[],
  random: Pick<Random, "fraction">,
): Item | undefined => items[Math.floor(random.fraction() * items.length)];

/** Returns a uniformly shuffled copy of `items` (Fisher–Yates). */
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
