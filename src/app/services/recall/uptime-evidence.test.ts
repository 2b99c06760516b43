import { expect, test } from "vitest";
import { nsOfMs } from "../../../nara/base/nanoseconds.ts";
import { newSyncEvent } from "../../../nara/events/sync-event.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import { createWatchedLives } from "../../../nara/testing/watched-lives.ts";
import { describeUptime } from "./uptime-evidence.ts";

test("the evidence consists of the nara's own events and the reports of trusted observers", () => {
  const ledger = createLedger({
    capacity: 100,
    tierOf: (name) => (name === "mallory" ? "new" : "trusted"),
  });
  const { lives } = createWatchedLives(9000, { ledger });
  const absence = {
    type: "status-change",
    subject: "bob",
    online_state: "MISSING",
    importance: 2n,
  };
  for (const [emitter, event] of [
    ["bob", newSyncEvent("hey-there", nsOfMs(1000), { From: "bob", PublicKey: "k" })],
    ["bob", newSyncEvent("social", nsOfMs(2000), { type: "tease", actor: "bob", target: "ann" })],
    ["ann", newSyncEvent("social", nsOfMs(3000), { type: "tease", actor: "ann", target: "bob" })],
    ["mallory", newSyncEvent("observation", nsOfMs(4000), { ...absence, observer: "mallory" })],
    ["ann", newSyncEvent("observation", nsOfMs(5000), { ...absence, observer: "ann" })],
  ] as const)
    addEvent(ledger, { ...event, emitter });
  expect(describeUptime("bob", { me: { name: "me" }, ledger, lives })).toMatchObject({
    changes: [{ kind: "hey-there" }, { observer: "ann", type: "missing" }],
    activeAtMs: [2000],
    watchedUntilMs: 9000,
  });
});

test("witnessed time stays in the evidence without heartbeats in the ledger", () => {
  const { lives, ledger, passUntil } = createWatchedLives(1_000_000, { hasBootstrapPeers: true });
  for (let atMs = 1_000_000; atMs <= 4_000_000; atMs += 125_000) {
    passUntil(atMs);
    lives.recordEvent({ ...newSyncEvent("social", nsOfMs(atMs), {}), emitter: "bob" });
  }
  expect(describeUptime("bob", { me: { name: "me" }, ledger, lives }).activeAtMs).toEqual(
    Array.from({ length: 23 }, (_, index) => 1_125_000 + index * 125_000),
  );
});
