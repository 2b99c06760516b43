/** Connects a nara to a server: to its relay, and to its plaza or another one. */
import type { Cancel, Clock, KeyPair, Plaza, Ports } from "../nara/base/ports.ts";
import type { CurrentTexts } from "../nara/base/texts.ts";
import { waitAtMost } from "../nara/base/wait-at-most.ts";
import type { Identity } from "../nara/identity/identity.ts";
import { createTunnelClient, type TunnelClient } from "./mesh/tunnel-client.ts";
import { noMesh } from "./no-mesh.ts";
import { withNewClientIds } from "./plaza/client-ids.ts";
import { createWebSocketPlaza } from "./plaza/mqtt-web-socket.ts";
import { connectToVillage } from "./plaza/village-connection.ts";

export interface ServerConnectionParts extends Pick<Ports, "clock" | "random"> {
  readonly identity: Identity;
  readonly keyPair: KeyPair;
  /** The default is English. */
  readonly texts?: CurrentTexts;
  /** `ws://` or `wss://`. */
  readonly plazaUrl: string;
  /** `ws://…/tunnel` or `wss://…/tunnel`; "" for none. */
  readonly relayUrl: string;
  /** The plaza is the village of a website. */
  readonly isInVillage?: boolean;
  /** The default is the global one, which Node 20 does not have. */
  readonly WebSocket?: typeof WebSocket;
}

export interface ServerConnection {
  readonly plaza: Plaza;
  readonly mesh: TunnelClient;
}

const noRelay: TunnelClient = {
  ...noMesh,
  guides: () => [],
  reconnectNow: () => {},
  stop: () => {},
};

export function connectToServer(parts: ServerConnectionParts): ServerConnection {
  const { identity, keyPair, plazaUrl, relayUrl, clock, random } = parts;
  const { name, id } = identity;
  const openSocket = (url: string, protocols: string | string[]): WebSocket =>
    new (parts.WebSocket ?? WebSocket)(url, protocols);
  const plazaAlone = createWebSocketPlaza({ url: plazaUrl, texts: parts.texts, openSocket });
  if (parts.isInVillage) return connectToVillage(plazaAlone, noRelay);
  if (relayUrl === "") return { plaza: withNewClientIds(plazaAlone), mesh: noRelay };
  const mesh = createTunnelClient({
    clock,
    random,
    url: relayUrl,
    openSocket,
    identity: { name, id, keyPair },
  });
  const plaza: Plaza = {
    ...plazaAlone,
    connect: (attempt) =>
      plazaAlone.connect({
        ...attempt,
        onOpen: () => {
          // The nara announces its mesh address now, so others must be able to call it there.
          mesh.reconnectNow();
          attempt.onOpen();
        },
      }),
  };
  const isPlazaOfServer = new URL("/", plazaUrl).href === new URL("/", relayUrl).href;
  // At the server, two clients may have the same id (src/server/plaza/client-session.ts).
  if (isPlazaOfServer) return { plaza: subscribingAfterWelcome(plaza, mesh, clock), mesh };
  // The residents of the server know nobody at another plaza.
  return { plaza: withNewClientIds(plaza), mesh: { ...mesh, guides: () => [] } };
}

/** After this time, the nara subscribes without a welcome. A relay needs up to three seconds to check a name. */
const maxWaitForWelcomeMs = 10_000;

/**
 * The same plaza, whose subscriptions wait until the relay has answered. Its welcome names the guides, and
 * a nara without guides would believe everybody (docs/explanation/trust-and-life.md).
 */
export function subscribingAfterWelcome(
  plaza: Plaza,
  mesh: Pick<TunnelClient, "address" | "onChange">,
  clock: Pick<Clock, "after">,
): Plaza {
  const waitForRelay = async (): Promise<void> => {
    let stopListening!: Cancel;
    const changed = new Promise<void>((resolve) => {
      stopListening = mesh.onChange(resolve);
    });
    await waitAtMost(clock, maxWaitForWelcomeMs, changed);
    stopListening();
  };
  return subscribingAfter(plaza, async () => {
    if (mesh.address() === "") await waitForRelay();
  });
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
