/**
 * Remembers when visitors came and left, in a file beside the souls of the residents. After a restart, pages
 * have only some of the old reports. If the residents got only the report that a visitor came, they would count
 * its absence as uptime (docs/explanation/reports.md). The file has only the latest visits, and a summary of all
 * (docs/explanation/uptime-summaries.md).
 */
import { secondsOf } from "../../nara/base/nanoseconds.ts";
import type { Clock, Crypto, Log } from "../../nara/base/ports.ts";
import { voterTolerance } from "../../nara/events/checkpoint.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { newestFirst } from "../../nara/events/time-order.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { maxObservationsPerPair } from "../../nara/ledger/retention.ts";
import type { Nara } from "../../nara/nara.ts";
import { missingAfterNs } from "../../nara/projections/online-status.ts";
import type { UptimeSummary } from "../../nara/projections/uptime.ts";
import { createLineFile } from "./line-file.ts";
import { createReportSigner, type RememberingResident, type WithRuntime } from "./report-signer.ts";
import { maxVisitors } from "./visitors.ts";

type Witness = RememberingResident & Pick<Nara, "neighbour">;

export interface VisitorUptimes {
  /** Tells a resident about the earlier visits. To be called before it joins. Never rejects. */
  introduceTo(resident: RememberingResident): Promise<void>;
  /**
   * Reports visitors that have not come back after the restart. Then writes the visits that these residents
   * know, and the earlier ones. Never rejects.
   */
  write(residents: readonly Witness[]): Promise<void>;
}

export interface VisitorUptimesParts {
  readonly file: string;
  /** True unless `--plaza` is given. If true, no visitor is in the network while the server is down. */
  readonly hasOwnPlaza: boolean;
  readonly clock: Pick<Clock, "nowNs">;
  readonly crypto: Pick<Crypto, "keyPair">;
  readonly log: Log;
  readonly residents: readonly Identity[];
}

/** `STAYED`: the visitor was still online when the file was written. */
const states = ["ONLINE", "OFFLINE", "MISSING", "STAYED"] as const;

interface Change {
  readonly name: string;
  readonly state: (typeof states)[number];
  readonly tsNs: bigint;
}

interface NamedSummary extends UptimeSummary {
  readonly name: string;
}

/** A ledger keeps only so many reports of one observer about a nara. Some room remains for new ones. */
const maxChangesOfVisitor = maxObservationsPerPair - 4;
/** Each resident verifies this many signatures before it joins. */
const maxChanges = 1000;
/** After a restart of the plaza, all naras that still run have connected again within this time. */
const reconnectedWithinNs = 120_000_000_000n;

export function createVisitorUptimes(parts: VisitorUptimesParts): VisitorUptimes {
  const { clock, residents, hasOwnPlaza } = parts;
  const startedNs = clock.nowNs();
  const lineFile = createLineFile(parts.file, parts.log);
  const { statusChange } = createReportSigner(residents, parts.crypto);
  const residentNames = new Set(residents.map(({ name }) => name));

  /**
   * A visitor that was online when the server stopped counts as missing, if the server has its own plaza and
   * was down for more than five minutes. Naras do not report shorter silences either.
   */
  const withDowntime = ({ name, state, tsNs }: Change) => {
    if (state !== "STAYED") return [{ name, state, tsNs }];
    const wasDownForLong = startedNs - tsNs > missingAfterNs;
    return hasOwnPlaza && wasDownForLong ? [{ name, state: "MISSING" as const, tsNs }] : [];
  };
  const entries = lineFile.read((line) => readChange(line) ?? readSummary(line));
  const changesInFile = entries.filter((entry) => "state" in entry);
  const storedSummaries = entries.filter((entry) => "uptimeS" in entry);
  const changesAtStart = changesInFile.flatMap(withDowntime);
  const stayedUntilNs = new Map(
    changesInFile.filter(({ state }) => state === "STAYED").map(({ name, tsNs }) => [name, tsNs]),
  );
  let changes: readonly Change[] = changesAtStart;
  let summaries: readonly NamedSummary[] = storedSummaries;

  const visitorsOf = ({ runtime }: WithRuntime): readonly string[] =>
    runtime.projections.online.names().filter((name) => !residentNames.has(name));

  /** Only the reports from which the resident computes uptimes. */
  const changesKnownTo = ({ runtime }: WithRuntime, name: string): readonly Change[] =>
    runtime.projections.uptimes.why(name).flatMap(({ id, status }) => {
      const event = runtime.ledger.get(id);
      if (status !== "kept" || event?.kind !== "observation") return [];
      const state = stateOf(event.payload.online_state);
      return state === undefined ? [] : [{ name, state, tsNs: event.tsNs }];
    });

  /**
   * Residents report only naras that they have heard in this run (`endUptimeIfGone`). So the server reports the others, or their
   * uptime would never end.
   */
  const reportsOfLostVisitors = (resident: WithRuntime): readonly SyncEvent[] => {
    const { online, uptimes } = resident.runtime.projections;
    const nowNs = clock.nowNs();
    if (nowNs - startedNs < (hasOwnPlaza ? reconnectedWithinNs : missingAfterNs)) return [];
    return visitorsOf(resident).flatMap((name) => {
      const { tsNs: heardNs = startedNs, state } = online.latestPresenceOf(name) ?? {};
      if (!uptimes.isUp(name) || heardNs >= startedNs) return [];
      if (state === "OFFLINE") return statusChange(name, state, heardNs);
      const stayedNs = stayedUntilNs.get(name) ?? 0n;
      const missingNs = (stayedNs > heardNs ? stayedNs : heardNs) + missingAfterNs;
      if (missingNs > nowNs) return [];
      const wasHereUntilRestart = hasOwnPlaza && startedNs < missingNs;
      return statusChange(name, "MISSING", wasHereUntilRestart ? startedNs : missingNs);
    });
  };

  /** A visitor that the residents have forgotten begins a new life when it returns. */
  const isInPresentLife = (
    { runtime, neighbour }: Witness,
    name: string,
    atNs: bigint,
  ): boolean => {
    const startTimeS = neighbour(name)?.life.startTimeS ?? 0;
    const isKnown = runtime.keyring.keyOf(name) !== undefined;
    return isKnown && startTimeS - secondsOf(atNs) <= voterTolerance.startTimeS;
  };

  /** One summary for each visitor, also if its changes have no room in the file. */
  const summariesKnownTo = (witness: Witness, kept: readonly Change[]): NamedSummary[] => {
    const { uptimes } = witness.runtime.projections;
    const nowNs = clock.nowNs();
    const namesWithChanges = new Set(kept.map(({ name }) => name));
    const earlier = summaries.filter(({ name, untilNs }) =>
      isInPresentLife(witness, name, untilNs),
    );
    const byName = new Map(earlier.map((summary) => [summary.name, summary]));
    for (const name of visitorsOf(witness)) {
      // If the file has no room for its changes, its uptime ends now. Otherwise the downtime would count.
      const endsNow = uptimes.isUp(name) && !namesWithChanges.has(name);
      const summary = endsNow
        ? { untilNs: nowNs, uptimeS: uptimes.uptimeOf(name, secondsOf(nowNs)), isUp: false }
        : uptimes.summaryOf(name);
      if (summary !== undefined) byName.set(name, { name, ...summary });
    }
    return [...byName.values()]
      .sort((one, other) => other.uptimeS - one.uptimeS)
      .slice(0, maxVisitors);
  };

  return {
    async introduceTo({ remember, runtime }) {
      const known = changesAtStart.filter(({ name }) => runtime.keyring.keyOf(name) !== undefined);
      await remember(known.flatMap(({ name, state, tsNs }) => statusChange(name, state, tsNs)));
      for (const { name, ...summary } of storedSummaries)
        runtime.projections.uptimes.adoptSummary(name, summary);
    },
    async write(joined) {
      const [witness] = joined;
      if (witness === undefined) return;
      const reports = joined.flatMap(reportsOfLostVisitors);
      if (reports.length > 0) await Promise.all(joined.map(({ remember }) => remember(reports)));
      const { projections, standing } = witness.runtime;
      const visitors = visitorsOf(witness);
      const unreported = visitors.filter(projections.uptimes.isUp).map((name): Change => {
        const latest = projections.online.latestPresenceOf(name);
        // Residents report a chau only some seconds after it.
        return latest?.state === "OFFLINE"
          ? { name, state: "OFFLINE", tsNs: latest.tsNs }
          : { name, state: "STAYED", tsNs: clock.nowNs() };
      });
      const earlier = changes.filter(({ name, tsNs }) => isInPresentLife(witness, name, tsNs));
      const kept = mostImportant(
        [...earlier, ...visitors.flatMap((name) => changesKnownTo(witness, name)), ...unreported],
        (name) => standing.acquaintanceWith(name).onlineMinutes,
      );
      changes = kept.filter(({ state }) => state !== "STAYED");
      summaries = summariesKnownTo(witness, kept);
      await lineFile.write([...kept.map(lineOf), ...summaries.map(summaryLineOf)]);
    },
  };
}

/**
 * The latest changes of the visitors that were online for longest, so that invented naras cannot replace them.
 * Only the oldest changes of a visitor are left out, because a missing departure would become uptime.
 */
function mostImportant(
  changes: readonly Change[],
  onlineMinutesOf: (name: string) => number,
): readonly Change[] {
  const byName = new Map<string, Map<bigint, Change>>();
  for (const change of newestFirst(changes)) {
    const byTime = byName.get(change.name) ?? new Map<bigint, Change>();
    byName.set(change.name, byTime.set(change.tsNs, change));
  }
  return [...byName]
    .sort(([one], [other]) => onlineMinutesOf(other) - onlineMinutesOf(one))
    .flatMap(([, byTime]) => [...byTime.values()].slice(0, maxChangesOfVisitor))
    .slice(0, maxChanges);
}

const stateOf = (text: string | undefined) => states.find((state) => state === text);

/** `TIME STATE NAME`, with the time in Unix nanoseconds. */
const lineOf = ({ tsNs, state, name }: Change): string => `${tsNs} ${state} ${name}`;

/** @returns undefined if the line is damaged */
function readChange(line: string): Change | undefined {
  const [, time, text, name] = /^(\d{19}) (\S+) (.+)$/.exec(line) ?? [];
  const state = stateOf(text);
  return state && time && name ? { name, state, tsNs: BigInt(time) } : undefined;
}

/** `TIME UP SECONDS NAME` or `TIME DOWN SECONDS NAME`, with the time in Unix nanoseconds. */
const summaryLineOf = ({ untilNs, isUp, uptimeS, name }: NamedSummary): string =>
  `${untilNs} ${isUp ? "UP" : "DOWN"} ${uptimeS} ${name}`;

/** @returns undefined if the line is no summary */
function readSummary(line: string): NamedSummary | undefined {
  const [, time, state, seconds, name] = /^(\d{19}) (UP|DOWN) (\d{1,10}) (.+)$/.exec(line) ?? [];
  if (!time || !name) return undefined;
  return { name, untilNs: BigInt(time), uptimeS: Number(seconds), isUp: state === "UP" };
}
