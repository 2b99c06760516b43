import { expect, test } from "vitest";
import { sourceOfAddress } from "../entry/sources.ts";
import { createSlowReaderLimit } from "./slow-readers.ts";

function createReaders() {
  const limits = { readAheadBytes: 10, maxQueuedBytes: 110, maxQueuedBytesOfAll: 200 };
  const limit = createSlowReaderLimit(limits);
  const disconnected: string[] = [];
  const add = (name: string, address: string) =>
    limit(sourceOfAddress(address), () => disconnected.push(name));
  return { add, disconnected };
}

test("clients that read nothing do not get another client disconnected", () => {
  const { add, disconnected } = createReaders();
  for (let count = 0; count < 10; count++) add("stalled", `2001:db8:1:${count}::1`)(30);
  add("honest", "192.0.2.1")(110);
  expect(disconnected).toEqual(Array(5).fill("stalled"));
});

test("a client that was slow first stays, if another network then takes all the room", () => {
  const { add, disconnected } = createReaders();
  add("honest", "192.0.2.1")(110);
  for (let count = 0; count < 20; count++) add("stalled", "192.0.2.2")(90);
  expect(new Set(disconnected)).toEqual(new Set(["stalled"]));
});

test("a client for which too much waits is disconnected once", () => {
  const { add, disconnected } = createReaders();
  const count = add("slow", "192.0.2.1");
  for (const bytes of [110, 111, 200]) count(bytes);
  expect(disconnected).toEqual(["slow"]);
});

test("clients that have read their bytes, or have left, take no room", () => {
  const { add, disconnected } = createReaders();
  for (const lastBytes of [0, 10, 0, 10]) {
    const count = add("reader", "192.0.2.1");
    count(110);
    count(lastBytes);
  }
  expect(disconnected).toEqual([]);
});
