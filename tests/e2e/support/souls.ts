/** Finds souls with a certain personality, and stores them in a browser. */
import type { Page } from "@playwright/test";
import type { Personality } from "../../../src/app/view/view.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";

export interface NamedSoul {
  readonly soul: string;
  readonly name: string;
}

/** Returns a soul for `name` whose personality matches. The search is deterministic. */
export function findSoul(
  name: string,
  matches: (personality: Personality) => boolean,
): NamedSoul & { readonly id: string } {
  for (let byte = 0; byte < 256; byte++) {
    const seed = new Uint8Array(32).fill(byte);
    const { personality, soulText, id } = createIdentity(bindSoul(seed, name), name);
    if (matches(personality)) return { soul: soulText, name, id };
  }
  throw new Error(`Found no soul for ${name} with such a personality.`);
}

/** Returns a soul whose nara awards clout for postcards, which a reserved or chill one ignores. */
export const findSociableSoul = (name = "guest-1"): ReturnType<typeof findSoul> =>
  findSoul(name, ({ sociability, chill }) => sociability > 50 && chill < 50);

/**
 * Stores a soul in the browser, so that the page at `url` uses it. Call this before opening the
 * page.
 */
export async function storeSoul(page: Page, url: string, { soul, name }: NamedSoul): Promise<void> {
  await page.goto(`${url}/healthz`);
  await storeValue(page, "soul", { soul, name });
}

/** Stores a value in the app's IndexedDB store. The page must be on the server's origin. */
export async function storeValue(page: Page, key: string, value: unknown): Promise<void> {
  await page.evaluate(putInStore, { key, value });
}

/** Runs in the page. */
export const putInStore = ({
  key,
  value,
  database = "nara",
}: {
  key: string;
  value: unknown;
  database?: string;
}) =>
  new Promise<void>((resolve, reject) => {
    const opening = indexedDB.open(database);
    opening.onupgradeneeded = () => opening.result.createObjectStore("keep");
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const storing = opening.result.transaction("keep", "readwrite");
      storing.objectStore("keep").put(value, key);
      storing.onerror = () => reject(storing.error);
      storing.oncomplete = () => {
        opening.result.close();
        resolve();
      };
    };
  });
