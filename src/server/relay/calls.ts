/**
 * A call is one HTTP request on the mesh, with its response. The relay buffers both bodies whole, and charges them to
 * the memory of client IPs (docs/reference/tunnel.md §4).
 */
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { sourceHeader } from "../../nara/mesh/wire/http.ts";
import {
  decodeFrame,
  encodeFrame,
  type HeadFields,
  type RequestHead,
  validateHead,
} from "../../tunnel/frames.ts";
import { type Call, type CallResult, type CancelToken, tunnelLimits } from "../../tunnel/tunnel.ts";
import { authorityOfMeshIp } from "../base/network-address.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Source, Sources } from "../entry/sources.ts";

/** A call to a nara at another server. Never rejects. */
export type Egress = (caller: Source, ...call: Parameters<Call>) => Promise<CallResult>;

/** What an open call takes besides its bodies: its heads, its objects and its timers. */
const bytesPerCall = 32 * 1024;

/**
 * An arriving response is charged to its sender. Its caller is charged this share too, or one caller could fill the
 * server through many honest senders. With the full amount, one hostile sender could block its callers.
 */
const callersShare = 0.5;

/**
 * Charges a call to its caller until `run` has ended, even after a cancel, because the call may go on elsewhere.
 * Calls get only half of the source's memory, so that slow naras never cost the source its connections.
 */
export async function chargeCall<Result>(
  source: Source,
  bodyBytes: number,
  token: CancelToken,
  run: () => Promise<Result>,
): Promise<Result | CallResult> {
  const hold = source.hold();
  token.onProgress = (responseBytes) =>
    source.hasSpareMemory() && hold(bytesPerCall + bodyBytes + callersShare * responseBytes);
  try {
    return token.onProgress(0) ? await run() : refuse("busy");
  } finally {
    hold(0);
  }
}

/**
 * The headers that pass through the relay, in both directions (docs/reference/tunnel.md §3). `content-length` is not
 * among them. The relay sets it itself, so that nobody can smuggle a second message in a body.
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

/** @param raw alternating names and values, as Node provides them */
export function fieldsFromRaw(raw: readonly string[]): HeadFields {
  const fields: [string, string][] = [];
  for (let at = 0; at + 1 < raw.length; at += 2)
    fields.push([(raw[at] ?? "").toLowerCase(), raw[at + 1] ?? ""]);
  return fields;
}

/**
 * The relay of a nara subscribes to its address on the bus, so nobody needs a list of where the naras are.
 * Only naras of the same village can call a nara.
 */
interface BusAddress {
  readonly village: number;
  readonly meshIp: string;
}

const subjectOf = ({ village, meshIp }: BusAddress): string =>
  `nara in ${village} at ${authorityOfMeshIp(meshIp)?.text}`;

/** A message on the bus is one frame of a tunnel, with the whole body. */
const unchunked = { id: 0, chunkedBytes: 0 };

/** Lets other relays call the nara with this address. Their callers are charged here too, where the response arrives. */
export const serveOnBus = (
  { bus, sources }: { readonly bus: Bus; readonly sources: Pick<Sources, "ofCode"> },
  address: BusAddress,
  call: Call,
) =>
  bus.subscribe(subjectOf(address), async (message) => {
    const request = decodeFrame(message);
    if (!request.ok || request.value.type !== "request") return undefined;
    const result = await callForRemoteCaller(sources, call, request.value);
    if (!result.ok) return encodeFrame({ type: "cancel", id: 0, reason: result.refusal });
    const { head, body } = result.value;
    return validateHead(head) === undefined && body.length <= maxBatchBytes
      ? encodeFrame({ type: "response", head, body, ...unchunked })
      : encodeFrame({ type: "cancel", id: 0, reason: "failed" });
  });

function callForRemoteCaller(
  sources: Pick<Sources, "ofCode">,
  call: Call,
  { head, body }: { readonly head: RequestHead; readonly body: Uint8Array },
): Promise<CallResult> {
  const code = head.fields.find(([name]) => name === sourceHeader)?.[1] ?? "";
  const token: CancelToken = { isCancelled: false };
  return chargeCall(sources.ofCode(code), body.length, token, () => call(head, body, token));
}

/** Undefined if no relay has this address, or the bus is lost. */
export async function callOnBus(
  bus: Bus,
  address: BusAddress,
  head: RequestHead,
  body: Uint8Array,
): Promise<CallResult | undefined> {
  if (validateHead(head) !== undefined) return refuse("failed");
  const request = encodeFrame({ type: "request", head, body, ...unchunked });
  const reply = await bus.request(subjectOf(address), request, tunnelLimits.exchangeTimeoutMs);
  if (!reply.ok) return reply.refusal === "no answer" ? refuse("deadline") : undefined;
  const frame = decodeFrame(reply.value);
  if (frame.ok && frame.value.type === "response") return accept(frame.value);
  return refuse(frame.ok && frame.value.type === "cancel" ? frame.value.reason : "failed");
}
