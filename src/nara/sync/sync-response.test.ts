import { expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { encodeSyncEvent, newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { runAtOnce } from "../testing/event-lists.ts";
import { readSyncRequest, respondToSync } from "./sync-request.ts";
import {
  createEventPrinter,
  cursorAfter,
  readSyncResponse,
  type SyncResponse,
  syncResponseClaim,
} from "./sync-response.ts";

const nowNs = 1_790_000_000_000_000_000n;
const keyPair = createNobleCrypto().keyPair(new Uint8Array(32).fill(2));
const events = [1n, 2n, 3n, 4n, 5n].map((ago) =>
  newSyncEvent("ping", nowNs - ago, { observer: "a", target: "b", rtt: 1 }),
);

function responseTo(body: string): SyncResponse {
  const request = readSyncRequest(body);
  if (!request.ok) throw new Error(request.error);
  const json = respondToSync(request.value, events, {
    name: "alice",
    keyPair,
    nowNs,
    random: createSeededRandom("a"),
    printEvent: encodeSyncEvent,
  }).json;
  const response = runAtOnce(readSyncResponse(json));
  if (!response.ok) throw new Error(response.error);
  return response.value;
}

test("each mode selects different events", () => {
  const choice = (mode: string) => responseTo(`{"from":"bob",${mode}}`).events.length;
  expect(choice('"mode":"sample","sample_size":3')).toBe(3);
  expect(choice('"mode":"page","page_size":2')).toBe(2);
  expect(choice('"mode":"recent","limit":4')).toBe(4);
  expect(choice('"slice_total":5')).toBe(1);
});

test("errors have the same texts as in the reference", () => {
  expect(readSyncRequest("nonsense")).toEqual({ ok: false, error: "Invalid JSON" });
  expect(readSyncRequest("{}")).toEqual({ ok: false, error: "from is required" });
});

test("a very long request is rejected", () => {
  const subjects = `"subjects":[${Array(5001).fill('"x"').join(",")}]`;
  expect(readSyncRequest(`{"from":"bob",${subjects}}`).ok).toBe(false);
});

test("a response without a signature cannot be verified", () => {
  const response = responseTo('{"from":"bob"}');
  expect(syncResponseClaim(response, keyPair.publicKey)).toBeDefined();
  expect(syncResponseClaim({ ...response, signature: "" }, keyPair.publicKey)).toBeUndefined();
  expect(syncResponseClaim(response, new Uint8Array())).toBeUndefined();
});

test("the next cursor is the time of the last event, not the unsigned one", () => {
  const page = responseTo('{"from":"bob","mode":"page","page_size":2}');
  const lastNs = nowNs - 4n;
  expect(page.nextCursor).toBe(String(lastNs));
  expect(cursorAfter(page, 0n)).toBe(lastNs);
  expect(cursorAfter({ ...page, nextCursor: "1" }, 0n)).toBe(lastNs);
  expect(cursorAfter({ ...page, nextCursor: undefined }, 0n)).toBeUndefined();
});

test("a page without later events is the last one", () => {
  const page = responseTo('{"from":"bob","mode":"page","page_size":2}');
  expect(cursorAfter(page, nowNs)).toBeUndefined();
  expect(cursorAfter({ ...page, events: [] }, 0n)).toBeUndefined();
});

test("a serialised event is cached until the cache overflows", () => {
  const tease = (target: string) =>
    newSyncEvent("social", 1n, { type: "tease", actor: "alice", target });
  let reads = 0;
  const bob: SyncEvent = Object.defineProperty(tease("bob"), "id", {
    get: () => {
      reads++;
      return "an id";
    },
  });
  const print = createEventPrinter(2 * encodeSyncEvent(tease("carol")).length, () => "");
  expect(print(bob)).toContain('"id":"an id"');
  const readsOnce = reads;
  print(bob);
  expect(reads).toBe(readsOnce);
  for (const target of ["carol", "dave"]) print(tease(target));
  print(bob);
  expect(reads).toBe(2 * readsOnce);
});
