/**
 * Limits how many clients there may be at the same time, in total and for each source. It also counts
 * mesh addresses and the naras in a list.
 *
 * A few sources together can take all places. So when all are taken, a client from another source
 * takes the place of the newest client of the source that has most. The same holds inside an IPv6 /48
 * or /56, because different people may have its smaller networks.
 */
import type { ClientCountLimits } from "../limits.ts";
import { partOfNetwork } from "../relay/budgets.ts";
import { limitFactors, type NetworkSource } from "./sources.ts";

/** Counts clients, in total and for each source. */
export interface ClientCounter {
  /**
   * Counts one more client. Undefined when there is no room. Otherwise the result must be called
   * once, when the client has left.
   *
   * @param disconnect ends the client when another one takes its place. It no longer counts then.
   *   Without this function, the client keeps its place.
   * @param lastProgress a number that is larger the later the client has made progress. With it, the
   *   client with the smallest number loses its place when all sources have equally many.
   */
  add(
    source: NetworkSource,
    disconnect?: () => void,
    lastProgress?: () => number,
  ): (() => void) | undefined;
  /**
   * Disconnects the newest client of the source that has most. Does nothing if this source would
   * then have more clients than that one.
   */
  makeRoomFor(source: NetworkSource): void;
  /** Whether the total limit is reached. */
  isFull(): boolean;
}

interface Client {
  release(): void;
  readonly disconnect: (() => void) | undefined;
  readonly lastProgress: (() => number) | undefined;
}

interface Network {
  /** The newest is last. */
  readonly clients: Set<Client>;
  /** The networks with clients in this one that are one size smaller. */
  readonly parts: Set<Network>;
}

/** The key of the network that contains all others. */
const everywhere = "everywhere";

export function createClientCounter(limits: ClientCountLimits): ClientCounter {
  const { maxClients, maxClientsPerAddress } = limits;
  /** Networks that have clients. `everywhere` is never deleted, so it need not be created again. */
  const networks = new Map<string, Network>();
  /**
   * The keys of the networks that contain the source. The smallest is first. Each client keeps this list,
   * and a spread would reserve room for 16 more keys.
   */
  const networksOf = ({ keys }: NetworkSource): readonly string[] => keys.concat(everywhere);
  const countIn = (key: string): number => networks.get(key)?.clients.size ?? 0;
  const isFull = (key: string, sizeIndex = 0): boolean =>
    countIn(key) >=
    (key === everywhere
      ? maxClients
      : partOfNetwork(maxClientsPerAddress, limitFactors[sizeIndex] ?? 1, maxClients));

  /**
   * Disconnects a client in a full network, so that the source gets its place. Does nothing if the source
   * would then have more clients than any other in this network.
   */
  const makeRoomIn = (fullNetwork: string, source: NetworkSource): void => {
    const keys = networksOf(source);
    const ownPart = keys[keys.indexOf(fullNetwork) - 1];
    const own = ownPart === undefined ? 0 : countIn(ownPart);
    const parts = [...(networks.get(fullNetwork)?.parts ?? [])].map(({ clients }) => clients);
    const most = parts.reduce((size, clients) => Math.max(size, clients.size), 0);
    if (own + 1 > most) return;
    const largest = parts.filter(({ size }) => size === most);
    const client = own + 1 < most ? [...(largest[0] ?? [])].at(-1) : slowestOf(largest);
    if (client?.disconnect === undefined) return;
    client.release();
    client.disconnect();
  };

  return {
    add: (source, disconnect, lastProgress) => {
      const keys = networksOf(source);
      const smallestFull = keys.find(isFull);
      if (smallestFull !== undefined) makeRoomIn(smallestFull, source);
      if (keys.some(isFull)) return undefined;
      const release = (): void => {
        for (const [index, key] of keys.entries()) {
          const network = networks.get(key);
          if (network?.clients.delete(client) !== true || network.clients.size > 0) continue;
          if (key === everywhere) return;
          networks.delete(key);
          networks.get(keys[index + 1] ?? "")?.parts.delete(network);
        }
      };
      const client: Client = { release, disconnect, lastProgress };
      let part: Network | undefined;
      for (const key of keys) {
        const network: Network = networks.get(key) ?? { clients: new Set(), parts: new Set() };
        networks.set(key, network);
        network.clients.add(client);
        if (part !== undefined) network.parts.add(part);
        part = network;
      }
      return release;
    },
    makeRoomFor: (source) => makeRoomIn(everywhere, source),
    isFull: () => isFull(everywhere),
  };
}

/** The client that has made no progress for longest. Undefined if no client reports its progress. */
function slowestOf(parts: readonly ReadonlySet<Client>[]): Client | undefined {
  let slowest: Client | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const clients of parts) {
    for (const client of clients) {
      const progress = client.lastProgress?.() ?? Number.POSITIVE_INFINITY;
      if (progress >= least) continue;
      slowest = client;
      least = progress;
    }
  }
  return slowest;
}

/** Limits with which one source may have all places while nobody else needs one. */
export const sharedPlaces = (maxClients: number): ClientCountLimits => ({
  maxClients,
  maxClientsPerAddress: maxClients,
});
