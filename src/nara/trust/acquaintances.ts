/**
 * A transferable summary of the naras that a nara knows: the key, id, trust and life (online state,
 * restarts and uptime) of each.
 *
 * Residents serve this list to the browser naras on their server, and store the list in their
 * backups. Equal peers serve it to each other. It is an extension that the reference does not have.
 */

import { parseOnlineState } from "../base/appearance.ts";
import { isTrustedTier } from "../base/tiers.ts";
import { canonicalBase64 } from "../codec/base64.ts";
import { bool, convertedType, omitEmpty, safeInt, struct, text } from "../codec/go-types.ts";
import type { SharedLife } from "../life/evidence.ts";
import type { Lives } from "../life/lives.ts";
import type { Directory } from "./directory.ts";
import type { IdOwner, Keyring } from "./keyring.ts";
import type { Trust } from "./trust.ts";

export interface Acquaintance extends IdOwner {
  readonly id: string | undefined;
  readonly isTrusted: boolean;
  /** See projections/clout-limits.ts. */
  readonly isBelievedInFull?: boolean;
  readonly life: SharedLife;
}

export interface AcquaintanceSource {
  readonly keyring: Keyring;
  readonly lives: Lives;
  readonly trust: Trust;
}

/**
 * Lists the known naras, including this nara, the most trusted first. A nara is listed only if it
 * has signed a message that includes its name.
 *
 * @param names limits the list to these naras
 */
export const listAcquaintances = (
  { keyring, lives, trust }: AcquaintanceSource,
  names = lives.names(),
): Acquaintance[] =>
  names
    .filter(keyring.isProven)
    .sort(trust.mostTrustedFirst)
    .map((name) => ({
      name,
      publicKey: keyring.keyOf(name) ?? "",
      id: keyring.idOf(name),
      isTrusted: isTrustedTier(trust.tierOf(name)),
      isBelievedInFull: trust.isBelievedInFull(name),
      life: withImplementation(lives.summaryOf(name), lives.implementationOf(name)),
    }));

const withImplementation = (life: SharedLife, implementation: string | undefined): SharedLife =>
  implementation === "ours" || implementation === "go" ? { ...life, implementation } : life;

/** Reports an entry as the server's word. Returns whether its key now holds the name. */
export const pinAcquaintance = (directory: Pick<Directory, "pin">, entry: Acquaintance): boolean =>
  directory.pin(entry.name, entry.id, entry.publicKey, "server") === undefined;

/** The JSON codec of an entry. Times are Unix milliseconds. */
export const acquaintanceType = convertedType(
  struct({
    name: text,
    public_key: text,
    id: omitEmpty(text),
    trusted: omitEmpty(bool),
    believed: omitEmpty(bool),
    online: omitEmpty(text),
    start_ms: omitEmpty(safeInt),
    restarts: omitEmpty(safeInt),
    last_restart_ms: omitEmpty(safeInt),
    uptime_ms: omitEmpty(safeInt),
    claimed_ms: omitEmpty(safeInt),
    last_seen_ms: omitEmpty(safeInt),
    runs: omitEmpty(text),
  }),
  (wire): Acquaintance => ({
    name: wire.name,
    publicKey: canonicalBase64(wire.public_key),
    id: wire.id || undefined,
    isTrusted: wire.trusted,
    isBelievedInFull: wire.believed,
    life: withImplementation(
      {
        online: parseOnlineState(wire.online),
        startMs: wire.start_ms,
        restarts: wire.restarts,
        lastRestartMs: wire.last_restart_ms,
        uptimeMs: wire.uptime_ms,
        claimedMs: wire.claimed_ms,
        lastSeenMs: wire.last_seen_ms,
      },
      wire.runs,
    ),
  }),
  ({ name, publicKey, id, isTrusted, isBelievedInFull = false, life }) => ({
    name,
    public_key: publicKey,
    id: id ?? "",
    trusted: isTrusted,
    believed: isBelievedInFull,
    online: life.online ?? "",
    start_ms: life.startMs,
    restarts: life.restarts,
    last_restart_ms: life.lastRestartMs,
    uptime_ms: life.uptimeMs,
    claimed_ms: life.claimedMs,
    last_seen_ms: life.lastSeenMs,
    runs: life.implementation ?? "",
  }),
);

/**
 * Combines the entries from several peers. For each name, returns the median entry, ordered by
 * restarts and then by uptime. With an even number of entries, the upper median is used.
 */
export function medianEntries(entries: readonly Acquaintance[]): readonly Acquaintance[] {
  const byName = new Map<string, Acquaintance[]>();
  for (const entry of entries) byName.set(entry.name, [...(byName.get(entry.name) ?? []), entry]);
  return [...byName.values()].flatMap(
    (entriesOfName) =>
      entriesOfName.sort(
        ({ life: a }, { life: b }) => a.restarts - b.restarts || a.uptimeMs - b.uptimeMs,
      )[entriesOfName.length >> 1] ?? [],
  );
}
