/**
 * What one nara knows about all others, in the form in which it can hand this over: guides to their pages, and
 * residents to their backup. It is not part of the reference's protocol.
 */
import { isTrustedTier } from "../base/tiers.ts";
import { bool, convertedType, omitEmpty, safeInt, struct, text } from "../codec/go-types.ts";
import type { LifeSummary } from "../life/fold.ts";
import { foldInput, type Lives } from "../life/lives.ts";
import { onlineState } from "../life/reports.ts";
import type { IdOwner, Keyring } from "./keyring.ts";
import type { Trust } from "./trust.ts";

export interface Acquaintance extends IdOwner {
  /** "" if none is pinned. */
  readonly id: string;
  readonly isTrusted: boolean;
  readonly life: LifeSummary;
}

export interface AcquaintanceSource {
  readonly keyring: Keyring;
  readonly lives: Lives;
  readonly trust: Trust;
}

/** This nara is among them, and names that only newspapers have shown are not. The most trusted come first. */
export const listAcquaintances = ({ keyring, lives, trust }: AcquaintanceSource): Acquaintance[] =>
  lives
    .names()
    .filter(keyring.isProven)
    .sort(trust.mostTrustedFirst)
    .map((name) => ({
      name,
      publicKey: keyring.keyOf(name) ?? "",
      id: keyring.idOf(name),
      isTrusted: isTrustedTier(trust.tierOf(name)),
      life: foldInput(lives.inputOf(name)).summary,
    }));

/** Pins key and id. @returns false if the entry is about another nara with the name of this one */
export function pinAcquaintance(keyring: Keyring, { name, publicKey, id }: Acquaintance): boolean {
  keyring.pinFromServer({ name, publicKey });
  if (keyring.keyOf(name) !== publicKey) return false;
  if (keyring.idOf(name) === "") keyring.pin(name, id, publicKey);
  return true;
}

/** Times are Unix milliseconds. */
export const acquaintanceType = convertedType(
  struct({
    name: text,
    public_key: text,
    id: omitEmpty(text),
    trusted: omitEmpty(bool),
    online: omitEmpty(text),
    start_ms: omitEmpty(safeInt),
    restarts: omitEmpty(safeInt),
    last_restart_ms: omitEmpty(safeInt),
    uptime_ms: omitEmpty(safeInt),
    last_seen_ms: omitEmpty(safeInt),
  }),
  (wire): Acquaintance => ({
    name: wire.name,
    publicKey: wire.public_key,
    id: wire.id,
    isTrusted: wire.trusted,
    life: {
      online: onlineState(wire.online),
      startMs: wire.start_ms,
      restarts: wire.restarts,
      lastRestartMs: wire.last_restart_ms,
      uptimeMs: wire.uptime_ms,
      lastSeenMs: wire.last_seen_ms,
    },
  }),
  ({ name, publicKey, id, isTrusted, life }) => ({
    name,
    public_key: publicKey,
    id,
    trusted: isTrusted,
    online: life.online,
    start_ms: life.startMs,
    restarts: life.restarts,
    last_restart_ms: life.lastRestartMs,
    uptime_ms: life.uptimeMs,
    last_seen_ms: life.lastSeenMs,
  }),
);

/** For each name, the entry in the middle by restarts and uptime. Of two, it is the one that knows more. */
export function medianEntries(entries: readonly Acquaintance[]): readonly Acquaintance[] {
  const byName = new Map<string, Acquaintance[]>();
  for (const entry of entries) byName.set(entry.name, [...(byName.get(entry.name) ?? []), entry]);
  return [...byName.values()].flatMap(
    (same) =>
      same.sort(
        ({ life: one }, { life: other }) =>
          one.restarts - other.restarts || one.uptimeMs - other.uptimeMs,
      )[same.length >> 1] ?? [],
  );
}
