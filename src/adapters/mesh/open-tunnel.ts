/** One attempt to open a tunnel: the socket and the handshake (docs/reference/tunnel.md §2). */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { createWatchdog } from "../../nara/base/watchdog.ts";
import {
  parseTunnelStatus,
  parseWelcome,
  respondToChallenge,
  type TunnelIdentity,
  type TunnelStatus,
  tunnelProtocol,
  tunnelQuery,
  type VillagePreference,
  type Welcome,
} from "../../tunnel/handshake.ts";
import { createTunnel, type SendRequest, type Tunnel } from "../../tunnel/tunnel.ts";
import type { ClientSocket } from "../client-socket.ts";

/**
 * Why the tunnel is closed.
 *
 * | reason | meaning |
 * |---|---|
 * | lost | the connection failed or stalled, or the relay stopped or had an error, so a retry may succeed |
 * | handshake-failed | this client ended the handshake, for example because its clock differs from the relay's |
 * | busy | the nara waits for its turn, and retries at the time that the relay has named |
 * | overloaded | a limit was reached, or the store has failed |
 * | rejected | the relay does not serve this nara, which must work without a tunnel |
 */
export type TunnelCloseReason = "lost" | "handshake-failed" | "busy" | "overloaded" | "rejected";
/** Maps WebSocket close codes to reasons (docs/reference/tunnel.md §1). */
const closeReasonByCode: Readonly<Record<number, TunnelCloseReason>> = {
  1013: "overloaded",
  1008: "rejected",
};

export const stalledReason = "the relay does not respond";

export interface TunnelEndpoint {
  /** `ws://…/tunnel` or `wss://…/tunnel`. */
  readonly url: string;
  readonly identity: TunnelIdentity;
  readonly clock: Clock;
  /** Opens a socket. Defaults to the global `WebSocket`. */
  readonly openSocket?: (url: string, protocol: string) => ClientSocket;
}

interface TunnelAttempt {
  readonly villagePreference: VillagePreference | undefined;
  readonly serve: SendRequest;
  onOpen(tunnel: Tunnel, welcome: Welcome): void;
  onStatus(status: TunnelStatus): void;
  /** Called exactly once. */
  onClosed(reason: string, closeReason: TunnelCloseReason): void;
}

/**
 * Makes one attempt to connect and to complete the handshake.
 *
 * @returns a function that closes the tunnel
 */
export function openTunnel(
  settings: TunnelEndpoint,
  attempt: TunnelAttempt,
): (reason: string) => void {
  const { url, identity, clock } = settings;
  const open = settings.openSocket ?? ((socketUrl, protocol) => new WebSocket(socketUrl, protocol));
  let step: "challenge" | "welcome" | "open" = "challenge";
  let tunnel: Tunnel | undefined;
  let isClosed = false;
  /** Guards each step of the handshake. The open tunnel has a watchdog of its own. */
  const watchdog = createWatchdog({ clock, onStalled: () => close(stalledReason) });
  const awaitNextStep = (): void => {
    watchdog.feed();
    watchdog.expect();
  };
  const onEnded = (reason: string, closeReason: TunnelCloseReason = "lost"): void => {
    if (isClosed) return;
    isClosed = true;
    watchdog.stop();
    tunnel?.dispose();
    attempt.onClosed(reason, closeReason);
  };
  let socket: ClientSocket;
  try {
    socket = open(new URL(tunnelQuery(new URL(url).host), url).href, tunnelProtocol);
  } catch {
    clock.after(0, () => onEnded(`${url} is not the address of a relay`));
    return onEnded;
  }
  socket.binaryType = "arraybuffer";
  const close = (reason: string, closeReason?: TunnelCloseReason) => {
    socket.close(1000);
    onEnded(reason, closeReason);
  };
  const onWelcome = (welcome: Welcome): void => {
    step = "open";
    watchdog.stop();
    tunnel = createTunnel({
      side: "nara",
      clock,
      socket: {
        send: (frame) => {
          if (socket.readyState === socket.OPEN) socket.send(frame as Uint8Array<ArrayBuffer>);
        },
        unsentBytes: () => socket.bufferedAmount,
        close,
      },
      serve: attempt.serve,
    });
    attempt.onOpen(tunnel, welcome);
  };
  const onText = (text: string) => {
    if (step === "challenge") {
      const nowMs = msOf(clock.nowNs());
      const response = respondToChallenge(
        text,
        identity,
        new URL(url).host,
        nowMs,
        attempt.villagePreference,
      );
      if (!response.ok) return close(response.error, "handshake-failed");
      step = "welcome";
      awaitNextStep();
      return socket.send(response.value);
    }
    if (step === "open") {
      const status = parseTunnelStatus(text);
      return status ? attempt.onStatus(status) : close("the relay sent an invalid status");
    }
    const welcome = parseWelcome(text);
    if (!welcome.ok) return close(welcome.error, "handshake-failed");
    onWelcome(welcome.value);
  };
  awaitNextStep();
  socket.addEventListener("open", awaitNextStep);
  socket.addEventListener("message", ({ data }) => {
    if (isClosed) return;
    if (typeof data === "string") onText(data);
    else if (data instanceof ArrayBuffer && tunnel !== undefined) {
      tunnel.receive(new Uint8Array(data));
    } else close("the server at this address is not a relay", "handshake-failed");
  });
  socket.addEventListener("error", () => {});
  socket.addEventListener("close", ({ reason, code }) => {
    onEnded(
      reason === "" ? "the connection to the relay was lost" : reason,
      closeReasonByCode[code],
    );
  });
  return close;
}
