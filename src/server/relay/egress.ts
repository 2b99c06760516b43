/**
 * The HTTP requests that the server sends for naras: to naras elsewhere, and to push services. Naras choose
 * the targets, so each one is checked against server-side request forgery (egress-policy.ts).
 */
import { request } from "node:http";
import { request as requestOverTls } from "node:https";
import { isIP } from "node:net";
import { LRUCache } from "lru-cache";
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { decodeBase64 } from "../../nara/codec/base64.ts";
import { decodeGoStream } from "../../nara/codec/go-types.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { pingAnswer } from "../../nara/mesh/endpoints/peer-info.ts";
import { jsonUtf8 } from "../../nara/mesh/wire/http.ts";
import { isMeshRequest } from "../../nara/mesh/wire/protocol.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import { type CancelReason, type RequestHead, validateHead } from "../../tunnel/frames.ts";
import {
  type CallResponse,
  type CallResult,
  type CancelToken,
  tunnelLimits,
} from "../../tunnel/tunnel.ts";
import type { PushEgress } from "../api/push.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { type Authority, parseAuthority } from "../base/network-address.ts";
import type { Source, Sources } from "../entry/sources.ts";
import type { NaraKey } from "../plaza/kept-chaus.ts";
import { type Egress, fieldsFromRaw, forwardedFields } from "./calls.ts";
import type { Announcements } from "./directory.ts";
import {
  type EgressHint,
  type EgressList,
  isOnList,
  type OpenInternet,
  type Resolve,
  resolveHost,
} from "./egress-policy.ts";

interface EgressDeps extends Pick<ServerContext, "clock" | "metrics"> {
  readonly sources: Sources;
  readonly allowed: EgressList;
  readonly announced: Pick<Announcements, "has" | "isAt" | "confirm">;
  readonly openInternet: OpenInternet;
  readonly hint: EgressHint;
}

interface PingedNara extends NaraKey {
  readonly body: Uint8Array;
}

interface Ping {
  readonly sentAtMs: number;
  /** Undefined if no nara has answered. */
  readonly answered: Promise<PingedNara | undefined>;
}

/** A name of 63 letters, a key and an address take 3 KB if every character is escaped. */
const maxPingAnswerBytes = 4 * 1024;

/**
 * Sends requests of naras here to naras elsewhere, over plain HTTP. These rules keep everybody from using
 * the relay to reach other servers (docs/reference/server.md, Which addresses naras may call):
 *
 * 1. The request must be one that naras send each other (`isMeshRequest`).
 * 2. The target must be in a verified hey_there or on the operator's list.
 * 3. Its IP address must be in the open internet or on the operator's list.
 * 4. The announced nara must answer `/ping` at that address. The relay asks this itself first.
 */
export function createEgress(deps: EgressDeps): Egress {
  const { clock, metrics, sources, allowed, announced } = deps;
  const { pingMs, answeredMs, silentMs } = limits.egress;
  /** The latest one to each target. */
  const pings = new LRUCache<string, Ping>({ max: limits.server.remembered, ttl: answeredMs });

  const refused = (why: string, reason: CancelReason) => {
    metrics.refuse(`egress: ${why}`);
    return refuse(reason);
  };
  const isListed = (target: Authority, address: string) => isOnList(allowed, target, address);

  /** Rules 1 and 2. */
  const targetOf = (head: RequestHead, body: Uint8Array): Outcome<Authority, CancelReason> => {
    if (!isMeshRequest(head.method, head.target)) return refused("not of the mesh", "forbidden");
    const target = parseAuthority(head.authority);
    if (target === undefined) return refused("no address", "unreachable");
    // Some servers do not read the body of a GET, and would take it for another request.
    if (head.method === "GET" && body.length > 0) return refused("an invalid length", "failed");
    if (isListed(target, target.host)) return accept(target);
    if (!announced.has(target.text)) {
      // The nara there may have sent its hey_there before this server started.
      deps.hint(target);
      return refused("announced by nobody", "forbidden");
    }
    return isSystemPort(target.port) ? refused("a port of no nara", "forbidden") : accept(target);
  };

  /** Rule 3. */
  const addressOf = async (target: Authority): Promise<Outcome<string, CancelReason>> => {
    const { host, text } = target;
    const isTrusted = allowed.authorities.includes(text);
    const addresses = isIP(host) === 0 ? await resolveHost(host, isTrusted) : [host];
    const [first] = addresses;
    if (first === undefined) return refused("unknown host", "unreachable");
    const unlisted = addresses.filter((address) => !isListed(target, address));
    // A host name with one forbidden address is not a mistake but an attack, so all of them are refused.
    if (unlisted.length === 0 || unlisted.every(await deps.openInternet())) return accept(first);
    deps.hint(target);
    return refused("a forbidden range", "forbidden");
  };

  const ping = async (
    authority: Authority,
    address: string,
    caller: Source,
  ): Promise<PingedNara | undefined> => {
    const answer = await requestOverHttp(sources, {
      authority,
      address,
      method: "GET",
      target: "/ping",
      fields: [],
      body: new Uint8Array(),
      caller,
      timeoutMs: pingMs,
      maxAnswerBytes: maxPingAnswerBytes,
    });
    return answer.ok ? readPing(answer.value) : undefined;
  };

  /** Rule 4. @returns the answer to `/ping`, if the relay has just asked for it */
  const checkNara = async (
    target: Authority,
    address: string,
    source: Source,
  ): Promise<Outcome<Uint8Array | undefined, CancelReason>> => {
    // A target on the operator's list needs no hey_there, because naras that only gossip send none.
    const isExpected = (nara: NaraKey | undefined): boolean =>
      nara !== undefined && (isListed(target, address) || announced.isAt(target.text, nara));
    const noNara = () => refused("no nara answers there", "unreachable");
    const key = `${target.text} ${address}`;
    const last = pings.get(key);
    if (last !== undefined) {
      if (isExpected(await last.answered)) return accept(undefined);
      if (clock.monotonicMs() - last.sentAtMs < silentMs) return noNara();
      if (pings.get(key) !== last) return checkNara(target, address, source);
    }
    if (!source.mayRequest(limits.cost.lookUp)) return refuse("busy");
    const answered = ping(target, address, source);
    pings.set(key, { sentAtMs: clock.monotonicMs(), answered });
    const nara = await answered;
    if (nara === undefined || !isExpected(nara)) return noNara();
    announced.confirm(nara);
    return accept(nara.body);
  };

  return async (source, head, body, token) => {
    const target = targetOf(head, body);
    if (!target.ok) return target;
    const address = await addressOf(target.value);
    if (!address.ok) return address;
    const pinged = await checkNara(target.value, address.value, source);
    if (!pinged.ok) return pinged;
    // Sending the same request again would double the time that the nara measures and uses as the distance.
    const answer =
      pinged.value !== undefined && head.target === "/ping"
        ? accept(jsonAnswer(pinged.value))
        : await requestOverHttp(sources, {
            ...head,
            body,
            caller: source,
            onProgress: token?.onProgress,
            authority: target.value,
            address: address.value,
            timeoutMs: tunnelLimits.exchangeTimeoutMs,
            maxAnswerBytes: maxBatchBytes,
          });
    if (!answer.ok) return refused(answer.refusal, answer.refusal);
    metrics.add("egress_requests", 1);
    metrics.add("egress_bytes", body.length + answer.value.body.length);
    return answer;
  };
}

export const jsonAnswer = (body: Uint8Array, type = jsonUtf8): CallResponse => ({
  head: { status: 200, fields: [["content-type", type]] },
  body,
});

function readPing({ head, body }: CallResponse): PingedNara | undefined {
  const read = decodeGoStream(pingAnswer, fromUtf8(body));
  if (head.status !== 200 || !read.ok) return undefined;
  const { from: name, public_key: publicKey } = read.value;
  const isNara = isValidPeerName(name) && decodeBase64(publicKey)?.length === 32;
  return isNara ? { name, publicKey, body } : undefined;
}

/** Ports of mail, shells and similar services (RFC 6335 §6). Strangers could announce them. */
const isSystemPort = (port: number): boolean => port < 1024 && port !== 80 && port !== 443;

interface PushEgressDeps extends Pick<ServerContext, "metrics"> {
  readonly sources: Sources;
  readonly allowed: EgressList;
  readonly openInternet: OpenInternet;
  readonly resolve: Resolve;
}

/**
 * Sends a notification to the push service of a browser. Any nara can name any URL, so it must be HTTPS on
 * port 443 in the open internet, or else on the operator's list.
 */
export function createPushEgress(deps: PushEgressDeps): PushEgress {
  const { metrics, sources, allowed, openInternet, resolve } = deps;
  const refused = (reason: string, { isTransient = false } = {}) => {
    metrics.refuse(`push: ${reason}`);
    return refuse({ reason, isTransient });
  };

  const send: PushEgress = async ({ endpoint, headers, body }) => {
    const url = URL.canParse(endpoint) ? new URL(endpoint) : undefined;
    if (url?.protocol !== "https:" && url?.protocol !== "http:") return refused("no address");
    const authority = parseAuthority(url.host, url.protocol);
    if (authority === undefined) return refused("no address");
    const { host, port, text } = authority;
    const usesTls = url.protocol === "https:";
    const addresses =
      isIP(host) === 0 ? await resolve(host, allowed.authorities.includes(text)) : [host];
    const [address] = addresses;
    if (address === undefined) return refused("unknown host", { isTransient: true });
    const isOpen = await openInternet();
    const isAllowed = (candidate: string): boolean =>
      isOnList(allowed, authority, candidate) || (usesTls && port === 443 && isOpen(candidate));
    if (!addresses.every(isAllowed)) return refused("a forbidden address");
    const answer = await requestOverHttp(sources, {
      authority,
      address,
      usesTls,
      body,
      caller: sources.residents,
      method: "POST",
      target: url.pathname + url.search,
      fields: [],
      ownHeaders: { ...headers, host: url.host },
      timeoutMs: limits.push.deadlineMs,
      maxAnswerBytes: limits.push.answerBytes,
    });
    if (!answer.ok) return refused(answer.refusal, { isTransient: true });
    const { status, fields } = answer.value.head;
    return accept({ status, retryAfter: new Map(fields).get("retry-after") });
  };

  let open = 0;
  return async (request) => {
    if (open >= limits.push.atOnce) return refused("too many at once", { isTransient: true });
    open += 1;
    return send(request).finally(() => {
      open -= 1;
    });
  };
}

interface OutgoingRequest extends Pick<RequestHead, "method" | "target" | "fields"> {
  readonly caller: Source;
  readonly onProgress?: CancelToken["onProgress"];
  readonly authority: Authority;
  /** The IP address that was checked. The name in `authority` is not looked up again. */
  readonly address: string;
  /** The certificate must be valid for the name in `authority`. */
  readonly usesTls?: boolean;
  /** Headers that the server itself has made. Unlike `fields`, they are not filtered. */
  readonly ownHeaders?: Readonly<Record<string, string | number>>;
  readonly body: Uint8Array;
  readonly timeoutMs: number;
  readonly maxAnswerBytes: number;
}

/** Other servers get only the headers that naras send each other. */
const isMeshHeader = (name: string): boolean =>
  name === "content-type" || name.startsWith("x-nara-");

/**
 * Sends one request to a server that may be hostile, and follows no redirect. The connection counts for the
 * caller, and the arriving response for the client IP that sends it. Never rejects.
 */
const requestOverHttp = (
  sources: Sources,
  { caller, authority, address, method, body, ...outgoing }: OutgoingRequest,
): Promise<CallResult> =>
  new Promise((resolve) => {
    const sent = (outgoing.usesTls ? requestOverTls : request)({
      // A new connection, because the checked address is valid for this request only.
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
    const sender = sources.at(address);
    const hold = sender.hold();
    // Strangers can ask a host for large responses. That must not cost its IP address any connections.
    const charge = (bytes: number): boolean =>
      hold(bytes) && sender.hasSpareMemory() && outgoing.onProgress?.(bytes) !== false;
    let lossReason: CancelReason = "unreachable";
    const finish = (outcome: CallResult): void => {
      resolve(outcome);
      clearTimeout(deadline);
      sent.destroy();
      hold(0);
    };
    const fail = (reason: CancelReason): void => finish(refuse(reason));
    const deadline = setTimeout(fail, outgoing.timeoutMs, "deadline");

    sent.on("socket", (socket) => {
      if (sources.admit(socket, { outgoing: { address, caller } }) === undefined)
        return fail("busy");
      sources.measureReading(socket, sender);
      socket.setTimeout(
        limits.connection.deadlineMs,
        () => socket.connecting && fail("unreachable"),
      );
    });
    // Requests of naras expect no interim answer. A server could send them without end.
    sent.on("information", () => fail("failed"));
    sent.on("error", () => fail(lossReason));
    sent.on("close", () => lossReason === "unreachable" && fail(lossReason));
    sent.on("response", (response) => {
      lossReason = "failed";
      const fields = forwardedFields(fieldsFromRaw(response.rawHeaders));
      const head = { status: response.statusCode ?? 0, fields };
      response.on("error", () => fail("failed"));
      if (validateHead(head) !== undefined) return fail("failed");
      response.on("data", (piece: Buffer) => {
        received.push(piece);
        if (received.length() > outgoing.maxAnswerBytes) fail("too large");
        else if (!sent.destroyed && !charge(received.length())) fail("busy");
      });
      response.on("end", () => finish(accept({ head, body: received.take(received.length()) })));
    });
    sent.end(body);
  });
