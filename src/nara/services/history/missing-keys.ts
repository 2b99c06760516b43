/** Fetches the keys that are needed to verify the events of naras that have left. */

import { carriedKeyOf, mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import { isValidPeerName } from "../../identity/names.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Keyring } from "../../trust/keyring.ts";
import { jobs } from "./policy.ts";
import { type RunJob, respondingPeers } from "./pull.ts";

/** The maximum number of keys that are fetched in one request. */
export const maxMissingKeys = 100;
/** The maximum number of names that the relay resolves per request (docs/reference/tunnel.md §5). */
export const namesPerRequest = 16;

/** Returns the naras that the events mention, and whose keys are neither known nor included. */
export function findMissingKeys(
  keyring: Pick<Keyring, "keyOf">,
  events: readonly SyncEvent[],
): readonly string[] {
  const included = new Set(events.filter(carriedKeyOf).map(({ emitter }) => emitter));
  return [...new Set(events.flatMap(mentionsOf))]
    .filter((name) => keyring.keyOf(name) === undefined && !included.has(name))
    .filter(isValidPeerName)
    .slice(0, maxMissingKeys);
}

/** Fetches the greetings of the given naras from a peer. Returns false if the request failed. */
export async function fetchKeys(
  run: RunJob,
  names: readonly string[],
  peer: string,
): Promise<boolean> {
  if (names.length === 0) return true;
  const select = (events: readonly SyncEvent[]) =>
    events.filter(({ emitter }) => names.includes(emitter));
  return respondingPeers(await run(jobs.greetings(names), [peer], { select })).length > 0;
}

/**
 * Pins the keys that the server knows for the authors of a peer's service events. These events carry a
 * key, so a peer could otherwise sign one in the name of a nara that this nara has not met. Bootstrap
 * peers have made this check themselves. Returns false if a look-up failed.
 */
export async function pinAuthors(
  { keyring, mesh: { findOwners }, trust }: Pick<ServiceContext, "keyring" | "mesh" | "trust">,
  events: readonly SyncEvent[],
  peer: string,
): Promise<boolean> {
  if (findOwners === undefined || trust.tierOf(peer) === "bootstrap") return true;
  const authors = events.flatMap(({ kind, emitter }) => (kind === "service" ? emitter : []));
  const remaining = [...new Set(authors)].filter(isValidPeerName);
  while (remaining.length > 0) {
    const names = remaining.splice(0, namesPerRequest);
    const owners = await findOwners(names);
    if (owners === undefined) return false;
    for (const owner of owners) if (names.includes(owner.name)) keyring.pinFromServer(owner);
  }
  return true;
}
