/** Forwards a request from one tunnel to another inside this process. */
import type { CancelReason, RequestHead } from "../../tunnel/frames.ts";
import type { Exchange, ExchangeListener } from "../../tunnel/streams.ts";
import { forwardedFields } from "./fields.ts";
import type { NaraChannel } from "./nara-channel.ts";

/**
 * Forwards a request and returns its answer. Each body moves only as fast as its receiver reads.
 *
 * @param incoming the exchange that the calling nara opened.
 * @param onAnswered called when the answer is complete.
 */
export function forwardRequest(
  head: RequestHead,
  incoming: Exchange,
  channel: NaraChannel,
  onAnswered: () => void,
): ExchangeListener {
  const request = { ...head, fields: forwardedFields(head.fields) };
  /** Bytes that were received, but that the other side had no room for yet. */
  const waiting = { request: 0, answer: 0 };
  const outgoing = channel.open(request, {
    onHead: (answer) => {
      if (!incoming.respond({ ...answer, fields: forwardedFields(answer.fields) })) {
        incoming.cancel("failed");
        outgoing?.cancel("failed");
      }
    },
    onBody: (bytes) => {
      if (incoming.write(bytes)) outgoing?.consumed(bytes.length);
      else waiting.answer += bytes.length;
    },
    onEnd: () => {
      incoming.end();
      onAnswered();
    },
    onDrain: () => {
      incoming.consumed(waiting.request);
      waiting.request = 0;
    },
    onCancel: (reason: CancelReason) => incoming.cancel(reason),
  });
  if (outgoing === undefined) incoming.cancel("unreachable");
  return {
    onBody: (bytes) => {
      if (outgoing?.write(bytes) === true) incoming.consumed(bytes.length);
      else waiting.request += bytes.length;
    },
    onEnd: () => outgoing?.end(),
    onDrain: () => {
      outgoing?.consumed(waiting.answer);
      waiting.answer = 0;
    },
    onCancel: (reason) => outgoing?.cancel(reason),
  };
}
