/**
 * Creates the network ports of a nara that connects to a server: the plaza (MQTT), the mesh and the
 * server API. The mesh and the API use a tunnel: a WebSocket to the server's relay, which forwards
 * HTTP requests between naras.
 *
 * A server may split its plaza into several villages. The relay's welcome message, which completes
 * the tunnel handshake, assigns the nara to one of them. It also lists the nara's bootstrap peers:
 * the residents that the nara trusts by configuration.
 *
 * A website village is the separate plaza of a third-party site that embeds naras. It has no relay.
 */

import type { ServerApi } from "../app/base/server-api.ts";
import {
  type Cancel,
  type KeyPair,
  noMesh,
  type Plaza,
  type PlazaClosed,
  type PlazaLink,
  type Ports,
} from "../nara/base/ports.ts";
import { backoffMs, waitAtMost } from "../nara/base/retry.ts";
import type { VillageKind } from "../nara/base/village-kinds.ts";
import { utf8 } from "../nara/codec/utf8.ts";
import { type Identity, nextNamesOf } from "../nara/identity/identity.ts";
import { serverBusy } from "../tunnel/busy-reason.ts";
import { firstVillage, signedOffReason, type VillagePreference } from "../tunnel/handshake.ts";
import type { ClientSocket } from "./client-socket.ts";
import { createTunnelClient, type TunnelClient } from "./mesh/tunnel-client.ts";
import { lastWillTopic, parseCloseReason, withNewClientIds } from "./plaza/mqtt-plaza.ts";
import { createFailingPlaza, createWebSocketPlaza } from "./plaza/mqtt-web-socket.ts";

export interface ServerConnectionOptions extends Pick<Ports, "clock" | "random"> {
  readonly identity: Identity;
  readonly keyPair: KeyPair;
  /** The broker's `ws://` or `wss://` URL. */
  readonly plazaUrl: string;
  /** `ws://…/tunnel` or `wss://…/tunnel`, or undefined to connect without a relay. */
  readonly relayUrl?: string | undefined;
  /** The kind of village to which `plazaUrl` points, if known. A website's ignores `relayUrl`. */
  readonly villageKind?: VillageKind | undefined;
  /** The name of the nara that invited this nara. A new nara asks to join the inviter's village. */
  readonly invitedBy?: string | undefined;
  /** The link to a closed village. See `VillagePreference`. */
  readonly door?: Pick<VillagePreference, "link" | "insists"> | undefined;
  /** Opens a socket. Defaults to the global `WebSocket`, which Node 20 does not have. */
  readonly openSocket?: (url: string, protocols: string | string[]) => ClientSocket;
  /** Delays the tunnel's first connection until `mesh.reconnectNow` is called. */
  readonly manualConnect?: boolean;
}

export interface ServerConnection {
  readonly plaza: Plaza;
  readonly mesh: TunnelClient;
  /** The server API. Absent if there is no relay. */
  readonly server?: ServerApi;
}

const noRelay: TunnelClient = {
  ...noMesh,
  village: () => firstVillage,
  isDisplaced: () => false,
  isErased: () => false,
  hasMoved: () => false,
  nameRefusal: () => undefined,
  ownedName: () => undefined,
  needsUpdate: () => false,
  lastCloseReason: () => "rejected",
  bootstrapPeers: () => [],
  reconnectNow: () => {},
  stop: () => {},
};

export function connectToServer(options: ServerConnectionOptions): ServerConnection {
  const { identity, keyPair, plazaUrl, relayUrl, clock, random } = options;
  const { name, id } = identity;
  const { openSocket = (url, protocols) => new WebSocket(url, protocols) } = options;
  const plazaAt = (url: string) => createWebSocketPlaza({ url, openSocket });
  if (options.villageKind === "website") return connectOnWebsite(plazaAt(plazaUrl));
  if (relayUrl === undefined) return { plaza: withNewClientIds(plazaAt(plazaUrl)), mesh: noRelay };
  const isPlazaOfServer = new URL("/", plazaUrl).href === new URL("/", relayUrl).href;
  const { server, ...mesh } = createTunnelClient({
    clock,
    random,
    url: relayUrl,
    openSocket,
    manualConnect: options.manualConnect,
    identity: { name, id, keyPair, nextNames: nextNamesOf(identity) },
    seed: identity.soul.seed,
    inVillage: isPlazaOfServer ? { near: options.invitedBy ?? "", ...options.door } : undefined,
  });
  const plazaIn = (village: number): Plaza =>
    // When the plaza opens, the nara announces its mesh address. Reconnect the tunnel immediately,
    // so that peers can reach that address.
    withOpenListener(plazaAt(urlOfVillage(plazaUrl, village, mesh.pass?.())), mesh.reconnectNow);
  // The server's own broker allows duplicate client ids (src/relay/plaza/client-session.ts), so
  // `withNewClientIds` is not needed.
  if (isPlazaOfServer) return { plaza: plazaAfterWelcome(plazaIn, mesh, options), mesh, server };
  // The plaza is a third-party broker. The relay's server does not know the naras on that broker,
  // so disable the server's name lookup and bootstrap peers.
  const { findOwners: _, ...withoutVillages } = mesh;
  return {
    plaza: withNewClientIds(plazaIn(firstVillage)),
    mesh: { ...withoutVillages, bootstrapPeers: () => [] },
    server,
  };
}

function urlOfVillage(plazaUrl: string, village: number, pass: string | undefined): string {
  if (village === firstVillage && pass === undefined) return plazaUrl;
  const url = new URL(plazaUrl);
  url.searchParams.set("village", String(village));
  if (pass !== undefined) url.searchParams.set("pass", pass);
  return url.href;
}

const withOpenListener = (plaza: Plaza, listener: () => void): Plaza => ({
  ...plaza,
  connect: (attempt) =>
    plaza.connect({
      ...attempt,
      onOpen() {
        listener();
        attempt.onOpen();
      },
    }),
});

/**
 * How long to wait for the relay's welcome before falling back to the first village. The timeout is
 * long because a slow server is probably overloaded. If all its clients fell back to one village,
 * the load would increase further.
 */
const maxWaitForWelcomeMs = 60_000;
/**
 * A nara that already has a village rejoins its plaza after this time (with jitter), even if the
 * tunnel is still waiting. Its neighbours would otherwise soon consider it MISSING.
 */
const maxAbsence = { firstMs: 90_000 };
/** While the tunnel waits for its turn, the plaza checks on it at this interval, without a socket. */
const tunnelIsWaiting: PlazaClosed = { error: parseCloseReason(serverBusy), retryAfterMs: 250 };

/**
 * Returns a plaza that connects to the nara's village, but reports that it is open only after the
 * relay's welcome. The welcome lists the bootstrap peers, without which the nara would trust any
 * stranger (docs/explanation/trust-and-life.md).
 *
 * To save time, the MQTT connection opens immediately to the last known village. The connection is
 * replaced if the welcome assigns a different village.
 *
 * If the relay rejects the nara, the plaza of the first village opens. If the relay is overloaded,
 * the connection closes. It also closes if the name is taken, because the nara would be an impostor.
 * If the relay is busy or has signed the nara off, the plaza waits as well.
 */
export function plazaAfterWelcome(
  plazaIn: (village: number) => Plaza,
  mesh: Pick<
    TunnelClient,
    | "address"
    | "village"
    | "pass"
    | "unreachableReason"
    | "lastCloseReason"
    | "nameRefusal"
    | "onChange"
  >,
  { clock, random }: Pick<Ports, "clock" | "random">,
): Plaza {
  let rejoinAtMs: number | undefined;
  mesh.onChange(() => {
    if (mesh.unreachableReason() === undefined) rejoinAtMs = undefined;
    else if (mesh.address() !== undefined)
      rejoinAtMs ??= clock.monotonicMs() + backoffMs(maxAbsence, 0, random);
  });
  const mustWait = (): boolean =>
    mesh.lastCloseReason() === "busy" &&
    (rejoinAtMs === undefined || clock.monotonicMs() < rejoinAtMs);

  const waitForRelay = async (): Promise<void> => {
    if (mesh.address() !== undefined || mesh.lastCloseReason() === "rejected" || mustWait()) return;
    let stopListening!: Cancel;
    const changed = new Promise<void>((resolve) => {
      stopListening = mesh.onChange(() => {
        // After any other failure, the next attempt may succeed, for example with a corrected clock.
        const reason = mesh.lastCloseReason();
        const hasDecided = reason === "busy" || reason === "overloaded" || reason === "rejected";
        if (mesh.address() !== undefined || hasDecided) resolve();
      });
    });
    await waitAtMost(clock, maxWaitForWelcomeMs, changed);
    stopListening();
  };

  const connect: Plaza["connect"] = (attempt) => {
    if (mesh.unreachableReason() === signedOffReason)
      return createFailingPlaza({ error: parseCloseReason(signedOffReason) }).connect(attempt);
    if (mustWait()) return createFailingPlaza(tunnelIsWaiting).connect(attempt);
    let state: "waiting" | "open" | "closed" = "waiting";
    const currentDoor = (): string => `${mesh.village()} ${mesh.pass?.()}`;
    let door = currentDoor();
    let refusal: PlazaClosed | undefined;
    const join = (wanted: string): PlazaLink =>
      plazaIn(mesh.village()).connect({
        ...attempt,
        async onOpen() {
          await waitForRelay();
          if (wanted !== door || state !== "waiting") return;
          const reason = mesh.unreachableReason();
          const isOverloaded =
            mesh.address() === undefined && mesh.lastCloseReason() === "overloaded";
          if (mustWait()) refusal = tunnelIsWaiting;
          else if ((isOverloaded || mesh.nameRefusal() === "taken") && reason !== undefined)
            refusal = { error: parseCloseReason(reason), isRejected: true };
          if (refusal !== undefined) return link.close();
          state = "open";
          attempt.onOpen();
        },
        onClosed(closed) {
          if (wanted !== door) return;
          end();
          attempt.onClosed(refusal ?? (mustWait() ? tunnelIsWaiting : closed));
        },
      });
    const end = (): void => {
      state = "closed";
      stopFollowing();
    };
    const stopFollowing = mesh.onChange(() => {
      if (currentDoor() === door) return;
      const staleLink = link;
      // If the plaza has already been reported as open, only close the link. The nara then
      // reconnects and subscribes in the new village.
      if (state === "waiting") {
        door = currentDoor();
        link = join(door);
      }
      void staleLink.close();
    });
    let link = join(door);
    return {
      subscribe: (filter) => link.subscribe(filter),
      publish: (...message) => link.publish(...message),
      ping: async () => link.ping?.(),
      whenRead: async () => link.whenRead?.(),
      close() {
        end();
        return link.close();
      },
    };
  };
  return { address: plazaIn(firstVillage).address, connect };
}

/**
 * Wraps a plaza so that each subscription first awaits `wait()`. This also delays publishing,
 * because a nara publishes nothing until it has subscribed.
 */
export function delaySubscriptions(plaza: Plaza, wait: () => Promise<unknown>): Plaza {
  return {
    ...plaza,
    connect(attempt) {
      const link = plaza.connect(attempt);
      return {
        ...link,
        async subscribe(filter) {
          await wait();
          return link.subscribe(filter);
        },
      };
    },
  };
}

/**
 * Connects to a website village. A nara normally leaves its last will (a pre-signed chau) with the
 * relay. A website village has no relay, so its broker stores the last will, and publishes it if
 * the nara disconnects unexpectedly (docs/explanation/browser.md).
 */
export function connectOnWebsite(plaza: Plaza, willTopic = lastWillTopic): ServerConnection {
  let link: PlazaLink | undefined;
  return {
    plaza: {
      ...plaza,
      connect: (attempt) => {
        link = plaza.connect(attempt);
        return link;
      },
    },
    mesh: {
      ...noRelay,
      villageKind: "website",
      setLastWill: (event = "") => link?.publish(willTopic, utf8(event), 0),
    },
  };
}
