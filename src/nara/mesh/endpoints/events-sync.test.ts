import { beforeEach, expect, test } from "vitest";
import type { MeshResponse } from "../../base/ports.ts";
import { utf8 } from "../../codec/utf8.ts";
import { newSyncEvent } from "../../events/sync-event.ts";
import { createLedger, type Ledger } from "../../ledger/ledger.ts";
import { addEvent } from "../../testing/add-event.ts";
import { createVirtualClock, type VirtualClock } from "../../testing/virtual-clock.ts";
import { createRecentAnswers } from "./events-sync.ts";

let clock: VirtualClock;
let ledger: Ledger;
let answers: ReturnType<typeof createRecentAnswers>;
let written: string[];

beforeEach(() => {
  clock = createVirtualClock();
  ledger = createLedger({ capacity: 10 });
  answers = createRecentAnswers(clock, ledger);
  written = [];
});

const ask = (question: string, body = utf8(question)): MeshResponse =>
  answers.getOrWrite(question, () => {
    written.push(question);
    return { status: 200, headers: new Map(), body };
  });

test("the same answer is used for five seconds", async () => {
  const first = ask("page 1");
  ask("page 2");
  await clock.advance(5_000);
  expect(ask("page 1")).toBe(first);
  expect(written).toEqual(["page 1", "page 2"]);
  await clock.advance(1);
  ask("page 1");
  expect(written).toEqual(["page 1", "page 2", "page 1"]);
});

test("an answer is made again when an event is added or forgotten", () => {
  ask("page 1");
  addEvent(ledger, newSyncEvent("ping", 1n, { observer: "alice", target: "bob", rtt: 1 }));
  ask("page 1");
  ledger.removeNaras(["alice"]);
  ask("page 1");
  expect(written).toHaveLength(3);
});

test("all answers together have at most 8 MB, and the oldest is deleted first", () => {
  const long = new Uint8Array(3 * 1024 * 1024);
  for (const question of ["a", "b", "c"]) ask(question, long);
  ask("c", long);
  ask("b", long);
  expect(written).toEqual(["a", "b", "c"]);
  ask("a", long);
  expect(written).toEqual(["a", "b", "c", "a"]);
  const tooLong = new Uint8Array(9 * 1024 * 1024);
  ask("d", tooLong);
  ask("d", tooLong);
  expect(written).toEqual(["a", "b", "c", "a", "d", "d"]);
});
