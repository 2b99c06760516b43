/** Connects a nara to a server: to its relay, and to its plaza or another one. */
import {
  type Cancel,
  type Clock,
  type KeyPair,
  noMesh,
  type Plaza,
  type PlazaClosed,
  type PlazaLink,
  type Ports,
} from "../nara/base/ports.ts";
import { waitAtMost } from "../nara/base/retry.ts";
import type { ServerApi } from "../nara/base/server-api.ts";
import type { CurrentTexts } from "../nara/base/texts.ts";
import { utf8 } from "../nara/codec/utf8.ts";
import type { Identity } from "../nara/identity/identity.ts";
import { firstVillage } from "../tunnel/handshake.ts";
import { createTunnelClient, type TunnelClient } from "./mesh/tunnel-client.ts";
import { withNewClientIds } from "./plaza/mqtt-plaza.ts";
import { createWebSocketPlaza } from "./plaza/mqtt-web-socket.ts";

export interface ServerConnectionOptions extends Pick<Ports, "clock" | "random"> {
  readonly identity: Identity;
  readonly keyPair: KeyPair;
  /** The default is English. */
  readonly texts?: CurrentTexts;
  /** `ws://` or `wss://`. */
  readonly plazaUrl: string;
  /** `ws://…/tunnel` or `wss://…/tunnel`; "" for none. */
  readonly relayUrl: string;
  /** The plaza is the village of a website. */
  readonly isOnWebsite?: boolean;
  /** The name of the friend who has invited this nara. A new nara joins its village. */
  readonly invitedBy?: string | undefined;
  /** The default is the global one, which Node 20 does not have. */
  readonly WebSocket?: typeof WebSocket;
}

export interface ServerConnection {
  readonly plaza: Plaza;
  readonly mesh: TunnelClient;
  /** Absent without a relay. */
  readonly server?: ServerApi;
}

const noRelay: TunnelClient = {
  ...noMesh,
  village: () => firstVillage,
  isDisplaced: () => false,
  isErased: () => false,
  needsUpdate: () => false,
  lastEnd: () => "refused",
  guides: () => [],
  reconnectNow: () => {},
  stop: () => {},
};

export function connectToServer(options: ServerConnectionOptions): ServerConnection {
  const { identity, keyPair, plazaUrl, relayUrl, clock, random } = options;
  const { name, id } = identity;
  const openSocket = (url: string, protocols: string | string[]): WebSocket =>
    new (options.WebSocket ?? WebSocket)(url, protocols);
  const plazaAt = (url: string) => createWebSocketPlaza({ url, texts: options.texts, openSocket });
  if (options.isOnWebsite) return connectOnWebsite(plazaAt(plazaUrl));
  if (relayUrl === "") return { plaza: withNewClientIds(plazaAt(plazaUrl)), mesh: noRelay };
  const isPlazaOfServer = new URL("/", plazaUrl).href === new URL("/", relayUrl).href;
  const { server, ...mesh } = createTunnelClient({
    clock,
    random,
    url: relayUrl,
    openSocket,
    identity: { name, id, keyPair },
    seed: identity.soul.seed,
    inVillage: isPlazaOfServer ? { near: options.invitedBy ?? "" } : undefined,
  });
  const plazaIn = (village: number): Plaza =>
    // The nara announces its mesh address when the plaza opens, so others must be able to call it there.
    withOpenListener(plazaAt(urlOfVillage(plazaUrl, village)), mesh.reconnectNow);
  // At the server, two clients may have the same id (src/server/plaza/client-session.ts).
  if (isPlazaOfServer) return { plaza: plazaAfterWelcome(plazaIn, mesh, clock), mesh, server };
  // The server and its residents know nobody at another plaza.
  const { findOwners: _, ...withoutVillages } = mesh;
  return {
    plaza: withNewClientIds(plazaIn(firstVillage)),
    mesh: { ...withoutVillages, guides: () => [] },
    server,
  };
}

function urlOfVillage(plazaUrl: string, village: number): string {
  if (village === firstVillage) return plazaUrl;
  const url = new URL(plazaUrl);
  url.searchParams.set("village", String(village));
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
 * After this time, the plaza of the first village opens without a welcome. An overloaded relay is slow, and would get
 * much more work if its whole crowd met there.
 */
const maxWaitForWelcomeMs = 60_000;

/**
 * The plaza of the nara's village. It opens when the relay has answered: its welcome names the village and the guides,
 * and a nara without guides would believe everybody (docs/explanation/trust-and-life.md). To save time, it connects
 * to the likeliest village meanwhile. For a nara that must do without a tunnel, it is the plaza of the first village.
 */
export function plazaAfterWelcome(
  plazaIn: (village: number) => Plaza,
  mesh: Pick<TunnelClient, "address" | "village" | "trouble" | "lastEnd" | "onChange">,
  clock: Pick<Clock, "after">,
): Plaza {
  const waitForRelay = async (): Promise<void> => {
    if (mesh.address() !== "" || mesh.lastEnd() === "refused") return;
    let stopListening!: Cancel;
    const changed = new Promise<void>((resolve) => {
      stopListening = mesh.onChange(() => {
        if (mesh.address() !== "" || mesh.lastEnd() !== "lost") resolve();
      });
    });
    await waitAtMost(clock, maxWaitForWelcomeMs, changed);
    stopListening();
  };

  const connect: Plaza["connect"] = (attempt) => {
    let state: "waiting" | "open" | "closed" = "waiting";
    let village = mesh.village();
    let refusal: PlazaClosed | undefined;
    const join = (wanted: number): PlazaLink =>
      plazaIn(wanted).connect({
        ...attempt,
        async onOpen() {
          await waitForRelay();
          if (wanted !== village || state !== "waiting") return;
          if (mesh.address() === "" && mesh.lastEnd() === "put off") {
            refusal = { reason: mesh.trouble(), isRefused: true };
            return link.close();
          }
          state = "open";
          attempt.onOpen();
        },
        onClosed(closed) {
          if (wanted !== village) return;
          end();
          attempt.onClosed(refusal ?? closed);
        },
      });
    const end = (): void => {
      state = "closed";
      stopFollowing();
    };
    const stopFollowing = mesh.onChange(() => {
      if (mesh.village() === village) return;
      const wrong = link;
      // If the nara has subscribed already, it learns that the plaza has closed, and connects again.
      if (state === "waiting") {
        village = mesh.village();
        link = join(village);
      }
      void wrong.close();
    });
    let link = join(village);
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

/** The same plaza, whose subscriptions wait. A nara publishes nothing before it has subscribed. */
export function subscribingAfter(plaza: Plaza, wait: () => Promise<unknown>): Plaza {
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

/** @param origin web address, with `http:` or `https:` */
export function socketUrl(path: string, origin: string): string {
  const url = new URL(path, origin);
  url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
  return url.href;
}

/** Nobody receives these messages. Each is a chau event, or empty to withdraw the earlier one. */
export const keptChauTopic = "chau";

/**
 * A village has no relay. So a nara leaves its chau with the plaza of the village, which publishes it if the
 * nara disappears (docs/explanation/hosts.md).
 */
function connectOnWebsite(plaza: Plaza): ServerConnection {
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
      leaveChau: (event: string) => link?.publish(keptChauTopic, utf8(event), 0),
    },
  };
}
