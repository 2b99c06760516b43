/**
 * The relay's side of one tunnel (docs/reference/tunnel.md, to which the section numbers refer). A
 * session runs the handshake, admits the nara to a village, forwards its mesh requests, and serves
 * the requests addressed to the relay itself, including the encrypted server API.
 *
 * The relay is the server's reverse proxy for naras in browsers, and a tunnel is a nara's WebSocket
 * connection to the relay. The welcome is the relay's reply to a successful handshake. A last will
 * is a signed chau that the server publishes if the nara disappears.
 */
import { createPublicKey, diffieHellman, generateKeyPairSync, type KeyObject } from "node:crypto";
import { ed25519 } from "@noble/curves/ed25519.js";
import * as v from "valibot";
import { isCornerCase } from "../../adapters/crypto/noble-crypto.ts";
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { BootstrapPeer } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { queryValue } from "../../nara/mesh/wire/http.ts";
import {
  addressReservationMs,
  type Challenge,
  type ChallengeResponse,
  encodeChallenge,
  encodeWelcome,
  erasedReason,
  firstVillage,
  handshakeTimeoutMs,
  maxHandshakeBytes,
  nameRefusalReason,
  parseChallengeResponse,
  renamedReason,
  type Welcome,
} from "../../tunnel/handshake.ts";
import {
  type ApiCipher,
  createApiCipher,
  directoryPath,
  encodeDirectory,
  focusStatus,
  lastWillPath,
  mailNotificationHead,
  maxApiBodyBytes,
  parseApiSequence,
  relayAuthority,
} from "../../tunnel/relay-requests.ts";
import { createTunnel, type ExchangeResult, type SendRequest } from "../../tunnel/tunnel.ts";
import type { Api } from "../api/api.ts";
import type { ApiCaller } from "../api/handler.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { NameRegistry } from "../base/name-registry.ts";
import type { Blocklist } from "../entry/blocklist.ts";
import { type ClientIp, limitMessages } from "../entry/client-ips.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import type { Erasures } from "../erasure/erasures.ts";
import { type LastWills, maxPresenceEventBytes, type NaraKey } from "../plaza/last-wills.ts";
import type { VillageAssignments } from "../plaza/villages.ts";
import { onStoreError } from "../store/failures.ts";
import {
  type ConnectedNaras,
  type NaraInVillage,
  nameTakenError,
  type Routes,
} from "./connected-naras.ts";
import type { Directory } from "./directory.ts";
import { jsonResponse } from "./egress.ts";
import { chargeRequest } from "./forwarding.ts";

interface SessionDeps extends ServerContext {
  readonly api: Api;
  readonly blocklist: Blocklist;
  readonly erasures: Erasures;
  readonly names: NameRegistry;
  readonly assignments: VillageAssignments;
  /** Counts a nara as a daily active user. */
  markActive(name: string): void;
  readonly connected: ConnectedNaras;
  readonly routes: Routes;
  bootstrapPeersOf(village: number): Promise<readonly BootstrapPeer[]>;
  directoryFor(requester: NaraInVillage): Directory;
}

type AuthenticatedNara = NaraKey & Pick<ChallengeResponse, "villagePreference" | "nextNames">;

/**
 * If a nara joins a village whose residents are not running yet, its welcome is delayed by up to
 * this long. The residents can then connect first, receive its hey_there and greet it.
 */
const maxWaitForResidentsMs = 3000;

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
  if (deps.erasures.has(name, publicKey)) return closeErased(deps, connection, nara);
  connection.onClose(
    deps.erasures.onChange(() => {
      if (deps.erasures.has(name, publicKey)) void closeErased(deps, connection, nara);
    }),
  );
  if (!connection.isOpen()) return;
  if (deps.blocklist.hasNara(name, publicKey))
    return connection.close(closeCode.policy, deps.blocklist.reason);
  const claim = await deps.names.claim(nara, connection.clientIp.quota);
  if (claim === "taken") return closeTaken(deps, connection, nara);
  if (claim !== "granted")
    return connection.close(closeCode.tryLater, nameRefusalReason(claim, name));
  const seat = await deps.assignments.seat(name, nara.villagePreference, connection.clientIp);
  if (!seat.ok) return connection.close(closeCode.tryLater, seat.error);
  const { village, plaza, whenReady, leave } = seat.value;
  if (!connection.isOpen()) return leave();
  connection.onClose(leave);
  deps.markActive(name);
  const bootstrapPeers = await deps.bootstrapPeersOf(village);
  if (village !== firstVillage) await waitAtMost(deps.clock, maxWaitForResidentsMs, whenReady());
  if (connection.isOpen())
    await serveNara(
      deps,
      connection,
      { name, publicKey, village },
      { bootstrapPeers, lastWills: plaza.lastWills },
    );
}

/**
 * Closes the tunnel of a nara whose name is taken. If the nara has already moved to another name,
 * as an older backup cannot know, the reason says which.
 */
async function closeTaken(
  { names }: SessionDeps,
  connection: Connection,
  { name, publicKey, nextNames }: AuthenticatedNara,
): Promise<void> {
  const owners = await Promise.all(nextNames.map((next) => names.ownerOf(next))).catch(
    onStoreError(() => undefined),
  );
  if (owners === undefined)
    return connection.close(closeCode.tryLater, nameRefusalReason("failed", name));
  const ownedName = nextNames.findLast((_, index) => owners[index] === publicKey);
  if (ownedName === undefined) connection.close(...nameTakenError(name));
  else connection.close(closeCode.policy, renamedReason(ownedName));
}

/**
 * Closes the tunnel of a nara whose name or key has a tombstone. `erasedReason` makes the page say
 * that the nara has been deleted, so it is sent only when that is true.
 */
async function closeErased(
  deps: SessionDeps,
  connection: Connection,
  nara: AuthenticatedNara,
): Promise<void> {
  const { erasures } = deps;
  if (!erasures.hasKey(nara.publicKey)) await closeTaken(deps, connection, nara);
  else if ((await erasures.complete(nara)) === "erased")
    connection.close(closeCode.policy, erasedReason);
  else
    connection.close(closeCode.tryLater, "the server cannot finish deleting this nara right now");
}

async function serveNara(
  deps: SessionDeps,
  connection: Connection,
  nara: NaraInVillage,
  {
    bootstrapPeers,
    lastWills,
  }: { readonly bootstrapPeers: readonly BootstrapPeer[]; readonly lastWills: LastWills },
): Promise<void> {
  const { log } = deps;
  const { name, village } = nara;
  const { clientIp } = connection;
  const routeToOthers = deps.routes.fromNara(nara, clientIp);
  const directory = deps.directoryFor(nara);
  const { sessionKey, serve } = openApiSession(deps.api, nara, clientIp);
  let lastWill: string | undefined;

  /**
   * Routes a request from the nara. The relay itself serves the server API, the last will and the
   * directory of peers (§5).
   */
  const route: SendRequest = async (head, body, token) => {
    if (head.authority !== relayAuthority) return routeToOthers(head, body, token);
    const sequence = parseApiSequence(head);
    if (sequence !== undefined) return serve(sequence, body);
    const [path, query = ""] = head.target.split("?");
    if (head.method === "POST" && path === lastWillPath) {
      if (body.length > maxPresenceEventBytes) return err("too large");
      lastWill = fromUtf8(body);
      return ok({ head: { status: 204, fields: [] }, body: new Uint8Array() });
    }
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

  await deps.connected.add({
    ...nara,
    clientIp,
    dismiss(code, reason) {
      // The relay closes this tunnel deliberately, so the nara's last will must not be published.
      lastWill = undefined;
      connection.close(code, reason);
    },
    welcome(address, leave) {
      const send = openTunnel(
        deps,
        connection,
        { address, village, bootstrapPeers, sessionKey },
        route,
      );
      if (send === undefined) return undefined;
      const newMail = deps.api.onMail(nara.publicKey, () => sendMailNotification(send));
      log({
        level: "info",
        service: "mesh",
        text: `${name} connected at ${address}, in village ${village}`,
      });
      connection.onClose((reason) => {
        leave();
        newMail.cancel();
        // The nara may have withdrawn its last will in a request that is still queued. Read
        // `lastWill` from the same queue, so that the withdrawal is handled first.
        clientIp.schedule(async () => {
          if (lastWill !== undefined)
            await lastWills.publishAfter(addressReservationMs, lastWill, nara);
        });
        if (deps.erasures.has(name, nara.publicKey)) return;
        void deps.names.claim(nara, clientIp.quota);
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
  { clock, random, crypto }: ServerContext,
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

/**
 * Sends the welcome and starts the tunnel, which passes the nara's requests to `route`.
 *
 * @returns a function that sends a request to the nara, or undefined if the connection has closed
 */
function openTunnel(
  { clock }: ServerContext,
  connection: Connection,
  welcome: Welcome,
  route: SendRequest,
): SendRequest | undefined {
  connection.send(encodeWelcome(welcome));
  if (!connection.isOpen()) return undefined;
  const { clientIp } = connection;
  const hold = clientIp.hold();
  let retainedBytes = 0;
  const tunnel = createTunnel({
    side: "relay",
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
    async serve(head, body, token) {
      if (!clientIp.mayRequest()) return err("busy");
      const scheduleRoute = () =>
        clientIp.run<ExchangeResult>(async () =>
          token.isCancelled ? err("gone") : route(head, body, token),
        );
      return chargeRequest(clientIp, body.length, token, scheduleRoute).catch(
        onStoreError((): ExchangeResult => err("failed")),
      );
    },
  });
  connection.onMessage = (bytes, isBinary) =>
    isBinary
      ? tunnel.receive(bytes)
      : connection.close(closeCode.policy, "unexpected text message");
  connection.onClose(tunnel.dispose);
  return (head, body, token) =>
    tunnel.request(head, body, { maxResponseBytes: maxBatchBytes, token });
}

const requestSchema = v.object({ method: v.string(), params: v.unknown() });
/**
 * An API request is charged at this multiple of its size, because it is in memory as plaintext
 * bytes, a string, parsed values and the bytes to store.
 */
const copiesOfBody = 4;
const backgroundTaskBytes = 16 * 1024;
/**
 * The size of the anti-replay window. Small requests overtake large ones in the tunnel, so sequence
 * numbers can arrive out of order.
 */
const replayWindow = 256;

/**
 * Creates the server API session of one tunnel, which decrypts requests, rejects replays and
 * encrypts responses. A request is charged to the memory quota of its client IP until its handler
 * ends. Background work that outlives the response is charged too.
 */
export function openApiSession(api: Api, nara: NaraInVillage, clientIp: ClientIp) {
  const { publicKey, privateKey } = generateKeyPairSync("x25519");
  /** The highest sequence number seen for each value of `sequence % replayWindow`. */
  const seen: number[] = [];
  let cipher: ApiCipher | undefined;

  const caller: ApiCaller = {
    name: nara.name,
    key: nara.publicKey,
    village: nara.village,
    quota: clientIp.quota,
    mayRequest: clientIp.mayRequest,
    waitUntil(work) {
      const hold = clientIp.hold();
      hold(backgroundTaskBytes);
      clientIp.chargeUntil(work.finally(() => hold(0)));
    },
  };
  const mayTransfer = ({ length }: Uint8Array): boolean =>
    clientIp.mayRequest(length / limits.api.perRequestBytes);

  const handle = async (sequence: number, body: Uint8Array): Promise<ExchangeResult> => {
    cipher ??= deriveServerCipher(privateKey, nara.publicKey);
    const request = parseJsonAs(requestSchema, cipher.decryptRequest(sequence, body));
    const isReplayed = sequence <= (seen[sequence % replayWindow] ?? 0);
    if (request === undefined || isReplayed) return err("forbidden");
    seen[sequence % replayWindow] = sequence;
    const result = await api.handle(caller, request.method, request.params);
    const message = result.ok ? result : { ok: false, error: result.error };
    const response = cipher.encryptResponse(body, message);
    if (response.length > limits.api.perRequestBytes && !mayTransfer(response)) return err("busy");
    return ok({ head: { status: 200, fields: [] }, body: response });
  };

  return {
    /** The ephemeral X25519 public key, for the welcome. */
    sessionKey: publicKey.export({ format: "der", type: "spki" }).subarray(-32),
    async serve(sequence: number, body: Uint8Array): Promise<ExchangeResult> {
      if (body.length > maxApiBodyBytes) return err("too large");
      const hold = clientIp.hold();
      try {
        hold(copiesOfBody * body.length);
        if (!clientIp.hasSpareMemory() || !mayTransfer(body)) return err("busy");
        return await clientIp.runHandler(() => handle(sequence, body));
      } finally {
        hold(0);
      }
    },
  };
}

/**
 * Sends a new-mail notification. Resolves with whether the user has the page in focus, or with
 * undefined if the nara did not respond.
 */
async function sendMailNotification(send: SendRequest): Promise<boolean | undefined> {
  const response = await send(mailNotificationHead, new Uint8Array());
  return response.ok ? response.value.head.status === focusStatus.focused : undefined;
}

/**
 * Derives the session cipher by X25519. `naraKey` is safe to convert, because the handshake has
 * verified its signature and rejected small-order keys.
 */
function deriveServerCipher(privateKey: KeyObject, naraKey: string): ApiCipher {
  const point = ed25519.utils.toMontgomery(Buffer.from(naraKey, "base64"));
  const key = { kty: "OKP", crv: "X25519", x: Buffer.from(point).toString("base64url") };
  const publicKey = createPublicKey({ key, format: "jwk" });
  return createApiCipher(diffieHellman({ privateKey, publicKey }));
}
