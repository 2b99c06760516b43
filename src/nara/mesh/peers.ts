/**
 * The addresses of peers. An address is proven if the nara has signed it, or if the relay names it for a guide.
 * A signed answer proves no address, because anybody can pass it on. What others say is a hint,
 * which is only used after the proven address.
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1 "Client, discovery, resolution"; Weaknesses 4)
 */
import { maxFieldBytes } from "../base/limits.ts";
import { createTieredStore, type TierOf } from "../base/tiers.ts";

export type PeerRegistry = ReturnType<typeof createPeerRegistry>;

/** Room for all 2000 neighbours, and for the naras that this one has only heard of. */
export const maxPeers = 2500;

/**
 * A relay that restarts is back by then. Hints are rarely repeated, so they are not deleted
 * earlier.
 */
const maxMisses = 3;

interface Peer {
  readonly proven: string;
  readonly hinted: string;
  /** Failures in a row at the hinted address. */
  readonly misses: number;
}

export function createPeerRegistry(tierOf: TierOf = () => "new") {
  const peers = createTieredStore<Peer>({ max: maxPeers, tierOf });

  const keep = (name: string, peer: Peer): void => {
    if (peer.proven === "" && peer.hinted === "") peers.delete(name);
    else peers.set(name, peer);
  };

  const peerOf = (name: string): Peer => peers.get(name) ?? { proven: "", hinted: "", misses: 0 };

  return {
    /** The nara has signed this address, or it is a guide and the relay names it. "" means that it has no address. */
    setProven(name: string, meshIp: string): void {
      if (meshIp.length > maxFieldBytes) return;
      const { hinted, misses } = peerOf(name);
      keep(name, { proven: meshIp, hinted: hinted === meshIp ? "" : hinted, misses });
    },
    /** Another nara has named this address. */
    addHint(name: string, meshIp: string): void {
      const { proven } = peerOf(name);
      if (meshIp === "" || meshIp.length > maxFieldBytes || meshIp === proven) return;
      keep(name, { proven, hinted: meshIp, misses: 0 });
    },
    /** Another nara has answered at this address, so the hint is deleted. */
    removeHint(name: string, meshIp: string): void {
      const peer = peerOf(name);
      if (peer.hinted === meshIp) keep(name, { ...peer, hinted: "" });
    },
    /** Nobody answered at this address. After three failures in a row, the hint is deleted. */
    countMiss(name: string, meshIp: string): void {
      const peer = peerOf(name);
      if (peer.hinted !== meshIp) return;
      const misses = peer.misses + 1;
      keep(name, misses < maxMisses ? { ...peer, misses } : { ...peer, hinted: "" });
    },
    /** The addresses to try, the proven one first. */
    addressesOf(name: string): readonly string[] {
      const { proven, hinted } = peerOf(name);
      return [proven, hinted].filter((address) => address !== "");
    },
    /** Number of peers with a proven address. */
    provenCount(): number {
      let count = 0;
      for (const [, { proven }] of peers.entries()) if (proven !== "") count++;
      return count;
    },
    isProven: (name: string): boolean => peerOf(name).proven !== "",
    forget: (name: string): void => peers.delete(name),
    get size() {
      return peers.size;
    },
  };
}
