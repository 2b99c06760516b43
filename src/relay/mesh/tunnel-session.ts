/**
 * The relay's side of one tunnel (docs/reference/tunnel.md, to which the section numbers refer). A
 * session runs the handshake, reserves the nara's name, forwards its mesh requests, and serves the
 * requests addressed to the relay itself. `TunnelHooks` decide everything else.
 *
 * The relay is the server's reverse proxy for naras in browsers, and a tunnel is a nara's WebSocket
 * connection to the relay. The welcome is the relay's reply to a successful handshake. A last will
 * is a signed chau that the server publishes if the nara disappears.
 */

import { isCornerCase } from "../../adapters/crypto/noble-crypto.ts";
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { BootstrapPeer, Cancel } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import type { StallLimits } from "../../nara/base/watchdog.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { queryValue } from "../../nara/mesh/wire/http.ts";
import { isPrivateAddress } from "../../nara/mesh/wire/protocol.ts";
import {
  type Challenge,
  type ChallengeResponse,
  encodeChallenge,
  encodeTunnelStatus,
  encodeWelcome,
  handshakeTimeoutMs,
  maxHandshakeBytes,
  nameRefusalReason,
  parseChallengeResponse,
  renamedReason,
  signedOffReason,
  tunnelGraceMs,
  type Welcome,
} from "../../tunnel/handshake.ts";
import {
  directoryPath,
  encodeDirectory,
  lastWillPath,
  parseApiSequence,
  relayAuthority,
} from "../../tunnel/relay-requests.ts";
import {
  createTunnel,
  type ExchangeResult,
  idleReason,
  type SendRequest,
} from "../../tunnel/tunnel.ts";
import type { Blocklist } from "../admission/blocklist.ts";
import { limitMessages } from "../admission/client-ips.ts";
import { type Connection, closeCode } from "../admission/connection.ts";
import type { RelayContext } from "../base/context.ts";
import { onUnavailable } from "../base/failures.ts";
import { limits } from "../base/limits.ts";
import type { NameRegistry, QuotaOf } from "../base/name-registry.ts";
import { type LastWills, maxPresenceEventBytes, type NaraKey } from "../plaza/last-wills.ts";
import { withCompression } from "./compression.ts";
import { type ConnectedNaras, type NaraInVillage, nameTakenError } from "./connected-naras.ts";
import type { Directory } from "./directory.ts";
import { jsonResponse } from "./egress.ts";
import { chargeRequest } from "./forwarded-request.ts";
import type { Routes } from "./routes.ts";

/**
 * The decisions about an authenticated nara that the relay leaves to its host. A hook that refuses
 * the nara closes the connection with a reason. It may also reject with an `UnavailableError`.
 */
export interface TunnelHooks {
  /** Runs before the name is reserved. */
  screen?(nara: AuthenticatedNara, connection: Connection): Promise<void>;
  /** Runs when the nara owns its name. Resolves with undefined if it has refused the nara. */
  admit(nara: AuthenticatedNara, connection: Connection): Promise<TunnelAdmission | undefined>;
  /** Returns whether a nara that has left must leave no trace in the registry or the log. */
  isErased?(nara: NaraKey): boolean;
}

/** Where an admitted nara lives, and what it is offered. */
export interface TunnelAdmission {
  readonly village: number;
  /** See `Welcome`. */
  readonly pass?: string | undefined;
  /** The last wills of that village's plaza. */
  readonly lastWills: LastWills;
  /** The naras that it should trust by configuration. */
  readonly bootstrapPeers: readonly BootstrapPeer[];
  /** Without it, the welcome tells the nara that there is no server API. */
  readonly api?: TunnelApi;
}

/** The server API of one tunnel. The relay does not look inside its messages. */
export interface TunnelApi {
  /** The ephemeral X25519 public key, for the welcome. */
  readonly sessionKey: Uint8Array;
  /** Handles a request through the scheduler of the client IP. */
  serve(sequence: number, body: Uint8Array): Promise<ExchangeResult>;
  /** Called when the tunnel opens. The returned function is called when it closes. */
  attach(send: SendRequest): Cancel;
}

interface SessionDeps extends RelayContext {
  readonly hooks: TunnelHooks;
  readonly blocklist: Blocklist;
  readonly names: NameRegistry;
  readonly quotaOf: QuotaOf;
  readonly connected: ConnectedNaras;
  readonly routes: Routes;
  directoryOf(requester: NaraInVillage, bootstrapPeers: readonly BootstrapPeer[]): Directory;
}

export type AuthenticatedNara = NaraKey &
  Pick<ChallengeResponse, "villagePreference" | "nextNames">;

/**
 * Authenticates a new tunnel connection and serves it, or closes it with a reason.
 *
 * @param host the `host:port` that the nara dialled
 */
export async function startSession(
  deps: SessionDeps,
  connection: Connection,
  host: string,
): Promise<void> {
  const nara = await authenticate(deps, connection, host);
  if (nara === undefined) return;
  const { name, publicKey } = nara;
  await deps.hooks.screen?.(nara, connection);
  if (!connection.isOpen()) return;
  if (deps.blocklist.hasNara(name, publicKey))
    return connection.close(closeCode.policy, deps.blocklist.reason);
  const claim = await deps.names.claim(nara, deps.quotaOf(connection.clientIp));
  if (claim === "taken") return closeTaken(deps, connection, nara);
  if (claim !== "granted")
    return connection.close(closeCode.tryLater, nameRefusalReason(claim, name));
  const admission = await deps.hooks.admit(nara, connection);
  if (admission !== undefined && connection.isOpen())
    await serveNara(deps, connection, { name, publicKey, village: admission.village }, admission);
}

/**
 * Closes the tunnel of a nara whose name is taken. If the nara has already moved to another name,
 * as an older backup cannot know, the reason says which.
 */
export async function closeTaken(
  { names }: Pick<SessionDeps, "names">,
  connection: Connection,
  { name, publicKey, nextNames }: AuthenticatedNara,
): Promise<void> {
  const owners = await Promise.all(nextNames.map((next) => names.ownerOf(next))).catch(
    onUnavailable(() => undefined),
  );
  if (owners === undefined)
    return connection.close(closeCode.tryLater, nameRefusalReason("failed", name));
  const ownedName = nextNames.findLast((_, index) => owners[index] === publicKey);
  if (ownedName === undefined) connection.close(...nameTakenError(name));
  else connection.close(closeCode.policy, renamedReason(ownedName));
}

async function serveNara(
  deps: SessionDeps,
  connection: Connection,
  nara: NaraInVillage,
  { bootstrapPeers, lastWills, api, pass }: TunnelAdmission,
): Promise<void> {
  const { log } = deps;
  const { name, village } = nara;
  const { clientIp } = connection;
  const routeToOthers = withCompression(deps.routes.fromNara(nara, clientIp), clientIp);
  const directory = deps.directoryOf(nara, bootstrapPeers);
  let lastWill: string | undefined;
  let isPublic = false;

  const serveDirectory: SendRequest = async (head) => {
    const [path, query = ""] = head.target.split("?");
    if (head.method !== "GET" || path !== directoryPath) return err("forbidden");
    const [wanted, owners] = [queryValue(query, "name"), queryValue(query, "owners")];
    if (wanted === "" && !clientIp.mayRequest(limits.cost.lookUp)) return err("busy");
    const found = await (wanted !== ""
      ? directory.find(wanted)
      : owners !== ""
        ? directory.findOwners(owners.split(","))
        : directory.list());
    return ok(jsonResponse(utf8(encodeDirectory(found)), "application/json"));
  };

  const storeLastWill = (body: Uint8Array): ExchangeResult => {
    if (body.length > maxPresenceEventBytes) return err("too large");
    lastWill = fromUtf8(body);
    return ok({ head: { status: 204, fields: [] }, body: new Uint8Array() });
  };

  /**
   * Routes a request from the nara. The relay itself serves the server API, the last will and the
   * directory of peers (§5). Storing a last will costs less than scheduling it.
   */
  const route: SendRequest = async (head, body, options) => {
    const schedule = (handle: SendRequest) =>
      clientIp.run<ExchangeResult>(async () =>
        options?.signal?.aborted ? err("gone") : handle(head, body, options),
      );
    if (head.authority !== relayAuthority) return schedule(routeToOthers);
    const sequence = parseApiSequence(head);
    if (sequence !== undefined) return api?.serve(sequence, body) ?? err("forbidden");
    if (head.method === "POST" && head.target === lastWillPath) return storeLastWill(body);
    return schedule(serveDirectory);
  };

  await deps.connected.add({
    ...nara,
    clientIp,
    dismiss(code, reason) {
      // The relay closes this tunnel deliberately, so the nara's last will must not be published.
      lastWill = undefined;
      connection.close(code, reason);
    },
    async signOff() {
      const chau = lastWill;
      if (!chau) return;
      lastWill = undefined;
      connection.close(closeCode.goingAway, signedOffReason);
      await lastWills.publishNow(chau, nara);
    },
    update(status) {
      isPublic = !isPrivateAddress(status.address);
      connection.send(encodeTunnelStatus(status));
    },
    welcome(status, leave) {
      isPublic = !isPrivateAddress(status.address);
      connection.onClose((reason) => leave(reason === idleReason ? "silent" : "closed"));
      const hints = bootstrapPeers
        .flatMap((peer) => deps.connected.byName.get(peer.name) ?? [])
        .filter((peer) => peer.village === village);
      const send = openTunnel(
        deps,
        connection,
        { ...status, village, pass, bootstrapPeers, hints, sessionKey: api?.sessionKey },
        route,
        () => isPublic,
      );
      if (send === undefined) return undefined;
      const detachApi = api?.attach(send);
      log({
        level: "info",
        service: "mesh",
        text: `${name} connected at ${status.address}, in village ${village}`,
      });
      connection.onClose((reason) => {
        detachApi?.();
        // Go naras lose their postcards at a silent address until they hear the chau.
        const graceMs = isPublic && reason === idleReason ? 0 : tunnelGraceMs;
        clientIp.schedule(() =>
          connection.contain(async () => {
            if (lastWill !== undefined) await lastWills.publishAfter(graceMs, lastWill, nara);
          }),
        );
        if (deps.hooks.isErased?.(nara)) return;
        connection.contain(() => deps.names.claim(nara, deps.quotaOf(clientIp)));
        log({ level: "info", service: "mesh", text: `${name}'s tunnel closed. ${reason ?? ""}` });
      });
      return send;
    },
  });
}

/**
 * Sends the challenge and verifies the response (§2). Returns undefined if the connection has
 * closed, or if the handshake has failed, which closes it.
 *
 * @param host the `host:port` that the nara dialled
 */
async function authenticate(
  { clock, random, crypto }: RelayContext,
  connection: Connection,
  host: string,
): Promise<AuthenticatedNara | undefined> {
  const reject = (reason: string, code: number = closeCode.policy): undefined =>
    void connection.close(code, reason);
  if (!connection.clientIp.mayRequest(limits.cost.proof))
    return reject(limitMessages.requests, closeCode.tryLater);
  const challenge: Challenge = { nonce: random.bytes(32), host, timeMs: msOf(clock.nowNs()) };
  connection.send(encodeChallenge(challenge));
  connection.setDeadline(handshakeTimeoutMs, "handshake timeout");
  const text = await new Promise<string | undefined>((resolve) => {
    connection.onClose(() => resolve(undefined));
    connection.onMessage = (bytes, isBinary) => {
      connection.onMessage = () => reject("frame received before the handshake completed");
      resolve(isBinary || bytes.length > maxHandshakeBytes ? undefined : bytes.toString());
    };
  });
  connection.setDeadline(0);
  if (!text) return reject("malformed challenge response");
  const response = parseChallengeResponse(text, challenge, msOf(clock.nowNs()));
  if (!response.ok) return reject(response.error);
  const { name, publicKey, claim, villagePreference, nextNames } = response.value;
  if (![name, ...nextNames].every(isValidPeerName)) return reject("invalid name");
  if (isCornerCase(publicKey)) return reject("weak public key");
  const [isValid] = await crypto.verify([claim]);
  if (isValid !== true) return reject("invalid signature");
  return connection.isOpen()
    ? { name, publicKey: encodeBase64(publicKey), villagePreference, nextNames }
    : undefined;
}

/** A nara pings sooner than this, so the relay pings only a silent one. */
const privateStallLimits: StallLimits = { idleMs: 20_000, timeoutMs: 20_000 };
const publicStallLimits: StallLimits = {
  idleMs: limits.addresses.silenceMs / 4,
  timeoutMs: (limits.addresses.silenceMs * 3) / 4,
};

/**
 * Sends the welcome and starts the tunnel, which passes the nara's requests to `route`.
 *
 * @returns a function that sends a request to the nara, or undefined if the connection has closed
 */
function openTunnel(
  { clock }: RelayContext,
  connection: Connection,
  welcome: Welcome,
  route: SendRequest,
  hasPublicAddress: () => boolean,
): SendRequest | undefined {
  connection.send(encodeWelcome(welcome));
  if (!connection.isOpen()) return undefined;
  const { clientIp } = connection;
  const hold = clientIp.hold();
  let retainedBytes = 0;
  const tunnel = createTunnel({
    side: "relay",
    stallLimits: () => (hasPublicAddress() ? publicStallLimits : privateStallLimits),
    contain: connection.contain,
    clock,
    socket: {
      send: connection.send,
      unsentBytes: connection.unsentBytes,
      close: (reason) => connection.close(closeCode.policy, reason),
    },
    // A nara's responses are charged to its client IP. Anybody can request a large response, so use
    // at most half of that IP's memory quota. Otherwise an attacker could get the nara's
    // connections closed.
    charge(bytes) {
      retainedBytes += bytes;
      return hold(retainedBytes) && (bytes < 0 || clientIp.hasSpareMemory());
    },
    async serve(head, body, { signal }) {
      if (!clientIp.mayRequest()) return err("busy");
      return chargeRequest(clientIp, body.length, (onProgress) =>
        route(head, body, { signal, onProgress }),
      ).catch(onUnavailable((): ExchangeResult => err("failed")));
    },
  });
  connection.onMessage = (bytes, isBinary) =>
    isBinary
      ? tunnel.receive(bytes)
      : connection.close(closeCode.policy, "unexpected text message");
  connection.onClose(tunnel.dispose);
  return (head, body, options) =>
    tunnel.request(head, body, { maxResponseBytes: maxBatchBytes, ...options });
}
