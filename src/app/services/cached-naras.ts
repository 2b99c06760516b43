/**
 * The records of the nara cache (nara-cache.ts), and their stored form. Each record is one entry of
 * the `DeviceStore`, so the cost of a write does not depend on how much is cached. The service worker
 * reads them too.
 */

import * as v from "valibot";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import type { DeviceStore } from "../base/app-ports.ts";
import { characters } from "../base/characters.ts";

const finite = v.pipe(v.number(), v.finite());

export const cachedNaraSchema = v.object({
  name: v.string(),
  publicKey: v.string(),
  id: v.string(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
  personality: v.object({ agreeableness: finite, sociability: finite, chill: finite }),
  flair: v.optional(v.string(), ""),
  nickname: v.optional(v.string(), ""),
  character: v.optional(v.picklist(characters)),
  firstSeenAtMs: v.optional(finite, 0),
  lastSeenAtMs: v.optional(finite, 0),
});
export type CachedNara = v.InferOutput<typeof cachedNaraSchema>;

const withdrawalSchema = v.object({
  name: v.string(),
  key: v.optional(v.string()),
  reason: v.picklist(["deleted", "blocked"]),
  atMs: finite,
});
export type Withdrawal = v.InferOutput<typeof withdrawalSchema>;

/** Why the server has withdrawn a nara: its user has deleted it, or the operator has blocked it. */
export type WithdrawalReason = Withdrawal["reason"];

/** Returns the prefix of all entries of one nara's cache. */
export const cachePrefixOf = (publicKey: string): string => `cache of ${publicKey} `;

/**
 * Reads a nara's cache. A malformed entry is skipped.
 *
 * @throws if the store cannot be read
 */
export async function readCache(device: Pick<DeviceStore, "list">, publicKey: string) {
  const texts = Array.from(await device.list(cachePrefixOf(publicKey)), ([, text]) => text);
  return {
    naras: texts.flatMap((text) => parseJsonAs(cachedNaraSchema, text) ?? []),
    withdrawals: texts.flatMap((text) => parseJsonAs(withdrawalSchema, text) ?? []),
  };
}
