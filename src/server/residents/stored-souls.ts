/** The souls of residents that live in the store, so that every server can run them and name them as guides. */

import { accept } from "../../nara/base/outcome.ts";
import type { Clock, Random } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { mintResidents } from "./mint-residents.ts";
import { lineOfSoul, parseSouls } from "./souls-file.ts";

export interface StoredSoulsParts {
  readonly store: Store;
  readonly random: Random;
  readonly clock: Pick<Clock, "yieldToEventLoop">;
  /** Reserves the name. False if it belongs to another key. */
  claimName(resident: Identity): Promise<boolean>;
}

/**
 * Mints the souls that the village lacks. A name is kept for a shorter time than a village may rest, so a resident
 * whose name has got another owner is replaced.
 *
 * @param given used if the store has no souls for this village
 */
export async function soulsOfVillage(
  parts: StoredSoulsParts,
  village: number,
  count: number,
  given: readonly Identity[] = [],
): Promise<readonly Identity[]> {
  const table = parts.store.table(tables.souls);
  const key = String(village);
  const stored = await table.get(key);
  const known = stored ? parseSouls(fromUtf8(stored)) : accept(given);
  const souls: Identity[] = [];
  const claim = async (wanted: readonly Identity[]): Promise<void> => {
    const areGranted = await Promise.all(wanted.map(parts.claimName));
    souls.push(...wanted.filter((_, at) => areGranted[at]));
  };
  await claim(known.ok ? known.value : []);
  if (stored && souls.length >= count) return souls.slice(0, count);

  while (souls.length < count) {
    await parts.clock.yieldToEventLoop();
    await claim(mintResidents(count - souls.length, parts.random, souls));
  }
  const text = utf8(souls.map(lineOfSoul).join(""));
  const written = await (stored ? table.replace(key, stored, text) : table.create(key, text));
  // If another server was faster, its souls count. An entry that cannot be read is not replaced.
  const isOvertaken = written === "exists" && (await table.get(key)) !== undefined;
  return isOvertaken ? soulsOfVillage(parts, village, count) : souls.slice(0, count);
}
