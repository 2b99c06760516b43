/**
 * Limits the bytes that wait for clients that read slowly. If there are too many for all together, a client
 * of the network that holds most is disconnected. So clients that read nothing cannot push out others.
 */
import { type NetworkSource, widestNetworkOf } from "../entry/sources.ts";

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

interface Reader {
  readonly network: string;
  readonly disconnect: () => void;
  /** Waiting bytes above `readAheadBytes`. */
  bytes: number;
  isDisconnected: boolean;
}

interface SlowNetwork {
  readonly readers: Set<Reader>;
  bytes: number;
}

export function createSlowReaderLimit(limits: SlowReaderLimits): SlowReaderLimit {
  const networks = new Map<string, SlowNetwork>();
  let bytesOfAll = 0;

  const count = (reader: Reader, bytes: number): void => {
    const added = bytes - reader.bytes;
    if (added === 0) return;
    const network = networks.get(reader.network) ?? { readers: new Set(), bytes: 0 };
    reader.bytes = bytes;
    network.bytes += added;
    bytesOfAll += added;
    if (bytes === 0) network.readers.delete(reader);
    else network.readers.add(reader);
    if (network.readers.size === 0) networks.delete(reader.network);
    else networks.set(reader.network, network);
  };

  const disconnect = (reader: Reader): void => {
    count(reader, 0);
    reader.isDisconnected = true;
    reader.disconnect();
  };

  const makeRoom = (): void => {
    while (bytesOfAll > limits.maxQueuedBytesOfAll) {
      const reader = withMostBytes(withMostBytes(networks.values())?.readers ?? []);
      if (reader === undefined) return;
      disconnect(reader);
    }
  };

  return (source, onTooSlow) => {
    const network = widestNetworkOf(source);
    const reader: Reader = { network, disconnect: onTooSlow, bytes: 0, isDisconnected: false };
    return (unsentBytes) => {
      if (reader.isDisconnected) return;
      if (unsentBytes > limits.maxQueuedBytes) return disconnect(reader);
      count(reader, Math.max(0, unsentBytes - limits.readAheadBytes));
      makeRoom();
    };
  };
}

function withMostBytes<Holder extends { readonly bytes: number }>(
  holders: Iterable<Holder>,
): Holder | undefined {
  let most: Holder | undefined;
  for (const holder of holders) if (holder.bytes > (most?.bytes ?? 0)) most = holder;
  return most;
}
