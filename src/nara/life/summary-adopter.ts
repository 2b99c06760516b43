/** Adopts whole summaries of a life: from bootstrap peers, from equal peers, or from storage. */

import {
  evidenceSpacingMs,
  isLivenessEvidence,
  type LifeSummary,
  livenessTtlMs,
  maxSkewMs,
} from "./evidence.ts";
import { isAbsent, type Uncertainty } from "./fold.ts";
import { type LifeStore, type LivesDeps, settleMs } from "./life-store.ts";
import { rewindSummary } from "./replaced-past.ts";

export interface SummaryAdopter {
  /**
   * Adopts a summary from the bootstrap peers, unless the local summary already covers a later
   * time.
   */
  adoptFromBootstrapPeers(name: string, summary: LifeSummary): void;
  /**
   * Returns whether this nara needs a summary from equal peers, because the ledgers have replaced
   * part of a nara's past. That is so for at most ten minutes after meeting the nara.
   */
  needsSummary(name: string): boolean;
  /**
   * Adopts a plausible summary from equal peers for the time before this nara's own evidence. Does
   * nothing unless `needsSummary` is true and the summary covers the replaced past.
   */
  adoptFromEqualPeers(name: string, summary: LifeSummary): void;
  /**
   * Restores a persisted life. Call this before any evidence about that nara arrives.
   *
   * @param stoppedByMs A time by which the nara is known to have stopped, in Unix milliseconds. If
   *   given, its next hey_there counts as a restart.
   */
  restore(name: string, summary: LifeSummary, stoppedByMs?: number): void;
}

export function createSummaryAdopter(deps: LivesDeps, store: LifeStore): SummaryAdopter {
  const { me } = deps;
  const { tracked, changed, nowMs, entryOf, contextFor, refold } = store;

  const needsSummary = (name: string): boolean => {
    const { summary, replacedUntilMs, metAtMs } = entryOf(name);
    const isUncovered =
      summary.lastSeenMs === 0 && replacedUntilMs > 0 && replacedUntilMs < metAtMs;
    return isUncovered && nowMs() - metAtMs < settleMs && deps.reconstructsLives();
  };

  return {
    needsSummary,
    adoptFromBootstrapPeers(name, summary) {
      const entry = entryOf(name);
      const atMs = summary.lastSeenMs;
      if (atMs < entry.summary.lastSeenMs || atMs > nowMs() + evidenceSpacingMs) return;
      // A contact has no timestamp, so it may be a replay. Discard contacts if the bootstrap peers
      // say that the nara is absent.
      const liveness = entry.evidence
        .filter(isLivenessEvidence)
        .filter(({ kind }) => kind !== "contact" || !isAbsent(summary));
      // A nara sends its last requests just after its chau. A summary that ends with one of them has
      // missed the chau, which therefore still applies.
      const last = liveness.findLast(({ kind }) => kind !== "contact");
      const hasMissedChau =
        last?.kind === "chau" &&
        summary.online !== "OFFLINE" &&
        summary.lastRestartMs < last.atMs &&
        atMs >= last.atMs &&
        atMs - last.atMs <= maxSkewMs;
      entry.reports = [];
      entry.evidence = [
        ...liveness.filter((item) => item.atMs <= atMs),
        { kind: "bootstrapPeers", atMs, summary },
        ...(hasMissedChau ? [{ ...last, atMs }] : []),
        ...liveness.filter((item) => item.atMs > atMs),
      ];
      refold(name, entry);
    },
    adoptFromEqualPeers(name, offered) {
      const entry = entryOf(name);
      if (!needsSummary(name) || offered.lastSeenMs < entry.replacedUntilMs) return;
      const summary = rewindSummary(offered, entry.evidence, contextFor(name, entry));
      entry.summary = { ...summary, startMs: entry.folded.startMs };
      entry.summaryUncertainty = assumedUncertaintyOf(entry.summary);
      entry.evidence = entry.evidence.filter(({ atMs }) => atMs >= summary.lastSeenMs);
      entry.reports = entry.reports.filter(({ atMs }) => atMs > summary.lastSeenMs);
      refold(name, entry);
      changed.add(name);
    },
    restore(name, summary, stoppedByMs) {
      const isStopping =
        stoppedByMs !== undefined && summary.lastSeenMs > 0 && summary.online !== "OFFLINE";
      // Record the stop as a synthetic chau. It is dated no later than the end of the grace period,
      // which is when other observers end the run after a crash.
      const atMs = Math.min(stoppedByMs ?? 0, summary.lastSeenMs + livenessTtlMs + 1);
      // Do not fold yet, because the timeout depends on mesh addresses that are still unknown.
      tracked.set(name, {
        ...entryOf(name),
        summary,
        summaryUncertainty: assumedUncertaintyOf(summary),
        evidence: isStopping ? [{ kind: "chau", atMs, timeoutMs: livenessTtlMs }] : [],
        folded: summary,
        atLastEvidence: undefined,
        goNaraSinceMs: name === me || stoppedByMs !== undefined ? undefined : summary.lastSeenMs,
      });
      changed.add(name);
    },
  };
}

/** Uncertainty is neither stored nor sent, but observers may differ by a grace period after a gap. */
function assumedUncertaintyOf({ startMs, lastSeenMs, uptimeMs }: LifeSummary): Uncertainty {
  const downtimeMs = Math.max(0, lastSeenMs - startMs - uptimeMs);
  return { presumedMs: 0, unknownMs: Math.min(downtimeMs, livenessTtlMs), witnessedMs: 0 };
}
