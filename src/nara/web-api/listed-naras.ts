/** Finds the naras that the web API shows, and what each of them knows about the others. */
import { secondsOf } from "../base/nanoseconds.ts";
import type { SyncEventOf } from "../events/sync-event.ts";
import { oldestFirst } from "../events/time-order.ts";
import { type LifeRecord, noLife, onlineState } from "../neighbours/life-record.ts";
import type { Neighbour } from "../neighbours/neighbourhood.ts";
import { type NaraStatus, zeroStatus } from "../neighbours/status.ts";
import type { Barrio } from "../view/view.ts";
import { nowS, type WebApiParts } from "./parts.ts";

/** A nara and what is known about it. */
export type ListedNara = Pick<Neighbour, "name" | "status" | "life">;

type Records = ReadonlyMap<string, LifeRecord>;

/** This nara is the last one. In read-only mode, it does not list itself. */
export const listedNaras = (parts: WebApiParts): readonly ListedNara[] => [
  ...listedNeighbours(parts),
  ...rememberedNaras(parts),
  ...(parts.isReadOnly?.() === true ? [] : [ownRecord(parts)]),
];

export const listedNara = (name: string, parts: WebApiParts): ListedNara | undefined =>
  name === parts.me.name
    ? ownRecord(parts)
    : (listedNeighbours(parts).find((nara) => nara.name === name) ??
      rememberedNaras(parts).find((nara) => nara.name === name));

/** A neighbour that others have only recommended has no state. The ledger may know that it has left. */
const listedNeighbours = (parts: WebApiParts): readonly Neighbour[] =>
  parts.neighbours().map((neighbour) => {
    const { name, life } = neighbour;
    if (life.online !== "") return neighbour;
    const hasLeft = parts.projections.online.latestPresenceOf(name)?.state === "OFFLINE";
    return hasLeft ? { ...neighbour, life: { ...life, online: "OFFLINE" } } : neighbour;
  });

/**
 * What a nara knows about others. Neighbours do not send their records, so theirs contain what they
 * have reported in events.
 */
export function recordsOf({ name, status }: ListedNara, parts: WebApiParts): Records {
  if (name === parts.me.name) return status.observations ?? new Map();
  const records = new Map<string, LifeRecord>();
  for (const { id, kind, payload } of oldestFirst(parts.ledger.about(name))) {
    if (kind !== "observation" || payload.observer !== name) continue;
    // Anybody can write this name into an unsigned report.
    if (parts.ledger.trustOf(id)?.tier === "vouched" && !parts.ledger.isTrusted(id)) continue;
    const { subject, online_state, start_time, restart_num, last_restart } = payload;
    const before = records.get(subject) ?? recordWithBarrio(subject, parts);
    records.set(subject, {
      ...before,
      online: onlineState(online_state) || "ONLINE",
      startTimeS: Number(start_time) || before.startTimeS,
      restarts: Number(restart_num) || before.restarts,
      lastRestartS: Number(last_restart) || before.lastRestartS,
    });
  }
  return records;
}

function ownRecord(parts: WebApiParts): ListedNara {
  const life = inBarrio(parts.life(), parts.barrio());
  const observations = new Map(
    listedNeighbours(parts).map((neighbour) => [
      neighbour.name,
      inBarrio(neighbour.life, parts.barrioOf(neighbour)),
    ]),
  ).set(parts.me.name, life);
  return { name: parts.me.name, status: { ...parts.status(), observations }, life };
}

/**
 * Naras that are not neighbours, but have a hey_there in the ledger, for example after the import of
 * a backup.
 */
function rememberedNaras(parts: WebApiParts): readonly ListedNara[] {
  const { me, keyring, ledger } = parts;
  const latest = new Map<string, SyncEventOf<"hey-there">>();
  for (const event of ledger.ofKind("hey-there")) {
    const { From: name } = event.payload;
    // The number of known keys is limited, and that of events with invented names is not.
    const isKnown = keyring.keyOf(name) !== undefined;
    if (isKnown && name !== me.name && parts.neighbour(name) === undefined) latest.set(name, event);
  }
  return [...latest.values()].map(({ payload }) => {
    const { From: name, PublicKey: publicKey, MeshIP: meshIp } = payload;
    const status: NaraStatus = { ...zeroStatus, id: keyring.idOf(name), publicKey, meshIp };
    return { name, status, life: lifeInLedger(name, parts) };
  });
}

function lifeInLedger(name: string, parts: WebApiParts): LifeRecord {
  const { online, opinions } = parts.projections;
  const { startTimeS, restarts, lastRestartS } = opinions.opinionOf(name, nowS(parts));
  return {
    ...noLife,
    startTimeS,
    restarts,
    lastRestartS,
    online: online.statusOf(name, parts.clock.nowNs()),
    lastSeenS: secondsOf(online.latestPresenceOf(name)?.tsNs ?? 0n),
  };
}

function recordWithBarrio(name: string, parts: WebApiParts): LifeRecord {
  if (name === parts.me.name) return inBarrio(noLife, parts.barrio());
  const neighbour = parts.neighbour(name);
  return neighbour === undefined ? noLife : inBarrio(noLife, parts.barrioOf(neighbour));
}

const inBarrio = (life: LifeRecord, barrio: Barrio): LifeRecord => ({
  ...life,
  clusterName: barrio.name,
  clusterEmoji: barrio.emoji,
});
