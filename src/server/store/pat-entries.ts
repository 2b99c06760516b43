/**
 * The table `pats`: for each nara's public key, the sites that its owner has listed, and the tallies
 * of its pats (docs/explanation/embedding.md).
 *
 * Invariants:
 * 1. A tally only grows, and reading it changes nothing, so any device can read it any number of times.
 * 2. A listing never changes, and a removed one never returns. Lists therefore merge by union, in
 *    any order, and a stale device undoes nothing.
 * 3. There is at most one tally for each listing, and one for all other pats. Only a current listing
 *    holds the name of a site.
 */

import * as v from "valibot";
import {
  type ApiParams,
  type ApiResult,
  apiLimits,
  apiMethods,
  siteSchema,
} from "../../app/base/server-api.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { parseSite } from "../../shared/sites.ts";
import { dayOf } from "./capacity.ts";
import { compareAndSwap, decodeEntry, encodeJson, type Store, type WriteResult } from "./store.ts";
import { tables } from "./tables.ts";

export type PatEntry = ApiResult<"pats.sync">;

/** In format 3, an entry was the number of uncollected pats. */
const storedSchema = v.union([apiMethods["pats.sync"].result, v.number()]);
/** Each conflict means that another writer has succeeded, so few attempts are needed. */
const maxAttempts = 20;

/** @param text anybody's claim. `parseSite` is not linear in its length, so that is checked first */
function findListing({ sites }: PatEntry, text: string | undefined): string | undefined {
  if (!v.is(siteSchema, text)) return undefined;
  const parsed = parseSite(text);
  return parsed.ok ? sites.find(({ site }) => site === parsed.value.site)?.id : undefined;
}

/** @param pat `id` is used if the pat starts a tally */
export function addPat(
  entry: PatEntry,
  { id, site, atMs }: { id: string; site: string | undefined; atMs: number },
): PatEntry {
  const listing = findListing(entry, site);
  const tally = entry.tallies.find((candidate) => candidate.listing === listing);
  const count = Math.min((tally?.count ?? 0) + 1, apiLimits.patsPerTally);
  const others = entry.tallies.filter((other) => other !== tally);
  return { ...entry, tallies: [...others, { id: tally?.id ?? id, listing, count, atMs }] };
}

/** Merges what one of the owner's devices knows into an entry. */
export function mergeDevice(entry: PatEntry, device: ApiParams<"pats.sync">): PatEntry {
  const removals = new Set([...entry.removed, ...device.removed]);
  const offered = device.sites.flatMap(({ id, site }) => {
    const parsed = parseSite(site);
    const isNew = parsed.ok && !entry.sites.some((known) => known.id === id);
    return isNew ? { id, site: parsed.value.site } : [];
  });
  const sites = [...entry.sites, ...offered]
    .filter(({ id }) => !removals.has(id))
    .slice(0, apiLimits.sites);
  // A removal that has just taken effect is the last to be forgotten, because its tally may be unread.
  for (const { id } of entry.sites) if (removals.delete(id)) removals.add(id);
  const removed = [...removals].slice(-apiLimits.removedSites);
  const listings = new Set([undefined, ...removed, ...sites.map(({ id }) => id)]);
  const tallies = entry.tallies
    .filter(({ listing }) => listings.has(listing))
    .map((tally) => {
      // A store that was restored from a backup is behind the device, which would ignore new pats.
      const { count = 0 } = device.tallies.find(({ id }) => id === tally.id) ?? {};
      return { ...tally, count: Math.max(tally.count, count) };
    });
  const isNewer = (device.nickname?.atMs ?? 0) > (entry.nickname?.atMs ?? 0);
  const { nickname } = isNewer ? device : entry;
  return { sites, removed, tallies, ...(nickname && { nickname }) };
}

export function openPatEntries({ store, clock }: { store: Store; clock: Pick<Clock, "nowNs"> }) {
  const table = store.table(tables.pats);
  const decode = (stored: Uint8Array | undefined): PatEntry => {
    const entry = decodeEntry(tables.pats, storedSchema, stored) ?? 0;
    if (typeof entry !== "number") return entry;
    const tally = { id: "0".repeat(32), count: entry, atMs: msOf(clock.nowNs()) };
    return { sites: [], removed: [], tallies: entry > 0 ? [tally] : [] };
  };
  /** The day makes an unchanged entry differ once a day, so that writing it renews its TTL. */
  const encode = (entry: PatEntry): Uint8Array =>
    encodeJson({
      ...v.parse(apiMethods["pats.sync"].result, entry),
      day: dayOf(msOf(clock.nowNs())),
    });

  return {
    /** Returns the entry if it lists a site, and then renews it. */
    async renewIfListed(key: string, site: string): Promise<PatEntry | undefined> {
      const stored = await table.get(key);
      const entry = decode(stored);
      if (stored === undefined || findListing(entry, site) === undefined) return undefined;
      const value = encode(entry);
      // If this fails, another write has renewed the entry, or the next reader will.
      if (Buffer.compare(stored, value) !== 0) await table.replace(key, stored, value);
      return entry;
    },
    /**
     * Changes and renews an entry by compare-and-swap, because the servers of a cluster share it.
     * Returns the entry as it is stored, which is the earlier one unless the result is "stored".
     *
     * @param guard wraps the write, for a quota
     */
    async update(
      key: string,
      change: (entry: PatEntry) => PatEntry,
      guard = (write: () => Promise<WriteResult>, _from: Uint8Array | undefined, _to: Uint8Array) =>
        write(),
    ): Promise<{ readonly result: WriteResult; readonly entry: PatEntry }> {
      for (let attempt = 1; ; attempt++) {
        const stored = await table.get(key);
        const before = decode(stored);
        const entry = change(before);
        const value = encode(entry);
        if (Buffer.compare(stored ?? encode(before), value) === 0)
          return { result: "stored", entry };
        const result = await guard(() => compareAndSwap(table, key, stored, value), stored, value);
        if (result === "stored") return { result, entry };
        if (result !== "exists" || attempt === maxAttempts) return { result, entry: before };
      }
    },
  };
}
