import { EventEmitter } from "node:events";
import type { Duplex } from "node:stream";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { WebSocket } from "ws";
import { maxUnfinishedLongMessages, maxWebSocketMessageBytes } from "../limits.ts";
import { sourceOfAddress } from "./sources.ts";
import { createFrameLimit } from "./web-socket-frames.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A limit that does not recover during a test. */
function openLimit(perConnection: number, perSource: number, maxTinyPieces = Infinity) {
  const rateOf = (burst: number) => ({ perSecond: 1e-9, burst });
  const refusals: string[] = [];
  const limit = createFrameLimit((reason) => refusals.push(reason), {
    perConnection: rateOf(perConnection),
    perSource: rateOf(perSource),
    maxTinyPieces,
    progressTimeoutMs: 1_000,
  });
  return {
    refusals,
    /** Opens a connection. Returns a function that sends bytes and says how many `ws` received. */
    connect: (address: string, isPaused = () => false) => {
      const connection = Object.assign(new EventEmitter(), { pause: () => {}, isPaused });
      let received = 0;
      connection.on("data", (bytes: Buffer) => {
        received += bytes.length;
      });
      const socket = Object.assign(new EventEmitter(), {
        close: () => void socket.emit("close"),
        terminate: () => {},
        ping: (text: Buffer) => !isPaused() && socket.emit("pong", text),
      });
      limit({
        socket: socket as unknown as WebSocket,
        connection: connection as unknown as Duplex,
        source: sourceOfAddress(address),
      });
      return (bytes: Buffer): number => {
        connection.emit("data", bytes);
        return received;
      };
    },
  };
}

/** First bytes of frames, RFC 6455 §5.2. */
const firstByte = {
  message: 0x82,
  firstFragment: 0x02,
  nextFragment: 0,
  lastFragment: 0x80,
  ping: 0x89,
};

/** A frame with a mask, by default a whole binary message. */
function frameOf(payloadBytes: number, kind: keyof typeof firstByte = "message"): Buffer {
  const [code, lengthBytes] =
    payloadBytes < 126 ? [payloadBytes, 0] : payloadBytes < 65_536 ? [126, 2] : [127, 8];
  const frame = Buffer.alloc(2 + lengthBytes + 4 + payloadBytes, 0xff);
  frame[0] = firstByte[kind];
  frame[1] = 0x80 | code;
  if (lengthBytes === 2) frame.writeUInt16BE(payloadBytes, 2);
  if (lengthBytes === 8) frame.writeBigUInt64BE(BigInt(payloadBytes), 2);
  return frame;
}

test("frames of any length are counted once, in whatever pieces they arrive", () => {
  const frames = [0, 1, 125, 126, 65_535, 65_536, 0].map((length) => frameOf(length));
  const bytes = Buffer.concat(frames);
  for (const pieceBytes of [1, 3, 1_000, bytes.length]) {
    const limit = openLimit(frames.length, 1_000);
    const send = limit.connect("203.0.113.7");
    let received = 0;
    for (let at = 0; at < bytes.length; at += pieceBytes) {
      received = send(bytes.subarray(at, at + pieceBytes));
    }
    expect([pieceBytes, received, limit.refusals]).toEqual([pieceBytes, bytes.length, []]);
    // One more frame is too many. Nothing is read after it.
    for (let count = 0; count < 3; count++) expect(send(frameOf(0))).toBe(received);
    expect(limit.refusals).toEqual(["too many frames"]);
  }
});

test("a WebSocket frame that arrives byte by byte ends the connection", () => {
  const limit = openLimit(1_000, 1_000, 10);
  const send = limit.connect("203.0.113.7");
  const frame = frameOf(10);
  // The head by itself, as some browsers send it.
  for (let count = 0; count < 100; count++) {
    send(frame.subarray(0, 6));
    send(frame.subarray(6));
  }
  expect(limit.refusals).toEqual([]);
  for (const byte of frameOf(100)) send(Buffer.of(byte));
  expect(limit.refusals).toEqual(["too many tiny pieces"]);
});

test("one source cannot send more frames through more connections, and others still can", () => {
  const limit = openLimit(10, 25);
  const tenFrames = Buffer.concat(Array.from({ length: 10 }, () => frameOf(0)));
  const received = Array.from({ length: 4 }, () => limit.connect("203.0.113.7")(tenFrames));
  expect(received).toEqual([60, 60, 0, 0]);
  expect(limit.refusals).toEqual(["too many frames", "too many frames"]);
  expect(limit.connect("203.0.113.8")(tenFrames)).toBe(60);
});

test("a WebSocket message that is not finished in time ends the connection", () => {
  const limit = openLimit(1_000, 1_000);
  const unfinished = {
    "half a message": [frameOf(1_000).subarray(0, 500)],
    "half a head": [frameOf(1_000).subarray(0, 1)],
    "a missing fragment": [frameOf(10, "firstFragment"), frameOf(10, "nextFragment")],
  };
  for (const [name, frames] of Object.entries(unfinished)) {
    const send = limit.connect("203.0.113.7");
    const received = send(Buffer.concat([frameOf(10), ...frames]));
    vi.advanceTimersByTime(1_000);
    // Pings between fragments are no progress.
    const isFragmented = name === "a missing fragment";
    const pingBytes = isFragmented ? frameOf(0, "ping") : Buffer.alloc(0);
    expect([name, send(pingBytes)]).toEqual([name, received + pingBytes.length]);
    expect(limit.refusals).toEqual([]);
    vi.advanceTimersByTime(1_000);
    expect([name, limit.refusals.splice(0)]).toEqual([name, ["too slow a message"]]);
  }
});

test("the number of unfinished long WebSocket messages is limited, and each source can have some", () => {
  const limit = openLimit(1_000, 1_000);
  const message = frameOf(100_000);
  const [start, rest] = [message.subarray(0, 70_000), message.subarray(70_000)];
  const sendStart = (address: string) => {
    const send = limit.connect(address);
    send(start);
    return send;
  };
  const senders = Array.from({ length: maxUnfinishedLongMessages }, () => sendStart("203.0.113.7"));
  expect(limit.refusals).toEqual([]);
  expect(limit.connect("203.0.113.7")(start)).toBe(0);
  expect(limit.refusals).toEqual(["too many unfinished messages"]);
  expect(limit.connect("203.0.113.8")(start)).toBe(start.length);
  expect(limit.refusals).toHaveLength(2);
  senders[0]?.(rest);
  expect(limit.connect("203.0.113.7")(start)).toBe(start.length);
  expect(limit.refusals).toHaveLength(2);
});

test("a WebSocket stays open while its messages are finished, or while the server does not read", () => {
  const limit = openLimit(1_000, 1_000);
  const [idle, busy, paused] = [() => false, () => false, () => true].map((isPaused) =>
    limit.connect("203.0.113.7", isPaused),
  );
  const message = Buffer.concat([
    frameOf(10, "firstFragment"),
    frameOf(0, "ping"),
    frameOf(10, "lastFragment"),
  ]);
  idle?.(message);
  paused?.(message.subarray(0, 10));
  busy?.(message.subarray(0, 10));
  for (let count = 0; count < 5; count++) {
    vi.advanceTimersByTime(1_000);
    busy?.(Buffer.concat([message.subarray(10), message.subarray(0, 10)]));
  }
  expect(limit.refusals).toEqual([]);
});

test("pings between the fragments of a message count for its size, because they stay in memory with them", () => {
  const limit = openLimit(1_000_000, 1_000_000);
  const send = limit.connect("203.0.113.7");
  const longest = frameOf(maxWebSocketMessageBytes);
  send(longest.subarray(0, -1));
  send(longest.subarray(-1));
  expect(limit.refusals).toEqual([]);
  send(frameOf(1, "firstFragment"));
  const pings = Array.from({ length: 495 }, () => frameOf(125, "ping"));
  for (let read = 0; read < 10; read++) send(Buffer.concat([frameOf(1, "nextFragment"), ...pings]));
  expect(limit.refusals).toEqual(["too long a message"]);
});
