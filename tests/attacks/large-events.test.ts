/** Tests valid events that are padded to several times the memory and wire size of honest ones. */
import { expect, test } from "vitest";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent, newSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { createLedger } from "../../src/nara/ledger/ledger.ts";
import { maxLargeEvents } from "../../src/nara/ledger/untrusted-limits.ts";
import { readSyncRequest, respondToSync } from "../../src/nara/sync/sync-request.ts";
import { maxListUnits } from "../../src/nara/sync/sync-response.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createMeshNara, textOf } from "../../src/nara/testing/mesh-nara.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";
import {
  alice,
  bob,
  checkpointOf,
  missingPayload,
  nowNs,
  repeat,
  trusting,
} from "./attacked-nara.ts";

const longText = `ā${"<".repeat(249)}`;
/**
 * Size limit of a response: the limit of its event list, plus an allowance for the other fields.
 */
const maxResponseUnits = maxListUnits + 1000;

const socialEvent = (actor: string, reason: string, tsNs: bigint): SyncEvent => ({
  ...newSyncEvent("social", tsNs, { type: "observation", actor, target: actor, reason }),
  emitter: actor,
});

const largeEvents = (count: number): SyncEvent[] =>
  repeat(count, (index) => socialEvent(`key-${index}`, longText, nowNs - BigInt(index)));

function ledgerFullOfLargeEvents() {
  const ledger = createLedger({ capacity: 20_000, tierOf: trusting("bob") });
  for (const event of largeEvents(maxLargeEvents + 10)) addEvent(ledger, event);
  return ledger;
}

test("new naras share a small quota of large events", () => {
  const ledger = ledgerFullOfLargeEvents();
  expect(ledger.count()).toBe(maxLargeEvents);
  const large = socialEvent("mallory", longText, nowNs);
  expect(addEvent(ledger, large)).toEqual({ ok: false, error: "ledger_full" });
  ledger.removeNaras(["key-0"]);
  expect(addEvent(ledger, large).ok).toBe(true);
});

test("a copy of a large event is a duplicate, even when the quota is exhausted", () => {
  const ledger = ledgerFullOfLargeEvents();
  const copy = socialEvent("key-0", longText, nowNs);
  expect(addEvent(ledger, copy)).toEqual({ ok: false, error: "duplicate" });
});

test("a large copy cannot replace a small event when the quota is exhausted", () => {
  const ledger = ledgerFullOfLargeEvents();
  const small = newSyncEvent("observation", nowNs, { ...missingPayload, observer: "dave" });
  addEvent(ledger, small, { proof: "vouched", voucher: "mallory" });
  const large = {
    ...small,
    emitter: "dave",
    payload: { ...small.payload, cluster_name: longText },
  };
  expect(addEvent(ledger, large).ok).toBe(false);
  expect(ledger.get(small.id)).toEqual(small);
});

test("hearsay with long unsigned fields counts as a large event", () => {
  const ledger = ledgerFullOfLargeEvents();
  const payload = { ...missingPayload, observer: "dave", cluster_name: longText };
  const hearsay = newSyncEvent("observation", nowNs, payload);
  expect(addEvent(ledger, hearsay, { proof: "vouched", voucher: "mallory" }).ok).toBe(false);
  expect(addEvent(ledger, hearsay, { proof: "vouched", voucher: "bob" }).ok).toBe(true);
});

test("the quota of large events does not apply to long names, checkpoints and trusted naras", () => {
  const ledger = ledgerFullOfLargeEvents();
  const honest = [
    socialEvent("n".repeat(63), "journey-complete", nowNs),
    socialEvent("ñ".repeat(60), "journey-complete", nowNs),
    socialEvent("bob", longText, nowNs),
    newSyncEvent("checkpoint", nowNs, checkpointOf(bob, Array(10).fill(alice))),
  ];
  expect(honest.map((event) => addEvent(ledger, event).ok)).toEqual([true, true, true, true]);
});

function requestSync(events: readonly SyncEvent[], query: object) {
  const request = readSyncRequest(JSON.stringify({ from: "bob", ...query }));
  if (!request.ok) throw new Error(request.error);
  let printed = 0;
  const text = respondToSync(request.value, events, {
    name: alice.name,
    keyPair: alice.keyPair,
    nowNs,
    random: createSeededRandom("a"),
    printEvent(event) {
      printed++;
      return encodeSyncEvent(event);
    },
  }).json;
  const sent: { events: { id: string }[] | null; next_cursor?: string } = JSON.parse(text);
  const ids = (sent.events ?? []).map(({ id }) => id);
  return { units: text.length, printed, ids, cursor: sent.next_cursor ?? "" };
}

test("a sync response stops serialising events at its size limit, in every mode", () => {
  const events = largeEvents(3000);
  for (const mode of ["page", "sample", "recent", ""]) {
    const { units, printed, ids, cursor } = requestSync(events, { mode, limit: 5000 });
    expect(units).toBeLessThan(maxResponseUnits);
    expect(printed).toBe(ids.length + 1);
    expect(cursor).not.toBe("");
  }
});

test("pages that end at the size limit skip no event", () => {
  const events = repeat(3000, (index) =>
    socialEvent(`key-${index}`, longText, nowNs + BigInt(Math.floor(index / 1000))),
  );
  const first = requestSync(events, { mode: "page" });
  const second = requestSync(events, { mode: "page", cursor: first.cursor });
  expect(first.units).toBeLessThan(maxResponseUnits);
  expect([...first.ids, ...second.ids]).toEqual(events.map(({ id }) => id));
  expect(second.cursor).toBe("");
});

test("too many large events with the same timestamp do not hide later pages", () => {
  const later = socialEvent("bob", "online", nowNs + 1n);
  const events = [...repeat(3000, (index) => socialEvent(`key-${index}`, longText, nowNs)), later];
  const first = requestSync(events, { mode: "page", page_size: 1 });
  expect(first.units).toBeLessThan(maxResponseUnits);
  expect(requestSync(events, { mode: "page", cursor: first.cursor }).ids).toEqual([later.id]);
});

test("a list of checkpoints is truncated at the size limit, and sets has_more", async () => {
  const clock = createVirtualClock({ startNs: nowNs });
  const nara = createMeshNara({ me: alice, keyPair: alice.keyPair, clock, known: [bob] });
  const texts = Array(20).fill(longText);
  const payload = checkpointOf(bob, [], { voter_ids: texts, signatures: texts });
  for (let index = 0n; index < 100n; index++) {
    addEvent(nara.ledger, newSyncEvent("checkpoint", nowNs - index, payload));
  }
  const target = "/api/checkpoints/all";
  const text = textOf(
    await nara.handle({ method: "GET", target, headers: new Map(), body: utf8("") }),
  );
  expect(text.length).toBeLessThan(maxResponseUnits);
  const sent = JSON.parse(text);
  expect(sent).toMatchObject({ count: sent.checkpoints.length, has_more: true, total: 100 });
});
