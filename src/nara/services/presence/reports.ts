/**
 * What this nara reports to the network about others: new naras, restarts, and who came or left
 * (docs/protocol/presence-and-life.md §5; docs/decisions/reports.md).
 */

import { setNewest } from "../../base/bounded-map.ts";
import { nsOfMs, nsOfS, nsPerS, secondsOf } from "../../base/nanoseconds.ts";
import { createRateLimit } from "../../base/rate-limit.ts";
import { eventKinds } from "../../events/event-kinds.ts";
import type { ObservationPayload } from "../../events/observation.ts";
import { observation } from "../../events/observation.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { oldestFirst } from "../../events/time-order.ts";
import type { OnlineState } from "../../identity/looks.ts";
import { isOwnGuide } from "../../mesh/is-own-guide.ts";
import type { LifeRecord } from "../../neighbours/life-record.ts";
import { maxNeighbours, type Neighbour } from "../../neighbours/neighbourhood.ts";
import { missingAfterNs } from "../../projections/online-status.ts";
import type { EmitEventOptions } from "../../runtime/service.ts";
import { isBackdated, msBeforeFirstContact } from "./backdated.ts";
import {
  type HeardRestart,
  type PresenceReport,
  reportedRecentlyNs,
  restartReportDelayMs,
  worthReporting,
} from "./mark-online.ts";
import {
  changeNeighbour,
  lastChangeBefore,
  latestEventNs,
  nowS,
  type PresenceState,
} from "./state.ts";

export interface Reports {
  /** Emits a report after a delay, if it is still needed then. */
  schedule(report: PresenceReport): void;
  /**
   * Reports neighbours whose state is missing in the ledger: those that came or left, and those
   * whose start nobody has reported. To be called every few seconds.
   */
  check(): void;
  /** Reports that a nara came or left at this time, unless the limit of reports is reached. */
  reportChange(name: string, presence: OnlineState, atNs: bigint): void;
}

export interface ReportsParts {
  /** See `PresenceParts`. */
  askAbout(subject: string, isEnough: () => boolean): Promise<void>;
  /** See `Listening`. */
  hasJustReturned(): boolean;
  /** See `Listening.sinceS`. */
  listensSinceS(): number;
}

/**
 * After this time, zines have brought what others observed of a new nara (events-and-ledger §7).
 */
const zinesArrivedMs = 300_000;
/** The longest time until a nara hears that a neighbour is back. */
const lateNewsNs = 600_000_000_000n;
/** In a new network, all naras start within this time. */
const startTogetherNs = 60_000_000_000n;
/** No message is on its way for longer than this, and clocks differ less. */
const maxTransitMs = 5_000;
/** Others notice a restart at most this long after its hey_there. */
const restartNoticedWithinS = 60;
/** The reports of many naras are spread over this time. */
const spreadMs = 30_000;
/** Guides, and the naras of a new network, report about everybody without waiting. A crowd needs more time for that. */
const crowdSpread = { perNaraMs: 3_000, maxMs: 180_000 };
/** New naras of the last five minutes that are reported. */
const maxScheduledNewcomers = 500;
/**
 * Naras about which others are asked in a minute. Otherwise invented names would cause much
 * traffic.
 */
const questionsPerMinute = 30;
/** The search for missed absences reads much of the ledger, so only some checks do it. */
const checksPerSearch = 3;

/**
 * Emits an observation event. Only the mesh carries it, in zines.
 *
 * @param options `atNs`: when it happened. Default: now
 */
export function emitObservation(
  { nara }: Pick<PresenceState, "nara">,
  fields: Partial<ObservationPayload>,
  options?: EmitEventOptions,
): void {
  const zero = eventKinds.observation.payload.zero();
  nara.emit(observation, { ...zero, observer: nara.me.name, ...fields }, options);
}

/**
 * Whether another nara has just reported that `subject` is missing.
 *
 * @param events about `subject`
 */
export const isReportedMissing = (
  events: readonly SyncEvent[],
  { me, subject }: { readonly me: string; readonly subject: string },
  nowNs: bigint,
): boolean =>
  events.some(
    (event) =>
      event.kind === "observation" &&
      event.payload.type === "status-change" &&
      event.payload.online_state === "MISSING" &&
      event.payload.subject === subject &&
      event.payload.observer !== me &&
      event.tsNs > nowNs - reportedRecentlyNs,
  );

export function createReports(
  state: PresenceState,
  { askAbout, hasJustReturned, listensSinceS }: ReportsParts,
): Reports {
  const { nara, neighbourhood, own } = state;
  const { clock, keyring, ledger, me, random } = nara;
  const { online, uptimes } = nara.projections;
  const isWithinRate = createRateLimit(clock, 1);
  const scheduledNewcomers = new Set<string>();
  /** Newcomers that were away or unproven when their first-seen was due, or came when too many were scheduled. */
  const postponedNewcomers = new Map<string, true>();
  const startedNs = clock.nowNs();
  /** By this monotonic time, this nara has heard of the naras that were here before it. */
  const settledAtMs = clock.monotonicMs() + zinesArrivedMs;
  /** The time in the last report that somebody came or left. */
  const reportedNs = new Map<string, bigint>();

  /** The time of the last chau whose absence is reported, by this nara or by others. */
  const reportedChauNs = new Map<string, bigint>();
  /** The last time at which this nara was listening, and a neighbour was absent or not met yet; 0 for never. */
  const seenAbsentNs = new Map<string, bigint>();
  let checks = 0;

  const checkpointNsOf = (name: string): bigint =>
    nsOfS(uptimes.checkpointOf(name)?.payload.as_of_time ?? 0n);

  const startTimeOf = (name: string): number =>
    nara.projections.opinions.opinionOf(name, nowS(state)).startTimeS;

  /**
   * A nara that is new to this one may be old. So the report contains the start time that others
   * have observed. If nobody has, it contains the time when this nara first saw it.
   */
  const reportFirstSeen = async (subject: string, seenAtS: number): Promise<void> => {
    const isKnown = (): boolean => startTimeOf(subject) > 0;
    if (!isKnown() && isWithinRate("start time", questionsPerMinute))
      await askAbout(subject, isKnown);
    const neighbour = neighbourhood.get(subject);
    if (neighbour === undefined) return;
    const startTimeS = isKnown() ? startTimeOf(subject) : seenAtS;
    changeNeighbour(state, { ...neighbour, life: { ...neighbour.life, startTimeS } });
    emitFirstSeen(subject, startTimeS);
  };

  const emitFirstSeen = (subject: string, startTimeS: number): void => {
    // Others take a first-seen as proof that the nara was online at that time.
    const latest = online.latestPresenceOf(subject);
    const isHere = neighbourhood.get(subject)?.life.online === "ONLINE";
    if (!isHere || latest?.state !== "ONLINE" || !keyring.isProven(subject)) {
      setNewest(postponedNewcomers, subject, true, maxNeighbours);
      return;
    }
    postponedNewcomers.delete(subject);
    if (!state.takeReport(subject)) {
      nara.after(spreadMs, () => emitFirstSeen(subject, startTimeS));
      return;
    }
    emitObservation(
      state,
      { subject, type: "first-seen", importance: 3n, start_time: BigInt(startTimeS) },
      { atNs: latest.tsNs },
    );
  };

  const scheduleFirstSeen = (subject: string, seenAtS: number, nobodyKnowsMore = false): void => {
    if (scheduledNewcomers.has(subject)) return;
    if (scheduledNewcomers.size >= maxScheduledNewcomers) {
      setNewest(postponedNewcomers, subject, true, maxNeighbours);
      return;
    }
    scheduledNewcomers.add(subject);
    const waitMs = nobodyKnowsMore ? 0 : zinesArrivedMs;
    const crowd = nobodyKnowsMore ? neighbourhood.all().length : 0;
    const crowdMs = Math.min(crowdSpread.maxMs, crowd * crowdSpread.perNaraMs);
    const publicKey = keyring.keyOf(subject);
    nara.after(waitMs + random.fraction() * Math.max(spreadMs, crowdMs), () => {
      scheduledNewcomers.delete(subject);
      // The name may have got another owner meanwhile.
      const startS = keyring.keyOf(subject) === publicKey ? seenAtS : firstEventS(subject);
      if (startS > 0) void reportFirstSeen(subject, startS);
    });
  };

  /** What a nara has said, the oldest first. Observations are left out, because they may be backdated. */
  const ownEventsOf = (name: string): readonly SyncEvent[] =>
    oldestFirst(
      ledger.about(name).filter(({ emitter, kind }) => emitter === name && kind !== "observation"),
    );

  /**
   * When a nara started, by its earliest event in the ledger, Unix seconds; 0 if this nara cannot
   * know it. Somebody who was here before this nara may be much older than its events.
   */
  const firstEventS = (name: string): number => {
    // While this nara was listening, it would have heard of the older events when they were new.
    // If it has guides, they were listening before it, and have reported the true starts.
    const wasListening =
      nara.mesh.guides().length > 0 ||
      ((keyring.pinnedAtMs(name) ?? 0) > settledAtMs && !hasJustReturned());
    const first = ownEventsOf(name).find((event) => !wasListening || !isBackdated(nara, event));
    if (first === undefined) return 0;
    const canAskOthers = nara.mesh.address() !== "";
    return canAskOthers || isFirstContact(first) ? secondsOf(first.tsNs) : 0;
  };

  /** Whether this nara first heard of the author by this hey_there. */
  const isFirstContact = (event: SyncEvent): boolean =>
    event.kind === "hey-there" && Math.abs(msBeforeFirstContact(nara, event)) < maxTransitMs;

  /**
   * Whether the ledger may still receive what others have reported about naras that were here
   * before this one.
   */
  const mayLearnMore = (): boolean =>
    hasJustReturned() || clock.nowNs() - startedNs < nsOfMs(zinesArrivedMs);

  /**
   * Whether the whole network has started with this nara, because no nara with standing has told it anything older.
   * Then others cannot know more about the neighbours.
   */
  const isNetworkNew = (): boolean => {
    const [oldest] = ledger.since(0n, 1, ({ id }) => ledger.isTrusted(id));
    return oldest !== undefined && oldest.tsNs > startedNs - startTogetherNs;
  };

  /**
   * The time of the first hey_there after a nara's last chau, if that is after the last reported change. The
   * report of its absence may have arrived minutes after its return. Without any reported change, only a
   * hey_there since the start of this nara counts, unless it is backdated.
   */
  const firstHeyThereAfter = (name: string, changedNs: bigint | undefined): bigint | undefined => {
    const leftNs = latestEventNs(state, "chau", name);
    return oldestFirst(ledger.targeting("hey-there", name)).find(
      (event) =>
        event.tsNs > (changedNs ?? startedNs) &&
        event.tsNs > leftNs &&
        (changedNs || !isBackdated(nara, event)),
    )?.tsNs;
  };

  /**
   * The start of the present run of a nara that was here first: its latest hey_there, or the second after its
   * checkpoint. It is used if nobody has reported a change. Undefined if the ledger lacks this start.
   */
  const runningSinceNs = (name: string, { lastRestartS }: LifeRecord): bigint | undefined => {
    const greetedNs = latestEventNs(state, "hey-there", name);
    const firstS = firstEventS(name);
    const isStartOfRun =
      firstS > 0 &&
      secondsOf(greetedNs) >= Math.max(firstS, lastRestartS - restartNoticedWithinS) &&
      greetedNs > latestEventNs(state, "chau", name);
    if (!isStartOfRun) return undefined;
    // A checkpoint contains the whole second of its time.
    const checkpointNs = checkpointNsOf(name);
    return secondsOf(greetedNs) > secondsOf(checkpointNs) ? greetedNs : checkpointNs + nsPerS;
  };

  /**
   * Whether a return at this time would turn an absence that this nara has watched into uptime. With guides, a return
   * from before this nara listened is too early as well: either they have reported it, or their server was down.
   */
  const isReturnTooEarly = (name: string, returnedNs: bigint): boolean => {
    const heardByNs = returnedNs + lateNewsNs;
    const hasGuides = nara.mesh.guides().length > 0;
    return (
      heardByNs < (seenAbsentNs.get(name) ?? 0n) ||
      (hasGuides && secondsOf(heardByNs) < listensSinceS())
    );
  };

  const emitChange = (name: string, presence: OnlineState, atNs: bigint): void => {
    setNewest(reportedNs, name, atNs, maxNeighbours);
    emitObservation(
      state,
      { subject: name, type: "status-change", importance: 2n, online_state: presence },
      { atNs },
    );
  };

  const reportChange: Reports["reportChange"] = (name, presence, atNs) => {
    // A report that the ledger has refused is not repeated.
    if (reportedNs.get(name) !== atNs && state.takeReport(name)) emitChange(name, presence, atNs);
  };

  /**
   * Nobody may have seen an absence of a nara that is back, for example if all naras of a server were down
   * together. Zines do not carry old reports, so each nara also reports its own absences.
   */
  const reportMissedAbsences = (name: string, { lastRestartS }: LifeRecord): void => {
    if (lastRestartS === 0) return;
    // A relay can publish a chau for a page that is still online, and the ledger may lack the evidence after
    // it. So usually only the latest chau counts, and only if the return was after the start of this nara.
    // Residents leave no chau with a relay. So a resident believes all chaus of itself and of its guides.
    const leavesNoChauWithRelay = nara.mesh.leaveChau === undefined;
    const isEveryChauReal =
      leavesNoChauWithRelay && (name === me.name || nara.standing.isGuide(name));
    const lastChauNs = latestEventNs(state, "chau", name);
    const doneUntilNs = reportedChauNs.get(name) ?? 0n;
    if (lastChauNs <= doneUntilNs || lastChauNs < checkpointNsOf(name)) return;
    const events = ownEventsOf(name);
    for (const [at, { kind, tsNs: leftNs }] of events.entries()) {
      const next = events[at + 1];
      if (kind !== "chau" || next?.kind !== "hey-there" || leftNs <= doneUntilNs) continue;
      const isLatest = leftNs === lastChauNs && next.tsNs > startedNs - startTogetherNs;
      const isCredible = isLatest && next.tsNs > leftNs && !isReturnTooEarly(name, next.tsNs);
      if (!isCredible && !isEveryChauReal) continue;
      const lastChange = lastChangeBefore(state, name, next.tsNs);
      const isReported = lastChange !== undefined && lastChange.tsNs >= leftNs;
      if (!isReported) {
        // A report that it was online before its chau may still arrive, so the search is repeated later.
        if (lastChange?.payload.online_state !== "ONLINE") continue;
        // The two reports count as one, so that the limit cannot leave the nara offline.
        if (!state.takeReport(name)) return;
        emitChange(name, "OFFLINE", leftNs);
        emitChange(name, "ONLINE", next.tsNs);
      }
      // The absence is now reported, by this nara or by another one.
      setNewest(reportedChauNs, name, leftNs, maxNeighbours);
    }
  };

  /** A new neighbour counts as absent until this nara first sees it, because a new key can backdate its hey_there. */
  const updateSeenAbsent = ({ name, life }: Neighbour): void => {
    const beforeNs = seenAbsentNs.get(name);
    const isFirstSight = beforeNs === undefined;
    const wasAbsent = (isFirstSight || life.online !== "ONLINE") && !mayLearnMore();
    setNewest(seenAbsentNs, name, wasAbsent ? clock.nowNs() : (beforeNs ?? 0n), maxNeighbours);
  };

  const reportIfItCameOrLeft = ({ name, life }: Neighbour): void => {
    const presence = life.online;
    const latest = online.latestPresenceOf(name);
    // The missing detector reports naras that are missing.
    if (presence === "MISSING" || latest?.state !== presence) return;
    if (uptimes.isUp(name) === (presence === "ONLINE")) return;
    const checkpointNs = checkpointNsOf(name);
    // A nara is online when it asks for a checkpoint. The reference only counts changes after it.
    const changedNs = uptimes.lastChangeNs(name);
    const isSinceCheckpoint =
      checkpointNs > startedNs &&
      checkpointNs > latestEventNs(state, "chau", name) &&
      changedNs === undefined;
    const returnedNs = presence === "ONLINE" ? firstHeyThereAfter(name, changedNs) : undefined;
    // A hey_there shows that a nara has just started. Others may have been here for long.
    const hasJustStarted = latest.kind === "hey-there" || (returnedNs ?? 0n) > startedNs;
    const isNews = presence === "OFFLINE" || hasJustStarted || isSinceCheckpoint;
    if (!isNews && mayLearnMore()) return;
    // An old event does not prove that the neighbour has been online since then. It may have crashed.
    const isOld = clock.nowNs() - latest.tsNs > missingAfterNs;
    if (presence === "ONLINE" && isOld && !isSinceCheckpoint) return;
    const sinceNs =
      returnedNs ?? (changedNs === undefined ? runningSinceNs(name, life) : undefined);
    // A hey_there may be dated ahead. The time in `latest` is never later than the arrival.
    const eventNs = sinceNs !== undefined && sinceNs < latest.tsNs ? sinceNs : latest.tsNs;
    const atNs = isSinceCheckpoint ? checkpointNs + nsPerS : eventNs;
    reportChange(name, presence, isReturnTooEarly(name, atNs) ? latest.tsNs : atNs);
  };

  /**
   * Ends an uptime that no other report has ended. The nara may have lost its place as a neighbour, or its dates
   * may contradict each other.
   */
  const endUptimeIfGone = (name: string): void => {
    const isHere = name === me.name || neighbourhood.get(name)?.life.online === "ONLINE";
    if (isHere || !uptimes.isUp(name)) return;
    const latest = online.latestPresenceOf(name);
    if (latest === undefined || secondsOf(latest.tsNs) < listensSinceS()) return;
    const isOnlySilent = latest.state === "ONLINE";
    if (isOnlySilent && clock.nowNs() - latest.tsNs < lateNewsNs) return;
    const goneNs = isOnlySilent ? latest.tsNs + missingAfterNs : latest.tsNs;
    const changedNs = uptimes.lastChangeNs(name) ?? 0n;
    const atNs = goneNs > changedNs ? goneNs : changedNs + 1n;
    reportChange(name, isOnlySilent ? "MISSING" : latest.state, atNs);
  };

  const reportStartIfUnknown = ({ name, life }: Neighbour, nobodyKnowsMore: boolean): void => {
    if (scheduledNewcomers.size >= maxScheduledNewcomers) return;
    if (postponedNewcomers.has(name) && life.startTimeS > 0 && startTimeOf(name) === 0)
      emitFirstSeen(name, life.startTimeS);
    if (life.online !== "ONLINE" || own.booting() || scheduledNewcomers.has(name)) return;
    const storedS = nara.standing.storedLifeOf(name)?.startTimeS;
    // If only the stored life has the start time, it is reported again.
    const isKnown = (storedS === undefined ? life.startTimeS : startTimeOf(name)) > 0;
    if (isKnown) return;
    const startS = storedS ?? firstEventS(name);
    if (startS > 0) scheduleFirstSeen(name, startS, nobodyKnowsMore);
  };

  /** Only trusted reports count, because others could invent restarts in advance. */
  const restartsInLedger = (subject: string): readonly HeardRestart[] =>
    ledger
      .about(subject)
      .filter(({ id }) => ledger.isTrusted(id))
      .flatMap(({ kind, payload, tsNs }) =>
        kind === "observation" && payload.type === "restart"
          ? [
              {
                observer: payload.observer,
                tsNs,
                startTimeS: Number(payload.start_time),
                restartNum: Number(payload.restart_num),
              },
            ]
          : [],
      );

  return {
    reportChange,
    check() {
      const nobodyKnowsMore = isOwnGuide(nara) || isNetworkNew();
      const searchesAbsences = ++checks % checksPerSearch === 0 && !mayLearnMore();
      if (searchesAbsences) {
        reportMissedAbsences(me.name, own.life());
        for (const name of uptimes.names()) endUptimeIfGone(name);
      }
      // The reports of others would reach this nara only minutes after its checkpoint.
      if (checkpointNsOf(me.name) > startedNs && !uptimes.isUp(me.name))
        reportChange(me.name, "ONLINE", checkpointNsOf(me.name) + nsPerS);
      for (const neighbour of neighbourhood.all()) {
        if (!neighbour.isMet) continue;
        updateSeenAbsent(neighbour);
        // A name that is known only from newspapers may get another owner, who would inherit the reports.
        if (!keyring.isProven(neighbour.name)) continue;
        if (searchesAbsences) reportMissedAbsences(neighbour.name, neighbour.life);
        reportIfItCameOrLeft(neighbour);
        reportStartIfUnknown(neighbour, nobodyKnowsMore);
      }
    },
    schedule(report) {
      // Others were here and have reported it already. This nara fetches their reports now.
      if (hasJustReturned()) return;
      const { subject, startTimeS } = report;
      if (report.type === "first-seen") {
        scheduleFirstSeen(subject, startTimeS);
        return;
      }
      const lastRestartS = BigInt(neighbourhood.get(subject)?.life.lastRestartS ?? nowS(state));
      const delayMs = restartReportDelayMs(random.fraction());
      // The id does not contain the observer. Keep fractions of a millisecond, so that the report of
      // each observer gets its own id.
      const atNs = nsOfS(lastRestartS) + BigInt(Math.round(delayMs * 1_000_000));
      nara.after(delayMs, () => {
        // Others take a restart as proof that the nara is online.
        if (online.latestPresenceOf(subject)?.state !== "ONLINE") return;
        if (!worthReporting(report, restartsInLedger(subject), me.name, clock.nowNs())) return;
        if (!state.takeReport(subject)) return;
        emitObservation(
          state,
          {
            subject,
            type: "restart",
            importance: 3n,
            start_time: BigInt(startTimeS),
            restart_num: BigInt(report.restartNum),
            last_restart: lastRestartS,
          },
          { atNs },
        );
      });
    },
  };
}
