/**
 * The relay's end of one tunnel (docs/reference/tunnel.md): the handshake, the admission of the nara, and its
 * requests to the relay itself, which include the server API.
 */
import { createPublicKey, diffieHellman, generateKeyPairSync, type KeyObject } from "node:crypto";
import { ed25519 } from "@noble/curves/ed25519.js";
import * as v from "valibot";
import { isCornerCase } from "../../adapters/crypto/noble-crypto.ts";
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Guide } from "../../nara/base/ports.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { queryValue } from "../../nara/mesh/wire/http.ts";
import {
  addressKeptMs,
  type Challenge,
  type ChallengeAnswer,
  challengeText,
  erasedReason,
  firstVillage,
  handshakeTimeoutMs,
  maxHandshakeBytes,
  readAnswer,
  type Welcome,
  welcomeText,
} from "../../tunnel/handshake.ts";
import {
  type ApiCipher,
  createApiCipher,
  directoryPath,
  directoryText,
  focusStatus,
  keptChauPath,
  mailNotificationHead,
  maxApiBodyBytes,
  readApiSequence,
  relayAuthority,
} from "../../tunnel/relay-requests.ts";
import { type Call, type CallResult, createTunnel } from "../../tunnel/tunnel.ts";
import type { Api } from "../api/api.ts";
import type { ApiCaller } from "../api/handler.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Blocklist } from "../entry/blocklist.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import { overLimit, type Source } from "../entry/sources.ts";
import type { Erasures } from "../erasure/erasures.ts";
import { type KeptChaus, maxIntroductionBytes, type NaraKey } from "../plaza/kept-chaus.ts";
import type { Homes } from "../plaza/villages.ts";
import { chargeCall } from "./calls.ts";
import type { Directory } from "./directory.ts";
import { jsonAnswer } from "./egress.ts";
import type { NameOwners } from "./names.ts";
import {
  type NaraInVillage,
  nameOfAnotherKey,
  type PresentNaras,
  type Routes,
} from "./present-naras.ts";

interface SessionDeps extends ServerContext {
  readonly api: Api;
  readonly blocklist: Blocklist;
  readonly erasures: Erasures;
  readonly names: NameOwners;
  readonly homes: Homes;
  /** Counts a nara as a daily active user. */
  markActive(name: string): void;
  readonly present: PresentNaras;
  readonly routes: Routes;
  guidesOf(village: number): Promise<readonly Guide[]>;
  directoryFor(asker: NaraInVillage): Directory;
}

/** The residents of a village that opens should hear the hey_there of its first nara, to welcome it. */
const maxWaitForResidentsMs = 3000;

const unstoredNameReason = {
  full: "too many new naras today, from your address or on this server",
  failed: "the server cannot store your name right now",
};

/** @param host the `host:port` that the nara has called */
export async function startSession(
  deps: SessionDeps,
  connection: Connection,
  host: string,
): Promise<void> {
  const nara = await proveKey(deps, connection, host);
  if (nara === undefined) return;
  const { name, publicKey } = nara;
  const closeIfErased = (): void => {
    if (deps.erasures.hasKey(publicKey)) connection.close(closeCode.policy, erasedReason);
    else if (deps.erasures.hasName(name)) connection.close(...nameOfAnotherKey(name));
  };
  connection.onClose(deps.erasures.onChange(closeIfErased));
  closeIfErased();
  if (!connection.isOpen()) return;
  if (deps.blocklist.hasNara(name, publicKey))
    return connection.close(closeCode.policy, deps.blocklist.reason);
  const claim = await deps.names.claim(nara, connection.source.quota);
  if (claim === "another's") return connection.close(...nameOfAnotherKey(name));
  if (claim !== "granted") return connection.close(closeCode.tryLater, unstoredNameReason[claim]);
  const seat = await deps.homes.seat(name, nara.wish, connection.source);
  if (!seat.ok) return connection.close(closeCode.tryLater, seat.refusal);
  const { village, plaza, whenReady, leave } = seat.value;
  if (!connection.isOpen()) return leave();
  connection.onClose(leave);
  deps.markActive(name);
  const guides = await deps.guidesOf(village);
  if (village !== firstVillage) await waitAtMost(deps.clock, maxWaitForResidentsMs, whenReady());
  if (connection.isOpen())
    await serveNara(deps, connection, { name, publicKey, village }, { guides, chaus: plaza.chaus });
}

async function serveNara(
  deps: SessionDeps,
  connection: Connection,
  nara: NaraInVillage,
  { guides, chaus }: { readonly guides: readonly Guide[]; readonly chaus: KeptChaus },
): Promise<void> {
  const { log } = deps;
  const { name, village } = nara;
  const { source } = connection;
  const routeToOthers = deps.routes.fromNara(nara, source);
  const directory = deps.directoryFor(nara);
  const { sessionKey, serve } = openApiSession(deps.api, nara, source);
  let keptChau = "";

  /** The relay itself serves the API, keeps a chau, and lists naras (§5). */
  const route: Call = async (head, body, token) => {
    if (head.authority !== relayAuthority) return routeToOthers(head, body, token);
    const sequence = readApiSequence(head);
    if (sequence !== undefined) return serve(sequence, body);
    const [path, query = ""] = head.target.split("?");
    if (head.method === "POST" && path === keptChauPath) {
      if (body.length > maxIntroductionBytes) return refuse("too large");
      keptChau = fromUtf8(body);
      return accept({ head: { status: 204, fields: [] }, body: new Uint8Array() });
    }
    if (head.method !== "GET" || path !== directoryPath) return refuse("forbidden");
    const [wanted, owners] = [queryValue(query, "name"), queryValue(query, "owners")];
    if (wanted === "" && !source.mayRequest(limits.cost.lookUp)) return refuse("busy");
    const found = await (wanted !== ""
      ? directory.find(wanted)
      : owners !== ""
        ? directory.findOwners(owners.split(","))
        : directory.list());
    return accept(jsonAnswer(utf8(directoryText(found)), "application/json"));
  };

  await deps.present.add({
    ...nara,
    source,
    dismiss(code, reason) {
      // The nara has not disappeared.
      keptChau = "";
      connection.close(code, reason);
    },
    welcome(address, leave) {
      const call = openTunnel(deps, connection, { address, village, guides, sessionKey }, route);
      if (call === undefined) return undefined;
      const newMail = deps.api.onMail(nara.publicKey, () => sendMailNotification(call));
      log({
        level: "info",
        service: "mesh",
        text: `${name} is at ${address}, in village ${village}`,
      });
      connection.onClose((reason) => {
        leave();
        newMail.cancel();
        // Its last request may still be queued, and may withdraw the chau.
        source.inTurn(() => void chaus.publishAfter(addressKeptMs, keptChau, nara));
        if (deps.erasures.has(name, nara.publicKey)) return;
        deps.names.renew(nara, source.quota);
        log({ level: "info", service: "mesh", text: `${name}'s tunnel ended. ${reason}` });
      });
      return call;
    },
  });
}

/**
 * Sends the challenge and checks the answer (§2). Undefined if the connection has closed, or was closed.
 *
 * @param host the `host:port` that the nara has called
 */
async function proveKey(
  { clock, random, crypto }: ServerContext,
  connection: Connection,
  host: string,
): Promise<(NaraKey & Pick<ChallengeAnswer, "wish">) | undefined> {
  const refuse = (why: string, code: number = closeCode.policy): undefined =>
    void connection.close(code, why);
  if (!connection.source.mayRequest(limits.cost.proof))
    return refuse(overLimit.requests, closeCode.tryLater);
  const challenge: Challenge = { nonce: random.bytes(32), host, timeMs: msOf(clock.nowNs()) };
  connection.send(challengeText(challenge));
  connection.setDeadline(handshakeTimeoutMs, "no answer to the challenge in time");
  const text = await new Promise<string>((resolve) => {
    connection.onClose(() => resolve(""));
    connection.onMessage = (bytes, isBinary) => {
      connection.onMessage = () => refuse("frames before the welcome");
      resolve(isBinary || bytes.length > maxHandshakeBytes ? "" : bytes.toString());
    };
  });
  connection.setDeadline(0);
  if (text === "") return refuse("not an answer");
  const answer = readAnswer(text, challenge, msOf(clock.nowNs()));
  if (!answer.ok) return refuse(answer.refusal);
  const { name, publicKey, claim, wish } = answer.value;
  if (!isValidPeerName(name)) return refuse("not a name");
  if (isCornerCase(publicKey)) return refuse("a key with which anybody can sign");
  const [isProven] = await crypto.verify([claim]);
  if (isProven !== true) return refuse("a signature that does not hold");
  return connection.isOpen() ? { name, publicKey: encodeBase64(publicKey), wish } : undefined;
}

/**
 * Sends the welcome. From then on, `route` gets the requests of the nara.
 *
 * @returns calls the nara; undefined if the connection has closed
 */
function openTunnel(
  { clock }: ServerContext,
  connection: Connection,
  welcome: Welcome,
  route: Call,
): Call | undefined {
  connection.send(welcomeText(welcome));
  if (!connection.isOpen()) return undefined;
  const { source } = connection;
  const hold = source.hold();
  let retainedBytes = 0;
  const tunnel = createTunnel({
    side: "relay",
    clock,
    socket: {
      send: connection.send,
      unsentBytes: connection.unsentBytes,
      close: (reason) => connection.close(closeCode.policy, reason),
    },
    // Strangers can ask a nara for large responses. That must not cost its client IP any connections.
    charge(bytes) {
      retainedBytes += bytes;
      return hold(retainedBytes) && (bytes < 0 || source.hasSpareMemory());
    },
    async serve(head, body, token) {
      if (!source.mayRequest()) return refuse("busy");
      const routeInTurn = () =>
        new Promise<CallResult>((resolve) => {
          source.inTurn(() =>
            resolve(token.isCancelled ? refuse("gone") : route(head, body, token)),
          );
        });
      return chargeCall(source, body.length, token, routeInTurn);
    },
  });
  connection.onMessage = (bytes, isBinary) =>
    isBinary ? tunnel.receive(bytes) : connection.close(closeCode.policy, "text in a tunnel");
  connection.onClose(tunnel.dispose);
  return (head, body, token) =>
    tunnel.request(head, body, { maxResponseBytes: maxBatchBytes, token });
}

const requestSchema = v.object({ method: v.string(), params: v.unknown() });
/** A body is also in memory as plaintext, as a string, as parsed values and as the bytes to store. */
const copiesOfBody = 4;
const backgroundTaskBytes = 16 * 1024;
/** Small requests overtake large ones, so sequence numbers arrive out of order. */
const replayWindow = 256;

/**
 * A request counts as memory of its client IP until its handler has ended, and so does work that continues
 * after the response.
 */
export function openApiSession(api: Api, nara: NaraInVillage, source: Source) {
  const { publicKey, privateKey } = generateKeyPairSync("x25519");
  /** The highest sequence number that was seen in each residue class. */
  const seen: number[] = [];
  let cipher: ApiCipher | undefined;

  const caller: ApiCaller = {
    name: nara.name,
    key: nara.publicKey,
    village: nara.village,
    quota: source.quota,
    mayRequest: source.mayRequest,
    waitUntil(work) {
      const hold = source.hold();
      hold(backgroundTaskBytes);
      void work.finally(() => hold(0));
    },
  };
  const mayTransfer = ({ length }: Uint8Array): boolean =>
    source.mayRequest(length / limits.api.perRequestBytes);

  const handle = async (sequence: number, body: Uint8Array): Promise<CallResult> => {
    cipher ??= deriveServerCipher(privateKey, nara.publicKey);
    const request = parseJsonAs(requestSchema, cipher.decryptRequest(sequence, body));
    const isReplayed = sequence <= (seen[sequence % replayWindow] ?? 0);
    if (request === undefined || isReplayed) return refuse("forbidden");
    seen[sequence % replayWindow] = sequence;
    const result = await api.handle(caller, request.method, request.params);
    const message = result.ok ? result : { ok: false, error: result.refusal };
    const response = cipher.encryptResponse(body, message);
    if (response.length > limits.api.perRequestBytes && !mayTransfer(response))
      return refuse("busy");
    return accept({ head: { status: 200, fields: [] }, body: response });
  };

  return {
    /** The ephemeral X25519 public key, for the welcome. */
    sessionKey: publicKey.export({ format: "der", type: "spki" }).subarray(-32),
    async serve(sequence: number, body: Uint8Array): Promise<CallResult> {
      if (body.length > maxApiBodyBytes) return refuse("too large");
      const hold = source.hold();
      try {
        hold(copiesOfBody * body.length);
        if (!source.hasSpareMemory() || !mayTransfer(body)) return refuse("busy");
        return await source.runHandler(() => handle(sequence, body));
      } finally {
        hold(0);
      }
    },
  };
}

/** Resolves with whether the user is looking at the nara, or undefined if it did not respond. */
async function sendMailNotification(call: Call): Promise<boolean | undefined> {
  const response = await call(mailNotificationHead, new Uint8Array());
  return response.ok ? response.value.head.status === focusStatus.focused : undefined;
}

/** The handshake has verified a signature of `naraKey`, and has refused keys of small order. */
function deriveServerCipher(privateKey: KeyObject, naraKey: string): ApiCipher {
  const point = ed25519.utils.toMontgomery(Buffer.from(naraKey, "base64"));
  const key = { kty: "OKP", crv: "X25519", x: Buffer.from(point).toString("base64url") };
  const publicKey = createPublicKey({ key, format: "jwk" });
  return createApiCipher(diffieHellman({ privateKey, publicKey }));
}
