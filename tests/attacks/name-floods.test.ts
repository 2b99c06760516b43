/**
 * Tests Sybil identities that accumulate thousands of events about one name to slow down every
 * lookup of that name.
 */
import { expect, test } from "vitest";
import { social } from "../../src/nara/events/social.ts";
import { newSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { createLedger } from "../../src/nara/ledger/ledger.ts";
import { eventsPerCheck, maxUntrustedAboutName } from "../../src/nara/ledger/untrusted-limits.ts";
import { createInbox } from "../../src/nara/runtime/inbox.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createKeyring } from "../../src/nara/trust/keyring.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";
import { alice, nowNs, repeat, secondsNs, trusting } from "./attacked-nara.ts";

const capacity = 20_000;
const maxAboutOneName = maxUntrustedAboutName(capacity) + eventsPerCheck;

/** Creates a ledger that puts bob in the tier "trusted" and dave in the tier "stayed". */
const newLedger = () =>
  createLedger({
    capacity,
    tierOf: (name) => (name === "dave" ? "stayed" : trusting("bob")(name)),
  });

const tease = (actor: string, target: string, ageS: number): SyncEvent => ({
  ...newSyncEvent("social", nowNs - secondsNs(ageS), { type: "tease", actor, target }),
  emitter: actor,
});

const hearsay = (observer: string, subject: string, ageS: number): SyncEvent =>
  newSyncEvent("observation", nowNs - secondsNs(ageS), {
    observer,
    subject,
    type: "first-seen",
    importance: 3n,
    start_time: 1n,
  });

test("a ledger caps the number of untrusted events about one name", () => {
  const ledger = newLedger();
  const byMallory = { proof: "vouched", voucher: "mallory" } as const;
  for (let index = 0; index < 3000; index++) {
    addEvent(ledger, hearsay(`key-${index}`, "subject", index), byMallory);
    addEvent(ledger, hearsay("observer", `key-${index}`, index), byMallory);
    addEvent(ledger, tease("teaser", "teaser", index));
  }
  for (const name of ["subject", "observer", "teaser"]) {
    expect(ledger.about(name).length, name).toBeLessThanOrEqual(maxAboutOneName);
    expect(ledger.about(name).length, name).toBeGreaterThanOrEqual(maxUntrustedAboutName(capacity));
  }
});

test("a flood about one name evicts neither that nara's own events nor those of established naras", () => {
  const ledger = newLedger();
  const honest = [
    ...repeat(100, (index) => tease("carol", "bob", 9000 + index)),
    ...repeat(1500, (index) => tease("bob", "carol", 9000 + index)),
    ...repeat(10, (index) => tease("dave", "carol", 9000 + index)),
  ];
  for (const event of honest) addEvent(ledger, event);
  for (let index = 0; index < 3000; index++) addEvent(ledger, tease(`key-${index}`, "carol", 0));
  expect(honest.filter(({ id }) => !ledger.has(id))).toEqual([]);
  expect(ledger.about("carol").length).toBeLessThanOrEqual(1500 + maxAboutOneName);
});

/** Returns, for each text, how often the inbox had yielded to the event loop before decoding it. */
async function countYieldsBefore(texts: readonly string[]): Promise<readonly number[]> {
  const clock = createVirtualClock();
  let yields = 0;
  const counts: number[] = [];
  const inbox = createInbox({
    clock: {
      monotonicMs: clock.monotonicMs,
      async yieldToEventLoop() {
        yields++;
      },
    },
    keyring: createKeyring(alice, clock.monotonicMs),
    myName: alice.name,
    tierOf: () => "new",
    isRedundant: () => false,
    open() {
      counts.push(yields);
      return { type: "dropped", reason: "invalid" };
    },
    onRejected: () => {},
  });
  await Promise.all(texts.map((text) => inbox.add(social, text, { path: "mesh" })));
  return counts;
}

test("a nara yields to the event loop during a flood of messages that need no verification", async () => {
  expect((await countYieldsBefore(repeat(2000, String))).at(-1)).toBeGreaterThan(30);
  expect(await countYieldsBefore(["a".repeat(250_000)])).toEqual([1]);
  expect(await countYieldsBefore(repeat(4, () => "a".repeat(70_000)))).toEqual([1, 2, 3, 4]);
  expect(await countYieldsBefore(["a", "b"])).toEqual([0, 0]);
});
