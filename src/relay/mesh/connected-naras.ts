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

import type { Cancel, Clock, MeshHint, RelayStatus } from "../../nara/base/ports.ts";
import { err } from "../../nara/base/result.ts";
import type { RequestHead } from "../../tunnel/frames.ts";
import {
  displacedReason,
  firstVillage,
  nameRefusalReason,
  type TunnelStatus,
} from "../../tunnel/handshake.ts";
import type { ExchangeResult, SendRequest } from "../../tunnel/tunnel.ts";
import type { ClientIp } from "../admission/client-ips.ts";
import { closeCode } from "../admission/connection.ts";
import type { NaraKey } from "../plaza/last-wills.ts";
import { labelOfName, privateAddressOf, publicAddressOf, type RelayEndpoint } from "./addresses.ts";
import { createPublicAddresses, type SharedAddresses, type TunnelEnd } from "./public-addresses.ts";

/** The WebSocket close code and reason with which a tunnel is rejected or closed. */
export type TunnelError = readonly [code: number, reason: string];

export interface NaraInVillage extends NaraKey {
  readonly village: number;
}

export interface ConnectingNara extends NaraInVillage {
  readonly clientIp: ClientIp;
  readonly isResident?: boolean;
  /**
   * Tells the nara its mesh address.
   *
   * @param leave must be called when the nara disconnects
   * @returns a function that sends a request to the nara, or undefined if it has already
   *   disconnected
   */
  welcome(status: TunnelStatus, leave: (end?: TunnelEnd) => void): SendRequest | undefined;
  /** Tells the nara that its address or the status of the relay has changed. */
  update(status: TunnelStatus): void;
  /** Disconnects the nara with a close code and a reason. */
  dismiss(...error: TunnelError): void;
  /** If the nara has a last will, publishes it and disconnects the nara. For a shutdown. */
  readonly signOff?: (() => Promise<void>) | undefined;
}

/** Its `meshIp` is the private address, which never changes. */
export interface ConnectedNara
  extends MeshHint,
    Pick<ConnectingNara, "village" | "clientIp" | "update" | "dismiss" | "signOff"> {
  readonly send: SendRequest;
}

export interface ConnectedNaras {
  /** The naras that are connected to this process. */
  readonly byName: ReadonlyMap<string, ConnectedNara>;
  readonly byLabel: ReadonlyMap<string, ConnectedNara>;
  /** Looks up a connected nara in a village, on any server of the cluster. */
  find(village: number, name: string): Promise<MeshHint | undefined>;
  /**
   * Assigns an address and calls `nara.welcome`, or calls `nara.dismiss` on failure. The caller
   * must already have reserved the nara's name (`NameRegistry`).
   */
  add(nara: ConnectingNara): Promise<void>;
  /** Tells every nara the current status of the relay, and the address that follows from it. */
  updateAll(): void;
  /** Returns whether a nara has been given this public address, by any server of the cluster. */
  holdsAddress(name: string, address: string): boolean;
}

/** The hook through which several relays act as one. */
export interface OtherRelays extends SharedAddresses {
  /** Tells the other relays that a nara is connecting here. */
  announceArrival(nara: NaraInVillage): void;
  onArrival(listener: (nara: NaraInVillage) => void): Cancel;
  /** Lets the other relays find a nara and send requests to it, from `ready` until `cancel`. */
  expose(
    nara: NaraInVillage & MeshHint,
    addresses: readonly string[],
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
  readonly clock: Pick<Clock, "after" | "nowNs">;
  readonly otherRelays?: OtherRelays | undefined;
  readonly endpoint: RelayEndpoint | undefined;
  status(): RelayStatus;
  /** Called when a nara connects to any server of the cluster. */
  onArrival(nara: NaraInVillage): void;
}

const privateStatus: RelayStatus = { mesh: "private", outbound: "unknown", inbound: "unknown" };

export function createConnectedNaras(deps: ConnectedNarasDeps): ConnectedNaras {
  const { otherRelays, endpoint } = deps;
  const byName = new Map<string, ConnectedNara>();
  const byLabel = new Map<string, ConnectedNara>();
  /** A mutex per name, which serialises concurrent connections under the same name. */
  const arrivals = new Map<string, Promise<unknown>>();

  const publicAddresses = createPublicAddresses({
    ...deps,
    isPublic: () => deps.status().mesh === "public",
    onChange(name) {
      const nara = byName.get(name);
      nara?.update(statusOf(nara));
    },
  });

  /** Outside naras can only be in the first village, so the other villages are always private. */
  const findPublicAddress = ({ name, village }: NaraInVillage): string | undefined =>
    village === firstVillage ? endpoint && publicAddressOf(labelOfName(name), endpoint) : undefined;
  const statusOf = (nara: NaraInVillage): TunnelStatus => {
    const relay =
      nara.village === firstVillage
        ? deps.status()
        : { ...privateStatus, isPlazaShared: deps.status().isPlazaShared };
    const announced = relay.mesh === "public" ? publicAddresses.addressOf(nara.name) : undefined;
    return { relay, address: announced ?? privateAddressOf(labelOfName(nara.name)) };
  };

  const dismissEarlier = (nara: NaraInVillage): void => {
    const earlier = byName.get(nara.name);
    if (earlier?.publicKey === nara.publicKey) earlier.dismiss(closeCode.policy, displacedReason);
    deps.onArrival(nara);
  };
  otherRelays?.onArrival(dismissEarlier);

  const arrive = async (nara: ConnectingNara): Promise<void> => {
    const {
      name,
      publicKey,
      village,
      clientIp,
      update,
      dismiss,
      signOff,
      isResident = false,
    } = nara;
    dismissEarlier(nara);
    if (byName.has(name)) return dismiss(...nameTakenError(name));
    otherRelays?.announceArrival(nara);
    const label = labelOfName(name);
    const meshIp = privateAddressOf(label);
    // Go naras remember former addresses, so the public one leads to the nara even if it is not given.
    const address = findPublicAddress(nara);
    const addresses = address === undefined ? [meshIp] : [meshIp, address];
    let hasLeft = false;
    let sendToNara: SendRequest | undefined;
    const send: SendRequest = async (...request) => sendToNara?.(...request) ?? err("unreachable");
    const exposed = otherRelays?.expose({ ...nara, meshIp }, addresses, send);
    const leave = (end: TunnelEnd = "closed"): void => {
      if (hasLeft) return;
      hasLeft = true;
      byName.delete(name);
      byLabel.delete(label);
      exposed?.cancel();
      publicAddresses.leave(name, end);
    };
    await exposed?.ready;
    if (address !== undefined) publicAddresses.join({ name, address, isResident });
    sendToNara = nara.welcome(statusOf(nara), leave);
    if (sendToNara === undefined) return leave();
    const dismissAndLeave: ConnectedNara["dismiss"] = (...error) => {
      dismiss(...error);
      leave();
    };
    const connected = {
      name,
      publicKey,
      meshIp,
      village,
      clientIp,
      send: sendToNara,
      update,
      signOff,
      dismiss: dismissAndLeave,
    };
    byName.set(name, connected);
    byLabel.set(label, connected);
  };

  return {
    byName,
    byLabel,
    async find(village: number, name: string): Promise<MeshHint | undefined> {
      const here = byName.get(name);
      return here?.village === village ? here : otherRelays?.find(village, name);
    },
    async add(nara: ConnectingNara): Promise<void> {
      const arrived = Promise.allSettled([arrivals.get(nara.name)]).then(() => arrive(nara));
      arrivals.set(nara.name, arrived);
      await arrived.finally(() => {
        if (arrivals.get(nara.name) === arrived) arrivals.delete(nara.name);
      });
    },
    holdsAddress: publicAddresses.holdsAddress,
    updateAll() {
      publicAddresses.review();
      for (const nara of byName.values()) nara.update(statusOf(nara));
    },
  };
}

export const nameTakenError = (name: string): TunnelError => [
  closeCode.policy,
  nameRefusalReason("taken", name),
];
