/**
 * The web API routes that describe the known naras: `/narae.json`, `/api.json`, `/status/…` and
 * `/profile/…` (docs/reference/protocol/ui-and-api.md §b).
 */

import type { Barrio } from "../base/appearance.ts";
import { parseOnlineState } from "../base/appearance.ts";
import { nsPerS } from "../base/nanoseconds.ts";
import { goMap } from "../codec/go-format.ts";
import { encodeGo } from "../codec/go-types.ts";
import { oldestFirst } from "../events/sync-event.ts";
import { notFound, rawJsonResponse } from "../mesh/wire/http.ts";
import {
  encodeLifeRecord,
  type LifeRecord,
  lifeRecordOf,
  noLife,
} from "../neighbours/life-record.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import { type NaraStatus, statusType } from "../neighbours/status.ts";
import type { TeasePartner } from "../projections/projections.ts";
import {
  type Json,
  jsonResponse,
  jsonRoute,
  listOrNull,
  nowS,
  RawJson,
  structOf,
  type WebApiDeps,
  type WebRoute,
} from "./route.ts";

/** The number of recent teases in a profile (§b). */
const shownTeases = 50;

export function naraRoutes(deps: WebApiDeps): readonly WebRoute[] {
  const server = deps.me.name;
  return [
    jsonRoute("/narae.json", () => {
      const scores = deps.projections.clout.scores(nowS(deps));
      const naras = listedNaras(deps).map((nara) => cardOf(nara, scores.get(nara.name) ?? 0));
      return { naras, server };
    }),
    jsonRoute("/api.json", () => ({ naras: listedNaras(deps).map(fullStatusOf), server })),
    {
      path: "/status/",
      handle({ rest }) {
        const name = nameIn(rest);
        const neighbour = name === undefined ? undefined : deps.neighbour(name);
        return neighbour === undefined
          ? notFound()
          : rawJsonResponse(encodeGo(statusType, neighbour.status));
      },
    },
    {
      path: "/profile/",
      handle({ rest }) {
        const name = nameIn(rest);
        const nara = name === undefined ? undefined : listedNara(name, deps);
        return nara === undefined ? notFound() : jsonResponse(profileOf(nara, deps));
      },
    },
  ];
}

/** Extracts the name from a path segment such as `alice.json`. */
function nameIn(rest: string): string | undefined {
  const name = rest.endsWith(".json") ? rest.slice(0, -".json".length) : "";
  return name === "" ? undefined : name;
}

const cardOf = ({ name, status, life }: ListedNara, clout: number): Json => ({
  Name: name,
  ID: status.id,
  PublicUrl: status.publicUrl,
  Flair: status.flair,
  LicensePlate: status.licensePlate,
  Buzz: status.buzz,
  Chattiness: status.chattiness,
  LastSeen: life.lastSeenS,
  LastRestart: life.lastRestartS,
  Online: life.online ?? "",
  StartTime: life.startTimeS,
  Restarts: life.restarts,
  Uptime: status.hostStats.uptimeS,
  Trend: status.trend,
  TrendEmoji: status.trendEmoji,
  Aura: status.aura.primary,
  AuraSecondary: status.aura.secondary,
  Sociability: status.personality.sociability,
  Chill: status.personality.chill,
  Agreeableness: status.personality.agreeableness,
  MemoryMode: status.memoryMode,
  MemoryBudgetMB: status.memoryBudgetMb,
  MemoryMaxEvents: status.memoryMaxEvents,
  HostStats: hostStatsOf(status),
  event_store_total: status.eventStoreTotal,
  event_store_by_service: status.eventStoreByKind,
  event_store_critical: status.eventStoreCritical,
  Clout: clout,
});

const fullStatusOf = ({ name, status, life }: ListedNara): Json => ({
  ...JSON.parse(encodeGo(statusType, status)),
  Name: name,
  Online: life.online ?? "",
  LastSeen: life.lastSeenS,
  LastRestart: life.lastRestartS,
  StartTime: life.startTimeS,
  Restarts: life.restarts,
});

function profileOf(nara: ListedNara, deps: WebApiDeps): Json {
  const { name, status, life } = nara;
  const { ledger, projections } = deps;
  const { from, to } = projections.teases.topPartnersOf(name);
  return {
    id: status.id,
    name,
    flair: status.flair,
    license_plate: status.licensePlate,
    aura: structOf({
      primary: status.aura.primary,
      secondary: status.aura.secondary,
    }),
    personality: structOf({
      Agreeableness: status.personality.agreeableness,
      Sociability: status.personality.sociability,
      Chill: status.personality.chill,
    }),
    chattiness: status.chattiness,
    buzz: status.buzz,
    memory_mode: status.memoryMode,
    memory_budget_mb: status.memoryBudgetMb,
    memory_max_events: status.memoryMaxEvents,
    mesh_enabled: status.meshEnabled,
    mesh_ip: status.meshIp,
    transport_mode: status.transportMode,
    trend: status.trend,
    trend_emoji: status.trendEmoji,
    host_stats: hostStatsOf(status),
    online: life.online ?? "",
    last_seen: life.lastSeenS,
    last_restart: life.lastRestartS,
    start_time: life.startTimeS,
    restarts: life.restarts,
    observations: new RawJson(goMap(recordsOf(nara, deps), encodeLifeRecord)),
    event_store_by_service: ledger.countsByKind(),
    event_store_total: ledger.count(),
    event_store_critical: ledger.criticalCount(),
    recent_teases: listOrNull(teasesOf(name, deps)),
    best_friends: { from: teasePartnerJson(from), to: teasePartnerJson(to) },
  };
}

function teasesOf(name: string, { ledger }: WebApiDeps): readonly Json[] {
  return ledger
    .about(name)
    .flatMap(({ kind, payload, tsNs }) =>
      kind === "social" && payload.type === "tease" ? [{ ...payload, tsNs }] : [],
    )
    .slice(-shownTeases)
    .reverse()
    .map(({ actor, target, reason, tsNs }) => ({
      actor,
      target,
      reason,
      timestamp: tsNs / nsPerS,
    }));
}

const teasePartnerJson = (partner: TeasePartner | undefined): Json => ({
  name: partner?.name ?? "",
  count: partner?.count ?? 0,
});

const hostStatsOf = ({ hostStats }: NaraStatus): Json =>
  structOf({
    Uptime: hostStats.uptimeS,
    LoadAvg: hostStats.loadAvg,
    MemAllocMB: hostStats.memAllocMb,
    MemSysMB: hostStats.memSysMb,
    MemHeapMB: hostStats.memHeapMb,
    MemStackMB: hostStats.memStackMb,
    NumGoroutines: hostStats.numGoroutines,
    NumGC: hostStats.numGc,
    ProcCPUPercent: hostStats.procCpuPercent,
  });

/** A nara with its published status and its life (online state, start time and restarts). */
export type ListedNara = Pick<Neighbour, "name" | "status" | "life">;

type Records = ReadonlyMap<string, LifeRecord>;

/** Returns all neighbours, followed by this nara unless it is in read-only mode. */
export const listedNaras = (deps: WebApiDeps): readonly ListedNara[] => [
  ...deps.neighbours(),
  ...(deps.isReadOnly() ? [] : [ownRecord(deps)]),
];

const listedNara = (name: string, deps: WebApiDeps): ListedNara | undefined =>
  name === deps.me.name ? ownRecord(deps) : deps.neighbour(name);

/**
 * Returns what a nara has recorded about other naras. Neighbours do not publish these records in
 * their newspapers, so a neighbour's records are reconstructed from its observation events.
 */
function recordsOf({ name, status }: ListedNara, deps: WebApiDeps): Records {
  if (name === deps.me.name) return status.observations ?? new Map();
  const records = new Map<string, LifeRecord>();
  for (const { id, kind, payload } of oldestFirst(deps.ledger.about(name))) {
    if (kind !== "observation" || payload.observer !== name) continue;
    // Skip unsigned observations from untrusted sources, because anyone can forge the observer's
    // name.
    if (deps.ledger.trustOf(id)?.proof === "vouched" && !deps.ledger.isTrusted(id)) continue;
    const { subject, online_state, start_time, restart_num, last_restart } = payload;
    const before = records.get(subject) ?? recordWithBarrio(subject, deps);
    records.set(subject, {
      ...before,
      online: parseOnlineState(online_state) ?? "ONLINE",
      startTimeS: Number(start_time) || before.startTimeS,
      restarts: Number(restart_num) || before.restarts,
      lastRestartS: Number(last_restart) || before.lastRestartS,
    });
  }
  return records;
}

function ownRecord(deps: WebApiDeps): ListedNara {
  const life = inBarrio({ ...noLife, ...deps.life() }, deps.barrio());
  const observations = new Map(
    deps.neighbours().map((neighbour) => [neighbour.name, recordOf(neighbour, deps)]),
  ).set(deps.me.name, life);
  return { name: deps.me.name, status: { ...deps.status(), observations }, life };
}

function recordOf(neighbour: Neighbour, deps: WebApiDeps): LifeRecord {
  const life = lifeRecordOf(deps.lives.lifeOf(neighbour.name), neighbour.roundTrip);
  return inBarrio(life, deps.barrioOf(neighbour));
}

function recordWithBarrio(name: string, deps: WebApiDeps): LifeRecord {
  if (name === deps.me.name) return inBarrio(noLife, deps.barrio());
  const neighbour = deps.neighbour(name);
  return neighbour === undefined ? noLife : inBarrio(noLife, deps.barrioOf(neighbour));
}

const inBarrio = (life: LifeRecord, barrio: Barrio): LifeRecord => ({
  ...life,
  clusterName: barrio.name,
  clusterEmoji: barrio.emoji,
});
