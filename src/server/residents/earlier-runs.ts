/**
 * Reports the runs of other naras that began before the residents joined a remote plaza. Go naras report no
 * departures, and no restarts of a nara whose start they do not know. But its own hey_theres and chaus show
 * both (docs/explanation/reports.md).
 */
import { secondsOf } from "../../nara/base/nanoseconds.ts";
import type { Clock, Crypto } from "../../nara/base/ports.ts";
import type { SyncEvent, SyncEventOf } from "../../nara/events/sync-event.ts";
import { oldestFirst } from "../../nara/events/time-order.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { askAbout } from "../../nara/services/recovery/ask-about.ts";
import { inParallel } from "../../nara/services/recovery/in-parallel.ts";
import {
  askedOutsiderCount,
  mostTrustedFirst,
  outsidersOf,
  parallelRequests,
  type ReportingResident,
} from "./outsiders.ts";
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
/** Start times that differ by less are the same (docs/reference/protocol/events-and-ledger.md, consensus.go). */
const sameStartWithinS = 60;
/**
 * No request starts after this time. Slow keys must not delay the reports, because residents refuse reports about
 * earlier runs when they have watched a nara for ten minutes (services/presence/own-record.ts).
 */
const maxFetchingMs = 30_000;

export interface EarlierRuns {
  /** Asks outsiders about the earlier naras, and signs the reports that the witness lacks. Never rejects. */
  fetchAndSign(witness: ReportingResident): Promise<readonly SyncEvent[]>;
  /** Whether `fetchAndSign` has returned reports about this nara. */
  hasReported(name: string): boolean;
}

export function createEarlierRuns(parts: EarlierRunsParts): EarlierRuns {
  const { residents, clock, crypto, startedNs } = parts;
  const signer = createReportSigner(residents, crypto);
  // Naras believe a number of restarts if two others report it.
  const restartSigners = residents
    .slice(-2)
    .map((resident) => createReportSigner([resident], crypto));
  const metAllAtMs = clock.monotonicMs() + metAllAfterMs;
  const reportedNames = new Set<string>();

  /** The runs that ended with a chau before the first change that anybody has reported. */
  const reportsOfRuns = ({ name, presence, observations }: PastOfNara): readonly SyncEvent[] => {
    const firstChange = observations.find(({ payload }) => payload.type === "status-change");
    const unreported = presence.filter(
      ({ tsNs }) => firstChange === undefined || tsNs < firstChange.tsNs,
    );
    return adjacentPairs(unreported, "hey-there", "chau")
      .slice(-maxRuns)
      .flatMap(([heyThere, chau]) => [
        ...signer.statusChange(name, "ONLINE", heyThere.tsNs),
        ...signer.statusChange(name, "OFFLINE", chau.tsNs),
      ]);
  };

  const reportsOfRestarts = ({
    name,
    presence,
    observations,
  }: PastOfNara): readonly SyncEvent[] => {
    const [first] = presence;
    const returns = adjacentPairs(presence, "chau", "hey-there");
    const returnedNs = returns.at(-1)?.[1].tsNs;
    if (first?.kind !== "hey-there" || returnedNs === undefined) return [];
    const startTimeS = secondsOf(first.tsNs);
    const othersKnowMore = observations.some(
      ({ payload: { type, start_time } }) =>
        type === "restart" || (start_time > 0n && start_time < startTimeS - sameStartWithinS),
    );
    if (othersKnowMore) return [];
    const life = { startTimeS, restarts: returns.length, lastRestartS: secondsOf(returnedNs) };
    // With the same time, the two reports would be one event.
    return restartSigners.flatMap(({ restart }, at) =>
      restart(name, life, returnedNs + BigInt(at)),
    );
  };

  /** Undefined if the nara came after the server, or if a checkpoint or a file of the server has its past. */
  const pastOf = (name: string, { runtime }: WithRuntime): PastOfNara | undefined => {
    const { ledger, keyring, projections, standing } = runtime;
    const hasRecordedPast =
      residents.some((resident) => resident.name === name) ||
      standing.storedLifeOf(name) !== undefined ||
      projections.uptimes.checkpointOf(name) !== undefined;
    if (hasRecordedPast || (keyring.pinnedAtMs(name) ?? Infinity) > metAllAtMs) return undefined;
    const presence = oldestFirst([
      ...ledger.targeting("hey-there", name),
      ...ledger.targeting("chau", name),
    ]);
    const [first] = presence;
    if (first === undefined || first.tsNs >= startedNs) return undefined;
    const trusted = ledger.targeting("observation", name).filter(({ id }) => ledger.isTrusted(id));
    return { name, presence, observations: oldestFirst(trusted) };
  };

  /** The reports that the ledger of the witness lacks. Runs are reported only once for each nara. */
  const reportsAbout = (name: string, witness: WithRuntime): readonly SyncEvent[] => {
    const past = pastOf(name, witness);
    if (past === undefined) return [];
    return [...(reportedNames.has(name) ? [] : reportsOfRuns(past)), ...reportsOfRestarts(past)];
  };

  return {
    hasReported: (name) => reportedNames.has(name),
    async fetchAndSign(witness) {
      const hasSaidChau = (name: string): boolean =>
        pastOf(name, witness)?.presence.some(({ kind }) => kind === "chau") === true;
      const candidates = witness.runtime.projections.online.names().filter(hasSaidChau);
      const subjects = mostTrustedFirst(witness, candidates).slice(0, maxNaras);
      await fetchPresence(
        parts,
        witness,
        subjects.filter((name) => !reportedNames.has(name)),
      );
      return subjects.flatMap((name) => {
        const reports = reportsAbout(name, witness);
        if (reports.length > 0) reportedNames.add(name);
        return reports;
      });
    },
  };
}

/**
 * Asks the subjects and the most trusted outsiders for the hey_theres and chaus of the subjects. Anybody can send an
 * old hey_there and a much later chau again. Without the events between them, they would look like one run.
 */
async function fetchPresence(
  { clock, residents }: EarlierRunsParts,
  witness: ReportingResident,
  subjects: readonly string[],
): Promise<void> {
  const { mesh, intake } = witness.runtime;
  const endMs = clock.monotonicMs() + maxFetchingMs;
  const ask = async (name: string, askedSubjects: readonly string[]): Promise<void> => {
    for (const subject of askedSubjects) {
      if (clock.monotonicMs() >= endMs) return;
      await askAbout({
        nara: { mesh, take: intake.take },
        names: [name],
        subject,
        kinds: ["hey-there", "chau"],
      });
    }
  };
  const outsiders = outsidersOf(witness, residents);
  const outsidersToAskAboutAll = outsiders.slice(0, askedOutsiderCount);
  const subjectsToAsk = outsiders
    .slice(askedOutsiderCount)
    .filter((name) => subjects.includes(name));
  // Each outsider has its own series of requests, so a slow one delays no other.
  await Promise.all([
    ...outsidersToAskAboutAll.map((name) => ask(name, subjects)),
    inParallel(subjectsToAsk, parallelRequests, (name) => ask(name, [name])),
  ]);
}

/** The lists have the oldest event first. */
interface PastOfNara {
  readonly name: string;
  /** Its own hey_theres and chaus. */
  readonly presence: readonly SyncEvent[];
  /** The trusted reports about it. */
  readonly observations: readonly SyncEventOf<"observation">[];
}

/** Each event of one kind that is directly followed by one of the other kind, together with that one. */
const adjacentPairs = (
  events: readonly SyncEvent[],
  kind: SyncEvent["kind"],
  nextKind: SyncEvent["kind"],
) =>
  events.flatMap((event, at) => {
    const next = events[at + 1];
    return event.kind === kind && next?.kind === nextKind ? [[event, next] as const] : [];
  });
