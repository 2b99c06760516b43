/** Chooses the naras outside of a server that its residents ask and tell first. */
import type { Nara } from "../../nara/nara.ts";
import { reachableNeighbours } from "../../nara/neighbours/reachable.ts";

export type ReportingResident = Pick<Nara, "name" | "runtime" | "neighbours">;

/** Requests to outsiders that run at the same time, so that a silent one does not delay all others. */
export const parallelRequests = 10;
/** Outsiders that are asked for events. One honest answer is enough, so a few silent keys change nothing. */
export const askedOutsiderCount = 5;

/**
 * Naras with standing come first, and then those that the resident has known for longest. So new keys cannot
 * push a known nara to the end.
 */
export function mostTrustedFirst(
  { runtime: { standing, keyring } }: Pick<Nara, "runtime">,
  names: Iterable<string>,
): readonly string[] {
  const metAtMs = (name: string): number => keyring.pinnedAtMs(name) ?? Number.MAX_VALUE;
  return [...names].sort(
    (one, other) =>
      Number(standing.has(other)) - Number(standing.has(one)) || metAtMs(one) - metAtMs(other),
  );
}

/** The naras outside of the server that a resident can call. The most trusted come first. */
export function outsidersOf(
  resident: ReportingResident,
  residents: readonly { readonly name: string }[],
): readonly string[] {
  const residentNames = new Set(residents.map(({ name }) => name));
  const names = reachableNeighbours(resident.runtime, resident).map(({ name }) => name);
  return mostTrustedFirst(
    resident,
    names.filter((name) => !residentNames.has(name)),
  );
}
