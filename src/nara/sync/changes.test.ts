import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { decodeGo, encodeGo } from "../codec/go-types.ts";
import { plazaLimits } from "../codec/json-reader.ts";
import { utf8Length } from "../codec/utf8.ts";
import { heyTherePayload } from "../events/presence.ts";
import { heartbeatPayload } from "../events/social.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import { createLedger } from "../ledger/ledger.ts";
import { testIdentityNamed } from "../testing/mesh-nara.ts";
import {
  type FeedRequest,
  feedParts,
  feedRequest,
  feedResponse,
  initialCursor,
  lookUpEvents,
  maxChanges,
  maxFeedBytes,
  printedFeedResponse,
  readFeed,
  windowSize,
} from "./changes.ts";
import { unpackEvents } from "./packed-events.ts";

const personality = { agreeableness: 50, sociability: 50, chill: 10 };
const filter = { ...feedRequest.zero().filter, personality };

/** Creates a ledger, and a subscription of "me" to it that reads through the wire format. */
function subscribe(events: readonly SyncEvent[], options: Partial<FeedRequest> = {}) {
  const ledger = createLedger({ capacity: 10_000 });
  const add = (event: SyncEvent) => ledger.add(alreadyChecked(event));
  events.forEach(add);
  const source = { ledger, epoch: 18n ** 14n, hasExpired: () => false, idOf: () => undefined };
  let cursor = initialCursor;
  const readPage = (parts: readonly string[] = feedParts) => {
    const request = { filter, limit: maxChanges, bodies: true, ...options, parts, cursor };
    const json = encodeGo(printedFeedResponse, {
      ...readFeed(request, "me", source),
      interests: [],
    });
    expect(utf8Length(json)).toBeLessThan(maxFeedBytes);
    const decoded = decodeGo(feedResponse, json, { ...plazaLimits, size: maxFeedBytes });
    if (!decoded.ok) throw new Error(decoded.error);
    const page = decoded.value;
    ({ cursor } = page);
    const events = unpackEvents(page.events);
    return { events, ids: [...(page.ids ?? []), ...idsOf(events)], hasMore: page.has_more };
  };
  const readToEnd = (parts?: readonly string[]): string[] => {
    const { ids, hasMore } = readPage(parts);
    return hasMore ? [...ids, ...readToEnd(parts)] : ids;
  };
  return { add, readPage, readToEnd };
}

const idsOf = (events: readonly SyncEvent[]) => events.map(({ id }) => id);
const teaseAt = (tsNs: bigint, actor = "ana", target = "bob") =>
  newSyncEvent("social", tsNs, { type: "tease", actor, target, reason: "comeback" });

test("whatever arrives between its pages, a subscription offers each interaction exactly once", () => {
  const name = fc.constantFrom("me", "ana", "bob", "cleo");
  const teases = fc.array(fc.tuple(name, name, fc.integer({ min: 1, max: 50 })), { maxLength: 40 });
  const steps = fc.array(fc.tuple(teases, fc.subarray([...feedParts])), { maxLength: 5 });
  const options = fc.record({ limit: fc.integer({ min: 1, max: 30 }), bodies: fc.boolean() });
  const property = fc.property(steps, options, fc.boolean(), (steps, options, window) => {
    const { add, readPage, readToEnd } = subscribe([], {
      ...options,
      filter: { ...filter, window },
    });
    const [stored, offered]: [string[], string[]] = [[], []];
    for (const [arrivals, parts] of steps) {
      for (const [actor, target, time] of arrivals) {
        const event = teaseAt(BigInt(time), actor, target);
        if (add(event).ok) stored.push(event.id);
      }
      offered.push(...readPage(parts).ids);
    }
    expect([...offered, ...readToEnd()].sort()).toEqual(stored.sort());
    expect(readToEnd()).toEqual([]);
  });
  fc.assert(property, { seed: 126, numRuns: 200 });
});

test("the subscriber's own interactions come first, then a window, and the rest only on request", () => {
  const own = teaseAt(1n, "ana", "me");
  const others = Array.from({ length: windowSize + 5 }, (_, index) => teaseAt(BigInt(index + 2)));
  const heartbeat = newSyncEvent("social", 9000n, heartbeatPayload("ana"));
  const { readToEnd } = subscribe([heartbeat, ...others, own]);
  expect(readToEnd(["latest", "own"])).toEqual(idsOf([own, ...others.slice(5)]));
  expect(readToEnd(["older"])).toEqual(idsOf(others.slice(0, 5)));
});

test("unpacking restores signed events whole", () => {
  const ana = testIdentityNamed("ana");
  const events = [
    teaseAt(1_800_000_000_000_000_001n),
    newSyncEvent("hey-there", 5n, heyTherePayload({ ...ana, meshIp: "100.64.0.1" })),
    newSyncEvent("ping", 7n, { observer: "ana", target: "bob", rtt: 20.25 }),
  ].map((event) => ({ ...event, emitter: "ana", sig: `signature of ${event.id}` }));
  const { readPage } = subscribe(events, { filter: { ...filter, transient: true } });
  expect(readPage().events).toEqual(events);
});

test("a page fits into one response, even if its events are padded checkpoints", () => {
  const padding = Array.from({ length: 20 }, () => "<".repeat(250));
  const events = Array.from({ length: 50 }, (_, index) =>
    newSyncEvent("checkpoint", 1n, {
      subject: `nara-${index}`,
      subject_id: `${index}`,
      voter_ids: padding,
      signatures: padding,
    }),
  );
  expect(subscribe(events).readToEnd()).toEqual(idsOf(events));
});

test("a lookup searches for a repeated name only once", () => {
  const ledger = createLedger({ capacity: 10 });
  const targeting = vi.spyOn(ledger, "targeting");
  const source = { ledger, epoch: 1n, hasExpired: () => false, idOf: () => undefined };
  const keys = Array.from({ length: maxChanges }, () => "bob");
  expect(lookUpEvents({ greetings: true, keys }, source).handled).toBe(maxChanges);
  expect(targeting).toHaveBeenCalledTimes(2);
});
