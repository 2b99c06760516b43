/**
 * Remembers when visitors left, in a file beside the souls of the residents. After a restart, the residents
 * fetch old reports from pages. If they got only the report that a visitor came, they would count its absence
 * as uptime (docs/decisions/reports.md).
 */
import type { Clock, Crypto, Log } from "../../nara/base/ports.ts";
import { oldestFirst } from "../../nara/events/time-order.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { maxObservationsPerPair } from "../../nara/ledger/retention.ts";
import { missingAfterNs } from "../../nara/projections/online-status.ts";
import { createLineFile } from "./line-file.ts";
import {
  createStatusSigner,
  type RememberingResident,
  type WithRuntime,
} from "./status-changes.ts";

export interface VisitorAbsences {
  /** Tells a resident about the absences. To be called before it joins. Never rejects. */
  introduceTo(resident: RememberingResident): Promise<void>;
  /** Writes the absences that these residents know, and the earlier ones. Never rejects. */
  write(residents: readonly WithRuntime[]): Promise<void>;
}

export interface VisitorAbsencesParts {
  readonly file: string;
  /** True unless `--plaza` is given. If true, no visitor is in the network while the server is down. */
  readonly hasOwnPlaza: boolean;
  readonly clock: Pick<Clock, "nowNs">;
  readonly crypto: Pick<Crypto, "keyPair">;
  readonly log: Log;
  readonly residents: readonly Identity[];
}

/** A visitor has left at this time, or was still online when the file was written. */
interface Entry {
  readonly name: string;
  readonly state: "OFFLINE" | "MISSING" | "ONLINE";
  readonly tsNs: bigint;
}

/** A ledger keeps only so many reports of one observer about a nara, and needs half of them for arrivals. */
const maxAbsencesOfVisitor = maxObservationsPerPair / 2;
/** Each resident verifies this many signatures before it joins. */
const maxAbsences = 1000;

export function createVisitorAbsences(parts: VisitorAbsencesParts): VisitorAbsences {
  const { clock, residents, hasOwnPlaza } = parts;
  const lineFile = createLineFile(parts.file, parts.log);
  const statusChange = createStatusSigner(residents, parts.crypto);
  const residentNames = new Set(residents.map(({ name }) => name));

  /**
   * A visitor that was online when the server stopped counts as missing, if the server has its own plaza and
   * was down for more than five minutes. Naras do not report shorter silences either.
   */
  const withDowntime = (entry: Entry): readonly Entry[] => {
    if (entry.state !== "ONLINE") return [entry];
    const wasCutOff = hasOwnPlaza && clock.nowNs() - entry.tsNs > missingAfterNs;
    return wasCutOff ? [{ ...entry, state: "MISSING" }] : [];
  };
  // The file is already in the order of importance.
  const stored = mostImportant(lineFile.read(readEntry).flatMap(withDowntime), () => 0);
  let absences = stored;

  const visitorsOf = ({ runtime }: WithRuntime): readonly string[] =>
    runtime.projections.online.names().filter((name) => !residentNames.has(name));

  /** Only the reports from which the resident computes uptimes. */
  const absencesKnownTo = ({ runtime }: WithRuntime, name: string): readonly Entry[] =>
    runtime.projections.uptimes.why(name).flatMap(({ id, status }) => {
      const event = runtime.ledger.get(id);
      if (status !== "kept" || event?.kind !== "observation") return [];
      const state = event.payload.online_state;
      return state === "OFFLINE" || state === "MISSING" ? [{ name, state, tsNs: event.tsNs }] : [];
    });

  return {
    async introduceTo({ remember, runtime }) {
      const known = stored.filter(({ name }) => runtime.keyring.keyOf(name) !== undefined);
      await remember(known.flatMap(({ name, state, tsNs }) => statusChange(name, state, tsNs)));
    },
    async write([witness]) {
      if (witness === undefined) return;
      const { projections, standing } = witness.runtime;
      const visitors = visitorsOf(witness);
      absences = mostImportant(
        [...absences, ...visitors.flatMap((name) => absencesKnownTo(witness, name))],
        (name) => standing.acquaintanceWith(name).onlineMinutes,
      );
      const present = visitors
        .filter(projections.uptimes.isUp)
        .map((name): Entry => ({ name, state: "ONLINE", tsNs: clock.nowNs() }));
      await lineFile.write([...absences, ...present].map(lineOf));
    },
  };
}

/** The latest absences of the visitors that were online for longest, so that invented naras cannot replace them. */
function mostImportant(
  absences: readonly Entry[],
  onlineMinutesOf: (name: string) => number,
): readonly Entry[] {
  const byName = new Map<string, Map<bigint, Entry>>();
  for (const absence of oldestFirst(absences)) {
    const byTime = byName.get(absence.name) ?? new Map<bigint, Entry>();
    byName.set(absence.name, byTime.set(absence.tsNs, absence));
  }
  return [...byName]
    .sort(([one], [other]) => onlineMinutesOf(other) - onlineMinutesOf(one))
    .flatMap(([, byTime]) => [...byTime.values()].slice(-maxAbsencesOfVisitor))
    .slice(0, maxAbsences);
}

/** `TIME STATE NAME`, with the time in Unix nanoseconds. */
const lineOf = ({ tsNs, state, name }: Entry): string => `${tsNs} ${state} ${name}`;

/** @returns undefined if the line is damaged */
function readEntry(line: string): Entry | undefined {
  const [, time, state, name] = /^(\d{19}) (\S+) (.+)$/.exec(line) ?? [];
  const isState = state === "OFFLINE" || state === "MISSING" || state === "ONLINE";
  return isState && time && name ? { name, state, tsNs: BigInt(time) } : undefined;
}
