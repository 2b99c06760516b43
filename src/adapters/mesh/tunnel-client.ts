/**
 * The nara's end of a tunnel (docs/reference/tunnel.md). It connects naras that others cannot call to the
 * mesh. When the tunnel is lost, it reconnects, and the relay keeps the address for a while.
 */

import { createListeners } from "../../nara/base/listeners.ts";
import type { Guide, MeshHandler, MeshTransport } from "../../nara/base/mesh-transport.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock, Random } from "../../nara/base/ports.ts";
import type { ServerApi } from "../../nara/base/server-api.ts";
import { createServing } from "../../nara/mesh/serving.ts";
import {
  answerChallenge,
  displacedReason,
  erasedReason,
  firstVillage,
  noMeshReason,
  readWelcome,
  type TunnelIdentity,
  tunnelProtocol,
  type VillageWish,
  type Welcome,
} from "../../tunnel/handshake.ts";
import { directoryTarget, isMailNotification, ownersTarget } from "../../tunnel/relay-requests.ts";
import { createStreams, type Streams } from "../../tunnel/streams.ts";
import { serveWholeRequest, type WholeResponse } from "../../tunnel/whole-bodies.ts";
import { createTunnelApi } from "./tunnel-api.ts";
import {
  createDirectoryReader,
  createNaraRequestMemory,
  createTunnelLeaveChau,
  createTunnelSend,
  limitRunning,
  serveExchange,
} from "./tunnel-exchanges.ts";

const firstRetryMs = 1_000;
const longestRetryMs = 60_000;

/**
 * Why there is no tunnel.
 *
 * | reason | meaning |
 * |---|---|
 * | lost | the relay has said nothing, so the next attempt may work |
 * | put off | the relay has no room now |
 * | refused | this nara must do without a tunnel |
 */
export type TunnelEnd = "lost" | "put off" | "refused";
/** By the code of the close frame (docs/reference/tunnel.md §1). */
const endOfCode: Readonly<Record<number, TunnelEnd>> = {
  1013: "put off",
  1008: "refused",
  4503: "refused",
};

export interface TunnelSettings {
  /** `ws://…/tunnel` or `wss://…/tunnel`. */
  readonly url: string;
  readonly identity: TunnelIdentity;
  /** The seed of the key pair. Without it, the server API is unsupported. */
  readonly seed?: Uint8Array;
  readonly clock: Clock;
  readonly random: Random;
  /** For a nara on the plaza of the same server. Then the relay chooses its village. */
  readonly inVillage?: Pick<VillageWish, "near"> | undefined;
  /** Opens a socket. Without it, the `WebSocket` of the browser or Node is used. */
  readonly openSocket?: (url: string, protocol: string) => WebSocket;
}

export interface TunnelClient extends MeshTransport {
  /** Empty until the tunnel has been open once. */
  readonly guides: () => readonly Guide[];
  /** The first one until the tunnel has been open once. */
  readonly village: () => number;
  /** How the last tunnel has ended. */
  lastEnd(): TunnelEnd;
  /** Whether the tunnel is closed because another device has opened one with the same key. */
  isDisplaced(): boolean;
  /** Whether the server has erased this nara. Then the tunnel does not reconnect. */
  isErased(): boolean;
  /** The server answers again, so a closed tunnel need not wait before it reconnects. */
  reconnectNow(): void;
  /** Closes the tunnel and does not reconnect. */
  stop(): void;
}

/** Opens the tunnel immediately and keeps it open. Never throws. */
export function createTunnelClient(
  settings: TunnelSettings,
): TunnelClient & { readonly server: ServerApi } {
  const { clock, random } = settings;
  let streams: Streams | undefined;
  let address = "";
  let village = 0;
  let guides: readonly Guide[] = [];
  let trouble = "the connection to the relay is not open yet";
  const changes = createListeners<void>();
  const serving = createServing();
  const api = createTunnelApi(clock, settings.seed);
  let lastEnd: TunnelEnd = "lost";
  let isStopped = false;
  let failures = 0;
  let openedAtMs = Number.POSITIVE_INFINITY;
  /** Defined while the tunnel is closed and waits before it reconnects. */
  let stopRetry: Cancel | undefined;
  let closeTunnel: (reason: string) => void = () => {};

  const attempt = (): void => {
    stopRetry = undefined;
    closeTunnel = openTunnel(settings, serving.handler, {
      wish: settings.inVillage && { ...settings.inVillage, village },
      onMail: api.handleMailNotification,
      onOpen: (opened, welcome) => {
        openedAtMs = clock.monotonicMs();
        streams = opened;
        ({ address, village, guides } = welcome);
        trouble = "";
        api.onOpen(opened, welcome.sessionKey);
        changes.notify();
      },
      onClosed: (reason, code = 0) => {
        streams = undefined;
        [trouble, lastEnd] = [reason, endOfCode[code] ?? "lost"];
        api.onClosed(reason === noMeshReason ? "unsupported" : "disconnected");
        changes.notify();
        if (isStopped || reason === erasedReason) return;
        // Two browsers with the same soul close each other's tunnels. Longer pauses prevent that
        // this happens every second.
        if (clock.monotonicMs() - openedAtMs >= longestRetryMs) failures = 0;
        openedAtMs = Number.POSITIVE_INFINITY;
        const waitMs = Math.min(longestRetryMs, firstRetryMs * 2 ** failures);
        failures = Math.min(failures + 1, 10);
        stopRetry = clock.after(waitMs * (0.5 + random.fraction() / 2), attempt);
      },
    });
  };
  attempt();

  const readDirectory = createDirectoryReader(() => streams);
  return {
    server: api.server,
    send: createTunnelSend(() => streams),
    hints: async (name) => (await readDirectory(directoryTarget(name))) ?? [],
    findOwners: (names) => readDirectory(ownersTarget(names)),
    leaveChau: createTunnelLeaveChau(() => streams),
    village: () => village || firstVillage,
    guides: () => guides,
    serve: (handler) => serving.serve(limitRunning(handler)),
    address: () => address,
    trouble: () => trouble,
    isDisplaced: () => trouble === displacedReason,
    isErased: () => trouble === erasedReason,
    lastEnd: () => lastEnd,
    onChange: changes.add,
    reconnectNow: () => {
      if (stopRetry === undefined) return;
      stopRetry();
      attempt();
    },
    stop: () => {
      isStopped = true;
      api.onClosed("stopped");
      stopRetry?.();
      stopRetry = undefined;
      closeTunnel("the nara has left");
    },
  };
}

interface TunnelAttempt {
  readonly wish: VillageWish | undefined;
  onOpen(streams: Streams, welcome: Welcome): void;
  onMail(): Promise<WholeResponse>;
  /** Called once. @param code of the close frame, if the relay has sent one */
  onClosed(reason: string, code?: number): void;
}

/**
 * Tries to open a tunnel once.
 *
 * @returns closes the tunnel.
 */
function openTunnel(
  settings: TunnelSettings,
  handler: () => MeshHandler | undefined,
  attempt: TunnelAttempt,
): (reason: string) => void {
  const { url, identity, clock } = settings;
  const open = settings.openSocket ?? ((at, protocol) => new WebSocket(at, protocol));
  let step: "challenge" | "welcome" | "open" = "challenge";
  const requestMemory = createNaraRequestMemory();
  let streams: Streams | undefined;
  let isClosed = false;
  const onEnded = (reason: string, code?: number): void => {
    if (isClosed) return;
    isClosed = true;
    streams?.connectionLost(reason);
    attempt.onClosed(reason, code);
  };
  let socket: WebSocket;
  try {
    socket = open(url, tunnelProtocol);
  } catch {
    clock.after(0, () => onEnded(`${url} is not the address of a relay`));
    return onEnded;
  }
  socket.binaryType = "arraybuffer";
  const failWith = (reason: string) => {
    socket.close(1000);
    onEnded(reason);
  };
  const startStreams = (welcome: Welcome): void => {
    step = "open";
    streams = createStreams({
      side: "nara",
      clock,
      transport: {
        send: (frame) => {
          if (socket.readyState === socket.OPEN) socket.send(frame as Uint8Array<ArrayBuffer>);
        },
        unsentBytes: () => socket.bufferedAmount,
        close: () => socket.close(1000),
      },
      serve: (head, exchange) =>
        isMailNotification(head)
          ? serveWholeRequest(exchange, 0, attempt.onMail)
          : serveExchange(handler(), requestMemory, head, exchange),
      onClosed: (reason) => onEnded(reason),
    });
    attempt.onOpen(streams, welcome);
  };
  const onText = (text: string) => {
    if (step === "challenge") {
      const nowMs = msOf(clock.nowNs());
      const answer = answerChallenge(text, identity, new URL(url).host, nowMs, attempt.wish);
      if (!answer.ok) return failWith(answer.refusal);
      step = "welcome";
      return socket.send(answer.value);
    }
    const welcome = readWelcome(text);
    if (step !== "welcome" || !welcome.ok) return failWith("the relay sent an invalid welcome");
    startStreams(welcome.value);
  };
  socket.addEventListener("message", ({ data }: MessageEvent<unknown>) => {
    if (isClosed) return;
    if (typeof data === "string") onText(data);
    else if (data instanceof ArrayBuffer && streams !== undefined) {
      streams.receive(new Uint8Array(data));
    } else failWith("the server at this address is not a relay");
  });
  socket.addEventListener("error", () => {});
  socket.addEventListener("close", ({ reason, code }) => {
    onEnded(reason === "" ? "the connection to the relay was lost" : reason, code);
  });
  return (reason) => {
    streams?.close(reason);
    failWith(reason);
  };
}
