/**
 * The rules that find, delete and redact an erased nara's data in each table. The compiler requires
 * a rule for every table, and docs/reference/privacy.md must list any data that is retained.
 */

import * as v from "valibot";
import { pinnedSchema } from "../../app/base/village-api.ts";
import { founderOf } from "../../nara/base/appearance.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { carriedKeyOf, decodeSyncEvent, namesIn } from "../../nara/events/sync-event.ts";
import { erasedMarker } from "../../shared/server-contract.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { listRecoveryIds } from "../store/recovery-index.ts";
import { decodeJson, encodeJson, type Store, type Table } from "../store/store.ts";
import { type TableId, tables } from "../store/tables.ts";
import { decodeSummary } from "../store/village-state.ts";
import type { ErasureTarget, NaraSet } from "./tombstones.ts";

/**
 * The order in which a nara's own entries are deleted. After a failure, a retry must still get from
 * the nara's name to its key ("identity"), and from there through an index to its data.
 */
export const deletionStages = ["data", "index", "identity"] as const;

export interface ErasureRule {
  /** Omitted if the table only mentions naras, and none of its entries belongs to one. */
  readonly own?: {
    /** Describes the entries in the output of `nara-tab inspect`. */
    readonly label: string;
    readonly find: FindKeys;
    /** Default: "data". */
    readonly stage?: (typeof deletionStages)[number];
  };
  /** Returns whether the entry must be deleted, judging by its store key alone. */
  matchesKey?(key: string, naras: NaraSet): boolean;
  /** Returns `value` itself if it does not mention the naras, a redacted copy, or undefined to delete the entry. */
  redact?(value: Uint8Array, naras: NaraSet): Uint8Array | undefined;
}

/** Returns the store keys under which a nara may have entries, without scanning the table. */
type FindKeys = (nara: ErasureTarget, table: Table, store: Store) => Promise<readonly string[]>;

const byName: FindKeys = async ({ name }) => [name];
const byKey: FindKeys = async ({ publicKey }) => (publicKey === undefined ? [] : [publicKey]);
const byKeyPrefix: FindKeys = async ({ publicKey }, table) =>
  publicKey === undefined ? [] : table.list(`${publicKey} `);
const byRecoveryIndex: FindKeys = async ({ publicKey }, _table, store) =>
  publicKey === undefined ? [] : listRecoveryIds(store, publicKey);
/** A member of a private server is in the first village, whatever its row says. */
const byVillage: FindKeys = async ({ name, publicKey }, _table, store) => {
  const row = await store.table(tables.naras).get(name);
  const { village } = (row && decodeJson(v.object({ village: v.number() }), row)) ?? {};
  const villages = new Set([firstVillage, village ?? firstVillage]);
  return publicKey === undefined ? [] : [...villages].map((number) => `${number} ${publicKey}`);
};

/** Last wills need no index, because only naras that have just disconnected have one. */
const amongLastWills: FindKeys = async ({ publicKey }, table) =>
  (await table.list("village ")).filter((key) => key.split(" ").at(-1) === publicKey);

const isName: ErasureRule["matchesKey"] = (key, naras) => naras.hasName(key);
/**
 * Matches store keys that contain a public key as a word. No other word in a store key can be
 * mistaken for a public key.
 */
const containsKey: ErasureRule["matchesKey"] = (key, naras) => key.split(" ").some(naras.hasKey);

/** Mail from an erased nara still reaches its friends, because it was told "sent". Its requests do not. */
const isUndeliverable: ErasureRule["matchesKey"] = (key, naras) => {
  const [to = "", kind, requester = ""] = key.split(" ");
  return naras.hasKey(to) || (kind === "request" && naras.hasKey(requester));
};

/** The rule for each table. A string instead of a rule explains why the table needs none. */
const erasureRules: Readonly<Record<TableId, ErasureRule | string>> = {
  naras: {
    own: { label: "name, village and appearance", find: byName, stage: "identity" },
    matchesKey: isName,
    redact: redactRow,
  },
  registrations: {
    own: { label: "registration", find: byName },
    matchesKey: isName,
    redact: redactRow,
  },
  activeUsers: { own: { label: "connected in the last day", find: byName }, matchesKey: isName },
  segments: {
    own: { label: "synced data (encrypted)", find: byKeyPrefix },
    matchesKey: containsKey,
  },
  reserveSegments: {
    own: { label: "synced data (encrypted)", find: byKeyPrefix },
    matchesKey: containsKey,
  },
  recovery: {
    own: { label: "recovery keys (encrypted souls)", find: byRecoveryIndex },
    redact: redactRecovery,
  },
  recoveryIndex: {
    own: { label: "index of its recovery keys", find: byKeyPrefix, stage: "index" },
    matchesKey: containsKey,
  },
  mailboxes: {
    own: { label: "mailbox and invitations", find: byKey },
    matchesKey: containsKey,
    redact: redactMailbox,
  },
  mail: {
    own: { label: "undelivered mail to it (encrypted)", find: byKeyPrefix },
    matchesKey: isUndeliverable,
  },
  pushSubscriptions: { own: { label: "push subscriptions", find: byKey }, matchesKey: containsKey },
  pats: { own: { label: "listed sites and counts of pats", find: byKey }, matchesKey: containsKey },
  chaus: { own: { label: "last will", find: amongLastWills }, matchesKey: containsKey },
  members: {
    own: { label: "membership of a closed village", find: byVillage },
    matchesKey: containsKey,
  },
  foundings: {
    own: { label: "villages founded in the last day", find: byKeyPrefix },
    matchesKey: containsKey,
  },
  closedVillages: { redact: redactPinned },
  villageReports: "Retained, because a keeper must still be able to handle a report.",
  guests: { redact: redactGuests },
  backup: { redact: redactBackup },
  villageBackups: { redact: redactBackup },
  stashes: { matchesKey: containsKey, redact: redactStash },

  reports: "Retained, because the operator must still be able to handle a report.",
  blocks: "Retained, because erasure must not lift a block.",
  erasures: "Holds the tombstones themselves.",
  notified: "Holds only hashes, which expire after an hour.",
  patters: "Holds only keyed hashes, which expire after a day.",
  rendezvous: "Holds only anonymous, encrypted entries, which expire after five minutes.",
  souls: "Concerns only residents.",
  meta: "Concerns only the store.",
  leases: "Concerns only servers.",
  pushKeys: "Concerns only servers.",
};

export const tablesWithRules = (Object.keys(tables) as TableId[]).flatMap((tableId) => {
  const rule = erasureRules[tableId];
  return typeof rule === "string" ? [] : { spec: tables[tableId], rule };
});

/** Returns `value` itself, a redacted copy, or undefined if the entry must not exist. */
export const applyRule = (rule: ErasureRule, key: string, value: Uint8Array, naras: NaraSet) =>
  rule.matchesKey?.(key, naras) ? undefined : rule.redact ? rule.redact(value, naras) : value;

const rowSchema = v.looseObject({
  key: v.string(),
  appearance: v.optional(v.looseObject({ trend: v.string() })),
});

/**
 * Deletes the entries of an erased key, which can own several names. Other naras may follow a trend
 * (a fashion) that is named after an erased nara. That trend is cleared from their appearances.
 */
function redactRow(value: Uint8Array, naras: NaraSet): Uint8Array | undefined {
  const row = decodeJson(rowSchema, value);
  if (row && naras.hasKey(row.key)) return undefined;
  if (!row?.appearance?.trend || !naras.hasName(founderOf(row.appearance.trend))) return value;
  return encodeJson({ ...row, appearance: { ...row.appearance, trend: "", trendEmoji: "" } });
}

function redactPinned(value: Uint8Array, naras: NaraSet): Uint8Array {
  const village = decodeJson(v.looseObject({ pinned: pinnedSchema }), value);
  return village && naras.hasKey(village.pinned.from.key)
    ? encodeJson({ ...village, pinned: null })
    : value;
}

function redactRecovery(value: Uint8Array, naras: NaraSet): Uint8Array {
  const owner = decodeJson(v.object({ owner: v.string() }), value)?.owner;
  return owner !== undefined && naras.hasKey(owner) ? utf8(erasedMarker) : value;
}

/**
 * Removes the naras' keys from all lists in a mailbox: allowed senders, blocked senders, and
 * senders whose invitation was revoked.
 */
function redactMailbox(value: Uint8Array, naras: NaraSet): Uint8Array {
  const isErasedKey = (item: unknown): boolean => typeof item === "string" && naras.hasKey(item);
  let isRedacted = false;
  const json = JSON.stringify(decodeJson(v.unknown(), value), (_field, item: unknown) => {
    if (!Array.isArray(item) || !item.some(isErasedKey)) return item;
    isRedacted = true;
    return item.filter((element) => !isErasedKey(element));
  });
  return isRedacted ? utf8(json) : value;
}

/** Deletes the note that a resident holds for an erased nara (residents/stored-notes.ts). */
function redactStash(value: Uint8Array, naras: NaraSet): Uint8Array | undefined {
  const owner = decodeJson(v.object({ name: v.string(), publicKey: v.string() }), value);
  return owner && (naras.hasName(owner.name) || naras.hasKey(owner.publicKey)) ? undefined : value;
}

const guestsSchema = v.object({ guests: v.array(v.looseObject({ publicKey: v.string() })) });

/**
 * Removes erased naras from the recent guests of a website (residents/recent-guests.ts). Only keys
 * count, because the tombstone of a name does not apply to guests.
 */
function redactGuests(value: Uint8Array, naras: NaraSet): Uint8Array {
  const all = decodeJson(guestsSchema, value)?.guests ?? [];
  const guests = all.filter(({ publicKey }) => !naras.hasKey(publicKey));
  return guests.length === all.length ? value : encodeJson({ guests });
}

/**
 * Removes the lines about erased naras from a chunk of the residents' persisted state. Each line is
 * an event, or a summary of one nara's uptime and restarts (residents/persistence.ts).
 */
function redactBackup(value: Uint8Array, naras: NaraSet): Uint8Array {
  const isAboutErased = (line: string): boolean => {
    const summary = decodeSummary(line);
    if (summary) return naras.hasName(summary.name) || naras.hasKey(summary.publicKey);
    const decoded = decodeSyncEvent(line);
    if (!decoded.ok) return false;
    const event = decoded.value;
    const key = carriedKeyOf(event);
    return namesIn(event).some(naras.hasName) || (key !== undefined && naras.hasKey(key));
  };
  const lines = fromUtf8(value).split("\n");
  const remaining = lines.filter((line) => !isAboutErased(line));
  return remaining.length === lines.length ? value : utf8(remaining.join("\n"));
}
