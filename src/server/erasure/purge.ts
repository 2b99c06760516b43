/**
 * The rules that delete or redact an erased nara's data in each table. They apply to existing
 * entries (`purge`) and to all later writes (`withWriteFilter`). The compiler requires a rule for
 * every table, and docs/reference/privacy.md must list any data that a rule retains.
 */

import * as v from "valibot";
import { decodeGo } from "../../nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { decodeSyncEvent, kindOf, namesIn } from "../../nara/events/sync-event.ts";
import { founderOf } from "../../nara/identity/appearance.ts";
import { acquaintanceType } from "../../nara/trust/acquaintances.ts";
import { erasedMarker } from "../../shared/server-contract.ts";
import { classifyBlock, withoutNamePrefix } from "../entry/blocklist.ts";
import {
  decodeJson,
  encodeJson,
  type Store,
  type Table,
  type TableId,
  tables,
  type WriteResult,
} from "../store/store.ts";

/**
 * A set of naras. Names and public keys are looked up separately, because a name can be chosen to
 * look like a key.
 */
export interface NaraSet {
  hasName(name: string): boolean;
  hasKey(publicKey: string): boolean;
}

export interface ErasureRule {
  /** Describes the matching entries in the output of `nara-tab inspect`. */
  readonly label: string;
  /** Matching entries are listed by `inspect`, but are not deleted or redacted. */
  readonly isRetained?: true;
  /** Returns whether the entry must be deleted, judging by its store key alone. */
  matchesKey?(key: string, naras: NaraSet): boolean;
  /** Returns `value` itself if it does not mention the naras, a redacted copy, or undefined to delete the entry. */
  redact?(value: Uint8Array, naras: NaraSet): Uint8Array | undefined;
}

const isName: ErasureRule["matchesKey"] = (key, naras) => naras.hasName(key);
/**
 * Matches store keys that contain a public key as a word. No other word in a store key can be
 * mistaken for a public key.
 */
const containsKey: ErasureRule["matchesKey"] = (key, naras) => key.split(" ").some(naras.hasKey);

/** The rule for each table. A string instead of a rule explains why the table needs none. */
const erasureRules: Readonly<Record<TableId, ErasureRule | string>> = {
  // One key can own several names, so also match by the entry's value, which is the public key.
  names: {
    label: "name reservation",
    matchesKey: isName,
    redact: (value, naras) => (naras.hasKey(fromUtf8(value)) ? undefined : value),
  },
  registrations: { label: "registration", matchesKey: isName, redact: redactRegistration },
  homes: { label: "village assignment", matchesKey: isName },
  activeUsers: { label: "connected in the last day", matchesKey: isName },
  segments: { label: "synced data (encrypted)", matchesKey: containsKey },
  reserveSegments: { label: "synced data (encrypted)", matchesKey: containsKey },
  recovery: { label: "recovery keys (encrypted souls)", redact: redactRecovery },
  mailboxes: {
    label: "its mailbox and invitations, and mailboxes that list it",
    matchesKey: containsKey,
    redact: redactMailbox,
  },
  mail: { label: "undelivered mail to and from it (encrypted)", matchesKey: containsKey },
  pushSubscriptions: { label: "push subscriptions", matchesKey: containsKey },
  pats: { label: "uncollected pats", matchesKey: containsKey },
  chaus: { label: "last will", matchesKey: containsKey },
  metLooks: { label: "its appearance, and followers of its trend", redact: redactAppearance },
  embeddedLooks: { label: "the same, cached for embeds", redact: redactAppearance },
  backup: {
    label: "chunks of the residents' persisted state that mention it",
    redact: redactBackup,
  },
  villageBackups: { label: "the same, in other villages", redact: redactBackup },

  // These two tables are retained: the operator must still be able to handle a report, and erasure
  // must not lift a block.
  reports: {
    label: "reports by or about it (not erased)",
    redact: (value, naras) => (isReportOf(value, naras) ? undefined : value),
    isRetained: true,
  },
  blocks: {
    label: "blocks (not erased)",
    matchesKey: (key, naras) =>
      classifyBlock(key) === "name" ? naras.hasName(withoutNamePrefix(key)) : naras.hasKey(key),
    isRetained: true,
  },

  erasures: "Holds the tombstones themselves.",
  notified: "Holds only hashes, which expire after an hour.",
  patters: "Holds only keyed hashes, which expire after a day.",
  rendezvous: "Holds only anonymous, encrypted entries, which expire after five minutes.",
  souls: "Concerns only residents.",
  meta: "Concerns only the store.",
  leases: "Concerns only servers.",
  pushKeys: "Concerns only servers.",
};

function redactRegistration(value: Uint8Array, naras: NaraSet): Uint8Array | undefined {
  const key = decodeJson(v.object({ key: v.string() }), value)?.key;
  return key !== undefined && naras.hasKey(key) ? undefined : value;
}

function isReportOf(value: Uint8Array, naras: NaraSet): boolean {
  const party = v.object({ name: v.string(), key: v.string() });
  const report = decodeJson(v.object({ reporter: party, reported: party }), value);
  const parties = report ? [report.reporter, report.reported] : [];
  return parties.some(({ name, key }) => naras.hasName(name) || naras.hasKey(key));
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

const appearanceSchema = v.looseObject({
  name: v.string(),
  publicKey: v.string(),
  trend: v.string(),
});

/**
 * Deletes an erased nara's appearance (the data needed to draw it). Other naras may follow a trend
 * (a fashion) that is named after the erased nara. That trend is cleared from their appearances.
 */
function redactAppearance(value: Uint8Array, naras: NaraSet): Uint8Array | undefined {
  const appearance = decodeJson(appearanceSchema, value);
  if (appearance === undefined) return value;
  if (naras.hasName(appearance.name) || naras.hasKey(appearance.publicKey)) return undefined;
  const followsTrend = appearance.trend !== "" && naras.hasName(founderOf(appearance.trend));
  return followsTrend ? encodeJson({ ...appearance, trend: "", trendEmoji: "" }) : value;
}

/**
 * Removes the lines about erased naras from a chunk of the residents' persisted state. Each line is
 * an event, or a summary of one nara's uptime and restarts (residents/resident-state.ts).
 */
function redactBackup(value: Uint8Array, naras: NaraSet): Uint8Array {
  const isAboutErased = (line: string): boolean => {
    const summary = line.startsWith('{"name":') ? decodeGo(acquaintanceType, line) : undefined;
    if (summary?.ok)
      return naras.hasName(summary.value.name) || naras.hasKey(summary.value.publicKey);
    const decoded = decodeSyncEvent(line);
    if (!decoded.ok) return false;
    const event = decoded.value;
    const key = kindOf(event).embeddedKey?.(event.payload);
    return namesIn(event).some(naras.hasName) || (key !== undefined && naras.hasKey(key));
  };
  const lines = fromUtf8(value).split("\n");
  const remaining = lines.filter((line) => !isAboutErased(line));
  return remaining.length === lines.length ? value : utf8(remaining.join("\n"));
}

export interface MatchingEntry {
  readonly tableId: TableId;
  readonly rule: ErasureRule;
  readonly key: string;
  readonly value: Uint8Array;
}

export interface ScanOptions {
  readonly signal?: AbortSignal;
  /** Called for each scanned entry. */
  showProgress?(line: string): void;
}

const tablesWithRules = (Object.keys(tables) as TableId[]).flatMap((tableId) => {
  const rule = erasureRules[tableId];
  return typeof rule === "string" ? [] : { tableId, rule };
});

/** Returns `value` itself, a redacted copy, or undefined if the entry must not exist. */
const applyRule = (rule: ErasureRule, key: string, value: Uint8Array, naras: NaraSet) =>
  rule.matchesKey?.(key, naras) ? undefined : rule.redact ? rule.redact(value, naras) : value;

/**
 * Scans the store for entries that mention the naras. It reads one entry at a time, so that other
 * requests are not delayed.
 */
export async function* findEntries(
  store: Store,
  naras: NaraSet,
  { signal, showProgress }: ScanOptions,
): AsyncGenerator<MatchingEntry> {
  for (const { tableId, rule } of tablesWithRules) {
    const table = store.table(tables[tableId]);
    const keys = await table.list("");
    for (const [index, key] of keys.entries()) {
      showProgress?.(`searching ${tables[tableId].name}: ${index} of ${keys.length} entries`);
      if (signal?.aborted) return;
      if (rule.redact === undefined && !rule.matchesKey?.(key, naras)) continue;
      const value = await table.get(key);
      if (value !== undefined && applyRule(rule, key, value, naras) !== value)
        yield { tableId, rule, key, value };
    }
  }
}

/** Deletes or redacts all entries that mention the naras. Resolves with whether all writes succeeded. */
export async function purge(store: Store, naras: NaraSet, options: ScanOptions): Promise<boolean> {
  let isComplete = true;
  for await (const { tableId, rule, key } of findEntries(store, naras, options)) {
    if (rule.isRetained) continue;
    if (!(await purgeEntry(store.table(tables[tableId]), rule, key, naras))) isComplete = false;
  }
  return isComplete;
}

/**
 * Deletes or redacts one entry. It uses a compare-and-swap loop, because a request or another purge
 * may write concurrently.
 */
async function purgeEntry(table: Table, rule: ErasureRule, key: string, naras: NaraSet) {
  for (;;) {
    const value = await table.get(key);
    const redacted = value && applyRule(rule, key, value, naras);
    if (value === undefined || redacted === value) return true;
    if (redacted === undefined) return (await table.delete(key)) || !(await table.get(key));
    const result = await table.replace(key, value, redacted);
    if (result !== "exists") return result === "stored";
  }
}

/**
 * Wraps a store so that writes about erased naras are redacted or silently discarded. Writers
 * therefore need not know about erasure, and a late write cannot bring erased data back.
 *
 * @param naras returns the erased naras, or undefined while there are none
 */
export function withWriteFilter(store: Store, naras: () => NaraSet | undefined): Store {
  const rules = new Map(tablesWithRules.map(({ tableId, rule }) => [tables[tableId].name, rule]));
  return {
    ...store,
    table(spec) {
      const table = store.table(spec);
      const rule = rules.get(spec.name);
      if (rule === undefined || rule.isRetained) return table;
      const filter = async (
        key: string,
        value: Uint8Array,
        write: (allowed: Uint8Array) => Promise<WriteResult>,
      ): Promise<WriteResult> => {
        const erased = naras();
        const allowed = erased ? applyRule(rule, key, value, erased) : value;
        return allowed === undefined ? "stored" : write(allowed);
      };
      return {
        ...table,
        put: (key, value, writtenMs) =>
          filter(key, value, (allowed) => table.put(key, allowed, writtenMs)),
        create: (key, value) => filter(key, value, (allowed) => table.create(key, allowed)),
        replace: (key, expected, value) =>
          filter(key, value, (allowed) => table.replace(key, expected, allowed)),
      };
    },
  };
}
