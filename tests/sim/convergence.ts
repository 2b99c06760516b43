/**
 * Checks promise 10 of docs/explanation/threat-model.md: 30 minutes after the last fault, beliefs
 * are right as far as a surviving, trusted nara witnessed and remembers them. The check derives a
 * lower and an upper bound for each figure from the truth (truth.ts).
 *
 * Each tolerance follows from a sentence of the threat model. `tolerances` has those for figures.
 * Besides, the judge allows:
 *
 * | what | because |
 * |---|---|
 * | any belief about a nara that has been away for over a week | it may have expired |
 * | any belief about a time that no trusted, surviving nara has witnessed. An equal peer counts as trusted only if the observer met it on the plaza in its first ten minutes | the promise holds only as far as one has |
 * | an equal peer that has missed three older naras in those ten minutes to know only its own evidence | their reports may be the only ones |
 * | a nara whose ledger was tiny, or that has no mesh address, to know and tell only its own evidence | the witness must remember, and reports travel over the mesh |
 * | too much uptime, or a late start time, for a nara that has vanished before a heartbeat arrived | it passes for a Go nara, whose newspapers can be replayed, and whose start time is a median |
 * | an observer that has received a newspaper under a false name to miss that nara's heartbeats, until its next hey_there, chau or howdy (meetings.ts) | the protocol lets an attacker replay a newspaper under another name |
 * | a checkpoint to fail with fewer than five trusted voters that can fetch and keep reports | it needs enough voters |
 *
 * In a village, each resident must count the restarts of residents, believe the last wills that it
 * has received, and grant five minutes after the last evidence. A page must know as much as the
 * resident that knows least.
 */

import { stashService } from "../../src/nara/services/stash/stash.ts";
import type { SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import type { Duration } from "../../src/simulation/virtual-clock.ts";
import type { Rule, RuleLog } from "./rules.ts";
import type { Interval, Sighting, Truth } from "./truth.ts";

export interface ConvergenceDeps extends RuleLog {
  /** The honest naras, whether they are running or not. */
  readonly naras: readonly SimulatedNara[];
  readonly truth: Truth;
  pass(span: Duration): Promise<void>;
}

/** The time that the promise allows. */
export const calm = { minutes: 30 } satisfies Duration;

const tolerances = {
  /** "Figures to the second" are not promised. Checkpoint voters tolerate this much too. */
  figureMs: 60_000,
  /** "Uptimes may be wrong by five minutes for each crash." A suspend or a lost chau looks alike. */
  crashMs: 300_000,
  /** "A very quick restart may go unseen": one that ends before the longest liveness timeout. */
  unseenMs: 485_000,
  /** Even with a chau, it goes unseen by a nara that receives the heartbeats before and after it. */
  betweenHeartbeatsMs: 150_000,
};
/** Heartbeats are at most 135 s apart. If two are closer than this, none was lost between them. */
const heartbeatGapMs = 140_000;
/** How long after a nara's last heartbeat a connected observer has reported its absence. */
const reportedAfterMs = 600_000;
/** A nara that can reach the plaza sends its hey_there within this time of its start. */
const promptMs = 6000;
/** Only this many witnesses report the same run. */
const maxReporters = 3;
/** An absent nara may be forgotten after a week. */
const expiresAfterMs = 7 * 86_400_000;
/** A checkpoint needs five votes, and its proposer needs six neighbours. */
const quorum = { voters: 5, neighbours: 6 };
/** More checkpoints would only make large simulations slow. */
const maxProposers = 3;

/** Call it at the end of the calm. It takes a few more virtual minutes. */
export async function checkConvergence(deps: ConvergenceDeps): Promise<void> {
  const running = deps.naras.filter((nara) => nara.state() === "up");
  for (const observer of running) {
    for (const subject of deps.naras) checkLife(observer, subject, running, deps);
    checkStash(observer, running, deps);
  }
  await checkPostcardAndCheckpoints(running, deps);
}

export const hasMesh = ({ meshIp }: SimulatedNara): boolean => meshIp !== undefined;

// ── Lives ─────────────────────────────────────────────────────────────────────────────────────

/** What must be believed about a subject. Times are virtual milliseconds. */
interface Bounds {
  readonly latestStartMs: number;
  readonly minRestarts: number;
  readonly minUptimeMs: number;
  readonly maxUptimeMs: number;
}

function checkLife(
  observer: SimulatedNara,
  subject: SimulatedNara,
  running: readonly SimulatedNara[],
  { truth, count, report }: ConvergenceDeps,
): void {
  const { lives } = observer.instance().runtime;
  const life = lives.lifeOf(subject.name);
  const fail = (rule: Rule, belief: string, truthText: string): void =>
    report(rule, `${observer.name} believes that ${subject.name} ${belief}, but ${truthText}`);
  const isUp = subject.state() === "up";
  const online =
    observer === subject ? life.online : observer.instance().neighbour(subject.name)?.life.online;
  count("online");
  if (isUp !== (online === "ONLINE"))
    fail("online", `is ${online ?? "unknown"}`, `it is ${subject.state()}`);
  const { awake } = truth.historyOf(subject.name);
  if (truth.nowMs() - (awake.at(-1)?.toMs ?? -Infinity) > expiresAfterMs) return;
  for (const rule of ["start-time", "restarts", "uptime"] as const) count(rule);

  const groups = witnessGroups(observer, running, truth);
  const bounds = weakest(groups.map((witnesses) => boundsOf(subject, witnesses, truth)));
  const skewMs = Math.max(...[subject, ...running].map((n) => truth.historyOf(n.name).maxSkewMs()));
  // Each start and each end of a run is dated by a clock that may be wrong.
  const toleranceMs = tolerances.figureMs + 2 * skewMs * subject.starts();

  const trueStartMs = awake[0]?.fromMs ?? Infinity;
  const startMs = life.startTimeS === 0 ? Infinity : truth.toVirtualMs(life.startTimeS);
  // A Go nara's start time is the median of the reports, even if one witness knows an earlier one.
  const lacksHeartbeat = ({ name }: SimulatedNara): boolean =>
    !truth
      .historyOf(name)
      .sightingsOf(subject.name)
      .some(({ kind }) => kind === "heartbeat");
  const isInVillage = truth.historyOf(observer.name).bootstrapPeers.length > 0;
  const passesForGo = !isUp && (isInVillage ? groups.flat() : [observer]).some(lacksHeartbeat);
  const isLate = startMs > bounds.latestStartMs + toleranceMs && !passesForGo;
  if (startMs < trueStartMs - toleranceMs || isLate) {
    const witnessed = `was witnessed at ${seconds(bounds.latestStartMs)}`;
    const belief = life.startTimeS === 0 ? "has no start time" : `started at ${seconds(startMs)}`;
    fail("start-time", belief, `it started at ${seconds(trueStartMs)} and ${witnessed}`);
  }
  if (life.restarts < bounds.minRestarts || life.restarts >= Math.max(1, subject.starts())) {
    const truthText = `there were ${subject.starts() - 1}, and ${bounds.minRestarts} were witnessed`;
    fail("restarts", `has restarted ${life.restarts} times`, truthText);
  }
  const uptimeMs = life.totalUptimeS * 1000;
  if (uptimeMs < bounds.minUptimeMs - toleranceMs || uptimeMs > bounds.maxUptimeMs + toleranceMs) {
    const range = `${seconds(bounds.minUptimeMs)} to ${seconds(bounds.maxUptimeMs)}`;
    fail("uptime", `was up for ${seconds(uptimeMs)}`, `the witnesses allow only ${range}`);
  }
}

/**
 * Returns the groups of naras on whose combined knowledge the observer may rely. It must know as
 * much as one of the groups.
 */
function witnessGroups(
  observer: SimulatedNara,
  running: readonly SimulatedNara[],
  truth: Truth,
): readonly (readonly SimulatedNara[])[] {
  const { bootstrapPeers, mustTrust } = truth.historyOf(observer.name);
  const bootstrapNames = bootstrapPeers.map(({ name }) => name);
  // Everything that one nara tells another about a life travels over the mesh.
  if (!hasMesh(observer) || bootstrapNames.includes(observer.name)) return [[observer]];
  if (bootstrapNames.length > 0)
    return running.filter(({ name }) => bootstrapNames.includes(name)).map((peer) => [peer]);
  const remembers = (nara: SimulatedNara): boolean => !truth.hasForgotten(nara.name);
  if (!remembers(observer)) return [[observer]];
  // A witness adds no report to those of three others, although the observer may trust none of them.
  const firstStartMs = ({ name }: SimulatedNara) =>
    truth.historyOf(name).awake[0]?.fromMs ?? Infinity;
  const unmet = running.filter(
    (peer) => hasMesh(peer) && !mustTrust(peer.name) && firstStartMs(peer) < firstStartMs(observer),
  );
  if (unmet.length >= maxReporters) return [[observer]];
  return [running.filter((peer) => hasMesh(peer) && remembers(peer) && mustTrust(peer.name))];
}

const weakest = (all: readonly Bounds[]): Bounds => ({
  latestStartMs: Math.max(...all.map(({ latestStartMs }) => latestStartMs)),
  minRestarts: Math.min(...all.map(({ minRestarts }) => minRestarts)),
  minUptimeMs: Math.min(...all.map(({ minUptimeMs }) => minUptimeMs)),
  maxUptimeMs: Math.max(...all.map(({ maxUptimeMs }) => maxUptimeMs)),
});

/** When one witness was listening, and what it has received from the subject. */
interface Account {
  readonly listening: readonly Interval[];
  readonly lossy: readonly Interval[];
  readonly sightings: readonly Sighting[];
}

function boundsOf(
  subject: SimulatedNara,
  witnesses: readonly SimulatedNara[],
  truth: Truth,
): Bounds {
  const nowMs = truth.nowMs();
  const accounts = witnesses.map(({ name }): Account => {
    const { listening, lossy, sightingsOf } = truth.historyOf(name);
    return { listening, lossy, sightings: sightingsOf(subject.name) };
  });
  const { awake, isPersisted, bootstrapPeers, lastWillsMs, lossy } = truth.historyOf(subject.name);

  /** A nara that reaches the mesh long before the plaza shows itself online before its hey_there. */
  const isPromptStart = ({ kind, isFirst, atMs }: Sighting): boolean =>
    kind === "hey-there" &&
    isFirst &&
    awake.some(({ fromMs }) => atMs >= fromMs && atMs - fromMs <= promptMs);

  /** Returns how much of an absence may pass for uptime. */
  const overcountMs = (fromMs: number, toMs: number): number => {
    const lengthMs = toMs - fromMs;
    const lastBefore = ({ sightings }: Account) => sightings.findLast(({ atMs }) => atMs <= fromMs);
    const hasSeenChau = (account: Account): boolean =>
      lastBefore(account)?.kind === "chau" && lastBefore(account)?.atMs === fromMs;
    // A nara that loses its own messages cannot tell whether another one is silent.
    const hasWatched = (account: Account): boolean =>
      (lastBefore(account)?.atMs ?? -Infinity) > fromMs - heartbeatGapMs &&
      !account.lossy.some((loss) => loss.fromMs < fromMs + reportedAfterMs && loss.toMs > fromMs) &&
      account.listening.some(
        (interval) => interval.fromMs < fromMs && interval.toMs > fromMs + reportedAfterMs,
      );
    // Until its first heartbeat, a nara passes for a Go nara. Its hey_there then need not be a start,
    // and its newspaper, which the attacker replays, is evidence.
    const hasSeenHeartbeat = ({ sightings }: Account): boolean =>
      sightings.some(({ kind, atMs }) => kind === "heartbeat" && atMs <= fromMs);
    const hasSeenStart = (account: Account): boolean =>
      account.sightings.some(
        (sighting) =>
          isPromptStart(sighting) && sighting.atMs - toMs <= promptMs && sighting.atMs >= toMs,
      );
    const lastWillMs = accounts
      .flatMap(({ sightings }) => sightings)
      .find(({ kind, atMs }) => kind === "last-will" && atMs >= fromMs && atMs < toMs)?.atMs;
    // The residents stop together, and know that when they start again.
    if (isPersisted) return Math.min(lengthMs, tolerances.crashMs);
    if (lengthMs > tolerances.betweenHeartbeatsMs) {
      if (accounts.some(hasSeenChau)) return 0;
      if (lastWillMs !== undefined) return Math.min(lastWillMs - fromMs, tolerances.crashMs);
    }
    const isKnown = accounts
      .filter(hasSeenHeartbeat)
      .some((account) => hasWatched(account) || hasSeenStart(account));
    return isKnown && lengthMs > tolerances.unseenMs ? tolerances.crashMs : lengthMs;
  };

  /**
   * Counts the restarts of which a witness has seen the start, and the chau or a long absence. For a
   * resident, the start is enough.
   */
  const restartsIn = ({ sightings }: Account): number =>
    pairsOf(sightings).filter(([a, b]) => {
      const stoppedMs = awake.findLast(({ toMs }) => toMs < b.atMs)?.toMs ?? Infinity;
      const isNoticeable = isPersisted || isFarewell(a) || b.atMs - stoppedMs > tolerances.unseenMs;
      return isPromptStart(b) && b.run > a.run && isNoticeable;
    }).length;

  const trueUptimeMs = lengthOf(
    awake.map(({ fromMs, toMs }) => ({ fromMs, toMs: Math.min(toMs, nowMs) })),
  );
  const overcounts = awake
    .filter(({ toMs }) => toMs < nowMs)
    .map(({ toMs }, index) => overcountMs(toMs, awake[index + 1]?.fromMs ?? nowMs));

  /** Returns the time after a sighting that must count as uptime. */
  const creditedAfter = (account: Account, { atMs, run }: Sighting, next?: Sighting): Interval => {
    const isRunning = subject.state() === "up" && run === subject.starts();
    const nextMs = next?.atMs ?? (isRunning ? nowMs : Infinity);
    if (next?.kind !== "last-will" && (next?.run ?? run) === run && nextMs - atMs <= heartbeatGapMs)
      return { fromMs: atMs, toMs: nextMs };
    // Residents grant five minutes, unless a last will cuts that short, or a report from a
    // resident that has lost messages.
    const stoppedMs = awake.findLast(({ fromMs }) => fromMs <= atMs)?.toMs ?? atMs;
    const graceEndMs = Math.min(nextMs, stoppedMs, atMs + tolerances.crashMs);
    const isDisturbed =
      lastWillsMs.some((willMs) => willMs > atMs && willMs <= graceEndMs + tolerances.crashMs) ||
      [...lossy, ...account.lossy].some(
        ({ fromMs, toMs }) => fromMs < graceEndMs && toMs > atMs - tolerances.crashMs,
      );
    return { fromMs: atMs, toMs: bootstrapPeers.length > 0 && !isDisturbed ? graceEndMs : atMs };
  };
  const witnessed = accounts.flatMap((account) =>
    account.sightings.flatMap((sighting, index) =>
      isFarewell(sighting) ? [] : creditedAfter(account, sighting, account.sightings[index + 1]),
    ),
  );
  return {
    latestStartMs: Math.min(...accounts.map(({ sightings }) => sightings[0]?.atMs ?? Infinity)),
    minRestarts: Math.max(0, ...accounts.map(restartsIn)),
    // A short sleep can lie between two heartbeats.
    minUptimeMs: lengthOf(intersect(witnessed, awake)),
    maxUptimeMs: overcounts.reduce((sum, ms) => sum + ms, trueUptimeMs),
  };
}

const pairsOf = (sightings: readonly Sighting[]): (readonly [Sighting, Sighting])[] =>
  sightings.flatMap((later, index) => {
    const earlier = sightings[index - 1];
    return earlier === undefined ? [] : [[earlier, later] as const];
  });

const isFarewell = ({ kind }: Sighting): boolean => kind === "chau" || kind === "last-will";

const intersect = (left: readonly Interval[], right: readonly Interval[]): Interval[] =>
  left.flatMap((a) =>
    right
      .filter((b) => a.fromMs < b.toMs && b.fromMs < a.toMs)
      .map((b) => ({ fromMs: Math.max(a.fromMs, b.fromMs), toMs: Math.min(a.toMs, b.toMs) })),
  );

/** Returns the length of the union of the intervals. */
function lengthOf(intervals: readonly Interval[]): number {
  let [lengthMs, coveredMs] = [0, -Infinity];
  for (const { fromMs, toMs } of intervals.toSorted((a, b) => a.fromMs - b.fromMs)) {
    lengthMs += Math.max(0, toMs - Math.max(fromMs, coveredMs));
    coveredMs = Math.max(coveredMs, toMs);
  }
  return lengthMs;
}

const seconds = (ms: number): string =>
  ms === Infinity ? "no time" : `${Math.round(ms / 1000)} s`;

// ── Stash, postcards and checkpoints ──────────────────────────────────────────────────────────

function checkStash(
  owner: SimulatedNara,
  running: readonly SimulatedNara[],
  { count, report }: ConvergenceDeps,
): void {
  const stashOf = (nara: SimulatedNara) => nara.instance().runtime.apiOf(stashService);
  const confidant = running.find((nara) => stashOf(nara).hasNoteOf(owner.name));
  if (confidant === undefined) return;
  count("stash");
  if (stashOf(owner).note() === undefined)
    report("stash", `${owner.name} has no note, although ${confidant.name} still has it`);
}

async function checkPostcardAndCheckpoints(
  running: readonly SimulatedNara[],
  { truth, pass, count, report }: ConvergenceDeps,
): Promise<void> {
  const [sender, carrier] = running.filter(hasMesh).reverse();
  const sent = carrier && sender?.instance().sendPostcard("Greetings from the calm");
  const informed = running.filter((nara) => hasMesh(nara) && !truth.hasForgotten(nara.name));
  const hasEnoughVoters = (proposer: SimulatedNara): boolean =>
    running.length > quorum.neighbours &&
    informed.filter(
      (nara) => nara !== proposer && truth.historyOf(proposer.name).mustTrust(nara.name),
    ).length >= quorum.voters;
  // The naras that have restarted most have the most eventful lives.
  const proposers = running
    .filter(hasEnoughVoters)
    .sort((a, b) => b.starts() - a.starts())
    .slice(0, maxProposers);
  const proposals = proposers.map((nara) => nara.instance().proposeCheckpoint());
  // Each of the two rounds of a vote may take a minute.
  await pass({ seconds: 130 });

  const card = await sent;
  const isHome = sender
    ?.instance()
    .view()
    .postcards.home.some(({ id }) => card?.ok && id === card.value);
  if (card !== undefined) count("postcard");
  if (card !== undefined && !isHome)
    report(
      "postcard",
      `the postcard of ${sender?.name} ${card.ok ? "is not home" : `was not sent: ${JSON.stringify(card.error)}`}`,
    );
  for (const [index, { name, instance }] of proposers.entries()) {
    count("checkpoint");
    const proposed = await proposals[index];
    const { outcome, votes = [] } = instance().view().checkpoints.ballot ?? {};
    if (proposed?.ok === false)
      report("checkpoint", `${name} cannot propose: ${proposed.error.code}`);
    else if (outcome?.status !== "agreed") {
      const figures = votes.map((vote) => `${vote.name} ${JSON.stringify(vote.signed)}`).join(", ");
      const reason = outcome ? JSON.stringify(outcome.error) : "It is still open.";
      report("checkpoint", `the checkpoint of ${name} has failed. ${reason} Votes: ${figures}`);
    }
  }
}
