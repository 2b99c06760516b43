/**
 * The nara's end of a tunnel (docs/reference/tunnel.md). It connects naras that others cannot call to the
 * mesh. When the tunnel is lost, it reconnects, and the relay keeps the address for a while.
 */
import { createListeners } from "../../nara/base/listeners.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type {
  Cancel,
  Clock,
  Guide,
  MeshFailure,
  MeshHandler,
  MeshHeaders,
  MeshRequest,
  MeshResponse,
  MeshTransport,
  Random,
} from "../../nara/base/ports.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import type { ServerApi } from "../../nara/base/server-api.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import {
  type CancelReason,
  fromFieldText,
  type HeadFields,
  type RequestHead,
  toFieldText,
} from "../../tunnel/frames.ts";
import {
  answerChallenge,
  displacedReason,
  erasedReason,
  firstVillage,
  noMeshReason,
  otherVersionReason,
  readWelcome,
  type TunnelIdentity,
  tunnelProtocol,
  type VillageWish,
  type Welcome,
} from "../../tunnel/handshake.ts";
import {
  directoryTarget,
  isMailNotification,
  keptChauPath,
  maxDirectoryBytes,
  ownersTarget,
  readDirectory,
  relayAuthority,
} from "../../tunnel/relay-requests.ts";
import {
  type Call,
  type CallResponse,
  type CallResult,
  createTunnel,
  type Tunnel,
  tunnelLimits,
} from "../../tunnel/tunnel.ts";
import { createTunnelApi } from "./tunnel-api.ts";

const backoff = { firstMs: 1000, maxMs: 60_000 };
/** The same as for every request over the mesh (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
const relayTimeoutMs = 5000;
/** What a running handler counts besides the body of its request. */
const bytesPerRequest = 64 * 1024;
/** Enough for 1024 short requests, or 15 of the largest. */
const maxRunningBytes = 16 * tunnelLimits.requestBodyBytes;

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
  /** Whether the relay belongs to another release, so that this program needs an update. */
  needsUpdate(): boolean;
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
  let tunnel: Tunnel | undefined;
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

  const serve: Call = async (head, body) => {
    if (isMailNotification(head)) return accept(api.handleMailNotification());
    const handler = serving.handler();
    if (handler === undefined) return refuse("failed");
    return accept(toCallResponse(await handler(toMeshRequest(head, body))));
  };

  const attempt = (): void => {
    stopRetry = undefined;
    closeTunnel = openTunnel(settings, {
      wish: settings.inVillage && { ...settings.inVillage, village },
      serve,
      onOpen: (opened, welcome) => {
        openedAtMs = clock.monotonicMs();
        tunnel = opened;
        ({ address, village, guides } = welcome);
        trouble = "";
        api.onOpen(opened, welcome.sessionKey);
        changes.notify();
      },
      onClosed: (reason, code = 0) => {
        tunnel = undefined;
        [trouble, lastEnd] = [reason, endOfCode[code] ?? "lost"];
        api.onClosed(reason === noMeshReason ? "unsupported" : "disconnected");
        changes.notify();
        if (isStopped || reason === erasedReason) return;
        // Two browsers with the same soul close each other's tunnels. Longer pauses prevent that
        // this happens every second.
        if (clock.monotonicMs() - openedAtMs >= backoff.maxMs) failures = 0;
        openedAtMs = Number.POSITIVE_INFINITY;
        stopRetry = clock.after(backoffMs(backoff, failures++, random), attempt);
      },
    });
  };
  attempt();

  const requestRelay = (method: string, target: string, body = "") =>
    tunnel?.request({ method, authority: relayAuthority, target, fields: [] }, utf8(body), {
      timeoutMs: relayTimeoutMs,
      maxResponseBytes: maxDirectoryBytes,
    });
  const fetchDirectory = async (target: string) => {
    const response = await requestRelay("GET", target);
    if (!response?.ok || response.value.head.status !== 200) return undefined;
    return readDirectory(fromUtf8(response.value.body));
  };

  return {
    server: api.server,
    async send(baseUrl, request, { deadlineMs, maxBodyBytes }) {
      if (tunnel === undefined)
        return refuse({ type: "unreachable", why: "there is no connection to the relay" });
      const options = { timeoutMs: deadlineMs, maxResponseBytes: maxBodyBytes };
      return toMeshResult(
        await tunnel.request(toRequestHead(request, baseUrl), request.body, options),
      );
    },
    hints: async (name) => (await fetchDirectory(directoryTarget(name))) ?? [],
    findOwners: (names) => fetchDirectory(ownersTarget(names)),
    leaveChau: (event) => void requestRelay("POST", keptChauPath, event),
    village: () => village || firstVillage,
    guides: () => guides,
    serve: (handler) => serving.serve(limitRunning(handler)),
    address: () => address,
    trouble: () => trouble,
    isDisplaced: () => trouble === displacedReason,
    isErased: () => trouble === erasedReason,
    needsUpdate: () => trouble === otherVersionReason,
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
  readonly serve: Call;
  onOpen(tunnel: Tunnel, welcome: Welcome): void;
  /** Called once. @param code of the close frame, if the relay has sent one */
  onClosed(reason: string, code?: number): void;
}

/**
 * Tries to open a tunnel once.
 *
 * @returns closes the tunnel.
 */
function openTunnel(settings: TunnelSettings, attempt: TunnelAttempt): (reason: string) => void {
  const { url, identity, clock } = settings;
  const open = settings.openSocket ?? ((at, protocol) => new WebSocket(at, protocol));
  let step: "challenge" | "welcome" | "open" = "challenge";
  let tunnel: Tunnel | undefined;
  let isClosed = false;
  const onEnded = (reason: string, code?: number): void => {
    if (isClosed) return;
    isClosed = true;
    tunnel?.dispose();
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
  const close = (reason: string) => {
    socket.close(1000);
    onEnded(reason);
  };
  const onWelcome = (welcome: Welcome): void => {
    step = "open";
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
      const answer = answerChallenge(text, identity, new URL(url).host, nowMs, attempt.wish);
      if (!answer.ok) return close(answer.refusal);
      step = "welcome";
      return socket.send(answer.value);
    }
    const welcome = readWelcome(text);
    if (step !== "welcome" || !welcome.ok) return close("the relay sent an invalid welcome");
    onWelcome(welcome.value);
  };
  socket.addEventListener("message", ({ data }: MessageEvent<unknown>) => {
    if (isClosed) return;
    if (typeof data === "string") onText(data);
    else if (data instanceof ArrayBuffer && tunnel !== undefined) {
      tunnel.receive(new Uint8Array(data));
    } else close("the server at this address is not a relay");
  });
  socket.addEventListener("error", () => {});
  socket.addEventListener("close", ({ reason, code }) => {
    onEnded(reason === "" ? "the connection to the relay was lost" : reason, code);
  });
  return close;
}

/**
 * Limits the memory of requests until their handlers return. A caller can cancel its exchange earlier,
 * and then open the next one. For residents, the server counts this memory for each client IP.
 */
export function limitRunning(handler: MeshHandler): MeshHandler {
  let runningBytes = 0;
  return async (request) => {
    const bytes = bytesPerRequest + request.body.length;
    if (runningBytes + bytes > maxRunningBytes)
      return { status: 503, headers: new Map(), body: new Uint8Array() };
    runningBytes += bytes;
    try {
      return await handler(request);
    } finally {
      runningBytes -= bytes;
    }
  };
}

// The conversions between a `MeshTransport` and the calls of a relay. Residents use them without a tunnel.

export const toRequestHead = (request: MeshRequest, baseUrl: string): RequestHead => ({
  method: request.method,
  authority: baseUrl.replace(/^http:\/\//, ""),
  target: request.target,
  fields: toFields(request.headers),
});

export const toMeshRequest = (
  { method, target, fields }: RequestHead,
  body: Uint8Array,
): MeshRequest => ({
  method,
  target,
  headers: toHeaders(fields),
  body,
});

export const toCallResponse = ({ status, headers, body }: MeshResponse): CallResponse => ({
  head: { status, fields: toFields(headers) },
  body,
});

export function toMeshResult(result: CallResult): Outcome<MeshResponse, MeshFailure> {
  if (!result.ok) return refuse(toMeshFailure(result.refusal));
  const { head, body } = result.value;
  return accept({ status: head.status, headers: toHeaders(head.fields), body });
}

function toMeshFailure(reason: CancelReason): MeshFailure {
  switch (reason) {
    case "deadline":
      return { type: "timeout", why: "no answer in time" };
    case "too large":
      return { type: "too_large", why: "the answer is too large" };
    case "forbidden":
      return { type: "unreachable", why: "the relay does not allow this address" };
    case "busy":
      return { type: "unreachable", why: "too many open requests" };
    default:
      return { type: "unreachable", why: "the connection broke" };
  }
}

const toFields = (headers: MeshHeaders): HeadFields =>
  [...headers].map(([name, value]) => [name, toFieldText(value)]);

const toHeaders = (fields: HeadFields): MeshHeaders =>
  new Map(fields.map(([name, value]) => [name, fromFieldText(value)]));

/** Holds the handler for requests from peers. There is none at first, and a new one replaces the old one. */
export function createServing() {
  let handler: MeshHandler | undefined;
  return {
    serve(next: MeshHandler): Cancel {
      handler = next;
      return () => {
        if (handler === next) handler = undefined;
      };
    },
    handler: () => handler,
  };
}
