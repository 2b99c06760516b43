/**
 * Builds the clout ladder: the ranking of all naras by clout, the events behind each score, and the
 * clout that each neighbour gives this nara (its opinion). Opinions are requested from bootstrap
 * peers (the residents of this nara's own server), and estimated for all other neighbours.
 */
import { secondsOf } from "../../../nara/base/nanoseconds.ts";
import { waitAtMost } from "../../../nara/base/retry.ts";
import { describeEvent, mentionsOf } from "../../../nara/events/sync-event.ts";
import type { Personality } from "../../../nara/identity/appearance.ts";
import { provenOnly } from "../../../nara/ledger/queries.ts";
import { cloutResponse } from "../../../nara/mesh/endpoints/resident-endpoints.ts";
import { isOnline, type Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { dependsOnResonance, expectedClout } from "../../../nara/projections/clout.ts";
import type { ReaderDeps, ServiceContext } from "../../../nara/runtime/service.ts";
import {
  storesEvent,
  storesPostcards,
  storesSocial,
} from "../../../nara/trust/personality-filter.ts";

export interface CloutPlace {
  readonly name: string;
  readonly points: number;
  /**
   * The rank, starting at 1, or 0 for a nara without clout. Naras whose points are equal to one
   * decimal place share a rank.
   */
  readonly place: number;
}

/** Converts points to whole tenths, the precision that pages display. */
export const tenthsOf = (points: number): number => Math.round(points * 10);

/**
 * Ranks this nara, its online neighbours and all other naras with clout, highest first. Every
 * screen that shows a rank uses this function, so that they agree.
 */
export function cloutOrder(
  me: Pick<CloutPlace, "name" | "points">,
  neighbours: readonly Neighbour[],
  scores: ReadonlyMap<string, number>,
): readonly CloutPlace[] {
  const online = neighbours.filter(isOnline).map(({ name }) => [name, 0] as const);
  const inOrder = [...new Map([...online, ...scores, [me.name, me.points]])].sort(
    ([nameA, pointsA], [nameB, pointsB]) => pointsB - pointsA || (nameA < nameB ? -1 : 1),
  );
  /** Maps tenths of points to a rank. Ties share a rank, and zero points map to rank 0. */
  const places = new Map([[0, 0]]);
  return inOrder.map(([name, points], index) => {
    const place = places.get(tenthsOf(points)) ?? index + 1;
    places.set(tenthsOf(points), place);
    return { name, points, place };
  });
}

type LadderDeps = ReaderDeps<
  "clock" | "ledger" | "neighbours" | "personality" | "projections" | "texts"
>;

/** The maximum number of ladder entries. This nara is listed even if it ranks lower. */
const maxSteps = 50;
/** The maximum number of changes listed per nara. */
const maxChanges = 4;
/** The maximum number of recent events that are scanned for changes. */
const maxEvents = 5000;
/** The maximum number of neighbours whose opinion is estimated. */
const maxGuesses = 30;

export type CloutView = ReturnType<typeof cloutLadder>;
export type CloutStep = CloutView["steps"][number];
export type CloutOpinion = CloutView["opinionsOfMe"][number];

/** Builds the ladder view from the ranking and the opinions that bootstrap peers have reported. */
export function cloutLadder(
  order: readonly CloutPlace[],
  opinions: PeerOpinions,
  nara: LadderDeps,
) {
  const changes = changesByName(nara);
  const online = nara.neighbours().filter(isOnline);
  const reported = online.filter(({ name }) => opinions.has(name));
  const guessed = online.filter(({ name }) => !opinions.has(name)).slice(0, maxGuesses);
  return {
    /** The top of the ranking plus this nara, each with its largest changes. */
    steps: order
      .filter(({ name }, index) => index < maxSteps || name === nara.me.name)
      .map((step) => ({ ...step, changes: strongest(changes.get(step.name)) })),
    /** The clout that each online neighbour gives this nara, highest first. */
    opinionsOfMe: [...reported, ...guessed]
      .flatMap(({ name, status }) => {
        const points = opinions.get(name) ?? estimateOpinion(status.personality, nara);
        return points === undefined ? [] : { name, points, isGuess: !opinions.has(name) };
      })
      .sort((a, b) => b.points - a.points),
  };
}

/** A change to a nara's clout: the sum of all events with the same description. */
export interface CloutChange {
  /** The id of the latest event. */
  readonly id: string;
  readonly text: string;
  /** The names of the naras that `text` mentions. */
  readonly names: readonly string[];
  readonly points: number;
  /** Whether the points depend on this nara's personality, as they do for a tease. */
  readonly isMatterOfTaste: boolean;
}

/** Returns the clout changes of each nara, merging events that have the same description. */
function changesByName({ clock, ledger, projections, texts }: LadderDeps) {
  const nowS = secondsOf(clock.nowNs());
  const found = new Map<string, Map<string, CloutChange>>();
  for (const event of provenOnly(ledger).newest(maxEvents, ({ kind }) => kind === "social")) {
    const contribution = projections.clout.contributionOf(event, nowS);
    if (contribution === undefined) continue;
    const { name, points } = contribution;
    const ofNara = found.get(name) ?? new Map<string, CloutChange>();
    found.set(name, ofNara);
    const { text } = describeEvent(event, texts());
    // Separate gains from losses, because teases with the same description can have opposite
    // effects.
    const key = `${points < 0} ${text}`;
    const sum = ofNara.get(key) ?? {
      id: event.id,
      text,
      names: mentionsOf(event),
      points: 0,
      isMatterOfTaste: event.kind === "social" && dependsOnResonance(event.payload.type),
    };
    ofNara.set(key, { ...sum, points: sum.points + points });
  }
  return found;
}

const strongest = (changes = new Map<string, CloutChange>()): readonly CloutChange[] =>
  [...changes.values()]
    .sort((a, b) => Math.abs(b.points) - Math.abs(a.points))
    .slice(0, maxChanges);

/** The clout that each bootstrap peer gives this nara, by the peer's name. */
export type PeerOpinions = ReadonlyMap<string, number>;

/** A short timeout, because the user is waiting. Late responses are cached for the next call. */
const maxWaitMs = 1500;

/**
 * Creates a function that requests the opinions of the bootstrap peers among the given names. It
 * resolves to the latest known opinion of every bootstrap peer.
 */
export function createOpinionFetcher(nara: ServiceContext) {
  const opinions = new Map<string, number>();
  const requestOpinion = async ({ name }: { name: string }): Promise<void> => {
    const response = await nara.mesh.client.queryBootstrapPeer(name, "/clout", cloutResponse);
    if (!response.ok) return void opinions.delete(name);
    const mine = response.value.naras?.find((rated) => rated.name === nara.me.name);
    opinions.set(name, mine?.points ?? 0);
  };
  return async (names: readonly string[]): Promise<PeerOpinions> => {
    const peers = nara.mesh.bootstrapPeers().filter(({ name }) => names.includes(name));
    await waitAtMost(nara, maxWaitMs, Promise.all(peers.map(requestOpinion)));
    return opinions;
  };
}

/**
 * Estimates the clout that a neighbour with the given personality gives this nara. The estimate
 * uses the events in this nara's own ledger.
 * Depending on its personality, this nara may discard postcard events or ordinary teases (reason
 * "random"). The estimate would then be far too low, so undefined is returned.
 */
export function estimateOpinion(neighbour: Personality, nara: LadderDeps): number | undefined {
  const { me, clock, ledger, personality } = nara;
  if (!storesPostcards(personality) || !storesSocial(personality, "tease", "random"))
    return undefined;
  const remembered = provenOnly(ledger)
    .about(me.name)
    .filter((event) => storesEvent(neighbour, event));
  return expectedClout(remembered, neighbour, secondsOf(clock.nowNs())).get(me.name) ?? 0;
}
