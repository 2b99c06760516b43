/**
 * Peer discovery for a nara in gossip mode, which does not use the plaza. Candidate addresses come
 * from the hey_theres in the ledger, and from the relay: the part of the server that forwards mesh
 * requests (`MeshTransport.hints`). A candidate that responds with the expected key becomes a
 * neighbour through an exchange of zines (docs/reference/protocol/mesh-runtime-checkpoints.md §1,
 * Discovery; docs/reference/differences.md, HTTP between naras).
 */

import { detach } from "../../base/listeners.ts";
import type { MeshHint } from "../../base/ports.ts";
import { shuffled } from "../../base/random.ts";
import type { Result } from "../../base/result.ts";
import { seen } from "../../events/presence.ts";
import { isValidPeerName } from "../../identity/names.ts";
import type { PeerRequestError } from "../../mesh/client.ts";
import { canReach, isOnline } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";

/**
 * The delay before the first search. By then this nara has emitted its hey_there, so its zines
 * include that event (presence-and-life.md §3).
 */
const firstSearchMs = 6_000;
/**
 * The delay before the second search, after which searches are periodic
 * (mesh-runtime-checkpoints.md §1, Discovery).
 */
const secondSearchMs = 35_000;
const searchPeriodMs = 300_000;
/**
 * The maximum number of candidates per search. A relay lists no more than this
 * (docs/reference/tunnel.md §5).
 */
const maxContacts = 16;
/**
 * The delay before retrying after HTTP 401. It gives the peer time to look up this nara's key
 * (resolve-key.ts).
 */
const retryDelayMs = 10_000;
const unauthorisedStatus = 401;
/**
 * A peer that has signed no event for this long appears offline to other naras. On discovering such
 * a peer, this nara emits a `seen` event (docs/reference/protocol/presence-and-life.md §5, Seen
 * event).
 */
const quietAfterNs = 300_000_000_000n;

/**
 * Creates the periodic search.
 *
 * @param exchangeZine Exchanges zines with a peer, which makes that peer a neighbour.
 */
export function createDiscovery(
  nara: ServiceContext,
  exchangeZine: (name: string) => Promise<Result<void, PeerRequestError>>,
) {
  const { mesh, keyring, me, neighbourStore, settings } = nara;
  /** Whether the last search was skipped, because of the settings or a missing mesh address. */
  let isDue = false;

  const isOnlineNeighbour = (name: string): boolean => {
    const known = neighbourStore.get(name);
    return known !== undefined && isOnline(known) && canReach(nara, name);
  };

  /** Returns whether a peer has signed no recent event that would show others that it is online. */
  const isQuiet = (name: string): boolean =>
    !nara.ledger.since(nara.clock.nowNs() - quietAfterNs).some(({ emitter }) => emitter === name);

  const contact = async (candidate: MeshHint): Promise<void> => {
    const { name, meshIp } = candidate;
    const key = keyring.keyOf(name);
    if (key === undefined) {
      if (!(await mesh.resolveKey(name, candidate))) return;
    } else if (key === candidate.publicKey) mesh.peers.addHint(name, meshIp);
    else return;
    const wasOnline = neighbourStore.get(name)?.life.online === "ONLINE";
    const exchanged = await exchangeZine(name);
    if (exchanged.ok && !wasOnline && isQuiet(name))
      nara.emit(seen, { observer: me.name, subject: name, via: "mesh" });
    if (exchanged.ok || exchanged.error.status !== unauthorisedStatus) return;
    nara.after(retryDelayMs, () => exchangeZine(name));
  };

  const search = async (): Promise<void> => {
    isDue =
      settings.preferences.readOnly ||
      settings.transport.mode() !== "gossip" ||
      mesh.address() === undefined;
    if (isDue) return;
    const hints = [...(await mesh.hints()), ...shuffled(addressesInHeyTheres(nara), nara.random)];
    const candidates = new Map<string, MeshHint>();
    for (const hint of hints) {
      const { name } = hint;
      if (candidates.size >= maxContacts) break;
      if (name === me.name || !isValidPeerName(name) || isOnlineNeighbour(name)) continue;
      if (!candidates.has(name)) candidates.set(name, hint);
    }
    await Promise.all([...candidates.values()].map(contact));
  };

  const searchIfDue = (): void => {
    if (isDue) detach(search(), nara.log);
  };
  const subscriptions = [mesh.onChange(searchIfDue), settings.transport.onChange(searchIfDue)];

  return {
    start() {
      nara.after(firstSearchMs, () => search());
      nara.after(secondSearchMs, () => {
        detach(search(), nara.log);
        nara.every(
          () => searchPeriodMs,
          () => search(),
        );
      });
    },
    stop() {
      for (const unsubscribe of subscriptions) unsubscribe();
    },
  };
}

/** Returns the latest mesh address of each nara, according to the hey_theres in the ledger. */
function addressesInHeyTheres({ ledger }: Pick<ServiceContext, "ledger">): readonly MeshHint[] {
  const latest = new Map<string, MeshHint & { readonly tsNs: bigint }>();
  for (const { tsNs, payload } of ledger.ofKind("hey-there")) {
    const { From: name, PublicKey: publicKey, MeshIP: meshIp } = payload;
    if (tsNs >= (latest.get(name)?.tsNs ?? 0n)) latest.set(name, { name, publicKey, meshIp, tsNs });
  }
  return [...latest.values()].filter(({ meshIp }) => meshIp !== "");
}
