/**
 * Reads, merges and deletes the database of one origin for a handover. No nara runs for this, so none is
 * born, and none takes over from the user's other devices. Entries move unchanged, so the host at the
 * current origin migrates those of older versions. Methods reject if the database fails.
 */
import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { identityOf } from "../../nara/identity/given-identity.ts";
import { recordSchema, supersedes } from "../../nara/user-data/records.ts";
import { isLocalKey } from "../../nara/user-data/user-data.ts";
import type { RecoveryCookie } from "../devices/recovery-cookie.ts";
import { isSameSoul, namedSoulOf } from "../identities.ts";
import type { Database, DatabaseEntry } from "../key-values.ts";
import { mergeStoredOutboxes, outboxKey } from "../outbox.ts";
import { type NamedSoul, replacedSoulsKey, settingsKey } from "../soul-store.ts";
import { createHostStorage, namedSoul, soulKey } from "../storage.ts";

export interface Snapshot {
  readonly soul: NamedSoul;
  /** Sorted by key. */
  readonly entries: readonly DatabaseEntry[];
  /** Changes with the soul, the keys and the user data, but not with the caches that a running nara rewrites. */
  readonly digest: string;
}

export interface OriginData {
  /** Undefined if this origin has no nara. */
  read(): Promise<Outcome<Snapshot | undefined>>;
  /** Adds entries of another origin. It is idempotent, and never undoes a later change. */
  merge(entries: readonly DatabaseEntry[]): Promise<void>;
  /**
   * Makes the soul this origin's nara. If there is a different one, that one stays, both are pinned among
   * the replaced naras, and the result is the id of the adopted one.
   */
  adopt(soul: NamedSoul): Promise<Outcome<string | undefined>>;
  /** Deletes the recovery cookie and the database. */
  clear(): Promise<Outcome<void>>;
}

export interface OriginDataDeps {
  readonly database: Database;
  readonly cookie: Pick<RecoveryCookie, "restore" | "remove">;
  nowMs(): number;
}

export function createOriginData({ database, cookie, nowMs }: OriginDataDeps): OriginData {
  // It tells a browser that denies storage, and so has no nara, from a damaged database.
  const storage = createHostStorage(database);

  const findSoul = async (): Promise<Outcome<NamedSoul | undefined>> => {
    const stored = await storage.get(soulKey);
    if (v.is(namedSoul, stored) && identityOf(stored).ok) return accept(stored);
    if (stored !== undefined) return refuse("the stored soul is unreadable");
    const restored = await cookie.restore();
    if (restored.ok) return accept(restored.value && namedSoulOf(restored.value));
    return restored.refusal === "unavailable"
      ? refuse("the server is unreachable")
      : accept(undefined);
  };

  return {
    async read() {
      const found = await findSoul();
      if (!found.ok) return found;
      const soul = found.value;
      if (soul === undefined) return accept(undefined);
      // Local values describe this origin's push subscription and its progress of sync.
      const entries = (await database.list(""))
        .filter(([key]) => key !== soulKey && !isLocalKey(key))
        .sort(([a], [b]) => (a < b ? -1 : 1));
      const content = entries.map(([key, value]) => [key, typeof value === "string" && value]);
      return accept({ soul, entries, digest: sha256Hex(JSON.stringify([soul, content])) });
    },

    async merge(entries) {
      const present = new Map(await database.list(""));
      await database.write(
        entries.map(([key, value]) => [key, mergeValues(key, present.get(key), value)]),
      );
    },

    async adopt(soul) {
      const [identity, found] = [identityOf(soul), await findSoul()];
      if (!identity.ok) return identity;
      if (!found.ok) return found;
      const present = found.value ?? soul;
      await database.update(soulKey, (stored) => stored ?? present);
      // Another tab may have created a nara in the meantime.
      const stored = v.parse(namedSoul, await database.get(soulKey));
      if (isSameSoul(stored, soul)) return accept(undefined);
      const shared = { settings: await database.get(settingsKey), replacedAtMs: nowMs() };
      const pinned = [soul, stored].map((named) => ({ ...named, ...shared, isPinned: true }));
      await database.update(replacedSoulsKey, (replaced) => mergeSouls(pinned, replaced));
      return accept(identity.value.id);
    },

    async clear() {
      if (!(await cookie.remove())) return refuse("the server is unreachable");
      return (await storage.clear()) ? accept(undefined) : refuse("the database was not cleared");
    },
  };
}

function mergeValues(key: string, present: unknown, incoming: unknown): unknown {
  if (present === undefined) return incoming;
  if (key === replacedSoulsKey) return mergeSouls(present, incoming);
  if (key === outboxKey) return mergeStoredOutboxes(present, incoming);
  const record = parseRecord(incoming);
  return record !== undefined && supersedes(record, parseRecord(present)) ? incoming : present;
}

const parseRecord = (value: unknown) =>
  typeof value === "string" ? parseJsonAs(recordSchema, value) : undefined;

/** Concatenates lists of replaced souls, and keeps the first entry of each soul. */
const mergeSouls = (...lists: readonly unknown[]): readonly NamedSoul[] =>
  lists
    .flat()
    .filter((entry) => v.is(namedSoul, entry))
    .filter((soul, index, all) => all.findIndex((other) => isSameSoul(other, soul)) === index);
