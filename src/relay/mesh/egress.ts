/**
 * The HTTP requests that the relay sends to naras on other servers. Its own naras choose the
 * targets, so every request is checked against server-side request forgery (egress-policy.ts).
 */
import { request } from "node:http";
import { request as requestOverTls } from "node:https";
import { isIP } from "node:net";
import { LRUCache } from "lru-cache";
import { maxBatchBytes, meshPort } from "../../nara/base/limits.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { decodePublicKey } from "../../nara/codec/base64.ts";
import { decodeGoStream } from "../../nara/codec/go-types.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { pingResponse } from "../../nara/mesh/endpoints/peer-info.ts";
import { jsonUtf8 } from "../../nara/mesh/wire/http.ts";
import { isMeshRequest } from "../../nara/mesh/wire/protocol.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import { type CancelReason, type RequestHead, validateHead } from "../../tunnel/frames.ts";
import {
  type ExchangeOptions,
  type ExchangeResult,
  type TunnelResponse,
  tunnelLimits,
} from "../../tunnel/tunnel.ts";
import type { ClientIp, ClientIps } from "../admission/client-ips.ts";
import type { RelayContext } from "../base/context.ts";
import { cacheCapacity, limits } from "../base/limits.ts";
import { type Authority, isInRanges, normaliseIp, tailnetRanges } from "../base/network-address.ts";
import type { NaraKey } from "../plaza/last-wills.ts";
import {
  authorizationOf,
  type MeshAddress,
  parseMeshAddress,
  type RelayEndpoint,
} from "./addresses.ts";
import type { Announcements } from "./directory.ts";
import {
  type EgressHint,
  type EgressList,
  isOnList,
  type PublicAddressFilter,
  resolveHost,
} from "./egress-policy.ts";
import { type Egress, fieldsFromRaw, forwardedFields } from "./forwarded-request.ts";

interface EgressDeps extends Pick<RelayContext, "clock" | "metrics"> {
  readonly clientIps: ClientIps;
  readonly allowed: EgressList;
  readonly announced: Pick<Announcements, "has" | "isAt" | "confirm">;
  readonly publicAddressFilter: PublicAddressFilter;
  readonly hint: EgressHint;
  readonly endpoint: RelayEndpoint | undefined;
  /** Whether the allowlist also covers the mesh port of all hosts in the tailnet. */
  readonly tailnet: boolean;
  /** Called for each response of a nara. */
  onResponse(address: string): void;
}

interface PingedNara extends NaraKey {
  readonly body: Uint8Array;
}

interface Ping {
  readonly sentAtMs: number;
  /** Resolves with the nara that responded, or with undefined if none did. */
  readonly responder: Promise<PingedNara | undefined>;
}

/**
 * The size limit of a `/ping` response. Its name, key and address take up to 3 KB if every
 * character is escaped.
 */
const maxPingResponseBytes = 4 * 1024;

/**
 * Creates the function that forwards requests from local naras to external naras over plain HTTP.
 * Four rules prevent the server from being used as an open proxy (docs/reference/server.md, Which
 * addresses naras may call):
 *
 * 1. The request must be part of the mesh protocol (`isMeshRequest`).
 * 2. The target must be announced in a signed message, or be on the operator's allowlist.
 * 3. The target's IP addresses must be public, or be on the allowlist.
 * 4. The announced nara must respond to the server's own `/ping` at that address.
 */
export function createEgress(deps: EgressDeps): Egress {
  const { clock, metrics, clientIps, allowed, announced } = deps;
  const { pingMs, successTtlMs, failureTtlMs } = limits.egress;
  /** The latest ping to each target. */
  const pings = new LRUCache<string, Ping>({ ...cacheCapacity, ttl: successTtlMs });

  const reject = (label: string, reason: CancelReason) => {
    metrics.countRejection(`egress: ${label}`);
    return err(reason);
  };
  const isListed = (target: Authority, address: string): boolean =>
    isOnList(allowed, target, address) ||
    (deps.tailnet && target.port === meshPort && isInRanges(address, tailnetRanges));

  /** Checks rules 1 and 2, and returns the parsed target. */
  const targetOf = (head: RequestHead, body: Uint8Array): Result<MeshAddress, CancelReason> => {
    if (!isMeshRequest(head.method, head.target)) return reject("not a mesh request", "forbidden");
    const target = parseMeshAddress(head.authority);
    if (target === undefined) return reject("invalid address", "unreachable");
    // Some servers ignore the body of a GET and parse it as the next request (request smuggling).
    if (head.method === "GET" && body.length > 0) return reject("GET with a body", "failed");
    const { authority } = target;
    if (isListed(authority, authority.host)) return ok(target);
    if (!announced.has(target.text)) {
      // The target may be a legitimate nara that does not use the plaza, so suggest
      // `--allow-egress` in the log.
      deps.hint(authority);
      return reject("target not announced", "forbidden");
    }
    return isSystemPort(authority.port) ? reject("forbidden port", "forbidden") : ok(target);
  };

  /** Checks rule 3, and returns the IP address to connect to. */
  const addressOf = async (target: Authority): Promise<Result<string, CancelReason>> => {
    const { host, text } = target;
    const isTrusted = allowed.authorities.includes(text);
    const addresses = isIP(host) === 0 ? await resolveHost(host, isTrusted) : [host];
    const [first] = addresses;
    if (first === undefined) return reject("unknown host", "unreachable");
    // A request to our own listener under another name would pass for traffic with outside naras.
    if (target.port === deps.endpoint?.port && normaliseIp(first) === deps.endpoint.host)
      return reject("forbidden address", "forbidden");
    const unlisted = addresses.filter((address) => !isListed(target, address));
    // Reject the host if any of its addresses is denied, because such a mix indicates an attack.
    if (unlisted.length === 0 || unlisted.every(await deps.publicAddressFilter())) return ok(first);
    deps.hint(target);
    return reject("forbidden address", "forbidden");
  };

  const ping = async (
    target: MeshAddress,
    address: string,
    caller: ClientIp,
  ): Promise<PingedNara | undefined> => {
    const response = await requestOverHttp(clientIps, {
      ...destinationOf(target),
      address,
      method: "GET",
      target: "/ping",
      fields: [],
      body: new Uint8Array(),
      caller,
      timeoutMs: pingMs,
      maxResponseBytes: maxPingResponseBytes,
    });
    return response.ok ? parsePingResponse(response.value) : undefined;
  };

  /**
   * Checks rule 4, with a cached ping if there is one. Returns the body of the ping response if a
   * new ping was sent.
   */
  const checkNara = async (
    target: MeshAddress,
    address: string,
    clientIp: ClientIp,
  ): Promise<Result<Uint8Array | undefined, CancelReason>> => {
    // An allowlisted target needs no hey_there, because naras in gossip-only mode (without a plaza)
    // send none.
    const isExpected = (nara: NaraKey | undefined): boolean =>
      nara !== undefined &&
      (isListed(target.authority, address) || announced.isAt(target.text, nara));
    const noNara = () => reject("ping check failed", "unreachable");
    const key = `${target.text} ${address}`;
    const last = pings.get(key);
    if (last !== undefined) {
      if (isExpected(await last.responder)) return ok(undefined);
      if (clock.monotonicMs() - last.sentAtMs < failureTtlMs) return noNara();
      if (pings.get(key) !== last) return checkNara(target, address, clientIp);
    }
    if (!clientIp.mayRequest(limits.cost.lookUp)) return err("busy");
    const responder = ping(target, address, clientIp);
    pings.set(key, { sentAtMs: clock.monotonicMs(), responder });
    const nara = await responder;
    if (nara === undefined || !isExpected(nara)) return noNara();
    announced.confirm(nara);
    return ok(nara.body);
  };

  return async (clientIp, head, body, options) => {
    const target = targetOf(head, body);
    if (!target.ok) return target;
    const address = await addressOf(target.value.authority);
    if (!address.ok) return address;
    const pinged = await checkNara(target.value, address.value, clientIp);
    if (!pinged.ok) return pinged;
    // If the caller's request is itself a ping, return the response to the server's ping. Naras
    // measure latency with pings, and sending a second ping would double the measured time.
    const response =
      pinged.value !== undefined && head.target === "/ping"
        ? ok(jsonResponse(pinged.value))
        : await requestOverHttp(clientIps, {
            ...head,
            body,
            caller: clientIp,
            onProgress: options?.onProgress,
            ...destinationOf(target.value),
            address: address.value,
            timeoutMs: tunnelLimits.exchangeTimeoutMs,
            maxResponseBytes: maxBatchBytes,
          });
    if (!response.ok) return reject(response.error, response.error);
    deps.onResponse(target.value.text);
    metrics.add("egress_requests", 1);
    metrics.add("egress_bytes", body.length + response.value.body.length);
    return response;
  };
}

const destinationOf = ({ label, authority }: MeshAddress) => ({
  authority,
  ownHeaders: label === undefined ? {} : { authorization: authorizationOf(label) },
});

export const jsonResponse = (body: Uint8Array, type = jsonUtf8): TunnelResponse => ({
  head: { status: 200, fields: [["content-type", type]] },
  body,
});

function parsePingResponse({ head, body }: TunnelResponse): PingedNara | undefined {
  const decoded = decodeGoStream(pingResponse, fromUtf8(body));
  if (head.status !== 200 || !decoded.ok) return undefined;
  const { from: name, public_key: publicKey } = decoded.value;
  const isNara = isValidPeerName(name) && decodePublicKey(publicKey) !== undefined;
  return isNara ? { name, publicKey, body } : undefined;
}

/**
 * Returns whether a port is a system port (RFC 6335 §6) other than HTTP and HTTPS. Attackers could
 * announce such a port to reach SMTP, SSH or similar services.
 */
const isSystemPort = (port: number): boolean => port < 1024 && port !== 80 && port !== 443;

interface OutgoingRequest extends Pick<RequestHead, "method" | "target" | "fields"> {
  readonly caller: ClientIp;
  readonly onProgress?: ExchangeOptions["onProgress"];
  readonly authority: Authority;
  /**
   * The IP address that passed the policy. The host name is not resolved again, which prevents DNS
   * rebinding.
   */
  readonly address: string;
  /** Whether to use HTTPS. The certificate must then be valid for the host in `authority`. */
  readonly usesTls?: boolean;
  /** Headers that the server generated itself. Unlike `fields`, they are not filtered. */
  readonly ownHeaders?: Readonly<Record<string, string | number>>;
  readonly body: Uint8Array;
  readonly timeoutMs: number;
  readonly maxResponseBytes: number;
}

/**
 * Returns whether a header belongs to the mesh protocol. No other header is sent to external
 * servers.
 */
const isMeshHeader = (name: string): boolean =>
  name === "content-type" || name.startsWith("x-nara-");

/**
 * Sends one request to an untrusted server, without following redirects. The connection is charged
 * to the caller's client IP, and the buffered response to the responder's IP. The promise never
 * rejects.
 */
export const requestOverHttp = (
  clientIps: ClientIps,
  { caller, authority, address, method, body, ...outgoing }: OutgoingRequest,
): Promise<ExchangeResult> =>
  new Promise((resolve) => {
    const sent = (outgoing.usesTls ? requestOverTls : request)({
      // Do not pool connections, because the address was validated for this request only.
      agent: false,
      host: address,
      port: authority.port,
      method,
      path: outgoing.target,
      headers: {
        ...Object.fromEntries(outgoing.fields.filter(([name]) => isMeshHeader(name))),
        ...(method !== "GET" && { "content-length": body.length }),
        host: authority.text,
        connection: "close",
        ...outgoing.ownHeaders,
      },
    });
    const received = createByteQueue();
    const sender = clientIps.forAddress(address);
    const hold = sender.hold();
    // The response is charged to the responder's IP, which may also have client connections to this
    // server. Anybody can request a large response, so use at most half of that IP's memory quota.
    // Otherwise an attacker could get those connections closed.
    const charge = (bytes: number): boolean =>
      hold(bytes) && sender.hasSpareMemory() && outgoing.onProgress?.(bytes) !== false;
    let lossReason: CancelReason = "unreachable";
    const finish = (result: ExchangeResult): void => {
      resolve(result);
      clearTimeout(deadline);
      sent.destroy();
      hold(0);
    };
    const fail = (reason: CancelReason): void => finish(err(reason));
    const deadline = setTimeout(fail, outgoing.timeoutMs, "deadline");

    sent.on("socket", (socket) => {
      if (clientIps.admit(socket, { outgoing: { address, caller } }) === undefined)
        return fail("busy");
      clientIps.meterCpuTime(socket, sender);
      socket.setTimeout(
        limits.connection.deadlineMs,
        () => socket.connecting && fail("unreachable"),
      );
    });
    // Reject 1xx responses. Naras never expect one, and a malicious server could send them
    // endlessly.
    sent.on("information", () => fail("failed"));
    sent.on("error", () => fail(lossReason));
    sent.on("close", () => lossReason === "unreachable" && fail(lossReason));
    sent.on("response", (response) => {
      lossReason = "failed";
      const fields = forwardedFields(fieldsFromRaw(response.rawHeaders));
      const head = { status: response.statusCode ?? 0, fields };
      response.on("error", () => fail("failed"));
      if (validateHead(head) !== undefined) return fail("failed");
      response.on("data", (chunk: Buffer) => {
        received.push(chunk);
        if (received.length() > outgoing.maxResponseBytes) fail("too large");
        else if (!sent.destroyed && !charge(received.length())) fail("busy");
      });
      response.on("end", () => finish(ok({ head, body: received.take(received.length()) })));
    });
    sent.end(body);
  });
