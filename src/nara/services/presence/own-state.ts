/**
 * Holds this nara's own state, such as its buzz, chattiness, barrio and flair (a string of emoji
 * badges), and builds the Status that it sends in howdys and newspapers. "Life" means a nara's
 * online state, start time, restarts and uptime. The host is the machine or browser that runs the
 * nara.
 */

import type { Barrio } from "../../base/appearance.ts";
import { type Appearance, appearanceIn } from "../../base/appearance.ts";
import { BoundedMap } from "../../base/bounded-map.ts";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import type { Clock } from "../../base/ports.ts";
import { appearanceOf } from "../../identity/aura.ts";
import {
  barrioOf,
  type Cell,
  type Coordinate,
  cellOf,
  type LocatedNara,
  monthAt,
} from "../../identity/barrio.ts";
import { flairOf } from "../../identity/flair.ts";
import type { HostMetrics } from "../../identity/host.ts";
import { isQuiet } from "../../identity/preferences.ts";
import { announcedTransportMode, looksLikeGoNara } from "../../life/go-naras.ts";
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
import { hasSentStatus, isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import {
  type NaraStatus,
  noTrend,
  type StashStats,
  type Trend,
  zeroStatus,
} from "../../neighbours/status.ts";
import type { RoundTrips } from "../../projections/projections.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Neighbourhood } from "./neighbourhood.ts";

/**
 * The version of the Go implementation whose protocol this nara speaks
 * (docs/reference/protocol/identity.md §8). It is independent of the package's version.
 */
const wireVersion = "0.2.0";
/** The load that is assumed if the host reports none. It counts as idle. */
const unknownLoad = 0;
/** The chattiness during the user's quiet hours, at which newspapers are published least often. */
const quietChattiness = 0;

/** The parts of the Status that other services provide. */
export interface StatusSources {
  /**
   * Returns this nara's network coordinates, which are derived from round-trip times, or undefined
   * if it has none.
   */
  coordinates(): Coordinate | undefined;
  /**
   * Returns how much this nara stores as a confidant, and how many confidants hold its own stash.
   */
  stash(): StashStats;
  /** Returns the trend that this nara follows. */
  trend(): Trend;
}

/** This nara's own state, from which it builds its Status. */
export interface OwnState {
  /**
   * Returns this nara's life. As in the reference, `lastRestartS` is the time of its latest
   * start.
   */
  life(): Life;
  /** Records that this nara has sent a hey_there or a newspaper. */
  noteAnnouncement(): void;
  /**
   * Returns whether this nara is in its first two minutes, in which it only gathers information
   * about others.
   */
  booting(): boolean;
  /** Returns the whole seconds since this nara started. */
  uptimeS(): number;
  chattiness(): number;
  /** Returns the chattiness that this nara would have if it had finished booting. */
  settledChattiness(): number;
  /** Returns whether the user's quiet hours are in effect. */
  isQuiet(): boolean;
  /** Returns the buzz as published in the Status. */
  buzz(): number;
  addBuzz(by: number): void;
  /**
   * Decays the buzz for the time elapsed since the last call, and recomputes the published value.
   */
  reduceBuzz(): void;
  /** Returns the aura that the neighbours know, so that its owner sees the same colours as they do. */
  appearance(): Appearance;
  /** Tints the aura by the current uptime. Call it only for a newspaper that goes out. */
  updateAura(): void;
  flair(): string;
  /** Returns the trend that this nara follows. */
  trend(): Trend;
  barrio(): Barrio;
  barrioOf(neighbour: Neighbour): Barrio;
  contributeToStatus(contributed: Partial<StatusSources>): void;
  status(): NaraStatus;
}

export function createOwnState(nara: ServiceContext, neighbourhood: Neighbourhood): OwnState {
  const { identity, settings, clock, ledger, lives, mesh } = nara;
  const { host, earlierLife } = settings;
  const sources: StatusSources = {
    coordinates: () => undefined,
    stash: () => ({ stored: 0, bytes: 0, confidants: 0 }),
    trend: () => noTrend,
  };
  const startedMs = clock.monotonicMs();
  const nowS = (): number => secondsOf(clock.nowNs());
  const startedS = nowS();
  const runStartS = earlierLife?.lastRestartS ?? startedS;
  /** When this nara last sent a hey_there or a newspaper, in Unix seconds. 0 means never. */
  let announcedAtS = 0;
  let buzzCount = startingBuzz;
  let statusBuzz = 0;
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
      claimedMs: 0,
      lastSeenMs: msOf(clock.nowNs()) - 1,
    });
  }

  const life = (): Life => ({ ...lives.lifeOf(identity.name), lastRestartS: runStartS });
  const uptimeS = (): number => Math.floor((clock.monotonicMs() - startedMs) / 1000);
  const booting = (): boolean => isBooting({ lastSeenS: announcedAtS, lastRestartS: startedS });
  const isQuietNow = (): boolean => isQuiet(settings.preferences, host.minuteOfDay());
  const chattinessWhen = (isBoosted: boolean): number =>
    isQuietNow()
      ? quietChattiness
      : chattiness({
          buzz: statusBuzz,
          load: host.load() ?? unknownLoad,
          booting: isBoosted,
        });
  const currentChattiness = (): number => chattinessWhen(booting());

  const barrios = createBarrioCache(clock, nara.projections.roundTrips);
  const ownBarrio = (): Barrio =>
    barrios.current()({ name: identity.name, coordinate: sources.coordinates() });
  const currentAppearance = () => appearanceOf(identity, Math.max(0, announcedAtS - runStartS));
  let appearance = currentAppearance();
  /**
   * Returns this nara's life, from which its flair gets the badges for the oldest and youngest
   * nara. If the start time of any online neighbour is unknown, ages cannot be compared, so the
   * returned start time is 0.
   */
  const comparedSelf = (peers: readonly Neighbour[]): Life => {
    const self = { ...life(), lastSeenS: announcedAtS };
    const canCompare = peers.every(({ life }) => life.online !== "ONLINE" || life.startTimeS > 0);
    return canCompare ? self : { ...self, startTimeS: 0 };
  };
  const flair = (): string => {
    const barrioFor = barrios.current();
    const neighbours = neighbourhood.all();
    // Ignore the neighbours if none is online, or this nara would be both the oldest and the
    // youngest.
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
    const [was, is] = [before?.life.online, after.life.online];
    const isNewRun = was === undefined || after.life.restarts !== before?.life.restarts;
    if (was === "ONLINE" && is === "MISSING") addBuzz(buzzOf.missing);
    if (was !== "ONLINE" && is === "ONLINE" && isNewRun) addBuzz(buzzOf.arrival);
  });

  return {
    life,
    noteAnnouncement(): void {
      announcedAtS = nowS();
    },
    booting,
    settledChattiness: () => chattinessWhen(false),
    uptimeS,
    chattiness: currentChattiness,
    isQuiet: isQuietNow,
    buzz: (): number => statusBuzz,
    addBuzz,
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
      statusBuzz = publishedBuzz(buzzCount, statusBuzz, peers);
    },
    appearance: () => appearance,
    updateAura(): void {
      appearance = currentAppearance();
    },
    flair,
    trend: (): Trend => sources.trend(),
    barrio: ownBarrio,
    barrioOf: (neighbour: Neighbour): Barrio => barrios.current()(locatedNara(neighbour)),
    contributeToStatus(contributed: Partial<StatusSources>): void {
      Object.assign(sources, contributed);
    },
    status(): NaraStatus {
      const status = fullStatus();
      return settings.preferences.stealth ? withoutDetails(status) : status;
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
        ...truncateMetrics(host.metrics()),
        loadAvg: cutToHundredths(host.load() ?? unknownLoad),
      },
      chattiness: currentChattiness(),
      buzz: statusBuzz,
      trend: sources.trend().name,
      trendEmoji: sources.trend().emoji,
      ...appearance,
      version: wireVersion,
      publicKey: nara.me.publicKey,
      meshEnabled: mesh.announcedAddress() !== undefined,
      meshIp: mesh.announcedAddress() ?? "",
      coordinates: sources.coordinates(),
      transportMode: announcedTransportMode(settings.transport.mode(), {
        hasAddress: mesh.announcedAddress() !== undefined,
        hasGoNeighbours:
          neighbourhood
            .all()
            .some((neighbour) => hasSentStatus(neighbour) && looksLikeGoNara(nara, neighbour)) ||
          nara.lives.runningGoNaras().length > 0,
      }),
      nickname: settings.preferences.nickname,
      extensions: nara.extensions(),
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
 * Truncates all metrics except the CPU percentage to integers, as the reference publishes them
 * (identity.md §8).
 */
function truncateMetrics({ procCpuPercent, ...whole }: HostMetrics): HostMetrics {
  const entries = Object.entries(whole).map(([name, value]) => [name, Math.trunc(value)]);
  return {
    ...Object.fromEntries(entries),
    ...(procCpuPercent !== undefined && { procCpuPercent }),
  };
}

/** Truncates a number to two decimal places (docs/reference/protocol/presence-and-life.md §4). */
const cutToHundredths = (load: number): number => Math.trunc(load * 100) / 100;

const locatedNara = ({ name, status }: Neighbour): LocatedNara => ({
  name,
  coordinate: status.coordinates,
});

/** The minimum length of the boot phase (docs/reference/protocol/presence-and-life.md §3). */
const bootingS = 120;

/**
 * Returns whether a nara is still booting. The boot phase ends with its first newspaper or
 * hey_there at least two minutes after its start.
 *
 * @param self The times of the last such message and of the start, in Unix seconds. 0 means never.
 */
export function isBooting(self: {
  readonly lastSeenS: number;
  readonly lastRestartS: number;
}): boolean {
  return self.lastSeenS - self.lastRestartS < bootingS;
}

/**
 * Strips a Status for the preference `stealth`, by removing host metrics, buzz,
 * chattiness, storage statistics, coordinates and observations. The host's uptime remains, because
 * receivers use it to detect replayed newspapers (newspaper.ts).
 */
const withoutDetails = (status: NaraStatus): NaraStatus => ({
  ...zeroStatus,
  licensePlate: status.licensePlate,
  flair: status.flair,
  hostStats: { ...zeroStatus.hostStats, uptimeS: status.hostStats.uptimeS },
  observations: status.observations === null ? null : new Map(),
  trend: status.trend,
  trendEmoji: status.trendEmoji,
  ...appearanceIn(status),
  version: status.version,
  publicKey: status.publicKey,
  meshEnabled: status.meshEnabled,
  meshIp: status.meshIp,
  transportMode: status.transportMode,
  nickname: status.nickname,
  extensions: status.extensions,
});

interface CachedBarrio {
  /** The nara's grid cell, or undefined if it has no coordinates. */
  readonly cell: Cell | undefined;
  readonly barrio: Barrio;
}

const dayNs = 86_400_000_000_000n;

/**
 * Memoizes each nara's barrio, which is needed every ten seconds and takes a hash to compute. An
 * entry is recomputed when the nara moves to another grid cell, and once a day.
 */
function createBarrioCache(clock: Pick<Clock, "nowNs">, roundTrips: Pick<RoundTrips, "gridMs">) {
  const byName = new BoundedMap<string, CachedBarrio>(maxLives + 1);
  let day: bigint | undefined;
  let month = monthAt(clock.nowNs(), 0);

  return {
    /** Returns a function that looks up a nara's barrio with the current grid size. */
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
