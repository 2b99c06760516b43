/**
 * The judge is the test oracle of every simulation. It compares what naras believe with the truth
 * (truth.ts), and collects findings. These rules hold at all times:
 *
 * | rule | broken when |
 * |---|---|
 * | `false-missing` | an observer marks a nara MISSING that has long been reachable |
 * | `false-restart` | an observer counts more restarts of a nara than there were |
 * | `forgery` | a ledger has an event that its author did not sign, a keyring has a wrong key that counts as proven, or a nara believes a newspaper that the attacker Mallory has altered |
 * | `bound` | a ledger exceeds its capacity |
 * | `error` | a nara logs an error or throws |
 *
 * convergence.ts and memory.ts have the rules that hold once the faults have ended, with their
 * tolerances. The judge reads beliefs and ledgers only as results, so a fault cannot excuse itself.
 */

import type { Crypto } from "../../src/nara/base/ports.ts";
import { decodeBase64, encodeBase64 } from "../../src/nara/codec/base64.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Life } from "../../src/nara/life/lives.ts";
import { minCheckpointVotes } from "../../src/nara/trust/checkpoint-proof.ts";
import type { NetworkConditions } from "../../src/simulation/network-conditions.ts";
import type { SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import type { Duration, VirtualClock } from "../../src/simulation/virtual-clock.ts";
import {
  embeddedKeyOf,
  type Proof,
  signatureClaim,
  votesOf,
} from "../support/reference-verification.ts";
import { calm, checkConvergence } from "./convergence.ts";
import { forgedTrend } from "./mallory.ts";
import { createMemoryJudge, type MemoryJudge } from "./memory.ts";
import type { Rule, RuleCounts, RuleLog } from "./rules.ts";
import type { History, Truth } from "./truth.ts";

export interface Finding {
  readonly rule: Rule;
  /** The virtual time of the finding and a description, for people. */
  readonly text: string;
}

export interface Judge extends RuleLog, Omit<MemoryJudge, "checkAfterCalm"> {
  /** Checks the current beliefs and bounds of all honest naras. */
  checkBeliefs(): void;
  /** Lets 30 calm minutes pass, and then checks promise 11. */
  checkMemory(): Promise<void>;
  /** Like `checkMemory`, and then checks promise 10. This takes a few more minutes. */
  checkConvergence(): Promise<void>;
  /** Excludes a nara that lies on purpose from all checks. */
  ignoreBeliefsOf(name: string): void;
  /**
   * Exempts the events of these authors, such as Sybils, which are not simulated naras, from the
   * checks of forgeries and of memory.
   */
  ignoreEventsOf(names: Iterable<string>): void;
  /** Searches the ledgers and keyrings of all honest naras for accepted forgeries. */
  findForgeries(): Promise<void>;
  /** Measures how far the current opinions of honest naras agree. */
  agreement(): Agreement;
  verdict(): JudgeVerdict;
  readonly counts: RuleCounts;
}

export interface JudgeVerdict {
  readonly falseMissing: number;
  readonly falseRestarts: number;
  readonly acceptedForgeries: number;
  /** Wrong keys that do not count as proven, because they come from unsigned newspapers. */
  readonly mistakenKeys: number;
  /** The first findings of each rule, oldest first. */
  readonly findings: readonly Finding[];
}

export interface Agreement {
  /**
   * The share (0–1) of pairs of honest naras whose opinions of a third nara agree within the
   * reference's tolerance. Only naras with a mesh address count, because observations travel over
   * the mesh.
   */
  readonly share: number;
  /** Like `share`, but including the naras without a mesh address. */
  readonly shareOfAll: number;
}

/**
 * The Go reference's tolerance in checkpoint votes
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
const tolerance = { restarts: 5, startTimeS: 60 };

/** What one nara believes about the restarts and start time of another. */
type BelievedLife = Pick<Life, "restarts" | "startTimeS">;

/** Returns whether two opinions about the same nara differ by no more than the tolerance. */
export const doAgree = (a: BelievedLife, b: BelievedLife): boolean =>
  Math.abs(a.restarts - b.restarts) <= tolerance.restarts &&
  Math.abs(a.startTimeS - b.startTimeS) <= tolerance.startTimeS;
/**
 * A nara that has been reachable for this long must not change from ONLINE to MISSING, because its next
 * heartbeat has arrived.
 */
const graceMs = 140_000;
/**
 * How long a MISSING state may persist after the nara has become reachable. A reachable nara sends
 * liveness evidence at least every 135 s, so some arrives within this time even with packet loss.
 */
const maxFalseMissingMs = 600_000;
/** A nara's opinions are compared only after it has been connected for this long. */
const settledMs = 600_000;
const maxFindingsPerRule = 5;

export interface JudgeDeps {
  naras(): readonly SimulatedNara[];
  readonly truth: Truth;
  readonly network: Pick<NetworkConditions, "isImpaired" | "setQuality">;
  readonly clock: VirtualClock;
  readonly crypto: Pick<Crypto, "verify">;
  /** Advances the time, and calls `checkBeliefs` at regular intervals. */
  pass(span: Duration): Promise<void>;
}

/** What an observer believed about a subject at the judge's last check. */
interface Belief {
  /**
   * Since when the subject has been reachable, in virtual ms. Undefined while it is unreachable.
   */
  reachSinceMs: number | undefined;
  isOnline: boolean;
  /** Whether the current false MISSING has already been counted. */
  isCounted: boolean;
  /** The highest restart count that the observer has believed so far, including false ones. */
  restarts: number;
}

export function createJudge({ naras, truth, network, clock, crypto, pass }: JudgeDeps): Judge {
  const beliefs = new Map<string, Map<string, Belief>>();
  const distrusted = new Set<string>();
  const exemptAuthors = new Set<string>();
  const findings: Finding[] = [];
  let falseMissing = 0;
  let falseRestarts = 0;
  let acceptedForgeries = 0;
  let mistakenKeys = 0;

  const counts = new Map<Rule, number>();
  const count: Judge["count"] = (rule) => void counts.set(rule, (counts.get(rule) ?? 0) + 1);
  const report: Judge["report"] = (rule, text) => {
    if (findings.filter((finding) => finding.rule === rule).length >= maxFindingsPerRule) return;
    findings.push({ rule, text: `at ${Math.round(clock.monotonicMs() / 1000)} s, ${text}` });
  };

  /**
   * Returns an observer's beliefs by subject name. The beliefs start empty after each restart of
   * the observer.
   */
  const beliefsOf = (observer: SimulatedNara): Map<string, Belief> => {
    const key = `${observer.name} ${observer.starts()}`;
    const beliefsByName = beliefs.get(key) ?? new Map<string, Belief>();
    beliefs.set(key, beliefsByName);
    return beliefsByName;
  };

  const beliefIn = (beliefsByName: Map<string, Belief>, subject: string): Belief => {
    const known = beliefsByName.get(subject);
    if (known !== undefined) return known;
    const belief = { reachSinceMs: undefined, isOnline: false, isCounted: false, restarts: 0 };
    beliefsByName.set(subject, belief);
    return belief;
  };

  const reachSinceMs = (observer: ActualState, subject: ActualState): number | undefined => {
    const [observerSinceMs, subjectSinceMs] = [observer.presentSinceMs, subject.presentSinceMs];
    if (!subject.isUp || observerSinceMs === undefined || subjectSinceMs === undefined)
      return undefined;
    // With a wrong key, the observer cannot verify the subject's heartbeats.
    return network.isImpaired(subject.name, observer.name) || observer.isDoubtful(subject.name)
      ? undefined
      : Math.max(observerSinceMs, subjectSinceMs);
  };

  const checkBelief = (
    observer: ActualState,
    subject: ActualState,
    observed: ObservedState,
    belief: Belief,
  ): void => {
    const nowMs = clock.monotonicMs();
    const sinceMs = reachSinceMs(observer, subject);
    // `presentSinceMs` does not change when a partition heals, so count reachability from the first
    // check that sees it.
    belief.reachSinceMs =
      sinceMs === undefined ? undefined : Math.max(sinceMs, belief.reachSinceMs ?? nowMs);
    const withinReachMs = belief.reachSinceMs === undefined ? 0 : nowMs - belief.reachSinceMs;
    if (withinReachMs > graceMs) count("false-missing");
    const isMissing = observed.online === "MISSING";
    const isFalse = isMissing && withinReachMs > (belief.isOnline ? graceMs : maxFalseMissingMs);
    if (isFalse && !belief.isCounted) {
      falseMissing += 1;
      report(
        "false-missing",
        `${observer.name} believes ${subject.name} MISSING, but could reach it for ${Math.round(withinReachMs / 1000)} s`,
      );
    }
    belief.isCounted = isMissing && (belief.isCounted || isFalse);
    belief.isOnline = observed.online === "ONLINE";
    count("false-restart");
    const actualRestarts = subject.starts - 1;
    if (observed.restarts > Math.max(actualRestarts, belief.restarts)) {
      falseRestarts += observed.restarts - Math.max(actualRestarts, belief.restarts);
      report(
        "false-restart",
        `${observer.name} counts ${observed.restarts} restarts of ${subject.name}, there were ${actualRestarts}`,
      );
    }
    belief.restarts = Math.max(observed.restarts, belief.restarts);
  };

  /** A ledger that has shrunk is trimmed in steps, so it may exceed its capacity until the next check. */
  const overfull = new Set<SimulatedNara>();
  const checkLedgerBound = (nara: SimulatedNara): void => {
    const { ledger } = nara.instance().runtime;
    if (ledger.count() >= ledger.capacity) count("bound");
    if (ledger.count() <= ledger.capacity) overfull.delete(nara);
    else if (!overfull.has(nara)) overfull.add(nara);
    else report("bound", `${nara.name} stores ${ledger.count()} of ${ledger.capacity} events`);
  };

  const honest = (): readonly SimulatedNara[] =>
    naras().filter(({ name }) => !distrusted.has(name));
  const honestAndUp = (): readonly SimulatedNara[] =>
    honest().filter((nara) => nara.state() === "up");

  const countForgery = (observer: SimulatedNara, what: string): void => {
    acceptedForgeries += 1;
    report("forgery", `${observer.name} believes ${what}`);
  };

  /**
   * Returns whether the judge knows an event's true key. A checkpoint has no author, so it is
   * always checked.
   */
  const isOfKnownAuthor = ({ kind, emitter }: SyncEvent): boolean =>
    kind === "checkpoint" || !exemptAuthors.has(emitter);

  const findForgeriesIn = async (
    observer: SimulatedNara,
    known: ReadonlyMap<string, SimulatedNara>,
  ) => {
    const { runtime, neighbours } = observer.instance();
    for (const { name, publicKey } of known.values()) {
      const pinned = runtime.keyring.keyOf(name);
      if (pinned === undefined || pinned === publicKey) continue;
      if (runtime.keyring.isProven(name)) countForgery(observer, `another key of ${name}`);
      else mistakenKeys += 1;
    }
    for (const { name, status } of neighbours()) {
      if (status.trend === forgedTrend) countForgery(observer, `an altered newspaper of ${name}`);
    }
    const stored = runtime.ledger
      .events()
      .filter(({ id }) => runtime.ledger.trustOf(id)?.proof === "proven");
    const events = [...stored, ...runtime.ignoredEvents.all()].filter(isOfKnownAuthor);
    const proofs = events.map((event) => proofUnderTrueKeys(event, known));
    const results = await crypto.verify(proofs.flatMap(({ claims }) => claims));
    let offset = 0;
    for (const [index, { claims, needed }] of proofs.entries()) {
      const validCount = claims.filter((_, n) => results[offset + n] === true).length;
      offset += claims.length;
      count("forgery");
      const event = events[index];
      if (validCount < needed && event !== undefined) {
        countForgery(observer, `${event.kind} ${event.id} of ${event.emitter}`);
      }
    }
  };

  const { checkAfterCalm, ...memory } = createMemoryJudge(truth, { count, report }, exemptAuthors);
  const checkMemory = async (): Promise<void> => {
    // A lost or duplicated message is a fault too, and one can end a postcard's journey.
    network.setQuality({ loss: 0, duplicates: 0 });
    const calmNs = clock.nowNs();
    await pass(calm);
    checkAfterCalm(honestAndUp(), calmNs);
  };

  return {
    ...memory,
    checkBeliefs() {
      // Read each nara's state only once, because the loop below visits every pair.
      const all = new Map(naras().map((nara) => [nara.name, actualStateOf(nara, truth)]));
      for (const nara of honestAndUp()) {
        const observer = all.get(nara.name) ?? actualStateOf(nara, truth);
        const beliefsByName = beliefsOf(nara);
        checkLedgerBound(nara);
        for (const { name, life } of nara.instance().neighbours()) {
          const subject = all.get(name);
          if (subject === undefined) continue;
          checkBelief(observer, subject, life, beliefIn(beliefsByName, name));
        }
      }
    },
    checkMemory,
    async checkConvergence() {
      await checkMemory();
      await checkConvergence({ naras: honest(), truth, pass, count, report });
    },
    counts,
    count,
    report,
    ignoreBeliefsOf: (name) => void distrusted.add(name),
    ignoreEventsOf(names) {
      for (const name of names) exemptAuthors.add(name);
    },
    async findForgeries() {
      const known = new Map(naras().map((nara) => [nara.name, nara]));
      for (const observer of honestAndUp()) await findForgeriesIn(observer, known);
    },
    agreement() {
      const nowMs = clock.monotonicMs();
      const observers = honestAndUp().filter(
        (nara) => nowMs - (nara.presentSinceMs() ?? nowMs) > settledMs,
      );
      const all = { pairs: 0, agreed: 0 };
      const withMesh = { pairs: 0, agreed: 0 };
      for (const subject of honestAndUp()) {
        const opinions = observers
          .filter(({ name }) => name !== subject.name)
          .map((nara) => ({
            hasMeshAddress: nara.meshIp !== undefined,
            ...nara.instance().runtime.lives.lifeOf(subject.name),
          }))
          .filter(({ startTimeS }) => startTimeS > 0);
        for (const [index, a] of opinions.entries()) {
          for (const b of opinions.slice(index + 1)) {
            const isAgreed = doAgree(a, b);
            const haveBothMesh = a.hasMeshAddress && b.hasMeshAddress;
            for (const tally of haveBothMesh ? [all, withMesh] : [all]) {
              tally.pairs += 1;
              if (isAgreed) tally.agreed += 1;
            }
          }
        }
      }
      return { share: shareOf(withMesh), shareOfAll: shareOf(all) };
    },
    verdict: () => ({
      falseMissing,
      falseRestarts,
      acceptedForgeries,
      mistakenKeys,
      findings: [...findings],
    }),
  };
}

const shareOf = ({ pairs, agreed }: { readonly pairs: number; readonly agreed: number }): number =>
  pairs === 0 ? 1 : agreed / pairs;

/** The true state of a nara at the moment of a check. */
interface ActualState extends Pick<History, "isDoubtful"> {
  readonly name: string;
  readonly isUp: boolean;
  readonly presentSinceMs: number | undefined;
  readonly starts: number;
}

const actualStateOf = (nara: SimulatedNara, truth: Truth): ActualState => ({
  isDoubtful: truth.historyOf(nara.name).isDoubtful,
  name: nara.name,
  isUp: nara.state() === "up",
  presentSinceMs: nara.presentSinceMs(),
  starts: nara.starts(),
});

interface ObservedState {
  readonly online: string | undefined;
  readonly restarts: number;
}

/**
 * Returns the signatures of an event under the true keys of their authors, and how many must be
 * valid.
 */
function proofUnderTrueKeys(event: SyncEvent, known: ReadonlyMap<string, SimulatedNara>): Proof {
  if (event.kind === "checkpoint") {
    const byId = new Map(
      [...known.values()].map(({ identity, publicKey }) => [identity.id, publicKey]),
    );
    const votes = votesOf(event.payload, (id) => decodeBase64(byId.get(id) ?? ""));
    const claims = votes.flatMap(({ claim }) => (claim === undefined ? [] : [claim]));
    // A checkpoint with the same voter twice is never valid.
    const hasDistinctVoters = new Set(votes.map(({ voterId }) => voterId)).size === votes.length;
    return { claims, needed: hasDistinctVoters ? minCheckpointVotes : Infinity };
  }
  const key = known.get(event.emitter)?.publicKey ?? "";
  const embedded = embeddedKeyOf(event);
  const isTheirs = embedded === undefined || encodeBase64(embedded) === key;
  const claim = isTheirs ? signatureClaim(event, decodeBase64(key)) : undefined;
  return { claims: claim === undefined ? [] : [claim], needed: 1 };
}
