/**
 * The lives of all known naras, and of this one. For each of them it keeps a summary and the evidence of the
 * last minutes. Every figure is the result of `foldLife`. The summaries of witnesses are its input (past.ts).
 *
 * - Evidence is an event that the nara has signed in the last five minutes, or a contact with it.
 * - Evidence is folded into the summary before it is forgotten.
 * - A witness can supply the past for ten minutes after the first meeting. Without guides it can also fill a
 *   gap in listening. Guides can correct a page at any time.
 */

import { msOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import { createTieredStore, type TierOf } from "../base/tiers.ts";
import { isEvidence } from "../events/social.ts";
import {
  bringsKey,
  isSigned,
  type SyncEvent,
  type SyncEventOf,
  targetOf,
} from "../events/sync-event.ts";
import type { OnlineState } from "../identity/looks.ts";
import type { Ledger } from "../ledger/ledger.ts";
import {
  type Evidence,
  type FoldedLife,
  type FoldTime,
  foldLife,
  isAbsent,
  type LifeSummary,
  provenOnlineMs,
  type SignOfLife,
  unknownLife,
} from "./fold.ts";
import type { Listening } from "./listening.ts";
import { pastFromReports } from "./past.ts";
import { absencesIn, reportedRestarts, reportsAbout } from "./reports.ts";

/** A life in the units of the protocol. Times are Unix seconds; 0 means unknown or never. */
export interface Life {
  readonly online: OnlineState;
  readonly startTimeS: number;
  readonly restarts: number;
  readonly lastRestartS: number;
  readonly lastSeenS: number;
  readonly totalUptimeS: number;
}

/** Everything from which a life follows. */
export interface LifeInput {
  readonly summary: LifeSummary;
  readonly evidence: readonly Evidence[];
  readonly time: FoldTime;
}

export interface Lives {
  /** The life at this moment. All figures are 0 for an unknown nara. */
  lifeOf(name: string): Life;
  /** The arguments of `foldLife` at this moment. */
  inputOf(name: string): LifeInput;
  /** The whole minutes of uptime when the life last changed. It is much faster than `lifeOf`. */
  onlineMinutesOf(name: string): number;
  has(name: string): boolean;
  /** Whether it has never sent a heartbeat. Our own naras send their first one 35 s after their hey_there. */
  isGoNara(name: string): boolean;
  /** The Go naras that have been online for a minute, and are not known to be absent. */
  runningGoNaras(): readonly string[];
  /** In the order in which they became known. */
  names(): readonly string[];
  /** The nara's own events, and the reports about it that this nara believes. */
  believedEventsAbout(name: string): readonly SyncEvent[];
  /** @param event verified. It is evidence if it is recent, and an old hey_there or chau makes its author known */
  takeEvent(event: SyncEvent): void;
  /** The nara was reached at this time, Unix ms. It counts only if it is recent. */
  takeContact(name: string, atMs: number): void;
  /** What the guides say. It is ignored if later evidence is in the summary already. */
  takeFromGuides(name: string, summary: LifeSummary): void;
  /** A start that only a howdy names, Unix ms. It counts if nothing else does, and only at the first meeting. */
  takeToldStart(name: string, startMs: number): void;
  /**
   * Continues a life that was saved. To be called before any evidence of this nara arrives.
   *
   * @param stoppedByMs the nara is known to have stopped by this time, so its next hey_there is a restart. Unix ms
   */
  restore(name: string, summary: LifeSummary, stoppedByMs?: number): void;
  forget(name: string): void;
  /** Adopts new reports, notices silences, and folds old evidence. To be called every few seconds. */
  update(): void;
  /** The names whose lives have begun, were forgotten, or have changed in more than their uptime since the last call. */
  takeChanged(): readonly string[];
}

export interface LivesDeps {
  /** The name of this nara. */
  readonly me: string;
  readonly clock: Pick<Clock, "nowNs">;
  readonly ledger: Pick<Ledger, "about" | "isTrusted" | "onAdd" | "targeting" | "trustOf">;
  readonly listening: Listening;
  readonly tierOf: TierOf;
  /** See `GuidePolicy` in trust/trust.ts. */
  reconstructsLives(): boolean;
  /** Whether this nara can fetch reports. If not, it never concludes that nobody knows an earlier start. */
  canAskOthers(): boolean;
  /** The longest silence of this nara that still counts as online. */
  patienceMsFor(name: string): number;
}

interface Watched {
  summary: LifeSummary;
  /** The oldest first. */
  evidence: readonly Evidence[];
  /** The latest result of the fold. */
  folded: LifeSummary;
  /** The life at its last evidence, and the gaps with which it was folded. It spares `lifeOf` most work. */
  untilEvidence?: { readonly summary: LifeSummary; readonly gaps: FoldTime["gaps"] } | undefined;
  /** Unix ms. */
  readonly metAtMs: number;
  toldStartMs: number;
  reportedAbsencesMs: readonly number[];
  goNaraSinceMs: number | undefined;
}

/** More than any current network has, and little enough for a phone. */
export const maxLives = 2_000;
/** Evidence stays this long. Late evidence and witnesses can still change what follows from it. */
const evidenceKeptMs = 600_000;
/** A nara that comes and goes all the time has its evidence folded earlier. */
const maxEvidence = 40;
/** Of signs that follow each other closely, one in this time is enough. */
const signSpacingMs = 60_000;
/** A nara that reconnects sends its hey_there within this time after its first evidence. */
const rejoinMs = 60_000;

export function createLives(deps: LivesDeps): Lives {
  const { me, clock, ledger, listening, patienceMsFor } = deps;
  const changed = new Set<string>();
  const watched = createTieredStore<Watched>({
    max: maxLives,
    tierOf: (name) => (name === me ? "guide" : deps.tierOf(name)),
    onlineMsOf: ({ folded }) => folded.uptimeMs,
    onEvicted: (name) => changed.add(name),
  });
  /** The naras about which there are new reports, or new evidence after a gap. */
  const withNews = new Set<string>();
  const nowMs = (): number => msOf(clock.nowNs());
  const isRecent = (atMs: number): boolean => nowMs() - atMs <= provenOnlineMs;
  const timeFor = (name: string, one: Watched, atMs = nowMs()): FoldTime => ({
    nowMs: atMs,
    gaps: listening.gaps(),
    patienceMs: patienceMsFor(name),
    reportedAbsencesMs: one.reportedAbsencesMs,
    goNaraSinceMs: one.goNaraSinceMs,
  });

  const watch = (name: string): Watched =>
    watched.get(name) ?? {
      summary: unknownLife,
      evidence: [],
      folded: unknownLife,
      metAtMs: nowMs(),
      toldStartMs: 0,
      reportedAbsencesMs: [],
      goNaraSinceMs: name === me ? undefined : nowMs(),
    };

  const foldNow = (name: string, one: Watched): FoldedLife => {
    const time = timeFor(name, one);
    const { gaps } = time;
    if (one.untilEvidence?.gaps !== gaps) {
      // At the time 0, no silence follows the evidence.
      const { summary } = foldLife(one.summary, one.evidence, { ...time, nowMs: 0 });
      one.untilEvidence = { summary, gaps };
    }
    return foldLife(one.untilEvidence.summary, [], time);
  };

  /** To be called after each change of the summary or the evidence. */
  const refold = (name: string, one: Watched): void => {
    const before = one.folded;
    one.untilEvidence = undefined;
    one.folded = foldNow(name, one).summary;
    if (watched.get(name) === one && isSame(before, one.folded)) return;
    watched.set(name, one);
    changed.add(name);
  };

  /** Folds the evidence before this time into the summary. */
  const settle = (name: string, one: Watched, beforeMs: number): void => {
    const old = one.evidence.filter(({ atMs }) => atMs < beforeMs);
    const { summary } = foldLife(one.summary, old, timeFor(name, one, beforeMs));
    // Nobody has reported a start for ten minutes, so the nara is as old as the first sign of it.
    const firstSeenMs = deps.canAskOthers() ? (old.find(isSign)?.atMs ?? 0) : 0;
    one.summary = { ...summary, startMs: summary.startMs || firstSeenMs };
    one.evidence = one.evidence.slice(old.length);
  };

  /** @param dated its time is on the clock of the nara, which may be ahead */
  const addSign = (name: string, dated: Omit<SignOfLife, "patienceMs">): void => {
    const { kind, id, atMs: datedMs } = dated;
    const one = watch(name);
    const signs = one.evidence.filter(isSign);
    // Its events keep their order if its clock is ahead. A chau says nothing about the clock: a relay's is dated ahead.
    const clockAheadMs = id === "" ? 0 : Math.max(0, ...signs.map(({ aheadMs = 0 }) => aheadMs));
    const atMs = Math.min(datedMs - clockAheadMs, nowMs());
    const isKnown = id !== "" && signs.some((other) => other.id === id);
    if (isKnown || atMs <= one.summary.lastSeenMs) return;
    if (atMs - one.folded.lastSeenMs > provenOnlineMs) withNews.add(name);
    const sign = { ...dated, atMs, patienceMs: patienceMsFor(name) };
    const aheadMs = kind === "chau" ? 0 : datedMs - nowMs();
    one.evidence = withSign(one.evidence, aheadMs > 0 ? { ...sign, aheadMs } : sign);
    const surplus = one.evidence.at(-maxEvidence);
    if (surplus !== undefined) settle(name, one, surplus.atMs + 1);
    refold(name, one);
  };

  /** Without the signature of its subject, anybody could have assembled it from two dissenting votes. */
  const takeCheckpoint = ({ id, payload }: SyncEventOf<"checkpoint">): void => {
    const { subject, subject_id, voter_ids, as_of_time, observation } = payload;
    if (!voter_ids?.includes(subject_id) || watched.get(subject) === undefined) return;
    const agreedUptimeMs = Number(observation.total_uptime) * 1000;
    const atMs = Number(as_of_time) * 1000;
    if (isRecent(atMs)) addSign(subject, { kind: "contact", atMs, id, agreedUptimeMs });
  };

  /** Go naras come and go while the plaza is down, so their hey_theres and chaus from a gap count at any age. */
  const isMissedByGuide = (name: string, atMs: number): boolean =>
    deps.tierOf(me) === "guide" &&
    atMs > (watch(name).goNaraSinceMs ?? Infinity) &&
    listening.gaps().some(({ fromMs, toMs }) => fromMs < atMs && atMs < toMs);

  const believedEventsAbout = (name: string): readonly SyncEvent[] =>
    ledger
      .about(name)
      .filter((event) =>
        event.kind === "observation"
          ? event.payload.subject === name && ledger.isTrusted(event.id)
          : event.kind === "checkpoint"
            ? ledger.trustOf(event.id)?.proof === "proven"
            : event.emitter === name || ledger.isTrusted(event.id),
      );

  const isOpenToWitnesses = ({ metAtMs }: Watched, atMs: number): boolean =>
    atMs - Math.max(metAtMs, deps.reconstructsLives() ? listening.lastGap().toMs : 0) <
    evidenceKeptMs;

  /** Fills the silence around the latest gap, or the time before the first meeting, from reports. */
  const adoptReports = (name: string, one: Watched): void => {
    const reconstructs = deps.reconstructsLives();
    const isFromGuides = one.evidence.some(({ kind }) => kind === "guides");
    if (!reconstructs && (isFromGuides || one.summary.lastSeenMs > 0)) return;
    // A resident has stopped together with this one, so there is no gap to fill.
    if (one.evidence.some((item) => item.kind === "chau" && item.id === "")) return;
    const gapFromMs = reconstructs ? listening.lastGap().fromMs : -Infinity;
    const isAfterGap = one.metAtMs >= gapFromMs;
    const before = isAfterGap ? [] : one.evidence.filter(({ atMs }) => atMs <= gapFromMs);
    const after = one.evidence.slice(before.length).filter(isSign);
    const known = foldLife(one.summary, before, timeFor(name, one, gapFromMs)).summary;
    const [next] = after;
    const untilMs = next?.atMs ?? nowMs();
    // Its own reports since then follow from the fold, so they must not feed back into it.
    const isFeedback = ({ emitter, kind, tsNs }: SyncEvent): boolean =>
      emitter === me && kind === "observation" && msOf(tsNs) >= untilMs;
    // Guides have been listening, so they would have reported a true old arrival.
    const isOwnWord = ({ emitter, kind }: SyncEvent): boolean =>
      !reconstructs && emitter === name && name !== me && kind !== "chau" && kind !== "observation";
    const events = believedEventsAbout(name).filter((one) => !isFeedback(one) && !isOwnWord(one));
    // A nara that sends a hey_there after the gap was disconnected, too.
    const rejoinedByMs = untilMs + (known.lastSeenMs > 0 ? rejoinMs : 0);
    const isStillRunning =
      next !== undefined &&
      !after.some(({ kind, atMs }) => kind === "hey-there" && atMs <= rejoinedByMs);
    const past = pastFromReports({ name, known, untilMs, isStillRunning }, events);
    const heyTheres = reconstructs ? events.filter((one) => isHeyThereOf(name, one)) : [];
    const firstMs = Math.min(...heyTheres.map(({ tsNs }) => msOf(tsNs)), untilMs);
    // A nara repeats its hey_there after each reconnect, so one from after the first meeting is not its start.
    const isStart = firstMs < untilMs && firstMs <= one.metAtMs;
    const startMs = past.startMs || one.toldStartMs || (isStart ? firstMs : 0);
    // This nara knows that a run has ended in which it signed something, also if nobody saw the end.
    const hasStoppedBefore =
      name === me &&
      known.lastSeenMs === 0 &&
      past.lastSeenMs > 0 &&
      events.some(
        ({ emitter, kind, tsNs }) =>
          emitter === me && kind !== "observation" && msOf(tsNs) < untilMs,
      );
    const begun = { ...past, online: hasStoppedBefore ? "OFFLINE" : past.online, startMs };
    // A hey_there right after the gap may be a restart that only others could recognise.
    const seenRestarts =
      foldLife(begun, after, timeFor(name, one)).summary.restarts - past.restarts;
    const signed = reportedRestarts(reportsAbout(name, events.filter(isSigned)));
    const summary = { ...begun, restarts: Math.max(past.restarts, signed.restarts - seenRestarts) };
    const atMs = Math.max(summary.lastSeenMs, gapFromMs + 1);
    // Go naras count from the reported start as soon as one of them backfills it, so the first run begins there.
    const isFirstToReport =
      isStart && past.startMs === 0 && past.online === "ONLINE" && deps.tierOf(name) === "trusted";
    const started = { ...summary, lastSeenMs: startMs, uptimeMs: 0 };
    one.evidence = [
      ...before,
      ...(isFirstToReport ? [{ kind: "reports", atMs: startMs, summary: started } as const] : []),
      { kind: "reports", atMs: Math.min(atMs, untilMs), summary },
      ...after,
    ];
    refold(name, one);
  };

  const inputOf = (name: string): LifeInput => {
    const one = watch(name);
    return { summary: one.summary, evidence: one.evidence, time: timeFor(name, one) };
  };

  ledger.onAdd(({ event }) => {
    const name = targetOf(event);
    if (event.kind !== "social" && watched.get(name) !== undefined) withNews.add(name);
  });

  return {
    inputOf,
    believedEventsAbout,
    lifeOf: (name) => lifeFrom(foldNow(name, watch(name))),
    onlineMinutesOf: (name) => Math.floor((watched.get(name)?.folded.uptimeMs ?? 0) / 60_000),
    has: (name) => watched.get(name) !== undefined,
    isGoNara: (name) => watch(name).goNaraSinceMs !== undefined,
    runningGoNaras: () =>
      [...watched.entries()].flatMap(([name, { goNaraSinceMs, folded }]) =>
        goNaraSinceMs !== undefined && folded.uptimeMs >= 60_000 && !isAbsent(folded) ? name : [],
      ),
    names: () => Array.from(watched.entries(), ([name]) => name),
    takeEvent(event) {
      const { kind, emitter: name, id, tsNs, payload } = event;
      // A report has the time of what it reports.
      if (kind === "observation") return;
      if (kind === "checkpoint") return takeCheckpoint(event);
      const atMs = msOf(tsNs);
      if (isRecent(atMs) || (bringsKey(event) && isMissedByGuide(name, atMs))) {
        addSign(name, { kind: kind === "hey-there" || kind === "chau" ? kind : "event", atMs, id });
      } else if (bringsKey(event) && watched.get(name) === undefined) {
        refold(name, watch(name));
        withNews.add(name);
      }
      const one = watched.get(name);
      if (one?.goNaraSinceMs === undefined || kind !== "social" || !isEvidence(payload)) return;
      one.goNaraSinceMs = undefined;
      refold(name, one);
    },
    takeContact(name, atMs) {
      if (isRecent(atMs)) addSign(name, { kind: "contact", atMs, id: "" });
    },
    takeFromGuides(name, summary) {
      const one = watch(name);
      const atMs = summary.lastSeenMs;
      if (atMs < one.summary.lastSeenMs || atMs > nowMs() + signSpacingMs) return;
      // A contact has no date, so it may be a copy. It does not outweigh guides that have seen a nara go.
      const signs = one.evidence
        .filter(isSign)
        .filter(({ kind }) => kind !== "contact" || !isAbsent(summary));
      one.evidence = [
        ...signs.filter((sign) => sign.atMs <= atMs),
        { kind: "guides", atMs, summary },
        ...signs.filter((sign) => sign.atMs > atMs),
      ];
      refold(name, one);
    },
    takeToldStart(name, startMs) {
      const one = watched.get(name);
      if (one === undefined) return;
      one.toldStartMs = startMs;
      withNews.add(name);
    },
    restore(name, summary, stoppedByMs) {
      const isStopping =
        stoppedByMs !== undefined && summary.lastSeenMs > 0 && summary.online !== "OFFLINE";
      // As for all other observers, a crash ends the run when its last evidence times out.
      const atMs = Math.min(stoppedByMs ?? 0, summary.lastSeenMs + provenOnlineMs + 1);
      // It does not fold yet, because the timeout depends on addresses that are still unknown.
      watched.set(name, {
        ...watch(name),
        summary,
        evidence: isStopping ? [{ kind: "chau", atMs, patienceMs: provenOnlineMs, id: "" }] : [],
        folded: summary,
        untilEvidence: undefined,
        goNaraSinceMs: name === me || stoppedByMs !== undefined ? undefined : summary.lastSeenMs,
      });
      changed.add(name);
    },
    forget(name) {
      if (watched.get(name) === undefined) return;
      watched.delete(name);
      changed.add(name);
    },
    update() {
      const atMs = nowMs();
      for (const [name, one] of watched.entries()) {
        if (withNews.has(name)) {
          one.reportedAbsencesMs = absencesIn(ledger.targeting("observation", name));
          refold(name, one);
        }
        if (isOpenToWitnesses(one, atMs)) {
          if (withNews.has(name)) adoptReports(name, one);
        } else if ((one.evidence[0]?.atMs ?? atMs) < atMs - evidenceKeptMs - signSpacingMs) {
          settle(name, one, atMs - evidenceKeptMs);
          refold(name, one);
        }
        const { online, lastSeenMs } = one.folded;
        const isSilent =
          (online === "ONLINE" || online === "") && atMs - lastSeenMs > provenOnlineMs;
        if (isSilent) refold(name, one);
      }
      withNews.clear();
    },
    takeChanged() {
      const names = [...changed];
      changed.clear();
      return names;
    },
  };
}

export const foldInput = ({ summary, evidence, time }: LifeInput): FoldedLife =>
  foldLife(summary, evidence, time);

export const lifeFrom = ({ summary, uptimeMs }: Omit<FoldedLife, "changes">): Life => ({
  online: summary.online,
  startTimeS: Math.floor(summary.startMs / 1000),
  restarts: summary.restarts,
  lastRestartS: Math.floor(summary.lastRestartMs / 1000),
  lastSeenS: Math.floor(summary.lastSeenMs / 1000),
  totalUptimeS: Math.floor(uptimeMs / 1000),
});

const isSign = (evidence: Evidence): evidence is SignOfLife => !("summary" in evidence);

const isHeyThereOf = (name: string, { kind, emitter }: SyncEvent): boolean =>
  kind === "hey-there" && emitter === name;

const isSame = (one: LifeSummary, other: LifeSummary): boolean =>
  one.online === other.online &&
  one.lastSeenMs === other.lastSeenMs &&
  one.startMs === other.startMs &&
  one.restarts === other.restarts &&
  one.lastRestartMs === other.lastRestartMs;

/** Inserts the sign in order of time. The one before it is dropped if it adds nothing. */
function withSign(evidence: readonly Evidence[], sign: SignOfLife): readonly Evidence[] {
  const at = evidence.findLastIndex(({ atMs }) => atMs <= sign.atMs) + 1;
  const [first, middle] = [evidence[at - 2], evidence[at - 1]];
  const isOnlineAnyway =
    first?.kind === "event" || first?.kind === "hey-there" || first?.kind === middle?.kind;
  const isNeedless =
    first !== undefined &&
    (middle?.kind === "contact" || middle?.kind === "event") &&
    middle.agreedUptimeMs === undefined &&
    isOnlineAnyway &&
    sign.atMs - first.atMs <= signSpacingMs;
  return evidence.toSpliced(isNeedless ? at - 1 : at, isNeedless ? 1 : 0, sign);
}

// ── Forgetting absent naras (docs/reference/protocol/presence-and-life.md §5, Prune) ─────────

type LastSeenLife = Pick<Life, "online" | "startTimeS" | "lastSeenS">;

const dayS = 86_400;
const weekS = 7 * dayS;

/** Whether a nara has been absent for too long to be a neighbour. The older it is, the longer it stays one. */
export function isLongGone({ online, startTimeS, lastSeenS }: LastSeenLife, nowS: number): boolean {
  if (online === "ONLINE") return false;
  const ageS = startTimeS > 0 ? nowS - startTimeS : 0;
  return nowS - lastSeenS > (ageS < 2 * dayS ? dayS : weekS) && ageS < 30 * dayS;
}

/**
 * Its key, life and events stay for at least a week, so that it finds its name and its clout when it returns. Old
 * naras get three months. The reference keeps them for ever, but it has no limit that they could fill.
 */
export const isForgettable = (life: LastSeenLife, nowS: number): boolean =>
  nowS - life.lastSeenS > (isLongGone(life, nowS) ? weekS : 90 * dayS);
