/**
 * Decides which neighbours should store the note, and which requests its owner sends. Everything here is
 * pure; own-note.ts has the state.
 *
 * The reference prefers neighbours with the longest uptime (docs/reference/protocol/mesh-runtime-checkpoints.md §4).
 * Here it does not matter what naras say about themselves, but how long this nara and its guides have seen
 * them online (docs/explanation/trust-and-life.md).
 *
 * Invariant: ask before overwriting. Another device may have stored a newer note, so a nara gets
 * the note only after it has said what it has.
 */

/** Number of naras that should keep the note (§4). */
export const wantedConfidants = 3;

/** A neighbour that is online and can be called. */
export interface Candidate {
  readonly name: string;
  readonly id: string;
  readonly onlineMinutes: number;
}

export interface RankedCandidate extends Candidate {
  /** A random number that it keeps, so that its rank does not change by chance. */
  readonly lot: number;
}

/** Sorts the most reliable candidate first. */
const byReliability = (one: RankedCandidate, other: RankedCandidate): number =>
  other.onlineMinutes - one.onlineMinutes || one.lot - other.lot;

/** In a young network, a few minutes of difference mean nothing. */
const marginMinutes = 10;

const isMuchMoreReliable = (one: Candidate, other: Candidate): boolean =>
  one.onlineMinutes > 2 * other.onlineMinutes + marginMinutes;

/**
 * Sorts the candidates in the order in which they are asked. The most reliable one comes first.
 * Then the better half follows in random order, so that not all naras choose the same few. The
 * others come last.
 */
export function rankByReliability<Nara extends RankedCandidate>(
  candidates: readonly Nara[],
): readonly Nara[] {
  const ranked = candidates.toSorted(byReliability);
  const betterCount = Math.max(wantedConfidants, Math.ceil(ranked.length / 2));
  const [first, rest] = [ranked.slice(0, 1), ranked.slice(betterCount)];
  return [
    ...first,
    ...ranked.slice(1, betterCount).sort((one, other) => one.lot - other.lot),
    ...rest,
  ];
}

/**
 * - `searching`: no note of an earlier run is known. Reliable naras are asked for one.
 * - `recovering`: the note is back. Its confidants are looked for, before others get their places.
 * - `settled`: only the confidants and their successors get requests.
 */
export type NotePhase = "searching" | "recovering" | "settled";

/** What a neighbour has. Times are monotonic, and a version is the `savedAtMs` of a note. */
export type PeerState =
  | { readonly is: "unasked" }
  /** It has no copy that counts. */
  | { readonly is: "empty"; readonly atMs: number }
  | { readonly is: "holding"; readonly version: number; readonly atMs: number }
  /** It was holding, and may have lost its copy. */
  | { readonly is: "unsure" }
  /** It has refused the note, or has not answered. */
  | { readonly is: "paused"; readonly untilMs: number };

export interface NotePeer extends RankedCandidate {
  readonly state: PeerState;
  /** The request that waits for its answer. Each nara gets one at a time. */
  readonly pending: NoteRequest | undefined;
}

export interface NoteRequest {
  readonly type: "ask" | "store";
  readonly to: Candidate;
}

export interface NoteSituation {
  readonly phase: NotePhase;
  /** Undefined if there is no note. */
  readonly version: number | undefined;
  readonly peers: readonly NotePeer[];
}

/** A search asks this many of the most reliable naras, and a few of them at once. */
const searchedPeers = 16;
const askedAtOnce = 4;
/** After this time a confidant is asked again, in case it has lost the note unnoticed. */
const answerValidMs = 3_600_000;

/** The requests to send now. */
export function plan(situation: NoteSituation, nowMs: number): readonly NoteRequest[] {
  const peers = new Set([...chosenToKeep(situation, nowMs), ...nextToSearch(situation)]);
  return [...peers].flatMap((to): NoteRequest | [] => {
    const { state, pending } = to;
    if (pending !== undefined) return [];
    if (!hasAnswered(state) || nowMs - state.atMs > answerValidMs) return { type: "ask", to };
    return holds(to, situation.version) ? [] : { type: "store", to };
  });
}

/** A nara that stops cannot ask any more. So only naras that have answered get the free places. */
export function planAtStop(situation: NoteSituation, nowMs: number): readonly Candidate[] {
  const peers = situation.peers.filter(({ state }) => hasAnswered(state));
  const chosen = chosenToKeep({ ...situation, peers }, nowMs);
  return chosen.filter((peer) => !holds(peer, situation.version));
}

/** The naras that have a copy, or had one. Only the three most reliable ones count. */
export const confidantsAmong = (peers: readonly NotePeer[]): readonly NotePeer[] =>
  peers
    .filter(({ state }) => state.is === "holding" || state.is === "unsure")
    .toSorted(byReliability)
    .slice(0, wantedConfidants);

/** The confidants that keep the current version. */
export const keepers = ({ peers, version }: NoteSituation): readonly NotePeer[] =>
  confidantsAmong(peers).filter((peer) => holds(peer, version));

export const hasAllKeepers = (situation: NoteSituation): boolean =>
  keepers(situation).length >= wantedConfidants;

/** Whether a search may end: the naras that have answered weigh at least as much as the silent ones. */
export function isSearchAnswered({ peers }: NoteSituation): boolean {
  const balance = searched(peers).reduce(
    (sum, peer) => sum + (hasAnswered(peer.state) ? 1 : -1) * (1 + peer.onlineMinutes),
    0,
  );
  return balance >= 0;
}

/** The confidants, a nara for each free place, and the best one if it is much more reliable than all confidants. */
function chosenToKeep({ phase, version, peers }: NoteSituation, nowMs: number) {
  if (version === undefined) return [];
  const confidants = confidantsAmong(peers);
  // Go naras never delete a note, so each needless confidant loses a place forever.
  if (phase === "recovering" && !peers.every(({ state }) => hasAnswered(state))) return confidants;
  // Those that have failed before come last, so that silent naras cannot take all turns.
  const others = rankByReliability(peers)
    .filter((peer) => !confidants.includes(peer) && pauseEndMs(peer) <= nowMs)
    .toSorted((one, other) => pauseEndMs(one) - pauseEndMs(other));
  const [best] = others.toSorted(byReliability);
  const isMuchBetter = (peer: NotePeer): boolean =>
    peer === best && confidants.every((confidant) => isMuchMoreReliable(peer, confidant));
  const freePlaces = wantedConfidants - confidants.length;
  return [...confidants, ...others.filter((peer, at) => at < freePlaces || isMuchBetter(peer))];
}

function nextToSearch(situation: NoteSituation): readonly NotePeer[] {
  const { phase, peers } = situation;
  if (phase === "settled" || (phase === "recovering" && hasAllKeepers(situation))) return [];
  return searched(peers)
    .filter(({ state }) => state.is === "unasked")
    .slice(0, askedAtOnce);
}

const searched = (peers: readonly NotePeer[]) =>
  peers.toSorted(byReliability).slice(0, searchedPeers);
const hasAnswered = (state: PeerState) => state.is === "empty" || state.is === "holding";
const holds = ({ state }: NotePeer, version: number | undefined): boolean =>
  state.is === "holding" && state.version === version;
const pauseEndMs = ({ state }: NotePeer): number => (state.is === "paused" ? state.untilMs : 0);
