import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { unlimitedSource } from "../entry/sources.ts";
import { createSlowReaderLimit } from "../plaza/slow-readers.ts";
import { createFrameSender } from "./frame-sender.ts";
import { slowTunnels, unsentFrameBytes } from "./limits.ts";

/** Creates a sender with a socket whose other end only reads when the test says so. */
function createTestSender(limit = createSlowReaderLimit(slowTunnels)) {
  const clock = createVirtualClock();
  const waiting: (() => void)[] = [];
  const calls: string[] = [];
  const socket = {
    bufferedAmount: 0,
    send: (_frame: unknown, onSent: unknown) => {
      if (typeof onSent === "function") waiting.push(() => onSent());
    },
  };
  const onTooSlow = (): void => void calls.push("too slow");
  const countUnsent = limit(unlimitedSource, onTooSlow);
  const sender = createFrameSender(socket, new PassThrough(), clock, countUnsent, onTooSlow);
  const read = (frames: number): void => {
    for (const onSent of waiting.splice(0, frames)) onSent();
  };
  return { clock, sender, read, calls };
}
const frame = new Uint8Array(100);

test("a tunnel that reads nothing, or one frame a minute, ends after two minutes at most", async () => {
  for (const framesAMinute of [0, 1]) {
    const { clock, sender, read, calls } = createTestSender();
    for (let count = 0; count < 100; count++) sender.send(frame);
    for (let minute = 0; minute < 2; minute++) {
      read(framesAMinute);
      await clock.pass({ minutes: 1 });
    }
    expect([framesAMinute, ...calls]).toEqual([framesAMinute, "too slow"]);
  }
});

test("a tunnel that reads all within a minute stays, however much it is sent", async () => {
  const { clock, sender, read, calls } = createTestSender();
  for (let minute = 0; minute < 10; minute++) {
    for (let count = 0; count < 100; count++) sender.send(frame);
    await clock.pass({ seconds: 59 });
    read(100);
    await clock.pass({ seconds: 1 });
  }
  expect(calls).toEqual([]);
  sender.send(frame);
  sender.stop();
  await clock.pass({ minutes: 5 });
  expect(calls).toEqual([]);
});

test("when too many bytes wait for all tunnels together, those with most are disconnected", () => {
  const limit = createSlowReaderLimit({
    readAheadBytes: 0,
    maxQueuedBytes: 100 * unsentFrameBytes,
    maxQueuedBytesOfAll: 100 * unsentFrameBytes,
  });
  const [first, second] = [createTestSender(limit), createTestSender(limit)];
  for (let count = 0; count < 60; count++) first.sender.send(frame);
  for (let count = 0; count < 40; count++) second.sender.send(frame);
  expect([first.calls, second.calls]).toEqual([[], []]);
  second.sender.send(frame);
  expect([first.calls, second.calls]).toEqual([["too slow"], []]);
  for (let count = 0; count < 59; count++) second.sender.send(frame);
  expect(second.calls).toEqual([]);
});
