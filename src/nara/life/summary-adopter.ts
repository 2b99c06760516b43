/** Adopts whole summaries of a life: from bootstrap peers, from equal peers, or from storage. */

import {
  type Evidence,
  evidenceSpacingMs,
  isAbsent,
  isLivenessEvidence,
  type LifeSummary,
  livenessTtlMs,
  maxSkewMs,
  type SharedLife,
} from "./evidence.ts";
import type { Uncertainty } from "./fold.ts";
import { rewindSummary } from "./incomplete-history.ts";
import { type LifeStore, type LivesDeps, settleMs } from "./life-store.ts";

export interface SummaryAdopter {
  /**
   * Adopts a summary from the bootstrap peers, unless the local summary already covers a later
   * time.
   */
  adoptFromBootstrapPeers(name: string, life: SharedLife): void;
  /**
   * Returns whether this nara needs a summary from equal peers, because the ledger's history of
   * a nara is incomplete. That is so for at most ten minutes after meeting the nara.
   */
  needsSummary(name: string): boolean;
  /**
   * Adopts a plausible summary from equal peers for the time before this nara's own evidence. Does
   * nothing unless `needsSummary` is true and the summary covers the incomplete history.
   */
  adoptFromEqualPeers(name: string, life: SharedLife): void;
  /**
   * Restores a persisted life. Call this before any evidence about that nara arrives.
   *
   * @param stoppedByMs A time by which the nara is known to have stopped, in Unix milliseconds. If
   *   given, its next hey_there counts as a restart.
   */
  restore(name: string, life: SharedLife, stoppedByMs?: number): void;
}

export function createSummaryAdopter(deps: LivesDeps, store: LifeStore): SummaryAdopter {
  const { me } = deps;
  const { recordOf, nowMs } = store;

  const needsSummary = (name: string): boolean => {
    const { summary, incompleteUntilMs, metAtMs } = recordOf(name);
    const isUncovered =
      summary.lastSeenMs === 0 && incompleteUntilMs > 0 && incompleteUntilMs < metAtMs;
    return isUncovered && nowMs() - metAtMs < settleMs && deps.reconstructsLives();
  };

  return {
    needsSummary,
    adoptFromBootstrapPeers(name, { implementation, ...summary }) {
      const life = recordOf(name);
      const atMs = summary.lastSeenMs;
      if (atMs < life.summary.lastSeenMs || atMs > nowMs() + evidenceSpacingMs) return;
      // A contact has no timestamp, so it may be a replay. Discard contacts if the bootstrap peers
      // say that the nara is absent.
      const liveness = life.evidence
        .filter(isLivenessEvidence)
        .filter(({ kind }) => kind !== "contact" || !isAbsent(summary));
      // A nara may still send requests just after its chau. Bootstrap peers that missed the chau take
      // them as proof that it is online. In that case, apply the chau again after their summary.
      const last = liveness.findLast(({ kind }) => kind !== "contact");
      const hasMissedChau =
        last?.kind === "chau" &&
        summary.online !== "OFFLINE" &&
        summary.lastRestartMs < last.atMs &&
        atMs >= last.atMs &&
        atMs - last.atMs <= maxSkewMs;
      const evidence: Evidence[] = [
        ...liveness.filter((item) => item.atMs <= atMs),
        { kind: "bootstrapPeers", atMs, summary },
        ...(hasMissedChau ? [{ ...last, atMs }] : []),
        ...liveness.filter((item) => item.atMs > atMs),
      ];
      store.update(name, { evidence, reports: [] });
      if (implementation === "go") store.recordGoStatus(name);
    },
    adoptFromEqualPeers(name, { implementation: _, ...offered }) {
      const life = recordOf(name);
      if (!needsSummary(name) || offered.lastSeenMs < life.incompleteUntilMs) return;
      const rewound = rewindSummary(offered, life.evidence, store.contextFor(name, life));
      const summary = { ...rewound, startMs: life.folded.startMs };
      store.update(name, {
        summary,
        summaryUncertainty: assumedUncertaintyOf(summary),
        evidence: life.evidence.filter(({ atMs }) => atMs >= summary.lastSeenMs),
        reports: life.reports.filter(({ atMs }) => atMs > summary.lastSeenMs),
      });
      // `update` reports no change if only the uptime differs.
      store.markChanged(name);
    },
    restore(name, { implementation, ...summary }, stoppedByMs) {
      const isStopping =
        stoppedByMs !== undefined && summary.lastSeenMs > 0 && summary.online !== "OFFLINE";
      // Record the stop as a synthetic chau. It is dated no later than the end of the grace period,
      // which is when other observers end the run after a crash.
      const atMs = Math.min(stoppedByMs ?? 0, summary.lastSeenMs + livenessTtlMs + 1);
      const isOurs = name === me || stoppedByMs !== undefined || implementation === "ours";
      store.restore(name, {
        summary,
        summaryUncertainty: assumedUncertaintyOf(summary),
        evidence: isStopping ? [{ kind: "chau", atMs, timeoutMs: livenessTtlMs }] : [],
        goNaraSinceMs: isOurs ? undefined : summary.lastSeenMs,
      });
      if (implementation === "go") store.recordGoStatus(name);
    },
  };
}

/** A summary comes without its uncertainty. Assume that up to one grace period went uncounted. */
function assumedUncertaintyOf({ startMs, lastSeenMs, uptimeMs }: LifeSummary): Uncertainty {
  const downtimeMs = Math.max(0, lastSeenMs - startMs - uptimeMs);
  return { presumedMs: 0, unknownMs: Math.min(downtimeMs, livenessTtlMs), witnessedMs: 0 };
}
