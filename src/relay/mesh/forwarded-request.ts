import { err } from "../../nara/base/result.ts";
import type { HeadFields } from "../../tunnel/frames.ts";
import type { ExchangeResult, SendRequest } from "../../tunnel/tunnel.ts";
import type { ClientIp } from "../admission/client-ips.ts";

/** Sends a request to a nara outside this server and its cluster. The promise never rejects. */
export type Egress = (
  caller: ClientIp,
  ...request: Parameters<SendRequest>
) => Promise<ExchangeResult>;

/** The estimated memory of an in-flight request besides its bodies: headers, objects and timers. */
const bytesPerRequest = 32 * 1024;

/**
 * A partly received response is charged in full to the responder, and at this fraction to the
 * caller. Without the caller's charge, one caller could exhaust the server's memory through many
 * honest responders. The fraction is below 1, so that a malicious responder reaches its limit
 * before its callers do.
 */
const callersShare = 0.5;

/**
 * Charges a request to the memory quota of its caller until `run` settles. The charge outlasts a
 * cancellation, because the work may continue elsewhere.
 *
 * Returns the error "busy" if the client IP uses half of its quota or more. The other half is
 * reserved, so that slow responders cannot get the caller's connections closed.
 */
export async function chargeRequest<Output>(
  clientIp: ClientIp,
  bodyBytes: number,
  run: (onProgress: (responseBytes: number) => boolean) => Promise<Output>,
): Promise<Output | ExchangeResult> {
  const hold = clientIp.hold();
  const onProgress = (responseBytes: number): boolean =>
    clientIp.hasSpareMemory() && hold(bytesPerRequest + bodyBytes + callersShare * responseBytes);
  try {
    return onProgress(0) ? await run(onProgress) : err("busy");
  } finally {
    hold(0);
  }
}

/**
 * The allowlist of headers that the relay forwards in both directions (docs/reference/tunnel.md
 * §3). The relay sets `content-length` itself, to prevent request smuggling.
 */
const forwardedNames = new Set([
  "content-type",
  "accept",
  "user-agent",
  "location",
  "retry-after",
  "cache-control",
  "date",
]);

export const isForwarded = (name: string): boolean =>
  forwardedNames.has(name) || name.startsWith("x-nara-");

export const forwardedFields = (fields: HeadFields): HeadFields =>
  fields.filter(([name]) => isForwarded(name));

/**
 * Converts Node's `rawHeaders`, a flat list of alternating names and values, to pairs with
 * lower-case names.
 */
export function fieldsFromRaw(raw: readonly string[]): HeadFields {
  const fields: [string, string][] = [];
  for (let index = 0; index + 1 < raw.length; index += 2)
    fields.push([(raw[index] ?? "").toLowerCase(), raw[index + 1] ?? ""]);
  return fields;
}
