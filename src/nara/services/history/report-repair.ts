/**
 * Anti-entropy for reports, among naras without bootstrap peers. A report is dated at the change that
 * it describes, so zines do not carry those about an older gap. A gap is filled after two exchanges:
 * a witness fetches the false report, and the others fetch its correction (life/corrections.ts).
 */
import { BoundedMap } from "../../base/bounded-map.ts";
import { nsOfMs } from "../../base/nanoseconds.ts";
import { shuffled } from "../../base/random.ts";
import { isTrustedTier } from "../../base/tiers.ts";
import { retentionMs } from "../../life/lives.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { jobs } from "./policy.ts";
import type { PullHooks, PullJob, PullResult } from "./pull.ts";

const periodMs = 120_000;
/**
 * For this long after any observation or outage, the reports of a whole day are fetched. Otherwise
 * only this much is, which is enough to notice such a change.
 */
const recentMs = 2_400_000;
/** This many peers take turns, the trusted ones first, so that Sybils cannot take all turns. */
const maxPeers = 12;

/** @param run Runs a job once, without retries. */
export function startReportRepair(
  nara: ServiceContext,
  reachableNames: () => readonly string[],
  run: (job: PullJob, peers: readonly string[], hooks?: PullHooks) => Promise<PullResult>,
): void {
  const { clock, ledger, random, trust } = nara;
  /** When each peer was last asked, in monotonic milliseconds. */
  const askedAtMs = new BoundedMap<string, number>(2 * maxPeers);
  const rankOf = (name: string): number => (isTrustedTier(trust.tierOf(name)) ? 0 : 1);

  const nextPeer = (): string | undefined =>
    shuffled(reachableNames(), random)
      .filter((name) => !nara.lives.mayBeGoNara(name))
      .sort((a, b) => rankOf(a) - rankOf(b))
      .slice(0, maxPeers)
      .sort((a, b) => (askedAtMs.get(a) ?? 0) - (askedAtMs.get(b) ?? 0))[0];

  const repair = async (): Promise<void> => {
    const peer = trust.policy().reconstructsLives ? nextPeer() : undefined;
    if (peer === undefined) return;
    askedAtMs.set(peer, clock.monotonicMs());
    const nowNs = clock.nowNs();
    const observations = ledger.ofKind("observation");
    const recent = observations.filter(({ tsNs }) => tsNs > nowNs - nsOfMs(recentMs));
    const hasNews = recent.length > 0 || nara.offlineTracker.wasOfflineWithin(recentMs);
    const sinceNs = nowNs - nsOfMs(hasNews ? retentionMs : recentMs);
    const latest = jobs.reports(sinceNs);
    let isFull = false;
    await run(latest, [peer], {
      select(events) {
        isFull = events.length >= latest.query.size;
        return events;
      },
    });
    if (!isFull) return;
    // A correction is dated just after the absence that it refutes, so look there too.
    const subjects = new Set(recent.map(({ payload }) => payload.subject));
    const absences = observations.filter(
      ({ payload, tsNs }) =>
        payload.online_state === "MISSING" && subjects.has(payload.subject) && tsNs > sinceNs,
    );
    const [absence] = shuffled(absences, random);
    if (absence !== undefined) await run(jobs.reportsFrom(absence.tsNs - 1n), [peer]);
  };

  nara.every(
    () => periodMs,
    () => repair(),
  );
}
