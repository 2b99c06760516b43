/** Finds the keys that are needed to verify the events of naras that have left. */

import { carriedKeyOf, mentionsOf, type SyncEvent } from "../../events/sync-event.ts";
import { isValidPeerName } from "../../identity/names.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { unpackEvents } from "../../sync/packed-events.ts";

/** The most naras whose greetings are fetched in one request. */
export const maxMissingKeys = 500;

/**
 * Returns the naras that the events mention, and whose keys are neither known nor included. Evicted
 * keys that the ledger still knows are pinned again.
 */
export function findMissingKeys(
  { directory, ledger }: Pick<ServiceContext, "directory" | "ledger">,
  events: readonly SyncEvent[],
): readonly string[] {
  const included = new Set(events.filter(carriedKeyOf).map(({ emitter }) => emitter));
  const isKnown = (name: string): boolean => directory.keyOf(name) !== undefined;
  const unknown = [...new Set(events.flatMap(mentionsOf))].filter((name) => !isKnown(name));
  for (const name of unknown) {
    const publicKey = ledger.authorKeyOf(name);
    if (publicKey !== undefined) directory.pin(name, undefined, publicKey, "event");
  }
  return unknown.filter((name) => !isKnown(name) && !included.has(name) && isValidPeerName(name));
}

/** Selects the hey_theres and chaus of these naras, which carry their authors' keys and addresses. */
export const greetingsOf = (names: readonly string[], events: readonly SyncEvent[]) =>
  events.filter(
    ({ kind, emitter }) => (kind === "hey-there" || kind === "chau") && names.includes(emitter),
  );

/** Fetches greetings from one of our naras. Returns false if the request failed. */
export async function fetchGreetings(
  { mesh, ingestion }: Pick<ServiceContext, "mesh" | "ingestion">,
  names: readonly string[],
  peer: string,
): Promise<boolean> {
  if (names.length === 0) return true;
  const keys = names.slice(0, maxMissingKeys);
  const found = await mesh.client.lookUpEvents(peer, { greetings: true, keys });
  if (!found.ok) return false;
  const greetings = greetingsOf(keys, unpackEvents(found.value.events));
  await ingestion.ingest(greetings, { path: "sync", from: peer });
  return true;
}
