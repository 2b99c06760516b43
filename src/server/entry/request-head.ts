/** Decides whether the head of an HTTP request is refused, before Node or a handler acts on it. */
import type { IncomingMessage } from "node:http";
import { maxRequestHeaders, maxTargetLength } from "../limits.ts";

export type IncomingHead = Pick<IncomingMessage, "httpVersion" | "url" | "headers" | "rawHeaders">;

export interface HeadRefusal {
  readonly status: number;
  /** The name under which the refusal is counted. */
  readonly reason: string;
}

/** A name has at most 253 characters (RFC 1035 §2.3.4). Go naras may add two ports to it. */
const plainHost = /^[\w.:[\]-]{0,265}$/;

/**
 * Undefined if the request may be delivered. Also refuses the requests that Node would answer by
 * itself: those without `Host`, and those with an unknown `Expect`. Node emits no event for them, so
 * their connections would get no deadline.
 */
export function refusalOfHead(head: IncomingHead): HeadRefusal | undefined {
  const { httpVersion, url = "", headers, rawHeaders } = head;
  // Node drops further headers without notice, also those that a proxy adds and those that are
  // checked here. Names and values are separate entries.
  if (rawHeaders.length >= 2 * maxRequestHeaders) {
    return { status: 431, reason: "too many request headers" };
  }
  // 64 KB can be 11,000 chunks (RFC 9112 §7.1). Naras and browsers send `Content-Length` instead.
  if (headers["transfer-encoding"] !== undefined) {
    return { status: 411, reason: "request body without a length" };
  }
  // A URL parser needs 10 ms for a long host name that is not ASCII. A path names no host (§3.2.2).
  const hasPlainHost =
    headers.host === undefined ? httpVersion !== "1.1" : plainHost.test(headers.host);
  if (!hasPlainHost || !url.startsWith("/")) {
    return { status: 400, reason: "request without a plain host and path" };
  }
  if (isSlowToDecode(url)) return { status: 414, reason: "request target too long" };
  if (headers.expect !== undefined && headers.expect.toLowerCase() !== "100-continue") {
    return { status: 417, reason: "request with an unknown expectation" };
  }
  return undefined;
}

function isSlowToDecode(target: string): boolean {
  if (target.length <= maxTargetLength.withBrokenEscapes) return false;
  try {
    decodeURIComponent(target);
    return target.length > maxTargetLength.valid;
  } catch {
    return true;
  }
}
