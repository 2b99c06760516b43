import { once } from "node:events";
import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { interceptData } from "./intercept-data.ts";

test("bytes that wait when a connection closes do not get past the limits", async () => {
  const connection = new PassThrough();
  const received: unknown[] = [];
  // As `ws` does.
  connection.on("data", (bytes) => received.push(bytes));
  connection.on("close", () => connection.readableLength > 0 && received.push(connection.read()));
  interceptData(connection, () => {});
  connection.pause().push("frames that nobody has counted");
  await once(connection.destroy(), "close");
  expect(received).toEqual([]);
});
