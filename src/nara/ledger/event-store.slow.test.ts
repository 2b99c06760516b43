import { expect, test } from "vitest";
import { usedBytes } from "../../../tests/support/used-bytes.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
} from "../events/sync-event.ts";
import { createStringInterner } from "./event-store.ts";

const teaseOf = (actor: string, reason: string): SyncEvent =>
  newSyncEvent("social", 1_700_000_000_000_000_000n, {
    type: "tease",
    actor,
    target: "bob",
    reason,
    witness: "",
  });

test("interning strings does not change the content of events", () => {
  const intern = createStringInterner();
  const [first, second] = [
    teaseOf("a-nara-of-many-letters", "x"),
    teaseOf("alice", "x".repeat(100)),
  ];
  const before = [encodeSyncEvent(first), encodeSyncEvent(second)];
  for (const event of [first, second]) intern(event);
  expect([first, second].map(encodeSyncEvent)).toEqual(before);
});

test.each(["", "🍓"])(
  "an event does not retain the message that it was parsed from%s",
  async (emoji) => {
    const intern = createStringInterner();
    const [count, messageLength] = [200, 200_000];
    const before = await usedBytes();
    const events: SyncEvent[] = [];
    for (let index = 0; index < count; index++) {
      const printed = encodeSyncEvent(
        teaseOf(`a-nara-of-many-letters-${index}`, `${emoji}${index}`.repeat(40)),
      );
      const message = Buffer.from(" ".repeat(messageLength) + printed).toString();
      const read = decodeSyncEvent(message.slice(messageLength));
      if (!read.ok) throw new Error(`failed to decode: ${read.error}`);
      intern(read.value);
      events.push(read.value);
    }
    const retainedBytesPerEvent = ((await usedBytes()) - before) / count;
    expect(events.length).toBe(count);
    expect(retainedBytesPerEvent).toBeLessThan(messageLength / 20);
  },
);
