/**
 * Recovery: after its start, a nara remembers nothing. So it fetches events from its neighbours, while all other
 * services run (docs/reference/protocol/presence-and-life.md §3). This file decides when and from whom; jobs.ts
 * says what.
 *
 * | state | what happens | ends when |
 * |---|---|---|
 * | searching | asks once over the plaza, if it can | a neighbour can be called |
 * | fetching | pulls samples, history and checkpoints | each job was answered, or tried three times |
 * | recovered | | never |
 *
 * In each state, a nara also catches up after a sleep, and syncs in the background every half an hour.
 *
 * A nara with guides pulls no samples and no history, and does not sync in the background. It asks one guide for
 * the latest events.
 */
import { accept } from "../../base/outcome.ts";
import { shuffled } from "../../base/random.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { MemoryProfile } from "../../identity/host.ts";
import {
  isOnline,
  type Neighbour,
  type Neighbours,
  reachableNeighbours,
} from "../../neighbours/neighbour.ts";
import { forward, type Service, service } from "../../runtime/service.ts";
import { zineSpanNs } from "../../sync/zine.ts";
import { bootSizesOf, fromOnePeer, jobs, latestFromGuide } from "./jobs.ts";
import {
  answeringPeers,
  type Pulled,
  type PullHooks,
  type PullJob,
  peersWith,
  pull,
} from "./pull.ts";

/** What the page shows about the memories that a nara has fetched after its start. */
export interface RecoveryView {
  /** Number of new events that were verified. */
  readonly eventCount: number;
  /** Neighbours that have answered. */
  readonly sources: readonly string[];
}

export interface RecoveryParts {
  readonly neighbours: Neighbours;
  /** It can change at any time. */
  memory(): MemoryProfile;
  /** The view has changed. */
  onChange(): void;
  /** See `PlazaExchange.ask`. */
  askOnPlaza(names: readonly string[], subjects: readonly string[]): number;
}

export interface Recovery {
  readonly service: Service;
  /** Fetches the events that this nara has missed. @param sinceNs Unix nanoseconds */
  catchUp(sinceNs: bigint): void;
  /** Asks neighbours whether a silent nara has said chau. */
  askWhetherLeft(subject: string): Promise<void>;
  /** Null unless the nara is fetching. */
  recoveryProgress(): RecoveryView | null;
  /** Null until the nara has recovered. */
  lastRecovery(): RecoveryView | null;
}

type RecoveryState = "searching" | "fetching" | "recovered";

const minuteMs = 60_000;
/** Pause before each search for neighbours (§3). */
const searchPauseMs = 30_000;
/** A neighbour may still be fetching its own history for this long after its hey_there. */
const newcomerSpanNs = 120_000_000_000n;
/** Number of neighbours that are asked over the plaza (§3, MQTT). */
const askedOnPlaza = { short: 2, long: 5 };
/** For a job that nobody answers. A relay that restarts is back within one pause. */
const retries = { tries: 3, pauseMs: 30_000 };
/** While no neighbour can be called, a nara looks again after this pause. It doubles each time. */
const waitsMs = { first: 500, last: 15_000 };
/** While the ids of voters are unknown, the checkpoints are fetched again after each of these pauses. */
const checkpointPausesMinutes = [1, 2, 4, 8, 16];
const unknownIdReasons = ["unknown_subject", "unknown_voter", "untrusted_voters"] as const;
/** The background sync runs every 25 to 35 minutes, and takes the events of the last day (§3). */
const background = {
  minPauseMs: 25 * minuteMs,
  spreadMs: 10 * minuteMs,
  spanNs: 86_400_000_000_000n,
};

export function createRecovery(parts: RecoveryParts): Recovery {
  const recovery = service("recovery", [], (nara) => {
    const { me, random } = nara;
    let state: RecoveryState = "searching";
    let isStopped = false;
    let eventCount = 0;
    const sources = new Set<string>();
    /** The catch-up that is under way. A later one takes its place. */
    let gap: { readonly sinceNs: bigint } | undefined;

    const sizes = () => bootSizesOf(parts.memory().mode, nara.ledger.capacity);
    /** After the stop it never ends, so that no loop goes on. */
    const pause = (ms: number) =>
      new Promise<void>((resolve) => {
        if (!isStopped) nara.after(ms, resolve);
      });

    const callable = (): readonly Neighbour[] =>
      nara.mesh.address() === "" ? [] : reachableNeighbours(nara, parts.neighbours);

    /**
     * Guides come first, because they are always online. Neighbours that have just arrived come last, because
     * they have not fetched any history yet. Within each group, the most recently seen come first.
     */
    const bestInformed = (): readonly string[] => {
      const sinceNs = nara.clock.nowNs() - newcomerSpanNs;
      const arrivals = nara.ledger.ofKind("hey-there").filter(({ tsNs }) => tsNs > sinceNs);
      const newcomers = new Set(arrivals.map(({ emitter }) => emitter));
      const rankOf = ({ name }: Neighbour): number =>
        nara.trust.tierOf(name) === "guide" ? 2 : newcomers.has(name) ? 0 : 1;
      return callable()
        .toSorted(
          (one, other) => rankOf(other) - rankOf(one) || other.life.lastSeenS - one.life.lastSeenS,
        )
        .map(({ name }) => name);
    };

    const onlineNames = (): readonly string[] =>
      parts.neighbours
        .neighbours()
        .filter(isOnline)
        .map(({ name }) => name);

    const inRandomOrder = (neighbours: readonly Neighbour[]): readonly string[] =>
      shuffled(neighbours, random).map(({ name }) => name);

    const run = (job: PullJob, peers: readonly string[], hooks: PullHooks = {}): Promise<Pulled> =>
      pull(nara, job, peers, {
        ...hooks,
        isEnough: () => isStopped || hooks.isEnough?.() === true,
      });

    const untilCallable = async (): Promise<void> => {
      let waitMs = waitsMs.first;
      for (; callable().length === 0; waitMs = Math.min(2 * waitMs, waitsMs.last))
        await pause(waitMs);
    };

    /** Runs a job. If nobody answered, but somebody may do so later, runs it again. */
    const runUntilAnswered = async (
      job: PullJob,
      hooks: PullHooks,
      peers = bestInformed,
    ): Promise<Pulled> => {
      for (let tries = 1; ; tries++) {
        const pulled = await run(job, peers(), hooks);
        const mayAnswerLater = nara.mesh.address() === "" || peersWith(pulled, "silent").length > 0;
        const isAnswered = answeringPeers(pulled).length > 0;
        if (isAnswered || !mayAnswerLater || tries === retries.tries) return pulled;
        await pause(retries.pauseMs);
        await untilCallable();
      }
    };

    const enter = (next: RecoveryState): void => {
      state = next;
      parts.onChange();
    };

    /** @returns whether it has asked anybody */
    const askOnPlaza = (): boolean => {
      const online = onlineNames();
      const max = parts.memory().mode === "short" ? askedOnPlaza.short : askedOnPlaza.long;
      return parts.askOnPlaza(online.slice(0, max), [...online, me.name]) > 0;
    };

    const search = async (): Promise<void> => {
      let hasAskedPlaza = false;
      await pause(searchPauseMs);
      while (callable().length === 0) {
        if (!hasAskedPlaza) hasAskedPlaza = askOnPlaza();
        await pause(searchPauseMs);
      }
    };

    const count: NonNullable<PullHooks["onTaken"]> = ({ added }, peer) => {
      eventCount += added;
      sources.add(peer);
      parts.onChange();
    };

    /** @returns whether all could be verified. That needs ids, which arrive with newspapers and from guides */
    const fetchCheckpoints = async (): Promise<boolean> => {
      let knowsAllIds = true;
      const job = nara.trust.isGuided() ? fromOnePeer(jobs.checkpoints()) : jobs.checkpoints();
      await runUntilAnswered(job, {
        onTaken(taken, peer) {
          if (unknownIdReasons.some((reason) => taken.dropped.has(reason))) knowsAllIds = false;
          count(taken, peer);
        },
      });
      return knowsAllIds;
    };

    const fetchLatest = async (): Promise<void> => {
      // The greetings have the addresses of the neighbours, and the social events their clout.
      for (const job of [jobs.greetings(onlineNames()), jobs.recent(), jobs.cloutOfAll()])
        await runUntilAnswered(latestFromGuide(job), { onTaken: count });
    };

    const fetchHistory = async (): Promise<void> => {
      const hooks = { onTaken: count, isEnough: () => eventCount >= sizes().wanted };
      const sampled = await runUntilAnswered(jobs.samples(sizes()), hooks);
      await runUntilAnswered(jobs.history(sizes()), hooks, () => peersWith(sampled, "partial"));
    };

    const recover = async (): Promise<void> => {
      await search();
      enter("fetching");
      await (nara.trust.isGuided() ? fetchLatest() : fetchHistory());
      let knowsAllIds = await fetchCheckpoints();
      enter("recovered");
      nara.log.info(`remembers ${eventCount} events from ${sources.size} neighbours`);
      for (const minutes of checkpointPausesMinutes) {
        if (knowsAllIds) return;
        await pause(minutes * minuteMs);
        knowsAllIds = await fetchCheckpoints();
      }
    };

    const catchUp = async (missedFromNs: bigint): Promise<void> => {
      // Events that happened shortly before may not have been in a zine yet.
      const fromNs = missedFromNs - zineSpanNs;
      const sinceNs = gap !== undefined && gap.sinceNs < fromNs ? gap.sinceNs : fromNs;
      const thisGap = { sinceNs };
      gap = thisGap;
      const hooks = { isEnough: () => gap !== thisGap };
      await untilCallable();
      const askedForTeases = bestInformed().slice(0, jobs.teases([], 0n).budget.peers);
      const aboutOthers = [jobs.teases(askedForTeases, sinceNs), jobs.missed(sizes(), sinceNs)];
      await Promise.all([
        runUntilAnswered(jobs.teases([me.name], sinceNs), hooks),
        ...aboutOthers.map((job) =>
          runUntilAnswered(nara.trust.isGuided() ? latestFromGuide(job) : job, hooks),
        ),
      ]);
      if (gap === thisGap) gap = undefined;
    };

    const askWhetherLeft = async (subject: string): Promise<void> => {
      const isEnough = (): boolean => nara.lives.lifeOf(subject).online === "OFFLINE";
      await run(jobs.whetherLeft(subject), bestInformed(), { isEnough });
    };

    /** Asks one or two neighbours with a long memory. */
    const syncInBackground = async (): Promise<void> => {
      if (!parts.memory().backgroundSync || nara.trust.isGuided()) return;
      const withLongMemory = callable().filter(({ status }) => status.memoryMode !== "short");
      const peers = inRandomOrder(withLongMemory).slice(0, random.fraction() < 0.5 ? 1 : 2);
      const sinceNs = nara.clock.nowNs() - background.spanNs;
      const select = (events: readonly SyncEvent[]) =>
        events.filter((event) => isWorthSyncing(event, sinceNs));
      await run(jobs.recent(), peers, { select });
      await run(jobs.observations(sinceNs), peers, { select });
    };

    const viewIn = (wanted: RecoveryState): RecoveryView | null =>
      state === wanted ? { eventCount, sources: [...sources] } : null;

    return {
      catchUp: (sinceNs: bigint) => void catchUp(sinceNs),
      askWhetherLeft,
      recoveryProgress: () => viewIn("fetching"),
      lastRecovery: () => viewIn("recovered"),
      start() {
        void recover();
        const pauseMs = () =>
          background.minPauseMs + Math.floor(background.spreadMs * random.fraction());
        nara.every(pauseMs, () => void syncInBackground());
        return accept(undefined);
      },
      stop() {
        isStopped = true;
      },
    };
  });

  return {
    service: recovery,
    ...forward(recovery, "catchUp", "askWhetherLeft", "recoveryProgress", "lastRecovery"),
  };
}

/** Observations and social events since this time, and all pings (events-and-ledger.md §4). */
const isWorthSyncing = ({ kind, tsNs }: SyncEvent, sinceNs: bigint): boolean =>
  kind === "ping" || ((kind === "observation" || kind === "social") && tsNs >= sinceNs);
