/**
 * Carries calls between relays. The relay of a nara subscribes to its address, so nobody keeps a list of
 * where the naras are. A message is one frame with a head or a cancel (docs/reference/tunnel.md §3), after its
 * length in four bytes, and then the whole body.
 */
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { decodeFrame, encodeFrame, type TunnelFrame } from "../../tunnel/frames.ts";
import { streamLimits } from "../../tunnel/streams.ts";
import { authorityOfMeshIp } from "../base/authority.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Source } from "../entry/source.ts";
import { answerOf, type Call, type CallResult, readWhole } from "./calls.ts";

/** Only naras of the same village can call a nara. */
export interface BusAddress {
  readonly village: number;
  readonly meshIp: string;
}

/**
 * Lets other relays call the nara with this address.
 *
 * @param source of the nara. Its answers count as its memory until they are complete
 */
export const serveOnBus = (bus: Bus, address: BusAddress, source: Source, call: Call) =>
  bus.subscribe(subjectOf(address), async (message) => {
    const request = unpack(message);
    if (request?.frame.type !== "request") return undefined;
    const hold = source.hold();
    const answer = await readWhole(
      await call(request.frame.head, request.body),
      maxBatchBytes,
      hold,
    );
    hold(0);
    return answer.ok
      ? pack({ type: "response", stream: 1, head: answer.value.head }, answer.value.body)
      : pack({ type: "cancel", stream: 1, reason: answer.refusal });
  });

/** Undefined if no relay has this address, or the bus is lost. */
export async function callOnBus(
  bus: Bus,
  address: BusAddress,
  ...[head, body]: Parameters<Call>
): Promise<CallResult | undefined> {
  const request = pack({ type: "request", stream: 1, head }, body);
  const reply = await bus.request(subjectOf(address), request, streamLimits.exchangeTimeoutMs);
  if (!reply.ok) return reply.refusal === "no answer" ? refuse("deadline") : undefined;
  const { frame, body: answered = body } = unpack(reply.value) ?? {};
  if (frame?.type === "response") return accept(answerOf({ head: frame.head, body: answered }));
  return refuse(frame?.type === "cancel" ? frame.reason : "failed");
}

const subjectOf = ({ village, meshIp }: BusAddress): string =>
  `nara in ${village} at ${authorityOfMeshIp(meshIp)?.text}`;

function pack(frame: TunnelFrame, body: Uint8Array = new Uint8Array()): Uint8Array {
  const encoded = encodeFrame(frame) ?? new Uint8Array();
  const length = Buffer.alloc(4);
  length.writeUInt32BE(encoded.length);
  return Buffer.concat([length, encoded, body]);
}

function unpack(message: Uint8Array): { frame: TunnelFrame; body: Uint8Array } | undefined {
  if (message.length < 4) return undefined;
  const bodyAt = 4 + new DataView(message.buffer, message.byteOffset).getUint32(0);
  const frame = decodeFrame(message.subarray(4, bodyAt));
  return frame.ok ? { frame: frame.value, body: message.subarray(bodyAt) } : undefined;
}
