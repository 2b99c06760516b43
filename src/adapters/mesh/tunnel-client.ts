/**
 * The client end of a tunnel (docs/reference/tunnel.md). A nara that cannot accept connections,
 * such as one in a browser, opens a WebSocket to the server's relay. The relay assigns it a mesh
 * address, and forwards HTTP requests in both directions.
 *
 * The handshake is a challenge, the nara's signed response, and a welcome message. The welcome
 * contains the mesh address, the nara's village, and the list of bootstrap peers. Those are the
 * server's residents, which the nara trusts.
 *
 * A lost tunnel reconnects with exponential backoff. The nara keeps its address in the meantime,
 * but a public one only for as long as the relay reserves it.
 */

import type { ServerApi } from "../../app/base/server-api.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type {
  BootstrapPeer,
  Cancel,
  MeshFailure,
  MeshHandler,
  MeshHeaders,
  MeshHint,
  MeshRequest,
  MeshResponse,
  MeshTransport,
  Random,
} from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import { kindOfNumber } from "../../nara/base/village-kinds.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { privateHost } from "../../nara/mesh/wire/protocol.ts";
import { parseBusyReason, serverBusy } from "../../tunnel/busy-reason.ts";
import {
  type CancelReason,
  fromFieldText,
  type HeadFields,
  type RequestHead,
  toFieldText,
} from "../../tunnel/frames.ts";
import {
  displacedReason,
  erasedReason,
  firstVillage,
  movedReason,
  type NameRefusal,
  parseNameRefusal,
  parseOwnedName,
  privateReason,
  signedOffReason,
  type TunnelStatus,
  tunnelGraceMs,
  type VillagePreference,
} from "../../tunnel/handshake.ts";
import {
  directoryTarget,
  lastWillPath,
  maxDirectoryBytes,
  notificationTopicOf,
  ownersTarget,
  parseDirectory,
  relayAuthority,
} from "../../tunnel/relay-requests.ts";
import {
  type ExchangeResult,
  type SendRequest,
  type Tunnel,
  type TunnelResponse,
  tunnelLimits,
} from "../../tunnel/tunnel.ts";
import { isVersionMismatch } from "../../tunnel/version.ts";
import { openTunnel, type TunnelCloseReason, type TunnelEndpoint } from "./open-tunnel.ts";
import { createTunnelApi } from "./tunnel-api.ts";
import { withCompression } from "./tunnel-compression.ts";

/** The backoff after the relay has closed the tunnel with a reason. */
const backoff = { firstMs: 1000, maxMs: 60_000 };
/** A network can return at any moment, and nothing announces that. */
const backoffWhenLost = { ...backoff, maxMs: 15_000 };
/**
 * Timeout for requests to the relay itself. It equals the timeout of all mesh requests
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
const relayTimeoutMs = 5000;
/** The memory overhead that is charged for each request in flight, in addition to its body. */
const bytesPerRequest = 64 * 1024;
/** Memory budget for requests in flight: 1024 small requests, or 15 of the maximum size. */
const maxInFlightBytes = 16 * tunnelLimits.requestBodyBytes;

export interface TunnelClientOptions extends TunnelEndpoint {
  /** The seed of the key pair. Without it, the server API is unsupported. */
  readonly seed?: Uint8Array;
  readonly random: Random;
  /**
   * Set if the plaza and the relay are on the same server. The relay then assigns the nara to a
   * village, preferably to the village of the nara named in `near`.
   */
  readonly inVillage?: Omit<VillagePreference, "village"> | undefined;
  /** Delays the first connection until `reconnectNow` is called. */
  readonly manualConnect?: boolean | undefined;
}

export interface TunnelClient extends MeshTransport {
  /** Returns the bootstrap peers. Empty until the first welcome message. */
  readonly bootstrapPeers: () => readonly BootstrapPeer[];
  /**
   * Returns the number of the assigned village, or `firstVillage` before the first welcome message.
   */
  readonly village: () => number;
  /** Returns why the tunnel is closed. Undefined while it is open, or opening for the first time. */
  lastCloseReason(): TunnelCloseReason | undefined;
  /**
   * Returns whether the relay closed the tunnel because another device connected with the same key.
   */
  isDisplaced(): boolean;
  /** Returns whether the server has erased this nara. If so, the tunnel does not reconnect. */
  isErased(): boolean;
  /** Returns whether the nara lives in another village now. It must not bring its memory there, so the tunnel stays closed. */
  hasMoved(): boolean;
  /** Returns why the server has not granted the name, if that is why the tunnel is closed. */
  nameRefusal(): NameRefusal | undefined;
  /** If the name is taken, returns the next name that the nara's key already owns, if any. */
  ownedName(): string | undefined;
  /** Returns whether the tunnel is closed because the server has another version. */
  needsUpdate(): boolean;
  /**
   * Skips the current backoff delay, but not the retry time of a server that is busy or has signed
   * the nara off. Call it when the server is known to be reachable again.
   */
  reconnectNow(): void;
  /** Closes the tunnel permanently. */
  stop(): void;
}

/** Opens the tunnel immediately, and reconnects whenever it closes. Never throws. */
export function createTunnelClient(
  settings: TunnelClientOptions,
): TunnelClient & { readonly server: ServerApi } {
  const { clock, random } = settings;
  let tunnel: (Tunnel & { readonly requestPeer: Tunnel["request"] }) | undefined;
  let status: TunnelStatus | undefined;
  let village = 0;
  let pass: string | undefined;
  let { inVillage } = settings;
  let bootstrapPeers: readonly BootstrapPeer[] = [];
  /** The addresses in the welcome, by name. Each saves one look-up, and later ones ask the relay. */
  let welcomeHints = new Map<string | undefined, MeshHint>();
  let lastError: string | undefined = "the connection to the relay is not open yet";
  const changes = createListeners<void>();
  const serving = createHandlerSlot();
  const api = createTunnelApi(clock, settings.seed);
  let lastCloseReason: TunnelCloseReason | undefined;
  let isStopped = false;
  let failures = 0;
  let openedAtMs: number | undefined;
  /** Cancels the backoff timer. Defined only while the next connection is pending. */
  let cancelRetry: Cancel | undefined;
  let closeTunnel: (reason: string) => void = () => {};

  const serve: SendRequest = async (head, body) => {
    const topic = notificationTopicOf(head);
    if (topic !== undefined) return ok(api.handleNotification(topic, body));
    const handler = serving.handler();
    if (handler === undefined) return err("failed");
    return ok(toCallResponse(await handler(toMeshRequest(head, body))));
  };

  let cancelExpiry: Cancel | undefined;
  const expireAddress = (): void => {
    status &&= { ...status, address: status.address.replace(/@.*/, `@${privateHost}`) };
    changes.notify();
  };

  const waitForTurn = (retryAfterMs: number): void => {
    [lastError, lastCloseReason] = [serverBusy, "busy"];
    cancelRetry = clock.after(retryAfterMs, connect);
    api.onClosed("busy");
    changes.notify();
  };

  const connect = (): void => {
    cancelRetry = undefined;
    closeTunnel = openTunnel(settings, {
      villagePreference: inVillage && { ...inVillage, village },
      serve,
      onOpen: (opened, welcome) => {
        // The nara may have been moved while it was disconnected.
        const isEitherClosed = pass !== undefined || kindOfNumber(welcome.village) === "closed";
        if (village !== 0 && welcome.village !== village && isEitherClosed)
          return closeTunnel(movedReason);
        openedAtMs = clock.monotonicMs();
        tunnel = { ...opened, requestPeer: withCompression(opened.request) };
        cancelExpiry?.();
        ({ village, pass, bootstrapPeers } = welcome);
        welcomeHints = new Map(welcome.hints?.map((hint) => [hint.name, hint]));
        status = welcome;
        lastError = undefined;
        lastCloseReason = undefined;
        api.onOpen(opened, welcome.sessionKey);
        changes.notify();
      },
      onStatus: (next) => {
        status = next;
        changes.notify();
      },
      onClosed: (reason, closeReason) => {
        if (tunnel !== undefined && status?.relay.mesh === "public")
          cancelExpiry = clock.after(tunnelGraceMs, expireAddress);
        tunnel = undefined;
        const retryAfterMs = parseBusyReason(reason);
        if (retryAfterMs !== undefined) return waitForTurn(retryAfterMs);
        [lastError, lastCloseReason] = [reason, closeReason];
        api.onClosed("disconnected");
        changes.notify();
        if (isStopped || reason === erasedReason || reason === movedReason) return;
        const delays = closeReason === "lost" ? backoffWhenLost : backoff;
        // Reset the backoff only after a stable connection. The relay allows one tunnel per soul,
        // so two browsers with the same soul would otherwise disconnect each other every second.
        if (openedAtMs !== undefined && clock.monotonicMs() - openedAtMs >= delays.maxMs)
          failures = 0;
        openedAtMs = undefined;
        // Go naras count restarts if a nara returns before the date of its published last will.
        const delayMs =
          reason === signedOffReason ? tunnelGraceMs : backoffMs(delays, failures++, random);
        cancelRetry = clock.after(delayMs, connect);
      },
    });
  };
  if (settings.manualConnect) cancelRetry = () => {};
  else connect();

  const requestRelay = (method: string, target: string, body = "") =>
    tunnel?.request({ method, authority: relayAuthority, target, fields: [] }, utf8(body), {
      timeoutMs: relayTimeoutMs,
      maxResponseBytes: maxDirectoryBytes,
    });
  const fetchDirectory = async (target: string) => {
    const response = await requestRelay("GET", target);
    if (!response?.ok || response.value.head.status !== 200) return undefined;
    return parseDirectory(fromUtf8(response.value.body));
  };

  const reconnectNow = (): void => {
    if (cancelRetry === undefined || lastCloseReason === "busy" || lastError === signedOffReason)
      return;
    cancelRetry();
    connect();
  };

  return {
    server: {
      ...api.server,
      needsInvitation: () => lastError === privateReason,
      knock(request) {
        inVillage &&= { ...inVillage, ...request };
        reconnectNow();
      },
    },
    async send(baseUrl, request, { deadlineMs, maxBodyBytes }) {
      if (tunnel === undefined)
        return err({ type: "unreachable", message: "there is no connection to the relay" });
      const options = { timeoutMs: deadlineMs, maxResponseBytes: maxBodyBytes };
      return toMeshResult(
        await tunnel.requestPeer(toRequestHead(request, baseUrl), request.body, options),
      );
    },
    async hints(name) {
      const hint = welcomeHints.get(name);
      welcomeHints.delete(name);
      return hint ? [hint] : ((await fetchDirectory(directoryTarget(name))) ?? []);
    },
    findOwners: (names) => fetchDirectory(ownersTarget(names)),
    setLastWill: (event) => void requestRelay("POST", lastWillPath, event),
    village: () => village || firstVillage,
    bootstrapPeers: () => bootstrapPeers,
    serve: (handler) => serving.serve(limitInFlight(handler)),
    address: () => status?.address || undefined,
    relayStatus: () => tunnel && status?.relay,
    unreachableReason: () => lastError,
    isDisplaced: () => lastError === displacedReason,
    pass: () => pass,
    hasMoved: () => lastError === movedReason,
    isErased: () => lastError === erasedReason,
    nameRefusal: () => parseNameRefusal(lastError, settings.identity),
    ownedName: () => parseOwnedName(lastError, settings.identity),
    needsUpdate: () => isVersionMismatch(lastError),
    lastCloseReason: () => lastCloseReason,
    isLost: () => lastCloseReason === "lost",
    onChange: changes.add,
    reconnectNow,
    stop: () => {
      isStopped = true;
      api.onClosed("stopped");
      cancelRetry?.();
      cancelRetry = undefined;
      closeTunnel("the nara has left");
      cancelExpiry?.();
    },
  };
}

/**
 * Wraps a handler so that it responds with 503 when the requests in flight exceed a memory budget.
 *
 * The tunnel's limit on open requests is not sufficient, because a peer can cancel a request and
 * send the next one while the first handler is still running.
 */
export function limitInFlight(handler: MeshHandler): MeshHandler {
  let inFlightBytes = 0;
  return async (request) => {
    const bytes = bytesPerRequest + request.body.length;
    if (inFlightBytes + bytes > maxInFlightBytes)
      return { status: 503, headers: new Map(), body: new Uint8Array() };
    inFlightBytes += bytes;
    try {
      return await handler(request);
    } finally {
      inFlightBytes -= bytes;
    }
  };
}

// Conversions between the `MeshTransport` port and the relay's request format. The server's
// residents use them too, without a tunnel.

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

export const toCallResponse = ({ status, headers, body }: MeshResponse): TunnelResponse => ({
  head: { status, fields: toFields(headers) },
  body,
});

export function toMeshResult(result: ExchangeResult): Result<MeshResponse, MeshFailure> {
  if (!result.ok) return err(toMeshFailure(result.error));
  const { head, body } = result.value;
  return ok({ status: head.status, headers: toHeaders(head.fields), body });
}

function toMeshFailure(reason: CancelReason): MeshFailure {
  switch (reason) {
    case "deadline":
      return { type: "timeout", message: "the request timed out" };
    case "too large":
      return { type: "too_large", message: "the response is too large" };
    case "forbidden":
      return { type: "unreachable", message: "the relay does not allow this address" };
    case "busy":
      return { type: "unreachable", message: "too many open requests" };
    default:
      return { type: "unreachable", message: "the connection was lost" };
  }
}

const toFields = (headers: MeshHeaders): HeadFields =>
  [...headers].map(([name, value]) => [name, toFieldText(value)]);

const toHeaders = (fields: HeadFields): MeshHeaders =>
  new Map(fields.map(([name, value]) => [name, fromFieldText(value)]));

/**
 * Creates a slot for the handler of incoming mesh requests. It is initially empty, and `serve`
 * replaces the previous handler.
 */
export function createHandlerSlot() {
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
