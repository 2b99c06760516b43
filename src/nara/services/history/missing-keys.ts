/** Fetches the keys that are needed to verify the events of naras that have left. */

import { carriedKeyOf, mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import { isValidPeerName } from "../../identity/names.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Keyring } from "../../trust/keyring.ts";
import { type RunJob, respondingPeers } from "./pull.ts";
import { jobs } from "./pull-jobs.ts";

/** The maximum number of keys that are fetched in one request. */
export const maxMissingKeys = 100;
/** The maximum number of names that the relay resolves per request (docs/reference/tunnel.md §5). */
export const namesPerRequest = 16;

/** Pins again the evicted keys of naras that the events mention, if the ledger still knows them. */
export function restoreKeys(
  { keyring, ledger }: Pick<ServiceContext, "keyring" | "ledger">,
  events: readonly SyncEvent[],
): void {
  for (const name of new Set(events.flatMap(mentionsOf))) {
    const publicKey = keyring.keyOf(name) === undefined ? ledger.authorKeyOf(name) : undefined;
    if (publicKey !== undefined) keyring.pin(name, undefined, publicKey);
  }
}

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
 * Pins the keys of the authors of a peer's service events, as the server knows them. These events carry a
 * key, so a peer could otherwise sign one in the name of a nara that this nara has not met. A bootstrap
 * peer stores them only after this check, so its keys are the server's. Returns false if a look-up failed.
 */
export async function pinAuthors(
  nara: Pick<ServiceContext, "keyring" | "mesh" | "trust">,
  events: readonly SyncEvent[],
  peer: string,
): Promise<boolean> {
  if (nara.trust.tierOf(peer) === "bootstrap") {
    for (const { kind, payload } of events)
      if (kind === "service")
        nara.keyring.pinFromServer({ name: payload.author, publicKey: payload.public_key });
    return true;
  }
  const authors = events.flatMap(({ kind, emitter }) => (kind === "service" ? emitter : []));
  return (await pinOwners(nara, [...new Set(authors)])) !== undefined;
}

/**
 * Pins the keys that the server knows for the names, and returns the names that it does not know. Without
 * a server to ask, those are all. Returns undefined if a look-up failed.
 */
export async function pinOwners(
  { keyring, mesh: { findOwners } }: Pick<ServiceContext, "keyring" | "mesh">,
  names: readonly string[],
): Promise<readonly string[] | undefined> {
  const unknown = new Set(names);
  const remaining = names.filter(isValidPeerName);
  while (findOwners !== undefined && remaining.length > 0) {
    const owners = await findOwners(remaining.splice(0, namesPerRequest));
    if (owners === undefined) return undefined;
    for (const owner of owners) if (unknown.delete(owner.name)) keyring.pinFromServer(owner);
  }
  return [...unknown];
}
