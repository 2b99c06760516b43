/**
 * Remembers the recent guests of each website, so that they can sleep in its village
 * (docs/explanation/embedding.md).
 *
 * Only a guest as which its reader may return is remembered: not one that has been kept, nor one whose
 * browser stores nothing.
 *
 * A website has one entry in the table `guests`. The value is `{ guests }`, from which
 * erasure/rules.ts removes erased naras.
 *
 * Regulars and passers-by have separate capacities. A passer-by therefore never displaces a
 * regular, and can still be recognised when it comes back.
 */

import * as v from "valibot";
import { sha256Hex } from "#sha256";
import { directMail } from "../../app/base/direct-mail.ts";
import { transientGuest } from "../../app/base/transient-guest.ts";
import { isRegular } from "../../app/gate/regulars.ts";
import { type SleepingGuest, sleepingGuestSchema } from "../../app/view/sleeping-guest.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { keySchema, validItemsOf } from "../../nara/base/schemas.ts";
import { isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import type { Blocklist } from "../../relay/admission/blocklist.ts";
import { minuteMs } from "../../relay/base/limits.ts";
import type { Warn } from "../../relay/base/warn.ts";
import { limits } from "../base/limits.ts";
import { ignoreStoreError } from "../store/failures.ts";
import { lasts } from "../store/name-row.ts";
import type { NameRows } from "../store/name-rows.ts";
import { compareAndSwap, decodeJson, encodeJson, type Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";

export interface RecentGuests {
  /**
   * Returns the guests that may sleep in a website's village: regulars first, and then the most
   * recent first. Some of them may be awake.
   *
   * @throws {StoreError}
   */
  list(website: string): Promise<readonly SleepingGuest[]>;
  /**
   * Stores the guests among the neighbours of a website's residents. After a failure or a conflict
   * nothing is stored, and the next call catches up.
   */
  remember(website: string, neighbours: readonly SeenNara[]): Promise<void>;
  /** Stops deleting expired guests. */
  stop: Cancel;
}

export type SeenNara = Pick<Neighbour, "name" | "status" | "life">;

export interface RecentGuestsDeps {
  /** The store that hides erased naras. */
  readonly store: Store;
  readonly rows: Pick<NameRows, "read">;
  readonly clock: Pick<Clock, "after" | "nowNs">;
  readonly blocklist: Pick<Blocklist, "hasNara">;
  readonly warn: Warn;
}

const guestSchema = v.object({
  ...sleepingGuestSchema.entries,
  publicKey: keySchema,
  firstSeenAtMs: v.number(),
});
const entrySchema = v.object({ guests: validItemsOf(guestSchema) });
type StoredGuest = v.InferOutput<typeof guestSchema>;

/** The name is hashed, because a client chooses it, and it may be longer than a key. */
const keyOf = (website: string): string => `website ${sha256Hex(website)}`;

const pruneIntervalMs = 60 * minuteMs;

export function openRecentGuests({
  store,
  rows,
  clock,
  blocklist,
  warn,
}: RecentGuestsDeps): RecentGuests {
  const table = store.table(tables.guests);
  const nowMs = (): number => msOf(clock.nowNs());
  /** The table is a cache, so a damaged entry counts as empty, and the next write replaces it. */
  const decode = (stored: Uint8Array | undefined): readonly StoredGuest[] =>
    (stored && decodeJson(entrySchema, stored)?.guests) ?? [];

  /** Returns the guests that may be remembered, in the order of `list`. */
  const select = async (guests: readonly StoredGuest[]): Promise<readonly StoredGuest[]> => {
    const allowed = guests
      .filter(({ lastSeenAtMs }) => nowMs() - lastSeenAtMs < limits.website.guestTtlMs)
      .filter(({ name, publicKey }) => !blocklist.hasNara(name, publicKey))
      .sort((a, b) => b.lastSeenAtMs - a.lastSeenAtMs);
    const ranked = [
      allowed.filter(isRegular),
      allowed.filter((guest) => !isRegular(guest)),
    ].flatMap((group) => group.slice(0, limits.website.recentGuests));
    const adopted = await Promise.all(ranked.map(isAdopted));
    return ranked.filter((_, index) => !adopted[index]);
  };

  /** A guest that its reader has kept lives in one of the server's own villages from then on. */
  const isAdopted = async ({ name, publicKey }: StoredGuest): Promise<boolean> => {
    const row = await rows.read(name);
    return row.key === publicKey && lasts(row, "registered", "housed", "met", "embedded");
  };

  const update = async (key: string, seen: readonly StoredGuest[]): Promise<void> => {
    const stored = await table.get(key);
    const guests = await select(merge([...decode(stored), ...seen]));
    const value = encodeJson({ guests });
    if (guests.length === 0) {
      if (stored) await table.delete(key);
      return;
    }
    if (stored && Buffer.compare(stored, value) === 0) return;
    const advice = "Use `--embed-on URL` to restrict which websites may have a village.";
    if ((await compareAndSwap(table, key, stored, value)) === "full")
      warn("plaza", `the recent guests of further websites are not stored. ${advice}`);
  };

  /** Later guests keep a website's entry alive, so earlier ones have to be deleted explicitly. */
  const prune = async (): Promise<void> => {
    cancelPrune = clock.after(pruneIntervalMs, prune);
    for (const key of (await table.list("").catch(ignoreStoreError)) ?? [])
      await update(key, []).catch(ignoreStoreError);
  };
  let cancelPrune = clock.after(minuteMs, prune);

  return {
    async list(website) {
      const guests = await select(decode(await table.get(keyOf(website))));
      return guests
        .slice(0, limits.website.recentGuests)
        .map(({ publicKey, firstSeenAtMs, ...shown }) => shown);
    },
    remember(website, neighbours) {
      const seen = neighbours.flatMap((nara) => describeGuest(nara, nowMs()) ?? []);
      return update(keyOf(website), seen).catch(ignoreStoreError);
    },
    stop: () => cancelPrune(),
  };
}

/** Returns undefined unless the nara is a guest whose appearance is known. */
function describeGuest({ name, status, life }: SeenNara, nowMs: number): StoredGuest | undefined {
  // Only the app handles mail. Remembering a nara that its user has brought from there would tell
  // everybody which websites that user reads.
  if (status.extensions?.includes(directMail.kind) !== false) return undefined;
  if (status.extensions.includes(transientGuest.kind)) return undefined;
  const lastSeenAtMs = isOnline({ life }) ? nowMs : Math.min(nowMs, life.lastSeenS * 1000);
  // A guest can backdate its start, so its age counts from when it is first stored.
  const guest = v.safeParse(guestSchema, { ...status, name, firstSeenAtMs: nowMs, lastSeenAtMs });
  return guest.success ? guest.output : undefined;
}

/** Merges the records of each name into the latest one. The first key to use a name keeps it. */
function merge(records: readonly StoredGuest[]): readonly StoredGuest[] {
  const byName = new Map<string, StoredGuest>();
  for (const record of records) {
    const known = byName.get(record.name) ?? record;
    if (known.publicKey !== record.publicKey) continue;
    byName.set(record.name, {
      ...(record.lastSeenAtMs > known.lastSeenAtMs ? record : known),
      firstSeenAtMs: Math.min(known.firstSeenAtMs, record.firstSeenAtMs),
    });
  }
  return [...byName.values()];
}
