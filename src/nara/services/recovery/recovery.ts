/**
 * Recovery: after its start, a nara remembers nothing. So it fetches events from its neighbours,
 * while all other services run.
 *
 * | step | what happens |
 * |---|---|
 * | search | looks for neighbours that can be called: after 30 s, 60 s, 2 min, and then each minute |
 * | samples | requests samples of their events (samples.ts), or slices if that fails (fetch-slices.ts) |
 * | checkpoints | requests all checkpoints (fetch-checkpoints.ts), and again when more ids are known |
 * | plaza | if no neighbour can be called, asks once over the plaza |
 * | catching up | after each sleep of the machine, fetches the missed events (catch-up.ts) |
 *
 * If a connection is lost, the received events stay, and the rest is requested when it is back.
 * (docs/reference/protocol/presence-and-life.md §3)
 */

import { msOf } from "../../base/nanoseconds.ts";
import { accept } from "../../base/outcome.ts";
import { shuffled } from "../../base/shuffled.ts";
import type { MemoryProfile } from "../../identity/memory-mode.ts";
import { isOnline } from "../../neighbours/neighbourhood.ts";
import { type Neighbours, reachableNeighbours } from "../../neighbours/reachable.ts";
import { forward, type Service, service } from "../../runtime/service.ts";
import { askAbout } from "./ask-about.ts";
import { createBackgroundSync } from "./background-sync.ts";
import { createCatchUp } from "./catch-up.ts";
import { fetchCheckpoints } from "./fetch-checkpoints.ts";
import { fetchSlices } from "./fetch-slices.ts";
import { createMemorySources, type MemorySources } from "./memory-sources.ts";
import { planFor, type RecoveryPlan, searchDelaysMs } from "./plan.ts";
import type { LastRecoveryView, RecoveryProgressView } from "./recovery-view.ts";
import { createSampling, type Sampling } from "./samples.ts";

export interface RecoveryParts {
  readonly neighbours: Neighbours;
  /** It can change at any time. */
  memory(): MemoryProfile;
  /** When this nara was first seen, in Unix seconds; 0 if unknown. */
  ownStartS(): number;
  /** The view has changed. */
  onChange(): void;
  /**
   * Asks neighbours over the plaza about the subjects. Does not wait for answers.
   *
   * @returns how many were asked
   */
  askOnPlaza(names: readonly string[], subjects: readonly string[]): number;
}

export interface Recovery {
  readonly service: Service;
  /** Fetches the events that this nara has missed. @param sinceNs Unix nanoseconds */
  catchUp(sinceNs: bigint): void;
  /** When a neighbour last answered `catchUp`, in Unix milliseconds; 0 for never. */
  caughtUpAtMs(): number;
  /** Asks up to three neighbours what they have observed about a nara, until `isEnough`. */
  askAbout(subject: string, isEnough: () => boolean): Promise<void>;
  /**
   * Asks whether a nara has left while this one could not listen.
   *
   * @param sinceS only neighbours that were seen since then are asked, Unix seconds
   */
  askWhetherLeft(subject: string, sinceS: number): Promise<void>;
  /** Null while nothing is being fetched. */
  recoveryProgress(): RecoveryProgressView | null;
  /** Null until the first recovery has ended. */
  lastRecovery(): LastRecoveryView | null;
}

/**
 * Checkpoints can only be verified when the ids of their voters are known. Guides, newspapers and
 * recovered events supply these ids, some within a minute. Until then, the checkpoints are requested again.
 * Each pause is twice as long as the one before.
 */
const checkpointPausesMs = { first: 60_000, last: 960_000 };
/** Number of neighbours that are asked over the plaza (§3, MQTT). */
const askedOnPlaza = { short: 2, long: 5 };
/** Number of neighbours that are asked whether a nara has left. Several of them may have slept too. */
const askedWhetherLeft = 8;

export function createRecovery(parts: RecoveryParts): Recovery {
  const recovery = service("recovery", [], (nara) => {
    const background = createBackgroundSync({
      ...parts,
      nara,
      isWanted: () => parts.memory().backgroundSync,
    });
    let progress: () => RecoveryProgressView | null = () => null;
    let lastRecovery: LastRecoveryView | null = null;
    let hasAskedPlaza = false;
    let sampling: Sampling | undefined;
    let sources: MemorySources | undefined;
    let searches = 0;
    let caughtUpAtMs = 0;

    const reachableNames = (): readonly string[] =>
      reachableNeighbours(nara, parts.neighbours).map(({ name }) => name);

    const { isGuide } = nara.standing;
    /** Ask guides first, because they are always online and answer quickly. */
    const guidesFirst = (one: string, other: string): number =>
      Number(isGuide(other)) - Number(isGuide(one));

    /** After the guides, the most recently seen come first. */
    const bestInformed = (seenSinceS = 0): readonly string[] =>
      reachableNeighbours(nara, parts.neighbours)
        .filter(({ life }) => life.lastSeenS >= seenSinceS)
        .sort(
          (one, other) =>
            guidesFirst(one.name, other.name) || other.life.lastSeenS - one.life.lastSeenS,
        )
        .map(({ name }) => name);

    const catchUp = createCatchUp({
      nara,
      plan: () => planFor(parts.memory().mode, nara.ledger.capacity),
      candidates: bestInformed,
      onAnswer() {
        caughtUpAtMs = msOf(nara.clock.nowNs());
        parts.onChange();
      },
    });

    const finish = (result: Omit<LastRecoveryView, "endedAtMs">): void => {
      lastRecovery = { ...result, endedAtMs: msOf(nara.clock.nowNs()) };
      progress = () => null;
      parts.onChange();
      nara.log.info(
        `remembers ${result.eventCount} events from ${result.sources.length} neighbours`,
      );
    };

    /** The steps after the samples. */
    const finishRecovery = async (plan: RecoveryPlan, steps: RecoverySteps): Promise<void> => {
      const honestNames = () => reachableNames().filter((name) => !steps.isLiar(name));
      if (steps.failures() > Math.floor(plan.calls / 2)) {
        await fetchSlices({
          nara,
          plan,
          names: honestNames(),
          subjects: [...reachableNames(), nara.me.name],
          onTaken: steps.onTaken,
        });
      }
      const askForCheckpoints = () =>
        fetchCheckpoints({
          nara,
          names: shuffled(honestNames(), nara.random).toSorted(guidesFirst),
          onTaken: steps.onTaken,
          onGivenUp: steps.onGivenUp,
        });
      const askUntilVerified = async (pauseMs: number): Promise<void> => {
        if (!(await askForCheckpoints()) || pauseMs > checkpointPausesMs.last) return;
        nara.after(pauseMs, () => void askUntilVerified(2 * pauseMs));
      };
      await askUntilVerified(checkpointPausesMs.first);
      const silent = [...steps.givenUp(), ...steps.withoutAnswer()];
      finish({
        eventCount: steps.eventCount(),
        sources: steps.sources(),
        givenUp: [...new Set(silent)],
      });
    };

    const begin = (): void => {
      const plan = planFor(parts.memory().mode, nara.ledger.capacity);
      const newSources = createMemorySources({
        candidates: () => reachableNames().toSorted(guidesFirst),
        max: plan.maxPeers,
        monotonicMs: nara.clock.monotonicMs,
      });
      sources = newSources;
      let eventCount = 0;
      const laterSources = new Set<string>();
      const laterGivenUp = new Set<string>();
      const countAdded = (added: number): void => {
        eventCount += added;
        parts.onChange();
      };
      const steps: RecoverySteps = {
        isLiar: newSources.isLiar,
        withoutAnswer: newSources.withoutAnswer,
        failures: () => newSampling.failures(),
        eventCount: () => eventCount,
        sources: () => [...new Set([...newSources.senders(), ...laterSources])],
        givenUp: () => [...new Set([...newSources.givenUp(), ...laterGivenUp])],
        onTaken(name, added) {
          if (added > 0) laterSources.add(name);
          countAdded(added);
        },
        onGivenUp: (name) => void laterGivenUp.add(name),
      };
      const newSampling = createSampling({
        nara,
        plan,
        sources: newSources,
        onTaken: countAdded,
        onChange: parts.onChange,
        onEnd: () => void finishRecovery(plan, steps),
      });
      sampling = newSampling;
      progress = () => ({
        eventCount,
        wanted: plan.wanted,
        sources: steps.sources(),
        givenUp: steps.givenUp(),
        isWaiting: newSampling.isWaiting(),
      });
      newSampling.resume();
      parts.onChange();
    };

    const askOnPlaza = (): void => {
      if (hasAskedPlaza || !nara.plazaIsOpen()) return;
      const online = parts.neighbours
        .neighbours()
        .filter(isOnline)
        .map(({ name }) => name);
      const max = parts.memory().mode === "short" ? askedOnPlaza.short : askedOnPlaza.long;
      hasAskedPlaza = parts.askOnPlaza(online.slice(0, max), [...online, nara.me.name]) > 0;
    };

    const search = (): void => {
      if (lastRecovery !== null) return;
      if (sampling !== undefined) sampling.resume();
      else if (nara.mesh.address() !== "" && reachableNames().length > 0) begin();
      else askOnPlaza();
      if (lastRecovery === null)
        nara.after(searchDelaysMs[Math.min(++searches, searchDelaysMs.length - 1)] ?? 0, search);
    };

    const stopListening = nara.mesh.onChange(() => {
      if (nara.mesh.address() === "") return;
      sources?.retrySilent();
      sampling?.resume();
      catchUp.resume();
    });

    return {
      recoveryProgress: () => progress(),
      lastRecovery: () => lastRecovery,
      catchUp: catchUp.since,
      caughtUpAtMs: () => caughtUpAtMs,
      askAbout: (subject: string, isEnough: () => boolean) =>
        askAbout({ nara, names: shuffled(reachableNames(), nara.random), subject, isEnough }),
      askWhetherLeft: (subject: string, sinceS: number) =>
        askAbout({
          nara,
          names: bestInformed(sinceS),
          subject,
          kinds: ["hey-there", "chau", "observation"],
          maxAsked: askedWhetherLeft,
          isEnough() {
            const latest = nara.projections.online.latestPresenceOf(subject);
            return latest?.kind === "chau" || latest?.state === "MISSING";
          },
        }),
      start() {
        nara.after(searchDelaysMs[0], search);
        background.start();
        return accept(undefined);
      },
      stop() {
        stopListening();
        sampling?.stop();
        catchUp.stop();
      },
    };
  });

  return {
    service: recovery,
    ...forward(
      recovery,
      "catchUp",
      "caughtUpAtMs",
      "askAbout",
      "askWhetherLeft",
      "recoveryProgress",
      "lastRecovery",
    ),
  };
}

/** The progress of the recovery in all steps. */
interface RecoverySteps {
  eventCount(): number;
  sources(): readonly string[];
  givenUp(): readonly string[];
  /** Neighbours that were asked for samples and sent none. */
  withoutAnswer(): readonly string[];
  failures(): number;
  isLiar(name: string): boolean;
  onTaken(name: string, added: number): void;
  onGivenUp(name: string): void;
}
