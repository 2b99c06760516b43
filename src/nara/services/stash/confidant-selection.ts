/**
 * Decides which neighbours should be the confidants of this nara's note (the text that it stashes),
 * and which requests to send to them. All functions are pure. The state is in owner.ts and
 * note-peers.ts.
 * The Go reference implementation prefers the neighbours that report the longest uptime
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §4). This implementation ignores
 * self-reported uptime. It ranks neighbours by how long this nara and its server's residents have
 * observed them online (docs/explanation/trust-and-life.md).
 * Invariant: read before write. Another device of the same user may have stored a newer note with a
 * neighbour. So a neighbour is sent the note only after it has reported which version it holds.
 */

/** The replication factor: the number of confidants that should store the note (§4). */
export const wantedConfidants = 3;

/** A neighbour that is online and reachable over the mesh. */
export interface Candidate {
  readonly name: string;
  readonly id: string;
  readonly onlineMinutes: number;
}

export interface RankedCandidate extends Candidate {
  /** A random tie-breaker. It is drawn once per candidate, so that the ranking is stable. */
  readonly tieBreaker: number;
}

/** Comparator that puts the most reliable candidate first. */
const byReliability = (a: RankedCandidate, b: RankedCandidate): number =>
  b.onlineMinutes - a.onlineMinutes || a.tieBreaker - b.tieBreaker;

/** The minimum lead in time online for replacing a confidant. Prevents churn in a new network. */
const marginMinutes = 10;

const isMuchMoreReliable = (candidate: Candidate, other: Candidate): boolean =>
  candidate.onlineMinutes > 2 * other.onlineMinutes + marginMinutes;

/**
 * Returns the candidates in the order in which to try them: the most reliable first, then the rest
 * of the better half in random order, then all others. The random order spreads the load, so that
 * naras do not all choose the same confidants.
 */
export function rankByReliability<Nara extends RankedCandidate>(
  candidates: readonly Nara[],
): readonly Nara[] {
  const ranked = candidates.toSorted(byReliability);
  const betterCount = Math.max(wantedConfidants, Math.ceil(ranked.length / 2));
  const [first, rest] = [ranked.slice(0, 1), ranked.slice(betterCount)];
  return [
    ...first,
    ...ranked.slice(1, betterCount).sort((a, b) => a.tieBreaker - b.tieBreaker),
    ...rest,
  ];
}

/**
 * The phase of the note's recovery after a start.
 *
 * - `searching`: no note from an earlier run is known. The most reliable neighbours are asked for
 *   one.
 * - `recovering`: a note has been found. Its existing confidants are located before free slots are
 *   filled.
 * - `settled`: only confidants and their replacements receive requests. If no note was found,
 *   neighbours that have not responded yet are still asked, because a partition may have hidden it.
 */
export type NotePhase = "searching" | "recovering" | "settled";

/**
 * What this nara knows about a neighbour's copy of the note. Times are monotonic. A version is a
 * note's `savedAtMs`.
 */
export type PeerState =
  | { readonly status: "unasked" }
  /** The neighbour has no usable copy. */
  | { readonly status: "empty"; readonly atMs: number }
  | { readonly status: "holding"; readonly version: number; readonly atMs: number }
  /** The neighbour held a copy, but may have lost it. */
  | { readonly status: "unsure" }
  /** The neighbour rejected the note or did not respond, and is not retried before `untilMs`. */
  | { readonly status: "paused"; readonly untilMs: number };

export interface NotePeer extends RankedCandidate {
  readonly state: PeerState;
  /** The request in flight. There is at most one per neighbour. */
  readonly pending: NoteRequest | undefined;
}

export interface NoteRequest {
  readonly type: "ask" | "store";
  readonly to: Candidate;
}

export interface NoteSituation {
  readonly phase: NotePhase;
  /** The current version of the note, or undefined if there is no note. */
  readonly version: number | undefined;
  readonly peers: readonly NotePeer[];
}

/**
 * A search covers the `searchedPeers` most reliable neighbours, with `searchConcurrency` requests
 * at a time.
 */
const searchedPeers = 16;
const searchConcurrency = 4;
/**
 * The TTL of a response. After it, a confidant is asked again, in case it has silently lost the
 * note. Until then, an attacker that claims the owner's id can make a missing copy appear to exist.
 */
const responseTtlMs = 3_600_000;

/** Returns the requests to send now. */
export function planRequests(situation: NoteSituation, nowMs: number): readonly NoteRequest[] {
  const peers = new Set([...selectHolders(situation, nowMs), ...nextToSearch(situation)]);
  return [...peers].flatMap((to): NoteRequest | [] => {
    const { state, pending } = to;
    if (pending !== undefined) return [];
    if (!hasResponded(state) || nowMs - state.atMs > responseTtlMs) return { type: "ask", to };
    return holds(to, situation.version) ? [] : { type: "store", to };
  });
}

/**
 * Returns the neighbours to send the note to at shutdown. There is no time left to read before
 * writing, so only neighbours that have already responded are considered.
 */
export function planAtStop(situation: NoteSituation, nowMs: number): readonly Candidate[] {
  const peers = situation.peers.filter(({ state }) => hasResponded(state));
  const chosen = selectHolders({ ...situation, peers }, nowMs);
  return chosen.filter((peer) => !holds(peer, situation.version));
}

/**
 * Returns the confidants: the three most reliable neighbours that hold a copy, or may still hold
 * one.
 */
export const confidantsAmong = (peers: readonly NotePeer[]): readonly NotePeer[] =>
  peers
    .filter(({ state }) => state.status === "holding" || state.status === "unsure")
    .toSorted(byReliability)
    .slice(0, wantedConfidants);

/** Returns the confidants that hold the current version. */
export const upToDateConfidants = ({ peers, version }: NoteSituation): readonly NotePeer[] =>
  confidantsAmong(peers).filter((peer) => holds(peer, version));

export const isFullyReplicated = (situation: NoteSituation): boolean =>
  upToDateConfidants(situation).length >= wantedConfidants;

/**
 * Returns whether enough neighbours have responded for a search to end. Each neighbour is weighted
 * by its time online, and the responders must have at least half of the total weight.
 */
export function hasSearchQuorum({ peers }: NoteSituation): boolean {
  const balance = searched(peers).reduce(
    (sum, peer) => sum + (hasResponded(peer.state) ? 1 : -1) * (1 + peer.onlineMinutes),
    0,
  );
  return balance >= 0;
}

/**
 * Returns the neighbours that should hold the note: the confidants, one candidate for each free
 * slot, and the best candidate if it is much more reliable than all confidants.
 */
function selectHolders({ phase, version, peers }: NoteSituation, nowMs: number) {
  if (version === undefined) return [];
  const confidants = confidantsAmong(peers);
  // Choose no new confidants while the existing ones are still being located. Go naras never delete
  // a note, so each redundant confidant would lose a storage slot for good.
  if (phase === "recovering" && !peers.every(({ state }) => hasResponded(state))) return confidants;
  // Neighbours that failed before come last, so that unresponsive ones cannot starve the others.
  const others = rankByReliability(peers)
    .filter((peer) => !confidants.includes(peer) && retryAtMs(peer) <= nowMs)
    .toSorted((a, b) => retryAtMs(a) - retryAtMs(b));
  const [best] = others.toSorted(byReliability);
  const isMuchBetter = (peer: NotePeer): boolean =>
    peer === best && confidants.every((confidant) => isMuchMoreReliable(peer, confidant));
  const freeSlots = wantedConfidants - confidants.length;
  return [
    ...confidants,
    ...others.filter((peer, index) => index < freeSlots || isMuchBetter(peer)),
  ];
}

function nextToSearch(situation: NoteSituation): readonly NotePeer[] {
  const { phase, version, peers } = situation;
  if (phase === "settled" && version !== undefined) return [];
  if (phase === "recovering" && isFullyReplicated(situation)) return [];
  return searched(peers)
    .filter(({ state }) => state.status === "unasked")
    .slice(0, searchConcurrency);
}

const searched = (peers: readonly NotePeer[]) =>
  peers.toSorted(byReliability).slice(0, searchedPeers);
const hasResponded = (state: PeerState) => state.status === "empty" || state.status === "holding";
const holds = ({ state }: NotePeer, version: number | undefined): boolean =>
  state.status === "holding" && state.version === version;
const retryAtMs = ({ state }: NotePeer): number => (state.status === "paused" ? state.untilMs : 0);
