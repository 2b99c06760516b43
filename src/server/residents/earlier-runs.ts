/**
 * Reports the runs of other naras that ended before the residents joined a remote plaza. Go naras report no
 * departures, and no restarts of a nara whose start they do not know. But its own hey_theres and chaus show
 * both (docs/decisions/reports.md).
 */
import { secondsOf } from "../../nara/base/nanoseconds.ts";
import type { Clock, Crypto } from "../../nara/base/ports.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { oldestFirst } from "../../nara/events/time-order.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { createReportSigner, type WithRuntime } from "./report-signer.ts";

export interface EarlierRunsParts {
  readonly residents: readonly Identity[];
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly crypto: Pick<Crypto, "keyPair">;
  /** When the server started, Unix nanoseconds. */
  readonly startedNs: bigint;
}

/** Our naras accept five reports of one observer about a nara at once (trust/intake.ts). The present run needs one. */
const maxRuns = 2;
/** By then the residents have met all naras that were here before them. Later keys may have invented their past. */
const metAllAfterMs = 300_000;
/** Anybody can invent naras with earlier runs, and each report needs a signature. */
const maxNaras = 100;
/** Start times that differ by less are the same (docs/protocol/events-and-ledger.md, consensus.go). */
const sameStartWithinS = 60;

/** Since when a nara has been online, by the reports that a resident has; undefined unless that is before `limitNs`. */
export function upSinceBefore(
  limitNs: bigint,
  name: string,
  { runtime }: WithRuntime,
): bigint | undefined {
  const { uptimes } = runtime.projections;
  const sinceNs = uptimes.isUp(name) ? uptimes.lastChangeNs(name) : undefined;
  return sinceNs !== undefined && sinceNs < limitNs ? sinceNs : undefined;
}

/** @returns a function that signs the reports which the ledger of a resident lacks */
export function createEarlierRuns({
  residents,
  clock,
  crypto,
  startedNs,
}: EarlierRunsParts): (witness: WithRuntime) => readonly SyncEvent[] {
  const signer = createReportSigner(residents, crypto);
  // Naras believe a number of restarts if two others report it.
  const restartSigners = residents
    .slice(-2)
    .map((resident) => createReportSigner([resident], crypto));
  const metAllAtMs = clock.monotonicMs() + metAllAfterMs;

  const reportsAbout = (name: string, { runtime }: WithRuntime): readonly SyncEvent[] => {
    const { ledger, keyring, projections } = runtime;
    const sinceNs = upSinceBefore(startedNs, name, { runtime });
    if (sinceNs === undefined || (keyring.pinnedAtMs(name) ?? Infinity) > metAllAtMs) return [];
    const observations = ledger
      .targeting("observation", name)
      .filter(({ id }) => ledger.isTrusted(id));
    const hasEarlierChange = observations.some(
      ({ tsNs, payload }) => payload.type === "status-change" && tsNs < sinceNs,
    );
    if (hasEarlierChange || projections.uptimes.checkpointOf(name) !== undefined) return [];

    const events = oldestFirst([
      ...ledger.targeting("hey-there", name),
      ...ledger.targeting("chau", name),
    ]).filter(({ tsNs }) => tsNs < sinceNs);
    const runs = events.flatMap(({ kind, tsNs }, at) => {
      const next = events[at + 1];
      return kind === "hey-there" && next?.kind === "chau" ? [[tsNs, next.tsNs] as const] : [];
    });
    const changes = runs
      .slice(-maxRuns)
      .flatMap(([fromNs, toNs]) => [
        ...signer.statusChange(name, "ONLINE", fromNs),
        ...signer.statusChange(name, "OFFLINE", toNs),
      ]);

    const startTimeS = secondsOf(events[0]?.tsNs ?? sinceNs);
    const othersKnowMore = observations.some(
      ({ payload: { type, start_time } }) =>
        type === "restart" || (start_time > 0n && start_time < startTimeS - sameStartWithinS),
    );
    if (runs.length === 0 || othersKnowMore) return changes;
    const life = { startTimeS, restarts: runs.length, lastRestartS: secondsOf(sinceNs) };
    // With the same time, the two reports would be one event.
    const restarts = restartSigners.flatMap(({ restart }, at) =>
      restart(name, life, sinceNs + BigInt(at)),
    );
    return [...changes, ...restarts];
  };

  return (witness) => {
    const reports: (readonly SyncEvent[])[] = [];
    for (const name of witness.runtime.projections.online.names()) {
      if (reports.length === maxNaras) break;
      const about = reportsAbout(name, witness);
      if (about.length > 0) reports.push(about);
    }
    return reports.flat();
  };
}
