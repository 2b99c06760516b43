import { PassThrough } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { readingMsPerTurn } from "../limits.ts";
import { createReadingTurns } from "./reading-turns.ts";
import { sourceOfAddress } from "./sources.ts";

/** Connections whose pieces each take a whole turn. */
function expensiveConnections() {
  let nowMs = 0;
  const takeTurns = createReadingTurns(setImmediate, () => nowMs);
  const read: string[] = [];
  const open = (address: string, isPausedByOwner?: () => boolean) => {
    const connection = new PassThrough({ objectMode: true });
    connection.on("data", (piece: string) => {
      read.push(piece);
      nowMs += readingMsPerTurn;
    });
    takeTurns(connection, sourceOfAddress(address), isPausedByOwner);
    return (...pieces: readonly string[]) => {
      for (const piece of pieces) connection.write(piece);
    };
  };
  const passTurns = async (count: number): Promise<void> => {
    for (let turn = 0; turn < count; turn++) await nextTurn();
  };
  return { open, read, passTurns };
}

test("a source with expensive bytes waits for the next turn, and loses nothing", async () => {
  const { open, read, passTurns } = expensiveConnections();
  open("2001:db8:0:1::1")("a1", "a2", "a3");
  open("2001:db8:0:200::1")("same network");
  open("192.0.2.1")("other");
  await passTurns(8);
  expect(read.slice(0, 2)).toEqual(["a1", "other"]);
  expect(read.filter((piece) => piece.startsWith("a"))).toEqual(["a1", "a2", "a3"]);
  expect(read.indexOf("same network")).toBeLessThan(read.indexOf("a3"));
  expect(read).toHaveLength(5);
});

test("a connection that its owner has paused is not continued", async () => {
  const { open, read, passTurns } = expensiveConnections();
  open("192.0.2.1", () => true)("first", "second");
  await passTurns(4);
  expect(read).toEqual(["first"]);
});

test("a connection that sends in each turn cannot keep another one of its source waiting", async () => {
  const { open, read, passTurns } = expensiveConnections();
  const [flood, send] = [open("192.0.2.1"), open("192.0.2.1")];
  await passTurns(1);
  flood("flood");
  send("other");
  for (let turn = 0; turn < 5; turn++) {
    flood("flood");
    await passTurns(1);
  }
  expect(read.slice(0, 3)).toContain("other");
});
