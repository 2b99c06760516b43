/**
 * Finds out which neighbours are missing, and which of them are back
 * (docs/reference/protocol/presence-and-life.md §5).
 *
 * It pauses when this nara could not have received messages (listening.ts). Otherwise a tab that
 * slept for a night would report everybody as missing.
 */

import { secondsOf } from "../../base/nanoseconds.ts";
import { createRateLimit } from "../../base/rate-limit.ts";
import type { SyncEventOf } from "../../events/sync-event.ts";
import { maxSilenceUncallableS, missingAfterS } from "../../neighbours/evidence.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import { canCall } from "../../neighbours/reachable.ts";
import { adoptLateChaus } from "./late-news.ts";
import type { Listening } from "./listening.ts";
import { emitObservation, isReportedMissing } from "./observations.ts";
import { changeNeighbour, nowS, type PresenceState } from "./state.ts";
import type { Verification } from "./verification.ts";

export interface MissingDetector {
  /** Checks which neighbours have fallen silent. To be called once a second. */
  check(): void;
  /**
   * If a nara with standing reports that an online neighbour has left, asks others for the chau. The plaza may have
   * lost it, and a report alone is no proof.
   */
  fetchLostChau(report: SyncEventOf<"observation">): Promise<void>;
}

export interface MissingDetectorParts {
  readonly verification: Pick<Verification, "isAlive">;
  readonly listening: Pick<Listening, "isPaused" | "mayCallSilent" | "sinceS">;
  /** Asks neighbours that were seen since `sinceS`, Unix seconds, whether a nara has left. */
  askWhetherLeft(subject: string, sinceS: number): Promise<void>;
}

/** Zines arrive late, so naras that only gossip get more time (presence-and-life §5, Threshold). */
const maxSilenceByGossipS = 3600;
/**
 * All neighbours are checked at least this often. Those that were seen lately need no earlier
 * check.
 */
const fullCheckPeriodS = 10;
/**
 * A neighbour that is silent for longer is marked as missing without a call (presence-and-life §5).
 */
const maxSilenceForCallS = 3600;
/** How much a missing neighbour adds to the buzz (presence-and-life §4). */
const buzzOfMissing = 10;
/** Longest wait before a status change is reported (presence-and-life §5). */
const maxReportDelayMs = 10_000;
/** Chaus are rarely lost, and false reports must not cause much traffic. */
const maxChauFetchesPerMinute = 3;

export function createMissingDetector(
  state: PresenceState,
  { verification, listening, askWhetherLeft }: MissingDetectorParts,
): MissingDetector {
  const { nara, own, neighbourhood, listener } = state;
  const { clock, ledger, me, random } = nara;
  /** Time of the next full check, Unix seconds. */
  let nextFullCheckS = 0;
  /** The neighbours that were missing at the last full check. They are checked each second. */
  let missingNames: string[] = [];
  /** The neighbours that are being called, or about which others are being asked. */
  const calledNames = new Set<string>();
  const isWithinRate = createRateLimit(clock, 1);

  /**
   * Whether the ledger contains recent evidence. A neighbour that comes back this way did not
   * restart.
   */
  const hasEvidence = ({ name }: Neighbour, nowNs = clock.nowNs()): boolean =>
    nara.projections.online.statusOf(name, nowNs) === "ONLINE";

  const hasMesh = (): boolean => nara.mesh.address() !== "";

  const canVerify = (name: string): boolean => hasMesh() && canCall(nara, name);

  /** Until this time, the silence of a neighbour means nothing. Unix seconds. */
  const silentAfterS = ({ name, status, life: { lastSeenS } }: Neighbour): number => {
    // Wait longer for a gossip-only neighbour only if this nara has a mesh. Otherwise anybody could
    // claim that mode to stay online for an hour.
    if (state.gossipsOnly || (status.transportMode === "gossip" && hasMesh())) {
      return lastSeenS + maxSilenceByGossipS;
    }
    return lastSeenS + (canVerify(name) ? missingAfterS : maxSilenceUncallableS);
  };

  /** Whether the silence of this neighbour means nothing at the moment. */
  const isPausedFor = (name: string): boolean =>
    canVerify(name) ? !listening.mayCallSilent() : listening.isPaused();

  const isSilent = (neighbour: Neighbour): boolean => nowS(state) > silentAfterS(neighbour);

  const setOnlineState = (neighbour: Neighbour, online: "ONLINE" | "MISSING"): void => {
    const changed = { ...neighbour, life: { ...neighbour.life, online } };
    changeNeighbour(state, changed);
    if (online === "ONLINE") listener.onSeenAlive(neighbour, changed);
  };

  const isMissing = (name: string): boolean => neighbourhood.get(name)?.life.online === "MISSING";

  const reportMissing = (subject: string): void => {
    nara.after(random.fraction() * maxReportDelayMs, async () => {
      if (!isMissing(subject) || isPausedFor(subject)) return;
      if ((await verification.isAlive(subject)) || !isMissing(subject)) return;
      const events = ledger.about(subject);
      const isReported = isReportedMissing(events, { me: me.name, subject }, clock.nowNs());
      // Reports of naras without standing may not count. Then the uptime would never end.
      if (isReported && !nara.projections.uptimes.isUp(subject)) return;
      if (!state.takeReport(subject)) {
        reportMissing(subject);
        return;
      }
      emitObservation(state, {
        subject,
        type: "status-change",
        importance: 2n,
        online_state: "MISSING",
      });
    });
  };

  const markMissing = (name: string): void => {
    const neighbour = neighbourhood.get(name);
    if (neighbour?.life.online !== "ONLINE") return;
    setOnlineState(neighbour, "MISSING");
    nextFullCheckS = 0;
    own.addBuzz(buzzOfMissing);
    reportMissing(name);
  };

  const markOnlineIfBack = (neighbour: Neighbour | undefined, nowNs: bigint): void => {
    if (neighbour?.life.online !== "MISSING" || !hasEvidence(neighbour, nowNs)) return;
    setOnlineState(neighbour, "ONLINE");
  };

  /**
   * Calls a silent neighbour, if it can be called, before it is marked as missing. If it fell silent
   * while this nara could not listen, it may have said chau. So others are asked about it, too.
   */
  const verifySilence = async ({ name, life: { lastSeenS } }: Neighbour): Promise<void> => {
    if (calledNames.has(name)) return;
    const isLongGone = nowS(state) - lastSeenS > maxSilenceForCallS && !listening.isPaused();
    calledNames.add(name);
    const isAlive = !isLongGone && canVerify(name) && (await verification.isAlive(name));
    if (!isAlive && lastSeenS < listening.sinceS()) {
      await askWhetherLeft(name, listening.sinceS());
      adoptLateChaus(state, listening.sinceS());
    }
    calledNames.delete(name);
    const current = neighbourhood.get(name);
    if (isAlive || isPausedFor(name) || current === undefined) return;
    if (!hasEvidence(current) && isSilent(current)) markMissing(name);
  };

  return {
    async fetchLostChau({ emitter, tsNs, payload: { subject, online_state } }) {
      if (online_state !== "OFFLINE" || !nara.standing.has(emitter)) return;
      const life = neighbourhood.get(subject)?.life;
      if (life?.online !== "ONLINE" || secondsOf(tsNs) < life.lastSeenS) return;
      if (calledNames.has(subject) || !isWithinRate("chau", maxChauFetchesPerMinute)) return;
      calledNames.add(subject);
      await askWhetherLeft(subject, listening.sinceS());
      calledNames.delete(subject);
      adoptLateChaus(state, listening.sinceS());
    },
    check() {
      if (!listening.mayCallSilent()) return;
      const nowNs = clock.nowNs();
      for (const name of missingNames) markOnlineIfBack(neighbourhood.get(name), nowNs);
      const atS = secondsOf(nowNs);
      if (atS < nextFullCheckS && atS >= nextFullCheckS - fullCheckPeriodS) return;
      nextFullCheckS = atS + fullCheckPeriodS;
      missingNames = [];
      for (const neighbour of neighbourhood.all()) {
        const { online, lastSeenS } = neighbour.life;
        if (online === "MISSING") missingNames.push(neighbour.name);
        const isSeenLately = lastSeenS + missingAfterS >= nextFullCheckS;
        if (online !== "ONLINE" || isSeenLately || isPausedFor(neighbour.name)) continue;
        const untilS = silentAfterS(neighbour);
        if (atS <= untilS) nextFullCheckS = Math.min(nextFullCheckS, untilS + 1);
        else if (!hasEvidence(neighbour, nowNs)) void verifySilence(neighbour);
      }
    },
  };
}
