/** Chooses what residents say, so that visitors do not get the same words one after the other. */
import type { Random } from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/shuffled.ts";

/** Gives the item that was not used for the longest time, among those that are allowed. */
export type Rotation<Item> = (isAllowed?: (item: Item) => boolean) => Item;

/** Starts in random order, so that a restarted server does not repeat itself. */
export function createRotation<Item>(
  items: readonly [Item, ...Item[]],
  random: Pick<Random, "fraction">,
): Rotation<Item> {
  let waiting = shuffled(items, random);
  return (isAllowed = () => true) => {
    const item = waiting.find(isAllowed) ?? items[0];
    waiting = [...waiting.filter((other) => other !== item), item];
    return item;
  };
}
