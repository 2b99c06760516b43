import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { social } from "../events/social.ts";
import type { Arrival } from "./behaviour.ts";
import { createInbox, type InboxOptions, inboxLimits } from "./inbox.ts";

const on = (topic: string): Arrival => ({ path: "plaza", topic, retained: false });
const plaza = on("nara/plaza/howdy");
const howdy = (from: string, to: string, length = 0) =>
  JSON.stringify({ From: from, To: to, Observations: { alice: {} } }).padEnd(length);

/**
 * Creates alice's inbox, which accepts every message that it processes. Bob is in the trust tier
 * `stayed`, and all others are `new`.
 */
const inboxOfAlice = (changes: Partial<InboxOptions> = {}) =>
  createInbox({
    clock: { monotonicMs: createVirtualClock().monotonicMs, yieldToEventLoop: async () => {} },
    keyring: { keyOf: () => undefined, keyOfId: () => undefined },
    tierOf: (name) => (name === "bob" ? "stayed" : "new"),
    myName: "alice",
    isRedundant: ({ text }) => text.includes("redundant"),
    open: () => ({ type: "opened", from: "", finish: async () => ({ type: "accepted" }) }),
    onRejected: () => {},
    ...changes,
  });

/** Returns whether a message that arrives in the middle of a flood is accepted. */
async function survives(text: string, flood: string, arrival = plaza): Promise<boolean> {
  const inbox = inboxOfAlice();
  const count = Math.min(inboxLimits.messages, inboxLimits.characters / flood.length);
  const send = () => Array.from({ length: count }, () => inbox.add(social, flood, plaza));
  send();
  const result = inbox.add(social, text, arrival);
  send();
  return (await result).type === "accepted";
}

test("redundant messages displace no others", async () => {
  expect(await survives(howdy("eve", "zed"), howdy("bob", "redundant"))).toBe(true);
});

test("new naras cannot displace the messages of a nara in a higher tier", async () => {
  for (const flood of ["no author", howdy("eve", "zed"), howdy("eve", "alice", 28_000)])
    expect(await survives(howdy("bob", "zed"), flood)).toBe(true);
  expect(await survives(howdy("eve", "zed"), howdy("bob", "zed"))).toBe(false);
});

test("long messages to others displace neither short ones nor those to this nara", async () => {
  const flood = howdy("bob", "zed", 28_000);
  const long = "{}".padEnd(28_000);
  expect(await survives(howdy("eve", "zed"), flood)).toBe(true);
  expect(await survives(howdy("eve", "alice", 28_000), flood)).toBe(true);
  expect(await survives(long, flood, on("nara/ledger/alice/response"))).toBe(true);
  expect(await survives(long, flood, { path: "mesh" })).toBe(true);
  expect(await survives(long, flood)).toBe(false);
});

test("an exception fails its own message, and the next one is handled", async () => {
  const inbox = inboxOfAlice({
    open: ({ text }) => ({
      type: "opened",
      from: "",
      async finish() {
        if (text === "bad") throw new Error("broken");
        return { type: "accepted" };
      },
    }),
  });
  expect(await Promise.all(["bad", "good"].map((text) => inbox.add(social, text, plaza)))).toEqual([
    { type: "failed", error: "broken", cause: new Error("broken") },
    { type: "accepted" },
  ]);
});
