/**
 * Tracks the naras that are connected to this relay. A connected nara either has a tunnel, or runs
 * in this process. Each has a unique name, a village and a mesh address.
 *
 * If the same nara connects again, to this server or to another one, the newer connection replaces
 * the older one.
 *
 * The relay is the server's reverse proxy for naras in browsers, and a tunnel is a nara's WebSocket
 * connection to the relay.
 */

import type { Cancel, MeshHint } from "../../nara/base/ports.ts";
import { err } from "../../nara/base/result.ts";
import type { ClientIp } from "../admission/client-ips.ts";
import { closeCode } from "../admission/connection.ts";
import type { NaraKey } from "../plaza/last-wills.ts";
import type { RequestHead } from "../tunnel/frames.ts";
import { displacedReason, nameRefusalReason } from "../tunnel/handshake.ts";
import type { ExchangeResult, SendRequest } from "../tunnel/tunnel.ts";
import type { MeshAddresses, TunnelError } from "./addresses.ts";

export interface NaraInVillage extends NaraKey {
  readonly village: number;
}

export interface ConnectingNara extends NaraInVillage {
  readonly clientIp: ClientIp;
  /**
   * Tells the nara its mesh address.
   *
   * @param leave must be called when the nara disconnects
   * @returns a function that sends a request to the nara, or undefined if it has already
   *   disconnected
   */
  welcome(address: string, leave: () => void): SendRequest | undefined;
  /** Disconnects the nara with a close code and a reason. */
  dismiss(...error: TunnelError): void;
}

export interface ConnectedNara
  extends MeshHint,
    Pick<ConnectingNara, "village" | "clientIp" | "dismiss"> {
  readonly send: SendRequest;
}

export interface ConnectedNaras {
  /** The naras that are connected to this process. */
  readonly byName: ReadonlyMap<string, ConnectedNara>;
  /** Looks up a connected nara in a village, on any server of the cluster. */
  find(village: number, name: string): Promise<MeshHint | undefined>;
  /**
   * Assigns an address and calls `nara.welcome`, or calls `nara.dismiss` on failure. The caller
   * must already have reserved the nara's name (`NameRegistry`).
   */
  add(nara: ConnectingNara): Promise<void>;
}

/** The hook through which several relays act as one. Its addresses are in canonical form. */
export interface OtherRelays {
  /** Tells the other relays that a nara is connecting here. */
  announceArrival(nara: NaraInVillage): void;
  onArrival(listener: (nara: NaraInVillage) => void): Cancel;
  /** Lets the other relays find a nara and send requests to it, from `ready` until `cancel`. */
  expose(
    nara: NaraInVillage & MeshHint,
    address: string,
    send: SendRequest,
  ): { readonly ready: Promise<unknown>; cancel(): void };
  find(village: number, name: string): Promise<MeshHint | undefined>;
  /** Resolves with undefined if no reachable relay has this address. */
  forward(
    village: number,
    address: string,
    head: RequestHead,
    body: Uint8Array,
  ): Promise<ExchangeResult | undefined>;
}

interface ConnectedNarasDeps {
  readonly otherRelays?: OtherRelays | undefined;
  addressesIn(village: number): MeshAddresses;
  /** Called when a nara connects to any server of the cluster. */
  onArrival(nara: NaraInVillage): void;
}

export function createConnectedNaras(deps: ConnectedNarasDeps): ConnectedNaras {
  const { otherRelays } = deps;
  const byName = new Map<string, ConnectedNara>();
  /** A mutex per name, which serialises concurrent connections under the same name. */
  const arrivals = new Map<string, Promise<unknown>>();

  const dismissEarlier = (nara: NaraInVillage): void => {
    const earlier = byName.get(nara.name);
    if (earlier?.publicKey === nara.publicKey) earlier.dismiss(closeCode.policy, displacedReason);
    deps.onArrival(nara);
  };
  otherRelays?.onArrival(dismissEarlier);

  const arrive = async (nara: ConnectingNara): Promise<void> => {
    const { name, publicKey, village, clientIp, dismiss } = nara;
    const addresses = deps.addressesIn(village);
    dismissEarlier(nara);
    if (byName.has(name)) return dismiss(...nameTakenError(name));
    otherRelays?.announceArrival(nara);
    const address = await addresses.take(name, clientIp);
    if (!address.ok) return dismiss(...address.error);
    const meshIp = address.value;
    let hasLeft = false;
    let sendToNara: SendRequest | undefined;
    const send: SendRequest = async (...request) => sendToNara?.(...request) ?? err("unreachable");
    const exposed = otherRelays?.expose({ ...nara, meshIp }, addresses.canonical(meshIp), send);
    const leave = (): void => {
      if (hasLeft) return;
      hasLeft = true;
      byName.delete(name);
      exposed?.cancel();
      addresses.release(name);
    };
    await exposed?.ready;
    sendToNara = nara.welcome(meshIp, leave);
    if (sendToNara === undefined) return leave();
    const dismissAndLeave: ConnectedNara["dismiss"] = (...error) => {
      dismiss(...error);
      leave();
    };
    byName.set(name, {
      name,
      publicKey,
      meshIp,
      village,
      clientIp,
      send: sendToNara,
      dismiss: dismissAndLeave,
    });
  };

  return {
    byName,
    async find(village: number, name: string): Promise<MeshHint | undefined> {
      const here = byName.get(name);
      return here?.village === village ? here : otherRelays?.find(village, name);
    },
    async add(nara: ConnectingNara): Promise<void> {
      const arrived = Promise.resolve(arrivals.get(nara.name)).then(() => arrive(nara));
      arrivals.set(nara.name, arrived);
      await arrived;
      if (arrivals.get(nara.name) === arrived) arrivals.delete(nara.name);
    },
  };
}

export const nameTakenError = (name: string): TunnelError => [
  closeCode.policy,
  nameRefusalReason("taken", name),
];
