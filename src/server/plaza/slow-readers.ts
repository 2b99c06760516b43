/**
 * Limits the bytes that wait for clients that read slowly. If there are too many for all together, a client
 * of the network that holds most is disconnected. So clients that read nothing cannot push out others.
 */
import { type NetworkSource, widestNetworkOf } from "../entry/sources.ts";
import { createSharedBytes } from "./shared-bytes.ts";

export interface SlowReaderLimits {
  /** A client counts as slow while more than this many bytes wait for it. */
  readonly readAheadBytes: number;
  /** Bytes that may wait for one client. */
  readonly maxQueuedBytes: number;
  /** Bytes that may wait for all slow clients together. Each may have `readAheadBytes` more. */
  readonly maxQueuedBytesOfAll: number;
}

/**
 * Adds a client.
 *
 * @param disconnect called at most once, if too many bytes wait for this client or for its network
 * @returns must be called with the bytes that wait for the client when they have changed, and with 0 when
 *   the client has left
 */
export type SlowReaderLimit = (
  source: NetworkSource,
  disconnect: () => void,
) => (unsentBytes: number) => void;

export function createSlowReaderLimit(limits: SlowReaderLimits): SlowReaderLimit {
  const addClient = createSharedBytes(limits.maxQueuedBytesOfAll);
  return (source, onTooSlow) => {
    let isDisconnected = false;
    const disconnect = (): void => {
      isDisconnected = true;
      count(0);
      onTooSlow();
    };
    const count = addClient(widestNetworkOf(source), disconnect);
    return (unsentBytes) => {
      if (isDisconnected) return;
      if (unsentBytes > limits.maxQueuedBytes) disconnect();
      else count(Math.max(0, unsentBytes - limits.readAheadBytes));
    };
  };
}
