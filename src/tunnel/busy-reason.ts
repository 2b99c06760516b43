/**
 * How a busy server tells a tunnel or a guest when to retry (docs/reference/tunnel.md §1). It uses
 * the close reason, because browsers cannot read the response to a failed WebSocket handshake.
 */

export const serverBusy = "the server is busy";

/** Returns the WebSocket close reason for a client that must wait for its turn. */
export const busyReason = (retryAfterMs: number): string =>
  `${serverBusy}, retry in ${Math.ceil(retryAfterMs)} ms`;

/** Returns the retry time of a `busyReason` in ms, or undefined for any other reason. */
export function parseBusyReason(reason: string): number | undefined {
  const retryAfterMs = Number(/\d+/.exec(reason));
  return reason === busyReason(retryAfterMs) ? retryAfterMs : undefined;
}
