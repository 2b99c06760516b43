/** Limits the length of a list on the screen, without dropping what the user may be reading. */

/** Returns the first `count` items, and all that an earlier call has returned, in their order. */
export type Cut<Item> = (items: readonly Item[], count: number) => Item[];

/**
 * Creates the cut of one list, for as long as the list is on the screen. An item that has been shown
 * stays until it leaves `items`, however many others get ahead of it.
 *
 * @param isLoaded false while the first items are still arriving, which may displace each other
 */
export function createCut<Item>(
  keyOf: (item: Item) => string,
  isLoaded = (): boolean => true,
): Cut<Item> {
  const shownKeys = new Set<string>();
  return (items, count) => {
    const shown = items.filter((item, index) => index < count || shownKeys.has(keyOf(item)));
    if (isLoaded()) for (const item of shown) shownKeys.add(keyOf(item));
    return shown;
  };
}
