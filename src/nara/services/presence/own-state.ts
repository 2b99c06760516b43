/** The state of this nara, and the Status that it sends in howdys and newspapers. */
import { BoundedMap } from "../../base/bounded-map.ts";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import type { Clock } from "../../base/ports.ts";
import { auraOf } from "../../identity/aura.ts";
import {
  barrioOf,
  type Cell,
  type Coordinate,
  cellOf,
  type LocatedNara,
  monthAt,
} from "../../identity/barrio.ts";
import { flairOf } from "../../identity/flair.ts";
import type { HostFigures } from "../../identity/host.ts";
import type { Aura, Barrio } from "../../identity/looks.ts";
import { isQuiet } from "../../identity/manners.ts";
import { type Life, maxLives } from "../../life/lives.ts";
import {
  buzzOf,
  buzzPeriodS,
  chattiness,
  coolBuzz,
  publishedBuzz,
  raiseBuzz,
  startingBuzz,
} from "../../neighbours/buzz.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import {
  type NaraStatus,
  noTrend,
  type StashFigures,
  type Trend,
  zeroStatus,
} from "../../neighbours/status.ts";
import type { RoundTrips } from "../../projections/projections.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Neighbourhood } from "./neighbourhood.ts";

/** The protocol version of this nara (docs/reference/protocol/identity.md §8). */
const wireVersion = "0.2.0";
/** Without a known load, the machine counts as idle, and the Status contains no load. */
const unknownLoad = 0;
/** Chattiness during quiet hours. Newspapers are published as rarely as possible. */
const quietChattiness = 0;

/** What other services contribute to the Status. */
export interface StatusSources {
  /** The coordinates on the map of round trips; undefined if there are none. */
  place(): Coordinate | undefined;
  /** How much this nara keeps for others, and how many others keep its note. */
  stash(): StashFigures;
  /** The trend that this nara follows. */
  trend(): Trend;
}

export type OwnState = ReturnType<typeof createOwnState>;

export function createOwnState(nara: ServiceContext, neighbourhood: Neighbourhood) {
  const { identity, settings, clock, ledger, lives, mesh } = nara;
  const { host, earlierLife } = settings;
  const sources: StatusSources = {
    place: () => undefined,
    stash: () => ({ stored: 0, bytes: 0, confidants: 0 }),
    trend: () => noTrend,
  };
  const startedMs = clock.monotonicMs();
  const nowS = (): number => secondsOf(clock.nowNs());
  const startedS = nowS();
  const runStartS = earlierLife?.lastRestartS ?? startedS;
  let announcedAtS = 0;
  let buzzCount = startingBuzz;
  let published = 0;
  let reducedAtMs = startedMs;
  let lastFlair = "";

  if (earlierLife !== undefined) {
    const { startTimeS, restarts, totalUptimeS } = earlierLife;
    lives.restore(identity.name, {
      online: "ONLINE",
      startMs: startTimeS * 1000,
      restarts,
      lastRestartMs: restarts > 0 ? runStartS * 1000 : 0,
      uptimeMs: totalUptimeS * 1000,
      lastSeenMs: msOf(clock.nowNs()) - 1,
    });
  }

  const life = (): Life => ({ ...lives.lifeOf(identity.name), lastRestartS: runStartS });
  const uptimeS = (): number => Math.floor((clock.monotonicMs() - startedMs) / 1000);
  const booting = (): boolean => isBooting({ lastSeenS: announcedAtS, lastRestartS: startedS });
  const isQuietNow = (): boolean => isQuiet(settings.manners, host.minuteOfDay());
  const currentChattiness = (): number =>
    isQuietNow()
      ? quietChattiness
      : chattiness({
          buzz: published,
          load: host.load() ?? unknownLoad,
          booting: booting(),
        });

  const barrios = createBarrioCache(clock, nara.projections.roundTrips);
  const ownBarrio = (): Barrio =>
    barrios.current()({ name: identity.name, coordinate: sources.place() });
  const aura = (): Aura =>
    auraOf({
      soulText: identity.soulText,
      name: identity.name,
      personality: identity.personality,
      uptimeS: Math.max(0, announcedAtS - runStartS),
    });
  /**
   * The life of this nara for its flair. While the age of a neighbour is unknown, nobody can
   * say which of them is the oldest.
   */
  const comparedSelf = (peers: readonly Neighbour[]): Life => {
    const self = { ...life(), lastSeenS: announcedAtS };
    const canCompare = peers.every(({ life }) => life.online !== "ONLINE" || life.startTimeS > 0);
    return canCompare ? self : { ...self, startTimeS: 0 };
  };
  const flair = (): string => {
    const barrioFor = barrios.current();
    const neighbours = neighbourhood.all();
    // A nara whose neighbours have all left would be both the oldest and the youngest.
    const peers = neighbours.some(isOnline) ? neighbours : [];
    return flairOf({
      name: identity.name,
      bondValid: identity.bondValid,
      gemstone: identity.gemstone,
      personalFlair: identity.personalFlair,
      host: host.badges,
      trend: sources.trend().name,
      trendEmoji: sources.trend().emoji,
      self: comparedSelf(peers),
      peers,
      isInMyBarrio(name) {
        const neighbour = neighbourhood.get(name);
        return (
          neighbour !== undefined && barrioFor(locatedNara(neighbour)).name === ownBarrio().name
        );
      },
      chattiness: currentChattiness(),
      loadAvg: host.load(),
      quiet: isQuietNow(),
    });
  };

  const addBuzz = (by: number): void => {
    buzzCount = raiseBuzz(buzzCount, by);
  };

  neighbourhood.onChange(({ before, after }) => {
    const [was, is] = [before?.life.online ?? "", after.life.online];
    const isNewRun = was === "" || after.life.restarts !== before?.life.restarts;
    if (was === "ONLINE" && is === "MISSING") addBuzz(buzzOf.missing);
    if (was !== "ONLINE" && is === "ONLINE" && isNewRun) addBuzz(buzzOf.arrival);
  });

  return {
    /** Its life, in which `lastRestartS` is the start of the present run, as in the reference. */
    life,
    /** This nara has sent a hey_there or a newspaper. */
    noteAnnouncement(): void {
      announcedAtS = nowS();
    },
    /** During the first two minutes, a nara collects information and does not judge others. */
    booting,
    /** Whole seconds since the start of this nara. */
    uptimeS,
    chattiness: currentChattiness,
    /** Whether these are quiet hours. */
    isQuiet: isQuietNow,
    /** The buzz in the Status. */
    buzz: (): number => published,
    addBuzz,
    /** Reduces the buzz by the time that has passed since the last call. */
    reduceBuzz(): void {
      const periods = Math.floor((clock.monotonicMs() - reducedAtMs) / (buzzPeriodS * 1000));
      if (periods === 0) return;
      reducedAtMs += periods * buzzPeriodS * 1000;
      buzzCount = coolBuzz(buzzCount, periods);
      const newFlair = flair();
      if (newFlair !== lastFlair && lastFlair !== "") addBuzz(buzzOf.newFlair);
      lastFlair = newFlair;
      const peers = neighbourhood.all().map(({ status, life }) => ({
        buzz: status.buzz,
        online: life.online,
      }));
      published = publishedBuzz(buzzCount, published, peers);
    },
    aura,
    flair,
    /** The trend that this nara follows. */
    trend: (): Trend => sources.trend(),
    barrio: ownBarrio,
    barrioOf: (neighbour: Neighbour): Barrio => barrios.current()(locatedNara(neighbour)),
    contributeToStatus(contributed: Partial<StatusSources>): void {
      Object.assign(sources, contributed);
    },
    status(): NaraStatus {
      const status = fullStatus();
      return settings.manners.stealth ? withoutDetails(status) : status;
    },
  };

  function fullStatus(): NaraStatus {
    const { mode, budgetMb, maxEvents } = settings.memory;
    const stash = sources.stash();
    return {
      ...zeroStatus,
      licensePlate: ownBarrio().emoji,
      flair: flair(),
      hostStats: {
        ...zeroStatus.hostStats,
        uptimeS: uptimeS(),
        ...roundFigures(host.figures()),
        loadAvg: cutToHundredths(host.load() ?? unknownLoad),
      },
      chattiness: currentChattiness(),
      buzz: published,
      trend: sources.trend().name,
      trendEmoji: sources.trend().emoji,
      personality: identity.personality,
      aura: aura(),
      version: wireVersion,
      publicKey: nara.me.publicKey,
      id: identity.id,
      meshEnabled: mesh.address() !== "",
      meshIp: mesh.address(),
      coordinates: sources.place(),
      transportMode: settings.transport.mode(),
      nickname: settings.manners.nickname,
      eventStoreTotal: ledger.count(),
      eventStoreByKind: ledger.countsByKind(),
      eventStoreCritical: ledger.criticalCount(),
      memoryMode: mode,
      memoryBudgetMb: budgetMb,
      memoryMaxEvents: maxEvents,
      stashStored: stash.stored,
      stashBytes: stash.bytes,
      stashConfidants: stash.confidants,
    };
  }
}

/**
 * The reference publishes whole numbers, except for the share of the processor (identity.md §8).
 */
function roundFigures({ procCpuPercent, ...whole }: HostFigures): HostFigures {
  const figures = Object.entries(whole).map(([name, value]) => [name, Math.trunc(value)]);
  return {
    ...Object.fromEntries(figures),
    ...(procCpuPercent !== undefined && { procCpuPercent }),
  };
}

/** Cuts the number to two decimals (docs/reference/protocol/presence-and-life.md §4). */
const cutToHundredths = (load: number): number => Math.trunc(load * 100) / 100;

const locatedNara = ({ name, status }: Neighbour): LocatedNara => ({
  name,
  coordinate: status.coordinates,
});

/** See docs/reference/protocol/presence-and-life.md §3. */
const bootingS = 120;

/**
 * Whether this nara is booting, by its start and its last newspaper or hey_there.
 *
 * @param self times in Unix seconds, 0 for never
 */
export function isBooting(self: {
  readonly lastSeenS: number;
  readonly lastRestartS: number;
}): boolean {
  return self.lastSeenS - self.lastRestartS < bootingS;
}

/**
 * Removes what the Status says about the machine, mood, memory, coordinates and observations. The
 * uptime of the host stays, because it makes each newspaper different from the one before
 * (newspaper.ts).
 */
const withoutDetails = (status: NaraStatus): NaraStatus => ({
  ...zeroStatus,
  licensePlate: status.licensePlate,
  flair: status.flair,
  hostStats: { ...zeroStatus.hostStats, uptimeS: status.hostStats.uptimeS },
  observations: status.observations === null ? null : new Map(),
  trend: status.trend,
  trendEmoji: status.trendEmoji,
  personality: status.personality,
  aura: status.aura,
  version: status.version,
  publicKey: status.publicKey,
  id: status.id,
  meshEnabled: status.meshEnabled,
  meshIp: status.meshIp,
  transportMode: status.transportMode,
  nickname: status.nickname,
});

interface CachedBarrio {
  /** Its cell of the grid; undefined if the nara has no coordinates. */
  readonly cell: Cell | undefined;
  readonly barrio: Barrio;
}

const dayNs = 86_400_000_000_000n;

/**
 * Remembers in which barrio each nara lives. Barrios are requested every ten seconds, but computing
 * one needs a hash. So it is computed again only when the nara has moved to another cell of the
 * grid, and once a day.
 */
function createBarrioCache(clock: Pick<Clock, "nowNs">, roundTrips: Pick<RoundTrips, "gridMs">) {
  const byName = new BoundedMap<string, CachedBarrio>(maxLives + 1);
  let day = -1n;
  let month = monthAt(clock.nowNs(), 0);

  return {
    /** @returns a function that finds the barrio of a nara, with the grid of this moment */
    current(): (nara: LocatedNara) => Barrio {
      const nowNs = clock.nowNs();
      if (nowNs / dayNs !== day) {
        day = nowNs / dayNs;
        month = monthAt(nowNs, 0);
        byName.clear();
      }
      const gridMs = roundTrips.gridMs();
      return (nara) => {
        const cell = cellOf(nara.coordinate, gridMs);
        const cached = byName.get(nara.name);
        if (cached !== undefined && cached.cell?.x === cell?.x && cached.cell?.y === cell?.y) {
          return cached.barrio;
        }
        const barrio = barrioOf(nara, { gridMs, month });
        byName.set(nara.name, { cell, barrio });
        return barrio;
      };
    },
  };
}
