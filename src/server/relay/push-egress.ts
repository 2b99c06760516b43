/**
 * Sends a notification to the push service of a browser. Any nara can name any URL, so it must be HTTPS on
 * port 443 in the open internet, or else on the operator's list.
 */
import { isIP } from "node:net";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { PushEgress } from "../api/web-push-client.ts";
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

export function createPushEgress(parts: PushEgressParts): PushEgress {
  const { metrics, sources, allowed, openInternet, resolve } = parts;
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
