/** HTTP requests to servers that may be hostile. */
import { type ClientRequest, type RequestOptions, request } from "node:http";
import type { Socket } from "node:net";
import { interceptData } from "../entry/intercept-data.ts";

/**
 * Node's parser cannot stop in the middle of what it gets, and 64 KB can be 11,000 chunks of an answer. So it gets
 * this much at a time, and nothing after the request was destroyed.
 */
const sliceBytes = 8 * 1024;

/** @param maxBytes the request is destroyed if the other server sends more than this, with heads and framing */
export function openRequest(options: RequestOptions, maxBytes = Infinity): ClientRequest {
  const sent = request(options);
  // A request can report several errors, and one without a listener would end the process.
  sent.on("error", () => {});
  sent.once("socket", (socket: Socket & { readonly parser?: unknown }) => {
    let readBytes = 0;
    interceptData(socket, (bytes, passOn) => {
      // Node removes its parser at the end of the answer, and throws if it gets more bytes then.
      for (let at = 0; at < bytes.length && socket.parser && !sent.destroyed; at += sliceBytes) {
        const slice = bytes.subarray(at, at + sliceBytes);
        readBytes += slice.length;
        if (readBytes > maxBytes) sent.destroy();
        else passOn(slice);
      }
    });
  });
  return sent;
}
