import { beforeEach, expect, test } from "vitest";
import { createVirtualClock, type VirtualClock } from "../../../simulation/virtual-clock.ts";
import type { MeshResponse } from "../../base/ports.ts";
import { utf8 } from "../../codec/utf8.ts";
import { newSyncEvent } from "../../events/sync-event.ts";
import { createLedger, type Ledger } from "../../ledger/ledger.ts";
import { addEvent } from "../../testing/add-event.ts";
import { createResponseCache } from "./events-sync.ts";

let clock: VirtualClock;
let ledger: Ledger;
let cache: ReturnType<typeof createResponseCache>;
let written: string[];

beforeEach(() => {
  clock = createVirtualClock();
  ledger = createLedger({ capacity: 10 });
  cache = createResponseCache(clock, ledger);
  written = [];
});

const request = (key: string, body = utf8(key)): MeshResponse =>
  cache.getOrWrite(key, () => {
    written.push(key);
    return { status: 200, headers: new Map(), body };
  });

test("a response is cached for five seconds", async () => {
  const first = request("page 1");
  request("page 2");
  await clock.advance(5_000);
  expect(request("page 1")).toBe(first);
  expect(written).toEqual(["page 1", "page 2"]);
  await clock.advance(1);
  request("page 1");
  expect(written).toEqual(["page 1", "page 2", "page 1"]);
});

test("the cache is invalidated when an event is added or removed", () => {
  request("page 1");
  addEvent(ledger, newSyncEvent("ping", 1n, { observer: "alice", target: "bob", rtt: 1 }));
  request("page 1");
  ledger.removeNaras(["alice"]);
  request("page 1");
  expect(written).toHaveLength(3);
});

test("the cache holds at most 8 MB, and evicts the oldest response first", () => {
  const long = new Uint8Array(3 * 1024 * 1024);
  for (const key of ["a", "b", "c"]) request(key, long);
  request("c", long);
  request("b", long);
  expect(written).toEqual(["a", "b", "c"]);
  request("a", long);
  expect(written).toEqual(["a", "b", "c", "a"]);
  const tooLong = new Uint8Array(9 * 1024 * 1024);
  request("d", tooLong);
  request("d", tooLong);
  expect(written).toEqual(["a", "b", "c", "a", "d", "d"]);
});
