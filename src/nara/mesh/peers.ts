/**
 * The registry of the peers' mesh addresses. Each peer has up to two:
 *
 * - A proven address, which the peer has signed. For a resident, and in a private mesh, the
 *   address from the server counts as proven too.
 * - A hint, which a third party has reported. It is tried only after the proven address.
 *
 * A signed response does not prove an address, because anybody can proxy requests to the real peer
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
import { maxFieldBytes } from "../base/limits.ts";
import { createTieredStore, type TierOf } from "../base/tiers.ts";
import { isPrivateAddress } from "./wire/protocol.ts";

/** The mesh addresses of other naras, both proven and hinted. */
export interface PeerRegistry {
  /**
   * Sets the proven address of a peer. A missing or empty `meshIp` removes it. A private address is
   * never announced, so it yields only to another address that this nara can use.
   */
  setProven(name: string, meshIp: string | undefined): void;
  /** Records an address that a third party has reported, replacing any earlier hint. */
  addHint(name: string, meshIp: string | undefined): void;
  /**
   * Deletes the hint if it equals `meshIp`. Call it when a different nara has responded at that
   * address.
   */
  removeHint(name: string, meshIp: string): void;
  /**
   * Records that `meshIp` was unreachable. A hint is deleted after three consecutive failures.
   */
  countMiss(name: string, meshIp: string): void;
  /** Returns the addresses to try, the proven address first. */
  addressesOf(name: string): readonly string[];
  /** Also returns the public addresses, which a nara with a private address normally avoids. */
  allAddressesOf(name: string): readonly string[];
  /** Returns whether the peer has a proven address that this nara can use. */
  isProven(name: string): boolean;
  /** Returns whether the peer has only public addresses, while this nara's is private. */
  isOutOfReach(name: string): boolean;
  forget(name: string): void;
  readonly size: number;
}

/**
 * The capacity of the registry: the maximum of 2000 neighbours, plus naras that are known only from
 * hints.
 */
export const maxPeers = 2500;

/**
 * A hint is deleted after this many consecutive failures. One failure is not enough, because the
 * peer's server may only be restarting, and a deleted hint is rarely reported again.
 */
const maxMisses = 3;

/** The addresses of one peer. */
interface Peer {
  readonly proven?: string | undefined;
  readonly hinted?: string | undefined;
  /** The number of consecutive failures at the hinted address. */
  readonly misses: number;
}

export function createPeerRegistry(
  tierOf: TierOf = () => "new",
  ownAddress: () => string | undefined = () => undefined,
): PeerRegistry {
  const peers = createTieredStore<Peer>({ max: maxPeers, tierOf });

  const store = (name: string, peer: Peer): void => {
    if (peer.proven === undefined && peer.hinted === undefined) peers.delete(name);
    else peers.set(name, peer);
  };

  const peerOf = (name: string): Peer => peers.get(name) ?? { misses: 0 };
  const isUsable = (address: string | undefined): address is string =>
    address !== undefined && (isPrivateAddress(address) || !isPrivateAddress(ownAddress()));

  return {
    setProven(name, meshIp) {
      const proven = meshIp || undefined;
      if (isPrivateAddress(peerOf(name).proven) && !isUsable(proven)) return;
      if (proven !== undefined && proven.length > maxFieldBytes) return;
      const { hinted, misses } = peerOf(name);
      store(name, { proven, hinted: hinted === proven ? undefined : hinted, misses });
    },
    addHint(name, meshIp) {
      const { proven } = peerOf(name);
      if (!meshIp || meshIp.length > maxFieldBytes || meshIp === proven) return;
      store(name, { proven, hinted: meshIp, misses: 0 });
    },
    removeHint(name, meshIp) {
      const peer = peerOf(name);
      if (peer.hinted === meshIp) store(name, { ...peer, hinted: undefined });
    },
    countMiss(name, meshIp) {
      const peer = peerOf(name);
      if (peer.hinted !== meshIp) return;
      const misses = peer.misses + 1;
      store(name, misses < maxMisses ? { ...peer, misses } : { ...peer, hinted: undefined });
    },
    addressesOf(name) {
      const { proven, hinted } = peerOf(name);
      return [proven, hinted].filter(isUsable);
    },
    allAddressesOf(name) {
      const { proven, hinted } = peerOf(name);
      return [proven, hinted].filter((address) => address !== undefined);
    },
    isProven: (name) => isUsable(peerOf(name).proven),
    isOutOfReach(name) {
      const peer = peers.get(name);
      return peer !== undefined && ![peer.proven, peer.hinted].some(isUsable);
    },
    forget: (name) => peers.delete(name),
    get size() {
      return peers.size;
    },
  };
}
