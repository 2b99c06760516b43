/**
 * A call is one HTTP request on the mesh. Its body is read completely before it is forwarded. Its answer
 * comes in pieces, and only as fast as the caller reads. A call counts as memory of the caller's source.
 */
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import {
  type CancelReason,
  decodeFrame,
  encodeFrame,
  type HeadFields,
  maxBodyChunkBytes,
  type RequestHead,
  type ResponseHead,
  type TunnelFrame,
} from "../../tunnel/frames.ts";
import {
  type Exchange,
  type ExchangeListener,
  type Streams,
  streamLimits,
} from "../../tunnel/streams.ts";
import type { WholeResponse } from "../../tunnel/whole-bodies.ts";
import { limits } from "../base/limits.ts";
import { authorityOfMeshIp } from "../base/network-address.ts";
import type { Bus } from "../cluster/bus.ts";
import type { MemoryHold, Source } from "../entry/sources.ts";

/**
 * Never rejects.
 *
 * @param left aborts when the caller has left. Then a page need not answer
 */
export type Call = (head: RequestHead, body: Uint8Array, left?: AbortSignal) => Promise<CallResult>;
export type CallResult = Outcome<CallAnswer, CancelReason>;

/** Whoever gets an answer must read it to its end, or cancel it. */
export interface CallAnswer {
  readonly head: ResponseHead;
  /** The next piece of the body. Wait for it before you ask again. */
  read(): Promise<Uint8Array | "end" | "broken">;
  cancel(): void;
}

/** What an open call takes besides its bodies: its heads, its objects and its timers. */
const bytesPerCall = 32 * 1024;

/**
 * Counts a new call. It is refused when half of the source's memory is used, so that calls to slow naras never
 * cost the source its connections.
 */
export const mayBeginCall = (source: Source, hold: MemoryHold, bodyBytes: number): boolean =>
  source.hasSpareMemory() && hold(bytesPerCall + bodyBytes);

export function answerOf({ head, body }: WholeResponse): CallAnswer {
  const pieces = body.length === 0 ? [] : [body];
  return { head, read: async () => pieces.pop() ?? "end", cancel: () => {} };
}

/** @param hold counts the bytes. The caller releases it */
export async function readWhole(
  result: CallResult,
  maxBytes: number,
  hold: MemoryHold,
): Promise<Outcome<WholeResponse, CancelReason>> {
  if (!result.ok) return result;
  const answer = result.value;
  const body = createByteQueue();
  for (let piece = await answer.read(); piece !== "end"; piece = await answer.read()) {
    if (piece === "broken") return refuse("failed");
    body.push(piece);
    if (body.length() <= maxBytes && hold(body.length())) continue;
    answer.cancel();
    return refuse(body.length() > maxBytes ? "too large" : "busy");
  }
  return accept({ head: answer.head, body: body.take(body.length()) });
}

/** Calls the nara at the other end of a tunnel. */
export const callThrough =
  (streams: Pick<Streams, "open">): Call =>
  (head, body, left) =>
    new Promise((resolve) => {
      const unread = createByteQueue();
      let state: "open" | "end" | "broken" = "open";
      let wake = (): void => {};
      const read: CallAnswer["read"] = async () => {
        while (unread.length() === 0 && state === "open") {
          await new Promise<void>((onChange) => {
            wake = onChange;
          });
        }
        if (unread.length() === 0 && state !== "open") return state;
        const piece = unread.take(maxBodyChunkBytes);
        exchange?.consumed(piece.length);
        return piece;
      };
      const breakOff = (): void => {
        state = "broken";
        unread.clear();
        wake();
      };
      const cancel = (): void => {
        exchange?.cancel("gone");
        resolve(refuse("gone"));
        breakOff();
      };
      const exchange = streams.open(head, {
        onHead: (head) => resolve(accept({ head, read, cancel })),
        onBody(bytes) {
          unread.push(bytes);
          wake();
        },
        onEnd() {
          state = "end";
          wake();
        },
        onDrain: () => {},
        onCancel(reason) {
          resolve(refuse(reason));
          if (state === "open") breakOff();
        },
      });
      if (exchange === undefined) return resolve(refuse("busy"));
      exchange.write(body);
      exchange.end();
      if (left?.aborted) cancel();
      else left?.addEventListener("abort", cancel);
    });

/** Reads a request from a tunnel, makes the call, and sends its answer back. */
export function serveCall(
  exchange: Exchange,
  source: Source,
  call: (body: Uint8Array, left: AbortSignal) => Promise<CallResult>,
): ExchangeListener {
  const hold = source.hold();
  const body = createByteQueue();
  const leaving = new AbortController();
  let state: "reading" | "calling" | "cancelled" = "reading";
  let wake = (): void => {};
  const isCancelled = (): boolean => state === "cancelled";

  const onCancel = (): void => {
    // A call that is under way keeps its memory until it has ended.
    if (state === "reading") hold(0);
    state = "cancelled";
    leaving.abort();
    wake();
  };
  const cancel = (reason: CancelReason): void => {
    exchange.cancel(reason);
    onCancel();
  };
  /** @param callBytes the request may still wait for the other nara, although its answer has begun */
  const sendAnswer = async (answer: CallAnswer, callBytes: number): Promise<void> => {
    if (!exchange.respond(answer.head)) cancel("failed");
    while (!isCancelled()) {
      const piece = await answer.read();
      if (piece === "end") return exchange.end();
      if (piece === "broken") cancel("failed");
      else if (!hold(callBytes + piece.length)) cancel("busy");
      else if (!exchange.write(piece) && !isCancelled()) {
        await new Promise<void>((onRoom) => {
          wake = onRoom;
        });
      }
    }
    answer.cancel();
  };
  const forward = async (): Promise<void> => {
    const callBytes = bytesPerCall + body.length();
    const result = isCancelled() ? undefined : await call(body.take(body.length()), leaving.signal);
    if (result?.ok) await sendAnswer(result.value, callBytes);
    else cancel(result?.refusal ?? "gone");
    hold(0);
  };

  if (!source.mayRequest() || !mayBeginCall(source, hold, 0)) cancel("busy");
  return {
    onBody(bytes) {
      body.push(bytes);
      exchange.consumed(bytes.length);
      if (body.length() > limits.connection.bodyBytes) cancel("too large");
      else if (!isCancelled() && !hold(bytesPerCall + body.length())) cancel("busy");
    },
    onEnd() {
      state = "calling";
      source.inTurn(() => void forward());
    },
    onDrain: () => wake(),
    onCancel,
  };
}

/** The headers that pass through the relay, in both directions (docs/reference/tunnel.md §3). */
const forwardedNames = new Set([
  "content-type",
  "content-length",
  "accept",
  "user-agent",
  "location",
  "retry-after",
  "cache-control",
  "date",
]);
const isForwarded = (name: string): boolean =>
  forwardedNames.has(name) || name.startsWith("x-nara-");

export const forwardedFields = (fields: HeadFields): HeadFields =>
  fields.filter(([name]) => isForwarded(name));

/**
 * The headers that are sent to other servers: only those that naras send each other. Attackers
 * cannot send any other header. The relay adds the length itself.
 */
export const requestFields = (fields: HeadFields): HeadFields =>
  fields.filter(([name]) => name === "content-type" || name.startsWith("x-nara-"));

/** @param raw names and values alternately, as Node provides them. */
export function fieldsFromRaw(raw: readonly string[]): HeadFields {
  const fields: [string, string][] = [];
  for (let at = 0; at + 1 < raw.length; at += 2) {
    fields.push([(raw[at] ?? "").toLowerCase(), raw[at + 1] ?? ""]);
  }
  return forwardedFields(fields);
}

/** How often a header occurs, in any case. */
export const occurrences = (raw: readonly string[], name: string): number =>
  raw.filter((word, at) => at % 2 === 0 && word.toLowerCase() === name).length;

/**
 * The body length in `content-length`. Undefined without this header, NaN when it is not a number.
 */
export function promisedLength(fields: HeadFields): number | undefined {
  const value = fields.find(([name]) => name === "content-length")?.[1];
  if (value === undefined) return undefined;
  return /^\d{1,15}$/.test(value) ? Number(value) : Number.NaN;
}

/**
 * The relay of a nara subscribes to its address on the bus, so nobody needs a list of where the naras are.
 * Only naras of the same village can call a nara.
 */
export interface BusAddress {
  readonly village: number;
  readonly meshIp: string;
}

/**
 * Lets other relays call the nara with this address.
 *
 * @param source of the nara. Its answers count as its memory until they are complete
 */
export const serveOnBus = (bus: Bus, address: BusAddress, source: Source, call: Call) =>
  bus.subscribe(subjectOf(address), async (message) => {
    const request = unpack(message);
    if (request?.frame.type !== "request") return undefined;
    const hold = source.hold();
    const answer = await readWhole(
      await call(request.frame.head, request.body),
      maxBatchBytes,
      hold,
    );
    hold(0);
    return answer.ok
      ? pack({ type: "response", stream: 1, head: answer.value.head }, answer.value.body)
      : pack({ type: "cancel", stream: 1, reason: answer.refusal });
  });

/** Undefined if no relay has this address, or the bus is lost. */
export async function callOnBus(
  bus: Bus,
  address: BusAddress,
  ...[head, body]: Parameters<Call>
): Promise<CallResult | undefined> {
  const request = pack({ type: "request", stream: 1, head }, body);
  const reply = await bus.request(subjectOf(address), request, streamLimits.exchangeTimeoutMs);
  if (!reply.ok) return reply.refusal === "no answer" ? refuse("deadline") : undefined;
  const { frame, body: answered = body } = unpack(reply.value) ?? {};
  if (frame?.type === "response") return accept(answerOf({ head: frame.head, body: answered }));
  return refuse(frame?.type === "cancel" ? frame.reason : "failed");
}

const subjectOf = ({ village, meshIp }: BusAddress): string =>
  `nara in ${village} at ${authorityOfMeshIp(meshIp)?.text}`;

function pack(frame: TunnelFrame, body: Uint8Array = new Uint8Array()): Uint8Array {
  const encoded = encodeFrame(frame) ?? new Uint8Array();
  const length = Buffer.alloc(4);
  length.writeUInt32BE(encoded.length);
  return Buffer.concat([length, encoded, body]);
}

function unpack(message: Uint8Array): { frame: TunnelFrame; body: Uint8Array } | undefined {
  if (message.length < 4) return undefined;
  const bodyAt = 4 + new DataView(message.buffer, message.byteOffset).getUint32(0);
  const frame = decodeFrame(message.subarray(4, bodyAt));
  return frame.ok ? { frame: frame.value, body: message.subarray(bodyAt) } : undefined;
}
