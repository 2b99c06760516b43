/**
 * Checks the pure functions of the Go nara model (tests/support/go-nara) against results recorded
 * from the reference implementation.
 */
import { expect } from "vitest";
import { decodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { approves, findConsensus, type GoStats } from "../support/go-nara/checkpoints.ts";
import { createGoLedger, type GoLedger, trimmedMean } from "../support/go-nara/ledger.ts";
import { signerOf } from "./checkpoint-cast.ts";
import { coverSections, testCases } from "./support.ts";

interface LedgerVector {
  readonly name: string;
  readonly capacity: number;
  readonly now: string;
  readonly events: readonly string[] | null;
  /** The operations to replay. `e` and `es` are indexes into `events`. */
  readonly ops: readonly { readonly op: string; readonly e?: number; readonly es?: number[] }[];
  readonly stored: readonly string[] | null;
}

type ByName<Value> = { readonly [name: string]: Value };

interface Claim {
  readonly restarts: number;
  readonly uptime: number;
  readonly start: number;
  readonly reference: string;
  readonly approved: boolean;
}

const modelledOps = ["add", "dedup", "merge", "wait", "run", "read"];

/**
 * Returns whether a vector uses only modelled features. The model has no capacity limit, filters,
 * removal or gossip-only timeout. It also does not fill in missing ids, or apply the reference's
 * special case for the nara `r2d2`.
 */
const isModelled = ({ capacity, events, ops }: LedgerVector): boolean =>
  capacity >= (events?.length ?? 0) &&
  ops.every(({ op }) => modelledOps.includes(op)) &&
  !events?.some((text) => text.includes('"r2d2"') || text.includes('"id":""'));

function replay({ events, ops, stored }: LedgerVector): GoLedger {
  const ledger = createGoLedger();
  for (const { op, e, es = e === undefined ? [] : [e] } of ops) {
    for (const index of es) {
      const event = decodeSyncEvent(events?.[index] ?? "");
      if (!event.ok) continue;
      if (op === "dedup" && event.value.kind === "observation") ledger.addUnlessKnown(event.value);
      else ledger.add(event.value);
    }
  }
  expect(ledger.events().map(({ id }) => id)).toEqual(stored ?? []);
  return ledger;
}

const ledgerCases =
  <Vector extends LedgerVector>(check: (vector: Vector, ledger: GoLedger, nowNs: bigint) => void) =>
  (cases: readonly Vector[]) =>
    testCases(cases.filter(isModelled), (vector) =>
      check(vector, replay(vector), BigInt(vector.now)),
    );

const statsIn = (json: { readonly [Field in keyof GoStats]?: number }): GoStats => ({
  restarts: BigInt(json.restarts ?? 0),
  total_uptime: BigInt(json.total_uptime ?? 0),
  start_time: BigInt(json.start_time ?? 0),
});

function isAboutSigner(proposal: string): boolean {
  const { subject, subject_id } = JSON.parse(proposal);
  return signerOf(subject_id)?.name === subject;
}

coverSections("ledger.json", {
  cases: ledgerCases<
    LedgerVector & {
      about: ByName<{ restarts: number; uptime: number; firstSeen: number; checkpoint: string }>;
    }
  >(({ about }, ledger, nowNs) => {
    for (const [name, { restarts, uptime, firstSeen, checkpoint }] of Object.entries(about)) {
      const expected = statsIn({ restarts, total_uptime: uptime, start_time: firstSeen });
      expect(ledger.statsOf(name, nowNs), name).toEqual(expected);
      expect(ledger.latestCheckpoint(name)?.id ?? "", name).toBe(checkpoint);
    }
  }),
});

coverSections("projections.json", {
  online: ledgerCases<LedgerVector & { statuses: ByName<{ status: string }> }>(
    ({ ops, statuses }, ledger, nowNs) => {
      // Skip cases that end with an unprocessed event. The model updates its projection
      // immediately, but the reference only on a "run" operation.
      if (ops.findLast(({ op }) => op === "add" || op === "run")?.op === "add") return;
      for (const [name, { status }] of Object.entries(statuses))
        expect(ledger.statusOf(name, nowNs), name).toBe(status);
    },
  ),
  opinions: ledgerCases<
    LedgerVector & {
      opinions: ByName<{ opinion: { startTime: number; restarts: number; lastRestart: number } }>;
    }
  >(({ opinions }, ledger) => {
    for (const [name, { opinion }] of Object.entries(opinions)) {
      const { startTime: startTimeS, restarts, lastRestart: lastRestartS } = opinion;
      expect(ledger.opinionOf(name), name).toEqual({ startTimeS, restarts, lastRestartS });
    }
  }),
  uptimes: ledgerCases<LedgerVector & { subject: string; uptime: number }>(
    ({ subject, uptime }, ledger, nowNs) =>
      expect(Number(ledger.statsOf(subject, nowNs).total_uptime)).toBe(uptime),
  ),
});

coverSections("checkpoints.json", {
  trimmedMean: (cases: readonly { values: number[] | null; mean: number }[]) =>
    testCases(
      cases.filter(({ values }) => !values?.some((value) => value < 0)),
      ({ values, mean }) => expect(Number(trimmedMean((values ?? []).map(BigInt)))).toBe(mean),
    ),

  proposals: (
    cases: readonly { name: string; proposal: string; ownValues: string; approved?: boolean }[],
  ) =>
    testCases(
      // `ownValues` describes the signer, so omit proposals that are made in another nara's name.
      cases.filter(({ proposal, approved }) => approved !== undefined && isAboutSigner(proposal)),
      ({ proposal, ownValues, approved }) => {
        const proposed = statsIn(JSON.parse(proposal).observation);
        expect(approves(proposed, statsIn(JSON.parse(ownValues)))).toBe(approved);
      },
    ),

  consensus: (cases: readonly { proposal: Claim; votes: Claim[] | null; checkpoint?: string }[]) =>
    testCases(cases, ({ proposal, votes, checkpoint }) => {
      const toClaim = ({ restarts, uptime, start, reference, approved }: Claim) => ({
        observation: statsIn({ restarts, total_uptime: uptime, start_time: start }),
        last_seen_checkpoint_id: reference,
        approved,
      });
      const claim = findConsensus(toClaim(proposal), (votes ?? []).map(toClaim))?.claim;
      const expected = checkpoint && JSON.parse(checkpoint);
      expect(claim && [claim.observation, claim.last_seen_checkpoint_id]).toEqual(
        expected && [statsIn(expected.observation), expected.previous_checkpoint_id ?? ""],
      );
    }),
});
