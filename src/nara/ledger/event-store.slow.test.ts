import { expect, test } from "vitest";
import { usedBytes } from "../../../tests/support/used-bytes.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
} from "../events/sync-event.ts";
import { createTextSharer } from "./event-store.ts";

const teaseOf = (actor: string, reason: string): SyncEvent =>
  newSyncEvent("social", 1_700_000_000_000_000_000n, {
    ...{ type: "tease", actor, target: "bob", reason, witness: "" },
  });

test("sharing texts does not change the content of events", () => {
  const share = createTextSharer();
  const [first, second] = [
    teaseOf("a-nara-of-many-letters", "x"),
    teaseOf("alice", "x".repeat(100)),
  ];
  const before = [encodeSyncEvent(first), encodeSyncEvent(second)];
  for (const event of [first, second]) share(event);
  expect([first, second].map(encodeSyncEvent)).toEqual(before);
});

test.each(["", "🍓"])(
  "an event does not keep the whole message in memory that contained it%s",
  async (emoji) => {
    const share = createTextSharer();
    const [count, messageLength] = [200, 200_000];
    const before = await usedBytes();
    const events: SyncEvent[] = [];
    for (let index = 0; index < count; index++) {
      const printed = encodeSyncEvent(
        teaseOf(`a-nara-of-many-letters-${index}`, `${emoji}${index}`.repeat(40)),
      );
      const message = Buffer.from(" ".repeat(messageLength) + printed).toString();
      const read = decodeSyncEvent(message.slice(messageLength));
      if (!read.ok) throw new Error(`refused: ${read.refusal}`);
      share(read.value);
      events.push(read.value);
    }
    const keptEach = ((await usedBytes()) - before) / count;
    expect(events.length).toBe(count);
    expect(keptEach).toBeLessThan(messageLength / 20);
  },
);
