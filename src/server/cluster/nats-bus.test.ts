import { expect, test } from "vitest";
import { maxBusMessageBytes } from "./bus.ts";
import { createChunkJoiner, splitIntoChunks } from "./nats-bus.ts";

const message = Uint8Array.from({ length: 100 }, (_, index) => index);

test("a missing chunk loses only its own message", () => {
  const join = createChunkJoiner();
  const joined = (chunks: Uint8Array[]) => chunks.flatMap((chunk) => join(1, chunk) ?? []);
  const chunks = [...splitIntoChunks(message, 50)];
  for (const missing of chunks) {
    const others = chunks.filter((chunk) => chunk !== missing);
    expect(others.flatMap((chunk) => join(2 + chunks.indexOf(missing), chunk) ?? [])).toEqual([]);
  }
  expect(joined([...chunks.slice(0, 2), ...splitIntoChunks(message, 50)])).toEqual([message]);
});

test("the oldest incomplete message is evicted when too many bytes are buffered", () => {
  const join = createChunkJoiner();
  const [first = message, ...rest] = splitIntoChunks(message, 50);
  const [large = message] = splitIntoChunks(new Uint8Array(maxBusMessageBytes), 50);
  join(1, first);
  for (const receiver of [2, 3, 4, 5]) join(receiver, large);
  expect(rest.flatMap((chunk) => join(1, chunk) ?? [])).toEqual([]);
});
