/**
 * Reports the runs of Go naras that ended before the residents joined a remote plaza. Go naras report no
 * departures, and no restarts of a nara whose start they do not know. But its own hey_theres and chaus show
 * both (docs/decisions/reports.md).
 */
import { secondsOf } from "../../nara/base/nanoseconds.ts";
import type { Crypto } from "../../nara/base/ports.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { oldestFirst } from "../../nara/events/time-order.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { createReportSigner, type WithRuntime } from "./report-signer.ts";

export interface EarlierRunsParts {
  readonly residents: readonly Identity[];
  readonly crypto: Pick<Crypto, "keyPair">;
  /** When the server started, Unix nanoseconds. */
  readonly startedNs: bigint;
}

/** A ledger keeps only 20 reports of one observer about a nara. Older runs are left out. */
const maxRuns = 4;
/** Anybody can invent naras with earlier runs, and each report needs a signature. */
const maxNaras = 100;
/** Start times that differ by less are the same (docs/protocol/events-and-ledger.md, consensus.go). */
const sameStartWithinS = 60;

/** @returns a function that signs the reports which the ledger of a resident lacks */
export function createEarlierRuns({
  residents,
  crypto,
  startedNs,
}: EarlierRunsParts): (witness: WithRuntime) => readonly SyncEvent[] {
  const signer = createReportSigner(residents, crypto);
  // Naras believe a number of restarts if two others report it.
  const secondSigner = createReportSigner(residents.slice(1), crypto);

  const reportsAbout = (name: string, { runtime }: WithRuntime): readonly SyncEvent[] => {
    const { ledger, projections } = runtime;
    const sinceNs = projections.uptimes.lastChangeNs(name) ?? startedNs;
    const observations = ledger.targeting("observation", name);
    const hasEarlierChange = observations.some(
      ({ tsNs, payload }) => payload.type === "status-change" && tsNs < sinceNs,
    );
    const isUnreported = !hasEarlierChange && projections.uptimes.checkpointOf(name) === undefined;
    if (sinceNs >= startedNs || !projections.uptimes.isUp(name) || !isUnreported) return [];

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
    return [
      ...changes,
      ...signer.restart(name, life),
      // With the same time, the two reports would be one event.
      ...secondSigner.restart(name, { ...life, lastRestartS: life.lastRestartS + 1 }),
    ];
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
