/** Asks the server which key owns a name, and reports its answers to the directory. */
import type { SyncEvent } from "../../events/sync-event.ts";
import { isValidPeerName } from "../../identity/names.ts";
import { createBackgroundTask } from "../../runtime/background-task.ts";
import { createItemGuard } from "../../runtime/item-guard.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { maxPins } from "../../trust/keyring.ts";

/** The maximum number of names that the relay resolves per request (docs/reference/tunnel.md §5). */
const namesPerRequest = 16;
/** The `batch` delay collects the names from one burst of howdys into a single request. */
const checkDelayMs = { batch: 500, afterFailure: 5000 };

/**
 * Checks each newly met name with the relay. A name belongs to one key across the whole server, but
 * a nara sees only its own village, where an impostor could claim the name first. If the relay
 * returns a different key, that key is pinned, which discards the impostor.
 *
 * @returns A live set of the names that are not checked yet.
 */
export function checkNewNames(nara: ServiceContext): ReadonlySet<string> {
  const { keyring, ledger, mesh } = nara;
  const unchecked = new Set<string>();
  if (mesh.findOwners === undefined) return unchecked;

  const guard = createItemGuard(nara, "the look-up of a name");
  /** The names whose last request failed. Each is retried alone, so that it cannot block others. */
  const failed = new Set<string>();

  const nextBatch = (): string[] => {
    for (const name of failed) if (!unchecked.has(name)) failed.delete(name);
    const [first] = unchecked;
    if (first !== undefined && failed.has(first)) return [first];
    return [...unchecked].filter((name) => !failed.has(name)).slice(0, namesPerRequest);
  };

  const checkAll = async (): Promise<boolean> => {
    while (unchecked.size > 0) {
      const names = nextBatch();
      const isAnswered = (await pinOwners(nara, names)) !== undefined;
      for (const name of names) {
        const wasQueued = unchecked.delete(name);
        if (isAnswered) continue;
        if (failed.has(name) && mesh.unreachableReason() === undefined)
          guard.setAside(name, "the server cannot answer");
        failed.add(name);
        // Move the name to the end of the queue.
        if (wasQueued) unchecked.add(name);
      }
      if (!isAnswered) return false;
    }
    return true;
  };
  const task = createBackgroundTask(nara, checkAll, undefined, () => checkDelayMs.afterFailure);

  // The events of an evicted key may still be forged.
  keyring.onKeyForgotten((name) => {
    if (ledger.authorKeyOf(name) === undefined || unchecked.size >= maxPins) unchecked.delete(name);
  });
  const check = (name: string): void => {
    unchecked.add(name);
    task.runSoon(checkDelayMs.batch);
  };
  keyring.onKeyPinned(({ name, source }) => source === "server" || check(name));
  // Stored events bind their author's name even without a pin, and service events do so indefinitely.
  // But the server may since have reassigned the name.
  keyring.onConflict(({ name }) => {
    const publicKey = ledger.authorKeyOf(name);
    if (publicKey === undefined) return;
    if (keyring.keyOf(name) === undefined || ledger.serviceEventsBy(publicKey).length > 0)
      check(name);
  });
  return unchecked;
}

/**
 * Pins the keys of the authors of a peer's service events, as the server knows them. These events carry a
 * key, so a peer could otherwise sign one in the name of a nara that this nara has not met. A bootstrap
 * peer stores them only after this check, so its keys are the server's. Returns false if a look-up failed.
 */
export async function pinAuthors(
  nara: Pick<ServiceContext, "directory" | "mesh" | "trust">,
  events: readonly SyncEvent[],
  peer: string,
): Promise<boolean> {
  if (nara.trust.tierOf(peer) === "bootstrap") {
    for (const { kind, payload } of events)
      if (kind === "service")
        nara.directory.pin(payload.author, undefined, payload.public_key, "server");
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
  { directory, mesh: { findOwners } }: Pick<ServiceContext, "directory" | "mesh">,
  names: readonly string[],
): Promise<readonly string[] | undefined> {
  const unknown = new Set(names);
  const remaining = names.filter(isValidPeerName);
  while (findOwners !== undefined && remaining.length > 0) {
    const owners = await findOwners(remaining.splice(0, namesPerRequest));
    if (owners === undefined) return undefined;
    for (const { name, publicKey } of owners)
      if (unknown.delete(name)) directory.pin(name, undefined, publicKey, "server");
  }
  return [...unknown];
}
