import { expect, test } from "vitest";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { newSyncEvent, type SyncEvent } from "../../events/sync-event.ts";
import type { AskRefusal, SyncQuestion } from "../../mesh/client.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { SyncResponse } from "../../sync/sync-response.ts";
import { createVirtualClock } from "../../testing/virtual-clock.ts";
import { bootSizesOf, jobs } from "./policy.ts";
import { type PullBudget, type PullHooks, type PullQuery, pull } from "./pull.ts";

type Answer = Outcome<SyncResponse, AskRefusal>;

/** A list with one event for each of these times. */
function list(times: readonly bigint[], nextCursor = ""): Answer {
  const events = times.map((tsNs) =>
    newSyncEvent("ping", tsNs, { observer: "a", target: "b", rtt: 1 }),
  );
  const head = { from: "", nextCursor, atS: 0n, signature: "", drops: new Map() };
  return accept({ ...head, events, ids: events.map(({ id }) => id) });
}

const timesFrom = (first: number, count: number) =>
  Array.from({ length: count }, (_, at) => BigInt(first + at));

const pages: PullQuery = { mode: "page", size: 2 };
const samples: PullQuery = { mode: "sample", size: 2 };

/** Pulls from alice, bob, carol and dave. Taking a list needs 100 ms, and events with a negative time are forged. */
async function pulled(
  query: PullQuery,
  budget: Partial<PullBudget>,
  answer: (peer: string, cursorNs: bigint) => Answer,
  hooks?: PullHooks,
) {
  const clock = createVirtualClock();
  const asked: string[] = [];
  const log: string[] = [];
  const known = new Set<bigint>();
  const fetchEvents = async (peer: string, { cursorNs = 0n }: SyncQuestion) => {
    asked.push(peer);
    return answer(peer, cursorNs);
  };
  const take = async (events: readonly SyncEvent[], { from }: { readonly from: string }) => {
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
  const nara = { mesh: { client: { fetchEvents } }, intake: { take } } as unknown as ServiceContext;
  const job = { query, budget: { peers: 1, spares: 0, answers: 10, parallel: 1, ...budget } };
  const outcomes = pull(nara, job, ["alice", "bob", "carol", "dave"], hooks);
  await clock.pass({ minutes: 1 });
  return { asked, log, known: [...known], outcomes: Object.fromEntries(await outcomes) };
}

test("all pages are read, from the time of the query", async () => {
  const { known, outcomes } = await pulled({ ...pages, sinceNs: 10n }, {}, (_, cursorNs) =>
    cursorNs < 40n ? list([cursorNs + 10n], "more") : list([]),
  );
  expect(known).toEqual([20n, 30n, 40n]);
  expect(outcomes).toEqual({ alice: "complete" });
});

test("a peer with endless pages takes turns with the others, until the budget is used up", async () => {
  const { asked, outcomes } = await pulled(pages, { peers: 2, answers: 5 }, (peer, cursorNs) =>
    peer === "alice" ? list([cursorNs + 1n], "more") : list([5n]),
  );
  expect(asked).toEqual(["alice", "bob", "alice", "alice", "alice"]);
  expect(outcomes).toEqual({ alice: "partial", bob: "complete" });
});

test("a cursor that does not advance is the end", async () => {
  const { asked } = await pulled(pages, {}, () => list([7n], "1"));
  expect(asked).toHaveLength(2);
});

test("peers are asked in parallel, and their lists are taken one after the other", async () => {
  const { log } = await pulled(pages, { peers: 2, parallel: 2 }, () => list([1n]));
  expect(log).toEqual(["alice begins", "alice ends", "bob begins", "bob ends"]);
});

test("samples are requested while they are full and mostly new", async () => {
  const answers = [list([1n, 2n]), list([3n], "large events"), list([1n, 4n])];
  const { asked, outcomes } = await pulled(samples, {}, () => answers.shift() ?? list([]));
  expect(asked).toHaveLength(3);
  expect(outcomes).toEqual({ alice: "partial" });
  expect((await pulled(samples, {}, () => list([1n]))).outcomes).toEqual({ alice: "complete" });
});

test.for<[string, Answer, string]>([
  ["cannot be reached", refuse({ type: "unreachable", why: "" }), "silent"],
  ["is overloaded", refuse({ type: "refused", why: "", status: 429 }), "silent"],
  ["refuses", refuse({ type: "refused", why: "", status: 404 }), "failed"],
  ["sends too many events", list(timesFrom(1, 21)), "failed"],
  ["sends forged events", list(timesFrom(-20, 10)), "failed"],
])("a spare replaces a peer that %s", async ([, answer, outcome]) => {
  const { known, outcomes } = await pulled(
    { mode: "latest", size: 20 },
    { spares: 3, answers: 1 },
    (peer) => (peer === "alice" ? answer : list([99n])),
  );
  expect(outcomes).toEqual({ alice: outcome, bob: "complete" });
  expect(known).toEqual([99n]);
});

test("a pull ends when the spares have failed too", async () => {
  const { asked } = await pulled(pages, { spares: 1 }, () => refuse({ type: "timeout", why: "" }));
  expect(asked).toEqual(["alice", "bob"]);
});

test("the caller selects the events, and says when it has enough", async () => {
  let isEnough = false;
  const { asked, known } = await pulled(pages, { peers: 4 }, () => list([1n, 2n]), {
    select: (events) => events.slice(1),
    onTaken: () => (isEnough = true),
    isEnough: () => isEnough,
  });
  expect([asked, known]).toEqual([["alice"], [2n]]);
});

test("the number of samples depends on the memory mode and on the capacity of the ledger", () => {
  const samplesOf = (...given: Parameters<typeof bootSizesOf>) =>
    jobs.samples(bootSizesOf(...given)).budget.answers;
  expect(samplesOf("short", 20_000)).toBe(5);
  expect(samplesOf("hog", 320_000)).toBe(16);
  expect(samplesOf("custom", 12_000)).toBe(2);
  expect(samplesOf("custom", 10)).toBe(1);
});
