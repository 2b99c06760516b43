/**
 * Reads that wait for their elements. Playwright's own return an empty list or null at once, on which
 * a loop or a filter checks nothing, so waiting-reads.grit forbids them elsewhere.
 */
import { expect, type Locator } from "@playwright/test";

/** Repeats `read` until it finds something in `locator`, and returns that result. */
async function readUntilFound<Item>(
  locator: Locator,
  read: () => Promise<Item[]>,
): Promise<Item[]> {
  let found: Item[] = [];
  const readAgain = async (): Promise<Item[]> => {
    found = await read();
    return found;
  };
  await expect.poll(readAgain, `${locator} is present`).not.toHaveLength(0);
  return found;
}

/** Returns a locator for each element, and at least one. */
export const allOf = (list: Locator): Promise<Locator[]> => readUntilFound(list, () => list.all());

/** Returns the text of each element, and at least one. */
export const textsOf = (list: Locator): Promise<string[]> =>
  readUntilFound(list, () => list.allTextContents());

/** Waits for an element, and runs `read` in the page with all elements of the list. */
export async function evaluateAll<Output, Input = undefined>(
  list: Locator,
  read: (elements: HTMLElement[], input: Input) => Output,
  input?: Input,
): Promise<Output> {
  await expect(list).not.toHaveCount(0);
  // Playwright's type also unwraps handles in the input, which no caller passes.
  return list.evaluateAll(read as (elements: HTMLElement[], input: unknown) => Output, input);
}

/** Waits until an element has a layout, and returns its bounding box. */
export async function boxOf(element: Locator) {
  const [box] = await readUntilFound(element, async () => {
    const found = await element.boundingBox();
    return found ? [found] : [];
  });
  return box!;
}
