/** Fetches the keys that are needed to verify the events of naras that have left. */

import { carriedKeyOf, mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import { isValidPeerName } from "../../identity/names.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Keyring } from "../../trust/keyring.ts";
import { type RunJob, respondingPeers } from "./pull.ts";
import { jobs } from "./pull-jobs.ts";

/** The maximum number of keys that are fetched in one request. */
export const maxMissingKeys = 100;

/** Pins again the evicted keys of naras that the events mention, if the ledger still knows them. */
export function restoreKeys(
  { directory, ledger }: Pick<ServiceContext, "directory" | "ledger">,
  events: readonly SyncEvent[],
): void {
  for (const name of new Set(events.flatMap(mentionsOf))) {
    const publicKey = directory.keyOf(name) === undefined ? ledger.authorKeyOf(name) : undefined;
    if (publicKey !== undefined) directory.pin(name, undefined, publicKey, "event");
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
