/** Finds the naras that the web API shows, and what each of them knows about the others. */

import { oldestFirst } from "../events/time-order.ts";
import { onlineState } from "../life/reports.ts";
import { type LifeRecord, lifeRecordOf, noLife } from "../neighbours/life-record.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import type { Barrio } from "../view/view.ts";
import type { WebApiParts } from "./parts.ts";

/** A nara and what is known about it. */
export type ListedNara = Pick<Neighbour, "name" | "status" | "life">;

type Records = ReadonlyMap<string, LifeRecord>;

/** This nara is the last one. In read-only mode, it does not list itself. */
export const listedNaras = (parts: WebApiParts): readonly ListedNara[] => [
  ...parts.neighbours(),
  ...(parts.isReadOnly?.() === true ? [] : [ownRecord(parts)]),
];

export const listedNara = (name: string, parts: WebApiParts): ListedNara | undefined =>
  name === parts.me.name ? ownRecord(parts) : parts.neighbour(name);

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
    if (parts.ledger.trustOf(id)?.proof === "vouched" && !parts.ledger.isTrusted(id)) continue;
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
  const life = inBarrio({ ...noLife, ...parts.life() }, parts.barrio());
  const observations = new Map(
    parts.neighbours().map((neighbour) => [neighbour.name, recordOf(neighbour, parts)]),
  ).set(parts.me.name, life);
  return { name: parts.me.name, status: { ...parts.status(), observations }, life };
}

function recordOf(neighbour: Neighbour, parts: WebApiParts): LifeRecord {
  const life = lifeRecordOf(parts.lives.lifeOf(neighbour.name), neighbour.roundTrip);
  return inBarrio(life, parts.barrioOf(neighbour));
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
