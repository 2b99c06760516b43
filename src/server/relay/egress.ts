/**
 * Sends requests of naras here to naras elsewhere, over plain HTTP. These rules keep everybody from using
 * the relay to reach other servers (docs/reference/server.md, Which addresses naras may call):
 *
 * 1. The request must be one that naras send each other (src/nara/mesh/wire/requests.ts).
 * 2. The target must be in a verified hey_there or on the operator's list.
 * 3. Its IP address must be in the open internet or on the operator's list.
 * 4. The announced nara must answer `/ping` at that address. The relay asks this itself first.
 */
import { isIP } from "node:net";
import { LRUCache } from "lru-cache";
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { decodeBase64 } from "../../nara/codec/base64.ts";
import { decodeGoStream } from "../../nara/codec/go-types.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { pingAnswer } from "../../nara/mesh/endpoints/ping.ts";
import { jsonUtf8 } from "../../nara/mesh/wire/answers.ts";
import { isMeshRequest } from "../../nara/mesh/wire/requests.ts";
import type { CancelReason, RequestHead } from "../../tunnel/frames.ts";
import { streamLimits } from "../../tunnel/streams.ts";
import type { WholeResponse } from "../../tunnel/whole-bodies.ts";
import { type Authority, parseAuthority } from "../base/authority.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Source } from "../entry/source.ts";
import type { Sources } from "../entry/sources.ts";
import type { NaraKey } from "../plaza/introductions.ts";
import type { Announcements } from "./announcements.ts";
import { answerOf, type CallResult } from "./calls.ts";
import type { EgressHint } from "./egress-hint.ts";
import { type EgressList, isOnList } from "./egress-list.ts";
import { promisedLength } from "./fields.ts";
import { requestOverHttp } from "./http-client.ts";
import type { OpenInternet } from "./open-internet.ts";
import { resolveHost } from "./resolve.ts";

export interface EgressParts extends Pick<ServerContext, "clock" | "metrics"> {
  readonly sources: Sources;
  readonly allowed: EgressList;
  readonly announced: Pick<Announcements, "has" | "isAt" | "confirm">;
  readonly openInternet: OpenInternet;
  readonly hint: EgressHint;
  localAddressOf(name: string, remote: string): string | undefined;
}

/** Never rejects. */
export type Egress = (
  caller: { readonly name: string; readonly source: Source },
  head: RequestHead,
  body: Uint8Array,
) => Promise<CallResult>;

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

export function createEgress(parts: EgressParts): Egress {
  const { clock, metrics, sources, allowed, announced } = parts;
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
    const isBodyWrong = head.method === "GET" && body.length > 0;
    if (isBodyWrong || (promisedLength(head.fields) ?? body.length) !== body.length)
      return refused("an invalid length", "failed");
    if (isListed(target, target.host)) return accept(target);
    if (!announced.has(target.text)) {
      // The nara there may have sent its hey_there before this server started.
      parts.hint(target);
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
    if (unlisted.length === 0 || unlisted.every(await parts.openInternet())) return accept(first);
    parts.hint(target);
    return refused("a forbidden range", "forbidden");
  };

  const ping = async (
    authority: Authority,
    address: string,
    caller: Source,
  ): Promise<PingedNara | undefined> => {
    const answer = await requestOverHttp(sources, {
      ...{ authority, address, method: "GET", target: "/ping", fields: [], body: new Uint8Array() },
      ...{ caller, timeoutMs: pingMs, maxAnswerBytes: maxPingAnswerBytes },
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

  return async ({ name, source }, head, body) => {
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
            authority: target.value,
            address: address.value,
            localAddress: parts.localAddressOf(name, address.value),
            timeoutMs: streamLimits.exchangeTimeoutMs,
            maxAnswerBytes: maxBatchBytes,
          });
    if (!answer.ok) return refused(answer.refusal, answer.refusal);
    metrics.add("egress_requests", 1);
    metrics.add("egress_bytes", body.length + answer.value.body.length);
    return accept(answerOf(answer.value));
  };
}

export function jsonAnswer(body: Uint8Array, type = jsonUtf8): WholeResponse {
  const length = ["content-length", String(body.length)] as const;
  return { head: { status: 200, fields: [["content-type", type], length] }, body };
}

function readPing({ head, body }: WholeResponse): PingedNara | undefined {
  const read = decodeGoStream(pingAnswer, fromUtf8(body));
  if (head.status !== 200 || !read.ok) return undefined;
  const { from: name, public_key: publicKey } = read.value;
  const isNara = isValidPeerName(name) && decodeBase64(publicKey)?.length === 32;
  return isNara ? { name, publicKey, body } : undefined;
}

/** Ports of mail, shells and similar services (RFC 6335 §6). Strangers could announce them. */
const isSystemPort = (port: number): boolean => port < 1024 && port !== 80 && port !== 443;
