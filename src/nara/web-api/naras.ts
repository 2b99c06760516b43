/**
 * The answers about all known naras: `/narae.json`, `/api.json`, `/status/…`, `/profile/…`
 * (docs/reference/protocol/ui-and-api.md §b).
 */
import { nsPerS } from "../base/nanoseconds.ts";
import { goFloat, goMap, goString } from "../codec/go-json.ts";
import { encodeGo } from "../codec/go-types.ts";
import { jsonText, notFound } from "../mesh/wire/answers.ts";
import { encodeLifeRecord } from "../neighbours/life-record.ts";
import { type NaraStatus, statusType } from "../neighbours/status.ts";
import type { TeasingFriend } from "../projections/teases.ts";
import { type ListedNara, listedNara, listedNaras, recordsOf } from "./listed-naras.ts";
import { nowS, type WebApiParts, type WebRoute } from "./parts.ts";
import { listOf, listOrNull, mapOf, sortedKeys, structOf } from "./printed.ts";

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
