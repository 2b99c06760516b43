/**
 * The row that the server stores for each name: whose it is, how it looks, where it lives, and until when.
 * Each reason to keep a row has a term of its own:
 *
 * | reason | term | reserves the name | also keeps |
 * |---|---|---|---|
 * | `used` | a week after the key last proved the name | yes | |
 * | `registered` | as long as its mailbox and synced data | yes | the village |
 * | `signedInFirst` | while the first village stores events that the key has signed | yes | |
 * | `signedAtHome` | the same for its own village, if that is another one | yes | the village |
 * | `housed` | 90 days after its last visit | no | the village |
 * | `met` | 90 days after the residents last knew it | no | the appearance and the nickname |
 * | `embedded` | a year after a website last showed it | no | the appearance |
 *
 * Invariants:
 * 1. A name belongs to `key` exactly while a reason that reserves it lasts. Meanwhile, no other key
 *    changes the row, except by a transfer.
 * 2. A row holds only what a lasting reason keeps. Without any, there is no row.
 * 3. A new key inherits the village, and nothing else: no term, appearance or nickname.
 * 4. Being seen or shown reserves nothing, because it costs no quota.
 * 5. The nickname is no part of the appearance, so whoever is given only that gets no nickname.
 * 6. Repeating a change within a day (UTC) leaves the row as it is, and so needs no write.
 *
 * The functions that change a row expect one that `expire` has returned.
 */

import * as v from "valibot";
import { characters } from "../../app/base/characters.ts";
import { appearanceEntries } from "../../nara/identity/appearance-schema.ts";
import { dayMs } from "../../relay/base/limits.ts";
import { dayOf } from "./capacity.ts";
import { tables } from "./tables.ts";

/** A signer's term exceeds that of its events by this much, so that it is rarely renewed. */
export const signerMarginMs = 10 * dayMs;

export const termsMs = {
  used: 7 * dayMs,
  registered: tables.registrations.ttlMs,
  signedInFirst: tables.backup.ttlMs + signerMarginMs,
  signedAtHome: tables.villageBackups.ttlMs + signerMarginMs,
  housed: 90 * dayMs,
  met: 90 * dayMs,
  /** A day short of a year, which leaves the time to delete it. */
  embedded: 364 * dayMs,
};

export type Reason = keyof typeof termsMs;

const reasons = Object.keys(termsMs) as Reason[];
const reserving: readonly Reason[] = ["used", "registered", "signedInFirst", "signedAtHome"];

/** The data needed to draw a nara. */
export const appearanceSchema = v.object({
  ...appearanceEntries,
  flair: v.string(),
  trend: v.string(),
  trendEmoji: v.string(),
  character: v.optional(v.picklist(characters)),
});

export const nameRowSchema = v.object({
  /** The public key of the owner, or else of the nara that was last seen under the name. */
  key: v.optional(v.string()),
  /** The end of each reason's term, in Unix milliseconds. */
  untilMs: v.record(v.picklist(reasons), v.number()),
  /** When the TTL of a registered nara's data must next be renewed. */
  renewalDueMs: v.optional(v.number()),
  village: v.optional(v.number()),
  appearance: v.optional(appearanceSchema),
  nickname: v.optional(v.string()),
});

export type StoredAppearance = v.InferOutput<typeof appearanceSchema>;
export type NameRow = Readonly<v.InferOutput<typeof nameRowSchema>>;

/** Stands for a missing row. */
export const emptyRow: NameRow = { untilMs: {} };

export const lasts = (row: NameRow, ...any: readonly Reason[]): boolean =>
  any.some((reason) => row.untilMs[reason] !== undefined);

export const isEmpty = (row: NameRow): boolean => !lasts(row, ...reasons);

/** Returns the key that owns the name, or undefined if the name is free. */
export const ownerIn = (row: NameRow): string | undefined =>
  lasts(row, ...reserving) ? row.key : undefined;

/** Returns what remains of a row at a time. */
export function expire(stored: NameRow, nowMs: number): NameRow {
  const terms = Object.entries(stored.untilMs).filter(([, untilMs]) => untilMs > nowMs);
  const row = { untilMs: Object.fromEntries(terms) };
  const keptBy = <Value>(value: Value, ...any: readonly Reason[]) =>
    lasts(row, ...any) ? value : undefined;
  return {
    key: keptBy(stored.key, ...reserving, "met", "embedded"),
    untilMs: row.untilMs,
    renewalDueMs: keptBy(stored.renewalDueMs, "registered"),
    village: keptBy(stored.village, "housed", "registered", "signedAtHome"),
    appearance: keptBy(stored.appearance, "met", "embedded"),
    nickname: keptBy(stored.nickname, "met"),
  };
}

/** Starts a reason's term anew, unless it has started today. */
export function extend(row: NameRow, reason: Reason, nowMs: number): NameRow {
  const [currentMs = 0, untilMs] = [row.untilMs[reason], nowMs + termsMs[reason]];
  return dayOf(currentMs) >= dayOf(untilMs)
    ? row
    : { ...row, untilMs: { ...row.untilMs, [reason]: untilMs } };
}

/** Ends a reason's term early. */
export function end(row: NameRow, reason: Reason): NameRow {
  const { [reason]: _ended, ...untilMs } = row.untilMs;
  return { ...row, untilMs };
}

/** Returns the row with which a new key starts. */
export function handOver({ village, untilMs: { housed } }: NameRow, key: string): NameRow {
  return housed === undefined ? { key, untilMs: {} } : { key, village, untilMs: { housed } };
}

/** Applies a change on behalf of a key, unless another key owns the name. */
export function changeAs(row: NameRow, key: string, change: (own: NameRow) => NameRow): NameRow {
  if (row.key === key) return change(row);
  return ownerIn(row) === undefined ? change(handOver(row, key)) : row;
}

/** Records that a key has proven the name. That is a visit, so it also keeps the village. */
export const use = (row: NameRow, key: string, nowMs: number): NameRow =>
  changeAs(row, key, (own) =>
    extend(own.village === undefined ? own : extend(own, "housed", nowMs), "used", nowMs),
  );

export const register = (row: NameRow, key: string, renewalDueMs: number, nowMs: number): NameRow =>
  changeAs(row, key, (own) => ({ ...extend(own, "registered", nowMs), renewalDueMs }));

export const house = (row: NameRow, village: number, nowMs: number): NameRow => ({
  ...extend(row, "housed", nowMs),
  village,
});

/** How a key looked to the residents of its village, or on a website. */
export type Sighting = { readonly key: string; readonly appearance: StoredAppearance } & (
  | { readonly reason: "met"; readonly nickname: string | undefined }
  | { readonly reason: "embedded" }
);

export const see = (row: NameRow, sighting: Sighting, nowMs: number): NameRow =>
  changeAs(row, sighting.key, (own) => ({
    ...extend(own, sighting.reason, nowMs),
    appearance: sighting.appearance,
    nickname: sighting.reason === "met" ? sighting.nickname : own.nickname,
  }));
