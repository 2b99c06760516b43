import fc from "fast-check";
import { expect, test } from "vitest";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { addEvent } from "../testing/add-event.ts";
import { createLedger, type Ledger } from "./ledger.ts";

const entry = (author: string, time: number, replaces = ""): SyncEvent =>
  newSyncEvent("service", BigInt(time), {
    kind: "a:b",
    version: 1,
    author,
    public_key: author,
    replaces,
    data: "{}",
  });
const tease = (time: number): SyncEvent =>
  newSyncEvent("social", BigInt(time), { type: "tease", actor: "ann", target: "bob" });

function ledgerWith(capacity: number, events: readonly SyncEvent[]): Ledger {
  const ledger = createLedger({ capacity });
  for (const event of events) addEvent(ledger, event);
  return ledger;
}

const times = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);
const entriesIn = (ledger: Ledger): string[] =>
  ledger
    .ofKind("service")
    .map(({ payload, tsNs }) => `${payload.author} ${tsNs}`)
    .sort();

test("the author with the most events loses first, and then the oldest event", () => {
  const flood = times(100).map((time) => entry("mallory", 100 + time));
  const ledger = ledgerWith(16, [entry("ann", 1), entry("bob", 2), ...flood]);
  expect(entriesIn(ledger)).toEqual(["ann 1", "bob 2", "mallory 199", "mallory 200"]);
  for (const author of ["cleo", "dan"]) addEvent(ledger, entry(author, 300));
  expect(entriesIn(ledger)).toEqual(["bob 2", "cleo 300", "dan 300", "mallory 200"]);
  expect(addEvent(ledger, entry("ann", 1))).toEqual({ ok: false, error: "ledger_full" });
});

test("service events and other events cannot crowd each other out", () => {
  const [teases, entries] = [times(100).map(tease), times(100).map((time) => entry("ann", time))];
  for (const events of [teases.concat(entries), entries.concat(teases)])
    expect(Object.fromEntries(ledgerWith(40, events).countsByKind())).toEqual({
      social: 30,
      service: 10,
    });
});

test("the share shrinks with the capacity, and is limited in a large ledger", () => {
  const ledger = ledgerWith(
    80_000,
    times(5100).map((time) => entry(`guest-${time % 100}`, time)),
  );
  expect(ledger.count()).toBe(5000);
  ledger.setCapacity(8000);
  while (!ledger.trim());
  expect(ledger.count()).toBe(2000);
});

test("ledgers retain the same events in any order of arrival", () => {
  const anyEntry = fc
    .tuple(fc.constantFrom("ann", "bob", "cleo"), fc.integer({ min: 1, max: 30 }))
    .map(([author, time]) => entry(author, time));
  fc.assert(
    fc.property(fc.array(anyEntry, { maxLength: 40 }), (events) => {
      const expected = entriesIn(ledgerWith(20, events));
      expect(entriesIn(ledgerWith(20, [...events.toReversed(), ...events]))).toEqual(expected);
    }),
  );
});

test("one key gains no room by signing under many names", () => {
  const aliases = times(100).map((time) =>
    newSyncEvent("service", BigInt(100 + time), {
      kind: "a:b",
      author: `alias-${time}`,
      public_key: "one",
    }),
  );
  expect(entriesIn(ledgerWith(16, [entry("ann", 1), ...aliases]))).toContain("ann 1");
});

test("of two simultaneous events with one key, all ledgers retain the same", () => {
  const events = ["yes", "no"].map((data) =>
    newSyncEvent("service", 1n, { kind: "a:b", author: "ann", replaces: "key", data }),
  );
  expect(ledgerWith(100, events).events()).toEqual(ledgerWith(100, events.toReversed()).events());
});

test("a replaced event does not return, and only its author can replace it", () => {
  const events = [entry("ann", 2, "key"), entry("ann", 1, "key"), entry("bob", 3, "key")];
  expect(entriesIn(ledgerWith(100, events))).toEqual(["ann 2", "bob 3"]);
});
