/**
 * Sends a notification to the push service of a browser. Any nara can name any URL, so it must be HTTPS on
 * port 443 in the open internet, or else on the operator's list.
 */
import { isIP } from "node:net";
import { parseAuthority } from "../base/authority.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Sources } from "../entry/sources.ts";
import { type EgressList, isOnList } from "./egress-list.ts";
import { requestOverHttp } from "./http-client.ts";
import type { OpenInternet } from "./open-internet.ts";
import type { Resolve } from "./resolve.ts";

export interface PushEgressParts extends Pick<ServerContext, "metrics"> {
  readonly sources: Sources;
  readonly allowed: EgressList;
  readonly openInternet: OpenInternet;
  readonly resolve: Resolve;
}

/** Resolves with the status of the answer; undefined if there is none. Never rejects. */
export type PushEgress = (request: {
  readonly endpoint: string;
  readonly headers: Readonly<Record<string, string | number>>;
  readonly body: Uint8Array;
}) => Promise<number | undefined>;

export function createPushEgress(parts: PushEgressParts): PushEgress {
  const { metrics, sources, allowed, openInternet, resolve } = parts;
  const refused = (why: string): undefined => void metrics.refuse(`push: ${why}`);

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
    if (address === undefined) return refused("unknown host");
    const isOpen = await openInternet();
    const isAllowed = (one: string): boolean =>
      isOnList(allowed, authority, one) || (usesTls && port === 443 && isOpen(one));
    if (!addresses.every(isAllowed)) return refused("a forbidden address");
    const answer = await requestOverHttp(sources, {
      ...{ authority, address, usesTls, body, caller: sources.residents },
      ...{ method: "POST", target: url.pathname + url.search, fields: [] },
      ownHeaders: { ...headers, host: url.host },
      timeoutMs: limits.push.deadlineMs,
      maxAnswerBytes: limits.push.answerBytes,
    });
    return answer.ok ? answer.value.head.status : refused(answer.refusal);
  };

  let open = 0;
  return async (request) => {
    if (open >= limits.push.atOnce) return refused("too many at once");
    open += 1;
    return send(request).finally(() => {
      open -= 1;
    });
  };
}
