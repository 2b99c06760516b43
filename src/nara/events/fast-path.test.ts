import fc from "fast-check";
import { expect, test } from "vitest";
import { decodeGo, encodeGo, list } from "../codec/go-types.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  eventKinds,
  newSyncEvent,
  wireEvent,
} from "./sync-event.ts";

/**
 * Decodes with the general JSON reader. Go never emits whitespace, so inserting a space bypasses
 * the fast path.
 */
const readSlowly = (source: string) => decodeGo(wireEvent, source.replace("{", "{ "));

const word = fc.oneof(fc.string({ maxLength: 20 }), fc.string({ unit: "binary", maxLength: 6 }));
const payloads = {
  social: fc.record({ type: word, actor: word, target: word, reason: word }),
  ping: fc.record({
    observer: word,
    target: word,
    rtt: fc.double({ noNaN: true, min: 0, max: 9 }),
  }),
  observation: fc.record({
    observer: word,
    subject: word,
    type: word,
    importance: fc.bigInt({ min: -3n, max: 9n }),
    is_backfill: fc.boolean(),
    observer_uptime: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
  }),
  "hey-there": fc.record({ From: word, PublicKey: word }),
  seen: fc.record({ observer: word, subject: word, via: word }),
  checkpoint: fc.record({ subject: word, voter_ids: fc.array(word) }),
} as const;
const events = fc
  .constantFrom(...(Object.keys(payloads) as (keyof typeof payloads)[]))
  .chain((kind) => fc.tuple(fc.constant(kind), payloads[kind], fc.bigInt(1n, 2n ** 63n - 1n), word))
  .map(([kind, payload, tsNs, emitter]) => ({
    ...newSyncEvent(kind, tsNs, payload as object),
    emitter,
    sig: "xN9cPKb6vunbME8VxGNQAQ==",
  }));

test("the fast path decodes valid and corrupted events exactly as the general reader does", () => {
  fc.assert(
    fc.property(events, fc.nat(), fc.string({ maxLength: 3 }), (event, where, inserted) => {
      const printed = encodeSyncEvent(event);
      const index = where % printed.length;
      for (const source of [
        printed,
        `${printed.slice(0, index)}${inserted}${printed.slice(index + 1)}`,
      ]) {
        expect(decodeGo(wireEvent, source)).toEqual(readSlowly(source));
      }
    }),
    { numRuns: 1500 },
  );
});

test("the fast path does not ignore a payload of another kind", () => {
  const printed = encodeSyncEvent(
    newSyncEvent("social", 1n, { type: "tease", actor: "a", target: "b" }),
  );
  const asPing = printed.replace('"svc":"social"', '"svc":"ping"');
  expect(decodeSyncEvent(asPing)).toEqual({ ok: false, error: "invalid" });
  const both = printed.replace('"social":{', '"ping":{"rtt":1},"social":{');
  expect(decodeGo(wireEvent, both)).toEqual(readSlowly(both));
});

test("a repeated list is merged element by element, as in Go", () => {
  const first = encodeSyncEvent(newSyncEvent("ping", 7n, { observer: "a", target: "b", rtt: 1 }));
  const second = '{"id":"x","ts":8,"svc":"ping","ping":{"observer":"c","rtt":2}}';
  const merged = decodeGo(list(wireEvent), `[${first}]`);
  if (!merged.ok) throw new Error(merged.error);
  const reread = wireEvent.read(
    { text: second, position: 0, depth: 0, error: undefined, limits: generous },
    merged.value?.[0] ?? wireEvent.zero(),
  );
  expect(encodeGo(wireEvent, reread)).toBe(
    '{"id":"x","ts":8,"svc":"ping","ping":{"observer":"c","target":"b","rtt":2}}',
  );
  expect(eventKinds.ping.payload.plain).toBeDefined();
});

const generous = { size: 1e6, depth: 16, entries: 100, stringBytes: 4096 };
