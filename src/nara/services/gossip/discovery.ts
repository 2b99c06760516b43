/**
 * Finds other naras for a nara that does not use the plaza. It asks the relay
 * (`MeshTransport.hints`), and reads addresses in the hey_theres that others have sent. It
 * exchanges a zine with each nara that answers with the expected key, and then knows it.
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1, Discovery; docs/reference/differences.md, HTTP between naras)
 */
import type { Outcome } from "../../base/outcome.ts";
import type { MeshHint } from "../../base/ports.ts";
import { shuffled } from "../../base/random.ts";
import { seen } from "../../events/presence.ts";
import { isValidPeerName } from "../../identity/names.ts";
import type { AskRefusal } from "../../mesh/client.ts";
import { canCall, isOnline } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";

/**
 * Time of the first search. By then, this nara has emitted its hey_there, which its zine contains
 * (presence-and-life §3).
 */
const firstSearchMs = 6_000;
/** Time of the second search, and the period after it (mesh-runtime-checkpoints §1, Discovery). */
const secondSearchMs = 35_000;
const searchPeriodMs = 300_000;
/** Naras that are contacted in one search: as many as a relay lists (docs/reference/tunnel.md §5). */
const maxContacts = 16;
/**
 * If the other nara does not know the key of this one, it looks it up in this time (resolve-key.ts).
 * Then the exchange is tried again.
 */
const askAgainMs = 10_000;
const unauthorisedStatus = 401;
/** A nara without events for this time needs somebody who has seen it (docs/reference/protocol/presence-and-life.md §5, Seen event). */
const quietAfterNs = 300_000_000_000n;

/** @param exchangeZine exchanges zines with a nara, which becomes a neighbour by that */
export function createDiscovery(
  nara: ServiceContext,
  exchangeZine: (name: string) => Promise<Outcome<void, AskRefusal>>,
) {
  const { mesh, keyring, me, neighbourStore, settings } = nara;
  /** The last search was skipped, because the mode or the missing address did not allow it. */
  let isDue = false;

  const isOnlineNeighbour = (name: string): boolean => {
    const known = neighbourStore.get(name);
    return known !== undefined && isOnline(known) && canCall(nara, name);
  };

  /** Whether it has signed no event lately by which others know that it is online. */
  const isQuiet = (name: string): boolean =>
    !nara.ledger.since(nara.clock.nowNs() - quietAfterNs).some(({ emitter }) => emitter === name);

  const contact = async (stranger: MeshHint): Promise<void> => {
    const { name, meshIp } = stranger;
    const key = keyring.keyOf(name);
    if (key === undefined) {
      if (!(await mesh.resolveKey(name, stranger))) return;
    } else if (key === stranger.publicKey) mesh.peers.addHint(name, meshIp);
    else return;
    const wasOnline = neighbourStore.get(name)?.life.online === "ONLINE";
    const exchanged = await exchangeZine(name);
    if (exchanged.ok && !wasOnline && isQuiet(name))
      nara.emit(seen, { observer: me.name, subject: name, via: "mesh" });
    if (exchanged.ok || exchanged.refusal.status !== unauthorisedStatus) return;
    nara.after(askAgainMs, () => void exchangeZine(name));
  };

  const search = async (): Promise<void> => {
    isDue =
      settings.manners.readOnly || settings.transport.mode() !== "gossip" || mesh.address() === "";
    if (isDue) return;
    const hints = [...(await mesh.hints()), ...shuffled(addressesInHeyTheres(nara), nara.random)];
    const strangers = new Map<string, MeshHint>();
    for (const hint of hints) {
      const { name } = hint;
      if (strangers.size >= maxContacts) break;
      if (name === me.name || !isValidPeerName(name) || isOnlineNeighbour(name)) continue;
      if (!strangers.has(name)) strangers.set(name, hint);
    }
    await Promise.all([...strangers.values()].map(contact));
  };

  const searchIfDue = (): void => {
    if (isDue) void search();
  };
  const stopListening = [mesh.onChange(searchIfDue), settings.transport.onChange(searchIfDue)];

  return {
    start() {
      nara.after(firstSearchMs, () => void search());
      nara.after(secondSearchMs, () => {
        void search();
        nara.every(
          () => searchPeriodMs,
          () => void search(),
        );
      });
    },
    stop() {
      for (const stop of stopListening) stop();
    },
  };
}

/** The latest address of each nara, from the hey_theres in the ledger. */
function addressesInHeyTheres({ ledger }: Pick<ServiceContext, "ledger">): readonly MeshHint[] {
  const latest = new Map<string, MeshHint & { readonly tsNs: bigint }>();
  for (const { tsNs, payload } of ledger.ofKind("hey-there")) {
    const { From: name, PublicKey: publicKey, MeshIP: meshIp } = payload;
    if (tsNs >= (latest.get(name)?.tsNs ?? 0n)) latest.set(name, { name, publicKey, meshIp, tsNs });
  }
  return [...latest.values()].filter(({ meshIp }) => meshIp !== "");
}
