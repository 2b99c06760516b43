/**
 * The judge compares what naras believe with what is true in the simulation: which naras run, which
 * ones can reach each other, how often each one restarted, and which key belongs to which nara.
 *
 * | count | when |
 * |---|---|
 * | false MISSING | an observer marks a nara MISSING that it could reach for the last minute, or still does so `maxFalseMissingMs` after the nara became reachable |
 * | false restarts | a nara counts more restarts of another one than there were |
 * | accepted forgeries | a ledger has an event that its author did not sign, a keyring has a wrong key that counts as proven, or a nara believes a newspaper that Mallory changed |
 */

import type { Crypto } from "../../src/nara/base/ports.ts";
import { decodeBase64, encodeBase64 } from "../../src/nara/codec/base64.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Life } from "../../src/nara/life/lives.ts";
import type { NetworkConditions } from "../../src/nara/testing/network-conditions.ts";
import type { VirtualClock } from "../../src/nara/testing/virtual-clock.ts";
import { minCheckpointVotes } from "../../src/nara/trust/checkpoint-proof.ts";
import {
  embeddedKeyOf,
  type Proof,
  signatureClaim,
  votesOf,
} from "../support/reference-verification.ts";
import { forgedTrend } from "./mallory.ts";
import type { SimulatedNara } from "./simulated-nara.ts";

export interface Judge {
  /** Compares the current beliefs of all honest naras with the truth. */
  checkBeliefs(): void;
  /** For naras that lie on purpose. */
  ignoreBeliefsOf(name: string): void;
  /** Events of these naras are no forgeries, although they are not part of the simulation. */
  ignoreEventsOf(names: Iterable<string>): void;
  /** Searches all ledgers and keyrings. */
  findForgeries(): Promise<void>;
  /** How much the opinions of honest naras agree now. */
  agreement(): Agreement;
  verdict(): JudgeVerdict;
}

export interface JudgeVerdict {
  readonly falseMissing: number;
  readonly falseRestarts: number;
  readonly acceptedForgeries: number;
  /** Wrong keys that do not count as proven: they come from unsigned newspapers. */
  readonly mistakenKeys: number;
  /** The first findings, for people. */
  readonly findings: readonly string[];
}

export interface Agreement {
  /**
   * Share of pairs of honest naras that have the same opinion of a third one, within the
   * reference's tolerance, 0–1. Only naras that can be called count: the others do not receive
   * observations, which travel over the mesh.
   */
  readonly share: number;
  /** The same for all honest naras, including those that cannot be called. */
  readonly shareOfAll: number;
  readonly pairs: number;
  /** The worst disagreements, for people. */
  readonly findings: readonly string[];
}

/** The reference's tolerance in checkpoints (docs/reference/protocol/mesh-runtime-checkpoints.md §5). */
const tolerance = { restarts: 5, startTimeS: 60 };

/** What a nara believes about the life of another one. */
type BelievedLife = Pick<Life, "restarts" | "startTimeS">;

/** Whether two opinions about the same nara differ by no more than the tolerance. */
export const doAgree = (one: BelievedLife, other: BelievedLife): boolean =>
  Math.abs(one.restarts - other.restarts) <= tolerance.restarts &&
  Math.abs(one.startTimeS - other.startTimeS) <= tolerance.startTimeS;
/** A nara that was reachable for this long must have been noticed. */
const graceMs = 60_000;
/**
 * A reachable nara sends a sign of life at least every 135 s. Even with losses one arrives in this
 * time.
 */
const maxFalseMissingMs = 600_000;
/** Opinions of naras that are present for a shorter time are not compared. */
const settledMs = 600_000;
const maxFindings = 20;

export interface JudgeParts {
  naras(): readonly SimulatedNara[];
  readonly network: Pick<NetworkConditions, "areSeparated">;
  readonly clock: VirtualClock;
  readonly crypto: Pick<Crypto, "verify">;
}

/** What one nara believed about another one when the judge last looked. */
interface Belief {
  /** Since when the other one is reachable, virtual ms. Undefined while it is not. */
  reachSinceMs: number | undefined;
  isMissing: boolean;
  /** The current false MISSING is already counted. */
  isCounted: boolean;
  /** The highest count of restarts so far, false ones included. */
  restarts: number;
}

export function createJudge({ naras, network, clock, crypto }: JudgeParts): Judge {
  const beliefs = new Map<string, Map<string, Belief>>();
  const distrusted = new Set<string>();
  const invented = new Set<string>();
  const findings: string[] = [];
  let falseMissing = 0;
  let falseRestarts = 0;
  let acceptedForgeries = 0;
  let mistakenKeys = 0;

  const addFinding = (text: string): void => {
    if (findings.length < maxFindings) findings.push(`${timeOf(clock.monotonicMs())} ${text}`);
  };

  /** Beliefs by the name of the subject. An observer that restarts has forgotten everything. */
  const beliefsOf = (observer: SimulatedNara): Map<string, Belief> => {
    const key = `${observer.name} ${observer.starts()}`;
    const beliefsByName = beliefs.get(key) ?? new Map<string, Belief>();
    beliefs.set(key, beliefsByName);
    return beliefsByName;
  };

  const beliefIn = (beliefsByName: Map<string, Belief>, subject: string): Belief => {
    const known = beliefsByName.get(subject);
    if (known !== undefined) return known;
    const belief = { reachSinceMs: undefined, isMissing: false, isCounted: false, restarts: 0 };
    beliefsByName.set(subject, belief);
    return belief;
  };

  const reachSinceMs = (observer: ActualState, subject: ActualState): number | undefined => {
    const [observerSinceMs, subjectSinceMs] = [observer.presentSinceMs, subject.presentSinceMs];
    if (!subject.isUp || observerSinceMs === undefined || subjectSinceMs === undefined)
      return undefined;
    return network.areSeparated(observer.name, subject.name)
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
    // `presentSinceMs` does not change when a partition ends, so reachability starts at the check
    // that first sees it.
    belief.reachSinceMs =
      sinceMs === undefined ? undefined : Math.max(sinceMs, belief.reachSinceMs ?? nowMs);
    const withinReachMs = belief.reachSinceMs === undefined ? 0 : nowMs - belief.reachSinceMs;
    const isMissing = observed.online === "MISSING";
    const isFalse = isMissing && withinReachMs > (belief.isMissing ? maxFalseMissingMs : graceMs);
    if (isFalse && !belief.isCounted) {
      falseMissing += 1;
      addFinding(
        `${observer.name} believes ${subject.name} MISSING, but could reach it for ${Math.round(withinReachMs / 1000)} s`,
      );
    }
    belief.isCounted = isMissing && (belief.isCounted || isFalse);
    belief.isMissing = isMissing;
    const actualRestarts = subject.starts - 1;
    if (observed.restarts > Math.max(actualRestarts, belief.restarts)) {
      falseRestarts += observed.restarts - Math.max(actualRestarts, belief.restarts);
      addFinding(
        `${observer.name} counts ${observed.restarts} restarts of ${subject.name}, there were ${actualRestarts}`,
      );
    }
    belief.restarts = Math.max(observed.restarts, belief.restarts);
  };

  const honest = (): readonly SimulatedNara[] =>
    naras().filter(({ name }) => !distrusted.has(name));
  const honestAndUp = (): readonly SimulatedNara[] =>
    honest().filter((nara) => nara.state() === "up");

  const countForgery = (observer: SimulatedNara, what: string): void => {
    acceptedForgeries += 1;
    addFinding(`${observer.name} believes ${what}`);
  };

  /** A checkpoint has no author. */
  const isOfKnownAuthor = ({ kind, emitter }: SyncEvent): boolean =>
    kind === "checkpoint" || !invented.has(emitter);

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
    const events = runtime.ledger
      .events()
      .filter(({ id }) => runtime.ledger.trustOf(id)?.proof === "proven")
      .filter(isOfKnownAuthor);
    const proofs = events.map((event) => proofUnderTrueKeys(event, known));
    const verdicts = await crypto.verify(proofs.flatMap(({ claims }) => claims));
    let at = 0;
    for (const [index, { claims, needed }] of proofs.entries()) {
      const held = claims.filter((_, n) => verdicts[at + n] === true).length;
      at += claims.length;
      const event = events[index];
      if (held < needed && event !== undefined) {
        countForgery(observer, `${event.kind} ${event.id} of ${event.emitter}`);
      }
    }
  };

  return {
    checkBeliefs() {
      // Read once per nara, because the loop below visits every pair.
      const all = new Map(naras().map((nara) => [nara.name, actualStateOf(nara)]));
      for (const nara of honestAndUp()) {
        const observer = all.get(nara.name) ?? actualStateOf(nara);
        const beliefsByName = beliefsOf(nara);
        for (const { name, life } of nara.instance().neighbours()) {
          const subject = all.get(name);
          if (subject === undefined) continue;
          checkBelief(observer, subject, life, beliefIn(beliefsByName, name));
        }
      }
    },
    ignoreBeliefsOf: (name) => void distrusted.add(name),
    ignoreEventsOf(names) {
      for (const name of names) invented.add(name);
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
      const callable = { pairs: 0, agreed: 0 };
      const disagreements: string[] = [];
      for (const subject of honestAndUp()) {
        const opinions = observers
          .filter(({ name }) => name !== subject.name)
          .map((nara) => ({
            name: nara.name,
            canBeCalled: nara.canBeCalled,
            ...nara.instance().runtime.lives.lifeOf(subject.name),
          }))
          .filter(({ startTimeS }) => startTimeS > 0);
        for (const [index, one] of opinions.entries()) {
          for (const other of opinions.slice(index + 1)) {
            const isAgreed = doAgree(one, other);
            const areBothCallable = one.canBeCalled && other.canBeCalled;
            for (const count of areBothCallable ? [all, callable] : [all]) {
              count.pairs += 1;
              if (isAgreed) count.agreed += 1;
            }
            if (areBothCallable && !isAgreed && disagreements.length < maxFindings)
              disagreements.push(
                `about ${subject.name}: ${one.name} counts ${one.restarts} restarts since ${one.startTimeS}, ${other.name} ${other.restarts} since ${other.startTimeS}`,
              );
          }
        }
      }
      const { pairs } = callable;
      return { share: shareOf(callable), shareOfAll: shareOf(all), pairs, findings: disagreements };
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
interface ActualState {
  readonly name: string;
  readonly isUp: boolean;
  readonly presentSinceMs: number | undefined;
  readonly starts: number;
}

const actualStateOf = (nara: SimulatedNara): ActualState => ({
  name: nara.name,
  isUp: nara.state() === "up",
  presentSinceMs: nara.presentSinceMs(),
  starts: nara.starts(),
});

interface ObservedState {
  readonly online: string;
  readonly restarts: number;
}

/** The signatures that must be valid under the true keys of their authors, and how many of them. */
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

function timeOf(ms: number): string {
  const minutes = Math.floor(ms / 60_000);
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
}
