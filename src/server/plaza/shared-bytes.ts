/**
 * Limits the bytes that many clients hold together. If there are too many, the client with most bytes in the
 * network with most bytes is disconnected. So the clients of one network cannot push out others.
 */

/**
 * Adds a client.
 *
 * @param network a client with a symbol of its own is alone in its network
 * @param disconnect called when the client must leave. Its bytes no longer count then.
 * @returns must be called with the bytes of the client when they have changed, and with 0 when it has left
 */
export type SharedBytes = (
  network: string | symbol,
  disconnect: () => void,
) => (bytes: number) => void;

interface ClientBytes {
  readonly network: string | symbol;
  readonly disconnect: () => void;
  bytes: number;
}

interface NetworkBytes {
  readonly clients: Set<ClientBytes>;
  bytes: number;
}

export function createSharedBytes(maxBytes: number): SharedBytes {
  const networks = new Map<string | symbol, NetworkBytes>();
  let bytesOfAll = 0;

  const count = (client: ClientBytes, bytes: number): void => {
    const added = bytes - client.bytes;
    if (added === 0) return;
    const network = networks.get(client.network) ?? { clients: new Set(), bytes: 0 };
    client.bytes = bytes;
    network.bytes += added;
    bytesOfAll += added;
    if (bytes === 0) network.clients.delete(client);
    else network.clients.add(client);
    if (network.clients.size === 0) networks.delete(client.network);
    else networks.set(client.network, network);
  };

  const makeRoom = (): void => {
    while (bytesOfAll > maxBytes) {
      const client = withMostBytes(withMostBytes(networks.values())?.clients ?? []);
      if (client === undefined) return;
      count(client, 0);
      client.disconnect();
    }
  };

  return (network, disconnect) => {
    const client: ClientBytes = { network, disconnect, bytes: 0 };
    return (bytes) => {
      count(client, bytes);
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
