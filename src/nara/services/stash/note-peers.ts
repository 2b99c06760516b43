/** Tracks what each neighbour holds of this nara's note, and which request to it is in flight. */

import type { Random } from "../../base/ports.ts";
import {
  type Candidate,
  confidantsAmong,
  type NotePeer,
  type NoteRequest,
  type PeerState,
} from "./confidant-selection.ts";

export interface NotePeers {
  all(): readonly NotePeer[];
  count(): number;
  /** Replaces the candidates. Those that remain keep their states. */
  update(candidates: readonly Candidate[]): void;
  markPending(request: NoteRequest): void;
  /** Sets a neighbour's state, unless that state was set while the request was in flight. */
  recordResponse(request: NoteRequest, state: PeerState): void;
  /** Records an unsolicited copy, whose sender may not be a candidate yet. */
  recordCopy(from: string, state: PeerState): void;
  forgetEarlySenders(): void;
  /** Discards a neighbour's last response, so that it is asked again. */
  invalidate(name: string): void;
  invalidatePaused(): void;
}

export function createNotePeers(random: Random): NotePeers {
  /** The candidates by name. Ids are not used as keys, because anyone can claim an id. */
  let peers = new Map<string, NotePeer>();
  /** The naras that sent a copy of the note before this nara knew them as neighbours. */
  const earlySenders = new Set<string>();

  /** Sets a neighbour's state. The response to any request in flight no longer updates it. */
  const setState = (name: string, state: PeerState): void => {
    const peer = peers.get(name);
    if (peer !== undefined) peers.set(name, { ...peer, state, pending: undefined });
  };

  const invalidate = (name: string): void => {
    const status = peers.get(name)?.state.status;
    setState(name, { status: status === "holding" || status === "unsure" ? "unsure" : "unasked" });
  };

  const newPeer = (name: string): Omit<NotePeer, keyof Candidate> => ({
    tieBreaker: random.fraction(),
    state: { status: earlySenders.delete(name) ? "unsure" : "unasked" },
    pending: undefined,
  });

  return {
    all: () => [...peers.values()],
    count: () => peers.size,
    update(candidates) {
      const online = candidates.map((candidate) => ({
        ...(peers.get(candidate.name) ?? newPeer(candidate.name)),
        ...candidate,
      }));
      peers = new Map(online.map((peer) => [peer.name, peer]));
      // Ignore the copies that non-confidants hold. Anyone who has seen the encrypted note can send
      // it back, and must not become a confidant that way.
      const confidants = confidantsAmong(online);
      for (const peer of online) {
        if (peer.state.status === "holding" && !confidants.includes(peer))
          setState(peer.name, { status: "empty", atMs: peer.state.atMs });
      }
    },
    markPending(request) {
      const peer = peers.get(request.to.name);
      if (peer !== undefined) peers.set(peer.name, { ...peer, pending: request });
    },
    recordResponse(request, state) {
      if (peers.get(request.to.name)?.pending === request) setState(request.to.name, state);
    },
    recordCopy(from, state) {
      if (peers.has(from)) setState(from, state);
      else earlySenders.add(from);
    },
    forgetEarlySenders: () => earlySenders.clear(),
    invalidate,
    invalidatePaused() {
      for (const { name, state } of peers.values()) if (state.status === "paused") invalidate(name);
    },
  };
}
