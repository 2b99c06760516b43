/**
 * A call is one HTTP request on the mesh. Its body is read completely before it is forwarded. Its answer
 * comes in pieces, and only as fast as the caller reads. A call counts as memory of the caller's source.
 */
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import {
  type CancelReason,
  maxBodyChunkBytes,
  type RequestHead,
  type ResponseHead,
} from "../../tunnel/frames.ts";
import type { Exchange, ExchangeListener, Streams } from "../../tunnel/streams.ts";
import type { WholeResponse } from "../../tunnel/whole-bodies.ts";
import { limits } from "../base/limits.ts";
import type { MemoryHold, Source } from "../entry/source.ts";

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
