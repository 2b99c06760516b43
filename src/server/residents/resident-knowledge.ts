/** Merges what the residents of one village know about each nara. */

import { findCharacter } from "../../app/base/characters.ts";
import type { EmbeddedNara } from "../../app/view/view.ts";
import type { BootstrapPeer } from "../../nara/base/ports.ts";
import type { Nara } from "../../nara/nara.ts";
import { hasSentStatus, isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import { followLastActions, type LastActionOf } from "./last-actions.ts";

/** The subset of a resident that a lookup reads. */
export type QueriedResident = Pick<
  Nara,
  "name" | "neighbour" | "neighbours" | "runtime" | "status"
>;

/** @param roster the village's residents, in the order that determines their characters */
export function createResidentKnowledge(roster: readonly BootstrapPeer[]) {
  const residents = new Map<QueriedResident, LastActionOf>();
  const recordsOf = (name: string): readonly Neighbour[] =>
    [...residents.keys()]
      .flatMap((resident) => resident.neighbour(name) ?? [])
      .sort((a, b) => lastSeenS(b) - lastSeenS(a));

  return {
    /** Adds a resident as a source for lookups. */
    add: (resident: QueriedResident) =>
      void residents.set(resident, followLastActions(resident.runtime.ledger, roster)),
    names: (): ReadonlySet<string> =>
      new Set([...residents.keys()].flatMap((one) => one.neighbours().map(({ name }) => name))),
    keyOf: (name: string) => recordsOf(name)[0]?.status.publicKey,
    /** Returns a nara's latest Status, if one has arrived since the residents started. */
    statusOf: (name: string) => recordsOf(name).find(hasSentStatus)?.status,
    describe(name: string): EmbeddedNara | undefined {
      const nara = queryResidents(residents, name);
      const isResident = roster.some(
        (peer) => peer.name === name && peer.publicKey === nara?.publicKey,
      );
      return nara && { ...nara, character: isResident ? findCharacter(roster, name) : undefined };
    },
  };
}

/**
 * Describes a nara as seen by the resident that saw it most recently. Missing fields are filled in
 * from the other residents.
 */
function queryResidents(
  residents: ReadonlyMap<QueriedResident, LastActionOf>,
  name: string,
): EmbeddedNara | undefined {
  const [latest, ...others] = [...residents]
    .flatMap(([resident, lastActionOf]) => {
      const neighbour = resident.neighbour(name);
      return neighbour?.life.online ? [{ neighbour, lastActionOf }] : [];
    })
    .sort((a, b) => lastSeenS(b.neighbour) - lastSeenS(a.neighbour))
    .map(({ neighbour, lastActionOf }) => describeNeighbour(neighbour, lastActionOf));
  if (latest !== undefined) return others.reduce(withEarlierAppearance, latest);
  // No resident has this nara as a neighbour. If the nara is itself a resident, it describes
  // itself.
  for (const [resident, lastActionOf] of residents) {
    if (resident.name === name) return describeResident(resident, lastActionOf);
  }
  return undefined;
}

/**
 * Fills in the appearance and id of `known` from an earlier record with the same key. After a
 * restart, the residents may know a nara only from its hey_there, which has no appearance. The id
 * determines the shape in which the nara is drawn.
 */
export function withEarlierAppearance(known: EmbeddedNara, earlier: EmbeddedNara): EmbeddedNara {
  if (known.publicKey !== earlier.publicKey) return known;
  const appearance = pickAppearance(known.aura.primary === "" ? earlier : known);
  return { ...known, ...appearance, id: known.id || earlier.id };
}

const lastSeenS = ({ life }: Neighbour): number => life.lastSeenS;

const describeNeighbour = (neighbour: Neighbour, lastActionOf: LastActionOf): EmbeddedNara => ({
  ...pickAppearance({ ...neighbour.status, name: neighbour.name }),
  isOnline: isOnline(neighbour),
  lastAction: lastActionOf(neighbour.name),
});

const describeResident = (resident: QueriedResident, lastActionOf: LastActionOf): EmbeddedNara => ({
  ...pickAppearance({ ...resident.status(), name: resident.name }),
  isOnline: true,
  lastAction: lastActionOf(resident.name),
});

type EmbeddedAppearance = Omit<EmbeddedNara, "isOnline" | "lastAction">;

/** Picks only the fields that embeds may show. */
const pickAppearance = (nara: EmbeddedAppearance): EmbeddedAppearance => {
  const { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz } = nara;
  return { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz };
};
