import { expect, test } from "vitest";
import { createVirtualClock } from "../../../simulation/virtual-clock.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { newSyncEvent, type SyncEvent } from "../../events/sync-event.ts";
import type { PeerRequestError, SyncOptions } from "../../mesh/client.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { SyncResponse } from "../../sync/sync-response.ts";
import { bootSizesOf } from "./go-history.ts";
import { type PullBudget, type PullHooks, type PullQuery, pull } from "./pull.ts";

type FetchResult = Result<SyncResponse, PeerRequestError>;

/** Returns a response with one event for each of the given times. */
function list(times: readonly bigint[], nextCursor?: string): FetchResult {
  const events = times.map((tsNs) =>
    newSyncEvent("ping", tsNs, { observer: "a", target: "b", rtt: 1 }),
  );
  const head = { from: "", nextCursor, atS: 0n, signature: "", drops: new Map() };
  return ok({ ...head, events, ids: events.map(({ id }) => id) });
}

const timesFrom = (first: number, count: number) =>
  Array.from({ length: count }, (_, index) => BigInt(first + index));

const pages: PullQuery = { mode: "page", size: 2 };
const samples: PullQuery = { mode: "sample", size: 2 };

/**
 * Pulls from alice, bob, carol and dave. Ingesting a response takes 100 ms, and events with a
 * negative time count as forged.
 */
async function pulled(
  query: PullQuery,
  budget: Partial<PullBudget>,
  respond: (peer: string, cursorNs: bigint) => FetchResult,
  hooks?: PullHooks,
) {
  const clock = createVirtualClock();
  const queried: string[] = [];
  const log: string[] = [];
  const known = new Set<bigint>();
  const fetchEvents = async (peer: string, { cursorNs = 0n }: SyncOptions) => {
    queried.push(peer);
    return respond(peer, cursorNs);
  };
  const ingest = async (events: readonly SyncEvent[], { from }: { readonly from: string }) => {
    log.push(`${from} begins`);
    await new Promise<void>((resolve) => clock.after(100, resolve));
    log.push(`${from} ends`);
    const valid = events.filter(({ tsNs }) => tsNs > 0n);
    const added = valid.filter(({ tsNs }) => !known.has(tsNs) && known.add(tsNs)).length;
    const dropped = {
      duplicate: valid.length - added,
      invalid_signature: events.length - valid.length,
    };
    return { added, dropped: new Map(Object.entries(dropped)) };
  };
  const nara = {
    mesh: { client: { fetchEvents } },
    ingestion: { ingest: ingest },
  } as unknown as ServiceContext;
  const job = { query, budget: { peers: 1, spares: 0, responses: 10, parallel: 1, ...budget } };
  const outcomes = pull(nara, job, ["alice", "bob", "carol", "dave"], hooks);
  await clock.pass({ minutes: 1 });
  return { queried, log, known: [...known], outcomes: Object.fromEntries(await outcomes) };
}

test("all pages are fetched, starting at the time in the query", async () => {
  const { known, outcomes } = await pulled({ ...pages, sinceNs: 10n }, {}, (_, cursorNs) =>
    cursorNs < 40n ? list([cursorNs + 10n], "more") : list([]),
  );
  expect(known).toEqual([20n, 30n, 40n]);
  expect(outcomes).toEqual({ alice: "complete" });
});

test("a peer with endless pages is queried round-robin with the others, until the budget is exhausted", async () => {
  const { queried, outcomes } = await pulled(pages, { peers: 2, responses: 5 }, (peer, cursorNs) =>
    peer === "alice" ? list([cursorNs + 1n], "more") : list([5n]),
  );
  expect(queried).toEqual(["alice", "bob", "alice", "alice", "alice"]);
  expect(outcomes).toEqual({ alice: "partial", bob: "complete" });
});

test("paging ends when the cursor does not advance", async () => {
  const { queried } = await pulled(pages, {}, () => list([7n], "1"));
  expect(queried).toHaveLength(2);
});

test("peers are queried concurrently, but their responses are ingested one at a time", async () => {
  const { log } = await pulled(pages, { peers: 2, parallel: 2 }, () => list([1n]));
  expect(log).toEqual(["alice begins", "alice ends", "bob begins", "bob ends"]);
});

test("samples are requested while they are full and mostly new", async () => {
  const responses = [list([1n, 2n]), list([3n], "large events"), list([1n, 4n])];
  const { queried, outcomes } = await pulled(samples, {}, () => responses.shift() ?? list([]));
  expect(queried).toHaveLength(3);
  expect(outcomes).toEqual({ alice: "partial" });
  expect((await pulled(samples, {}, () => list([1n]))).outcomes).toEqual({ alice: "complete" });
});

test.for<[string, FetchResult, string]>([
  ["cannot be reached", err({ type: "unreachable", message: "" }), "silent"],
  ["is overloaded", err({ type: "rejected", message: "", status: 429 }), "silent"],
  ["rejects the request", err({ type: "rejected", message: "", status: 404 }), "failed"],
  ["sends too many events", list(timesFrom(1, 21)), "failed"],
])("a spare replaces a peer that %s", async ([, response, outcome]) => {
  const { known, outcomes } = await pulled(
    { mode: "latest", size: 20 },
    { spares: 3, responses: 1 },
    (peer) => (peer === "alice" ? response : list([99n])),
  );
  expect(outcomes).toEqual({ alice: outcome, bob: "complete" });
  expect(known).toEqual([99n]);
});

test("a pull ends when the spares have failed too", async () => {
  const { queried } = await pulled(pages, { spares: 1 }, () =>
    err({ type: "timeout", message: "" }),
  );
  expect(queried).toEqual(["alice", "bob"]);
});

test("hooks can filter the events and end the pull early", async () => {
  let isEnough = false;
  const { queried, known } = await pulled(pages, { peers: 4 }, () => list([1n, 2n]), {
    select: (events) => events.slice(1),
    onIngested: () => (isEnough = true),
    isEnough: () => isEnough,
  });
  expect([queried, known]).toEqual([["alice"], [2n]]);
});

test("the number of samples depends on the memory mode and on the capacity of the ledger", () => {
  const samplesOf = (...given: Parameters<typeof bootSizesOf>) => bootSizesOf(...given).samples;
  expect(samplesOf("short", 20_000)).toBe(5);
  expect(samplesOf("hog", 320_000)).toBe(16);
  expect(samplesOf("custom", 12_000)).toBe(2);
  // A single peer may have filtered out events.
  expect(samplesOf("custom", 10)).toBe(2);
});
