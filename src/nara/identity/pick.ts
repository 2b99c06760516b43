/**
 * Returns the element at an index that must exist. It throws if it does not, because that is a
 * programming error.
 */
export function pick<Element>(list: readonly Element[], index: number): Element {
  const element = list[index];
  if (element === undefined) {
    throw new RangeError(`${index} is not in a list of ${list.length}`);
  }
  return element;
}
