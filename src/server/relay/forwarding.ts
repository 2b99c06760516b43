/**
 * Helpers for forwarding mesh requests: memory accounting, the header allowlist, and forwarding
 * between the servers of a cluster over the message bus. The relay buffers request and response
 * bodies in full, and charges them to the memory quota of client IPs (docs/reference/tunnel.md §4).
 *
 * The relay is the server's reverse proxy for naras in browsers, and a tunnel is a nara's WebSocket
 * connection to the relay.
 */
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { err, ok } from "../../nara/base/result.ts";
import { clientIpHeader } from "../../nara/mesh/wire/http.ts";
import {
  decodeFrame,
  encodeFrame,
  type HeadFields,
  type RequestHead,
  validateHead,
} from "../../tunnel/frames.ts";
import {
  type CancelToken,
  type ExchangeResult,
  type SendRequest,
  tunnelLimits,
} from "../../tunnel/tunnel.ts";
import { authorityOfMeshIp } from "../base/network-address.ts";
import type { Bus } from "../cluster/bus.ts";
import type { ClientIp, ClientIps } from "../entry/client-ips.ts";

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
  token: CancelToken,
  run: () => Promise<Output>,
): Promise<Output | ExchangeResult> {
  const hold = clientIp.hold();
  token.onProgress = (responseBytes) =>
    clientIp.hasSpareMemory() && hold(bytesPerRequest + bodyBytes + callersShare * responseBytes);
  try {
    return token.onProgress(0) ? await run() : err("busy");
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

/**
 * The address of a nara on the message bus. The server to which a nara is connected subscribes to
 * this address, so the cluster needs no routing table. The address includes the village, so
 * requests cannot cross villages.
 */
interface BusAddress {
  readonly village: number;
  readonly meshIp: string;
}

const subjectOf = ({ village, meshIp }: BusAddress): string =>
  `nara in ${village} at ${authorityOfMeshIp(meshIp)?.text}`;

/** A bus message is a single tunnel frame with the whole body inline. */
const unchunked = { id: 0, chunkedBytes: 0 };

/**
 * Serves requests from other servers of the cluster to the nara with this address. The remote
 * caller's memory quota is charged on this server too, because the response is buffered here.
 */
export const serveOnBus = (
  { bus, clientIps }: { readonly bus: Bus; readonly clientIps: Pick<ClientIps, "forCode"> },
  address: BusAddress,
  send: SendRequest,
) =>
  bus.subscribe(subjectOf(address), async (message) => {
    const request = decodeFrame(message);
    if (!request.ok || request.value.type !== "request") return undefined;
    const result = await forwardForRemoteCaller(clientIps, send, request.value);
    if (!result.ok) return encodeFrame({ type: "cancel", id: 0, reason: result.error });
    const { head, body } = result.value;
    return validateHead(head) === undefined && body.length <= maxBatchBytes
      ? encodeFrame({ type: "response", head, body, ...unchunked })
      : encodeFrame({ type: "cancel", id: 0, reason: "failed" });
  });

function forwardForRemoteCaller(
  clientIps: Pick<ClientIps, "forCode">,
  send: SendRequest,
  { head, body }: { readonly head: RequestHead; readonly body: Uint8Array },
): Promise<ExchangeResult> {
  const code = head.fields.find(([name]) => name === clientIpHeader)?.[1] ?? "";
  const token: CancelToken = { isCancelled: false };
  const clientIp = clientIps.forCode(code);
  return chargeRequest(clientIp, body.length, token, () =>
    clientIp.run(() => send(head, body, token)),
  );
}

/**
 * Sends a request to a nara on another server of the cluster. Returns undefined if no server has
 * this address, or if the bus is unavailable.
 */
export async function requestOnBus(
  bus: Bus,
  address: BusAddress,
  head: RequestHead,
  body: Uint8Array,
): Promise<ExchangeResult | undefined> {
  if (validateHead(head) !== undefined) return err("failed");
  const request = encodeFrame({ type: "request", head, body, ...unchunked });
  const reply = await bus.request(subjectOf(address), request, tunnelLimits.exchangeTimeoutMs);
  if (!reply.ok) return reply.error === "timeout" ? err("deadline") : undefined;
  const frame = decodeFrame(reply.value);
  if (frame.ok && frame.value.type === "response") return ok(frame.value);
  return err(frame.ok && frame.value.type === "cancel" ? frame.value.reason : "failed");
}
