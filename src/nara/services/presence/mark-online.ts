/**
 * Marks a nara as online, and finds out whether it is new or has restarted
 * (docs/reference/protocol/presence-and-life.md §5).
 */

import { missingAfterS } from "../../neighbours/evidence.ts";
import { isAbsent, type LifeRecord } from "../../neighbours/life-record.ts";
import type { LifeFacts } from "../../projections/opinion.ts";

/** Something that this nara should report to the network. */
export type PresenceReport =
  | { readonly type: "first-seen"; readonly subject: string; readonly startTimeS: number }
  | {
      /** It is sent after `restartReportDelayMs`, if `worthReporting` still holds then. */
      readonly type: "restart";
      readonly subject: string;
      readonly startTimeS: number;
      readonly restartNum: number;
    };

export interface MarkOnlineInput {
  readonly name: string;
  readonly isMe: boolean;
  /** It is a neighbour already. */
  readonly isKnown: boolean;
  readonly life: LifeRecord;
  /**
   * When it was seen, in Unix seconds. A time in the future counts as now (docs/reference/differences.md,
   * Presence).
   */
  readonly seenAtS: number;
  readonly nowS: number;
  readonly booting: boolean;
  readonly opinion: LifeFacts;
}

interface MarkedOnline {
  /** False if the nara does not become a neighbour. Nothing else changes then. */
  readonly isKnown: boolean;
  readonly life: LifeRecord;
  /** How much it adds to the buzz of this nara. */
  readonly buzz: number;
  readonly reports: readonly PresenceReport[];
}

/** How much a new nara or a restart adds to the buzz (docs/reference/protocol/presence-and-life.md §4). */
const buzzOfNews = 3;

/** The steps are the same as in docs/reference/protocol/presence-and-life.md §5, "Mark online". */
export function markOnline(input: MarkOnlineInput): MarkedOnline {
  const { name, isMe, nowS, booting } = input;
  const seenAtS = Math.min(input.seenAtS, nowS);
  const isRecent = nowS - seenAtS < missingAfterS;
  if (!isMe && !input.isKnown && !isRecent && !booting) {
    return { isKnown: false, life: input.life, buzz: 0, reports: [] };
  }

  const reports: PresenceReport[] = [];
  let life = input.life;
  let { opinion } = input;
  let buzz = 0;

  if (life.online === "" && !isMe) {
    buzz += buzzOfNews;
    if (!booting) {
      const startTimeS = Math.max(0, opinion.startTimeS) || seenAtS;
      reports.push({ type: "first-seen", subject: name, startTimeS });
      opinion = { ...opinion, startTimeS };
    }
  }

  if (life.startTimeS === 0 || isMe) {
    life = fillFromOpinion(life, opinion, isMe);
    if (life.startTimeS === 0 && isMe && !booting) {
      life = { ...life, startTimeS: life.lastRestartS };
    }
  }

  if (isAbsent(life)) {
    buzz += buzzOfNews;
    life = {
      ...life,
      restarts: life.restarts + 1,
      lastRestartS: seenAtS,
    };
    if (!booting && !isMe && life.startTimeS > 0) {
      reports.push({
        type: "restart",
        subject: name,
        startTimeS: life.startTimeS,
        restartNum: life.restarts,
      });
    }
  }

  life = {
    ...life,
    online: isRecent ? "ONLINE" : life.online,
    lastSeenS: seenAtS,
  };
  return { isKnown: !isMe, life, buzz, reports };
}

/** A restart that another nara or this one has already reported. */
export interface HeardRestart {
  readonly observer: string;
  readonly tsNs: bigint;
  readonly startTimeS: number;
  readonly restartNum: number;
}

/** Longest wait before a restart is reported (docs/reference/protocol/presence-and-life.md §5). */
const maxReportDelayMs = 5_000;
/**
 * If another nara reported a restart in this time, no report is needed
 * (docs/reference/protocol/presence-and-life.md §5).
 */
export const reportedRecentlyNs = 15_000_000_000n;

/** @param fraction random in [0, 1) */
export const restartReportDelayMs = (fraction: number): number => fraction * maxReportDelayMs;

/**
 * Whether a restart should still be reported after the wait. It should not if another observer has
 * just reported a restart, or if this same restart is known already.
 * (docs/reference/protocol/presence-and-life.md §5; events-and-ledger.md §5, content dedupe)
 */
export function worthReporting(
  report: PresenceReport & { readonly type: "restart" },
  heard: readonly HeardRestart[],
  myName: string,
  nowNs: bigint,
): boolean {
  return !heard.some(
    (other) =>
      (other.observer !== myName && other.tsNs > nowNs - reportedRecentlyNs) ||
      (other.startTimeS === report.startTimeS && other.restartNum === report.restartNum),
  );
}

/**
 * Fills unknown fields from the ledger. If this nara has seen the other one before, `restarts: 0`
 * is not unknown: it is the number that this nara counted.
 */
function fillFromOpinion(before: LifeRecord, opinion: LifeFacts, isMe: boolean): LifeRecord {
  const hasCountedRestarts = before.lastSeenS > 0 && !isMe;
  return {
    ...before,
    startTimeS: before.startTimeS || Math.max(0, opinion.startTimeS),
    restarts: before.restarts || (hasCountedRestarts ? 0 : Math.max(0, opinion.restarts)),
    lastRestartS: before.lastRestartS || (isMe ? 0 : Math.max(0, opinion.lastRestartS)),
  };
}
