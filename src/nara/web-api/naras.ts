/**
 * The answers about all known naras: `/narae.json`, `/api.json`, `/status/…`, `/profile/…`
 * (docs/reference/protocol/ui-and-api.md §b).
 */
import { nsPerS } from "../base/nanoseconds.ts";
import { goFloat, goMap, goString } from "../codec/go-format.ts";
import { encodeGo } from "../codec/go-types.ts";
import { oldestFirst } from "../events/sync-event.ts";
import { onlineState } from "../life/reports.ts";
import { jsonText, notFound } from "../mesh/wire/http.ts";
import {
  encodeLifeRecord,
  type LifeRecord,
  lifeRecordOf,
  noLife,
} from "../neighbours/life-record.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import { type NaraStatus, statusType } from "../neighbours/status.ts";
import type { TeasingFriend } from "../projections/projections.ts";
import type { Barrio } from "../view/view.ts";
import {
  listOf,
  listOrNull,
  mapOf,
  nowS,
  sortedKeys,
  structOf,
  type WebApiParts,
  type WebRoute,
} from "./route.ts";

/** Number of teases in a profile (§b). */
const shownTeases = 50;

export function naraRoutes(parts: WebApiParts): readonly WebRoute[] {
  const server = goString(parts.me.name);
  return [
    {
      path: "/narae.json",
      answer() {
        const scores = parts.projections.clout.scores(nowS(parts));
        const naras = listedNaras(parts).map((nara) => cardOf(nara, scores.get(nara.name) ?? 0));
        return jsonText(mapOf({ naras: listOf(naras), server }));
      },
    },
    {
      path: "/api.json",
      answer: () =>
        jsonText(mapOf({ naras: listOf(listedNaras(parts).map(fullStatusOf)), server })),
    },
    {
      path: "/status/",
      answer({ rest }) {
        const name = nameIn(rest);
        const neighbour = name === undefined ? undefined : parts.neighbour(name);
        return neighbour === undefined
          ? notFound()
          : jsonText(encodeGo(statusType, neighbour.status));
      },
    },
    {
      path: "/profile/",
      answer({ rest }) {
        const name = nameIn(rest);
        const nara = name === undefined ? undefined : listedNara(name, parts);
        return nara === undefined ? notFound() : jsonText(profileOf(nara, parts));
      },
    },
  ];
}

/** `alice.json` → `alice`. */
function nameIn(rest: string): string | undefined {
  const name = rest.endsWith(".json") ? rest.slice(0, -".json".length) : "";
  return name === "" ? undefined : name;
}

const cardOf = ({ name, status, life }: ListedNara, clout: number): string =>
  mapOf({
    Name: goString(name),
    ID: goString(status.id),
    PublicUrl: goString(status.publicUrl),
    Flair: goString(status.flair),
    LicensePlate: goString(status.licensePlate),
    Buzz: String(status.buzz),
    Chattiness: String(status.chattiness),
    LastSeen: String(life.lastSeenS),
    LastRestart: String(life.lastRestartS),
    Online: goString(life.online),
    StartTime: String(life.startTimeS),
    Restarts: String(life.restarts),
    Uptime: String(status.hostStats.uptimeS),
    Trend: goString(status.trend),
    TrendEmoji: goString(status.trendEmoji),
    Aura: goString(status.aura.primary),
    AuraSecondary: goString(status.aura.secondary),
    Sociability: String(status.personality.sociability),
    Chill: String(status.personality.chill),
    Agreeableness: String(status.personality.agreeableness),
    MemoryMode: goString(status.memoryMode),
    MemoryBudgetMB: String(status.memoryBudgetMb),
    MemoryMaxEvents: String(status.memoryMaxEvents),
    HostStats: hostStatsOf(status),
    event_store_total: String(status.eventStoreTotal),
    event_store_by_service: countsOf(status.eventStoreByKind),
    event_store_critical: String(status.eventStoreCritical),
    Clout: goFloat(clout),
  });

function fullStatusOf({ name, status, life }: ListedNara): string {
  const statusFields: unknown = JSON.parse(encodeGo(statusType, status));
  return sortedKeys({
    ...(typeof statusFields === "object" ? statusFields : {}),
    Name: name,
    Online: life.online,
    LastSeen: life.lastSeenS,
    LastRestart: life.lastRestartS,
    StartTime: life.startTimeS,
    Restarts: life.restarts,
  });
}

function profileOf(nara: ListedNara, parts: WebApiParts): string {
  const { name, status, life } = nara;
  const { ledger, projections } = parts;
  const { from, to } = projections.teases.friendsOf(name);
  return mapOf({
    id: goString(status.id),
    name: goString(name),
    flair: goString(status.flair),
    license_plate: goString(status.licensePlate),
    aura: structOf({
      primary: goString(status.aura.primary),
      secondary: goString(status.aura.secondary),
    }),
    personality: structOf({
      Agreeableness: String(status.personality.agreeableness),
      Sociability: String(status.personality.sociability),
      Chill: String(status.personality.chill),
    }),
    chattiness: String(status.chattiness),
    buzz: String(status.buzz),
    memory_mode: goString(status.memoryMode),
    memory_budget_mb: String(status.memoryBudgetMb),
    memory_max_events: String(status.memoryMaxEvents),
    mesh_enabled: String(status.meshEnabled),
    mesh_ip: goString(status.meshIp),
    transport_mode: goString(status.transportMode),
    trend: goString(status.trend),
    trend_emoji: goString(status.trendEmoji),
    host_stats: hostStatsOf(status),
    online: goString(life.online),
    last_seen: String(life.lastSeenS),
    last_restart: String(life.lastRestartS),
    start_time: String(life.startTimeS),
    restarts: String(life.restarts),
    observations: goMap(recordsOf(nara, parts), encodeLifeRecord),
    event_store_by_service: countsOf(ledger.countsByKind()),
    event_store_total: String(ledger.count()),
    event_store_critical: String(ledger.criticalCount()),
    recent_teases: listOrNull(teasesOf(name, parts)),
    best_friends: mapOf({ from: friendShown(from), to: friendShown(to) }),
  });
}

function teasesOf(name: string, { ledger }: WebApiParts): readonly string[] {
  return ledger
    .about(name)
    .flatMap(({ kind, payload, tsNs }) =>
      kind === "social" && payload.type === "tease" ? [{ ...payload, tsNs }] : [],
    )
    .slice(-shownTeases)
    .reverse()
    .map(({ actor, target, reason, tsNs }) =>
      mapOf({
        actor: goString(actor),
        target: goString(target),
        reason: goString(reason),
        timestamp: String(tsNs / nsPerS),
      }),
    );
}

const friendShown = (friend: TeasingFriend | undefined): string =>
  mapOf({ name: goString(friend?.name ?? ""), count: String(friend?.count ?? 0) });

const countsOf = (counts: ReadonlyMap<string, number> | null): string =>
  counts === null ? "null" : goMap(counts, String);

const hostStatsOf = ({ hostStats }: NaraStatus): string =>
  structOf({
    Uptime: String(hostStats.uptimeS),
    LoadAvg: goFloat(hostStats.loadAvg),
    MemAllocMB: String(hostStats.memAllocMb),
    MemSysMB: String(hostStats.memSysMb),
    MemHeapMB: String(hostStats.memHeapMb),
    MemStackMB: String(hostStats.memStackMb),
    NumGoroutines: String(hostStats.numGoroutines),
    NumGC: String(hostStats.numGc),
    ProcCPUPercent: goFloat(hostStats.procCpuPercent),
  });

/** A nara and what is known about it. */
export type ListedNara = Pick<Neighbour, "name" | "status" | "life">;

type Records = ReadonlyMap<string, LifeRecord>;

/** This nara is the last one. In read-only mode, it does not list itself. */
export const listedNaras = (parts: WebApiParts): readonly ListedNara[] => [
  ...parts.neighbours(),
  ...(parts.isReadOnly?.() === true ? [] : [ownRecord(parts)]),
];

const listedNara = (name: string, parts: WebApiParts): ListedNara | undefined =>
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
