/**
 * `POST /api/events/import`: the owner of a nara restores its saved events, and signs the request
 * with the nara's soul (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */

import { nsOfS } from "../base/nanoseconds.ts";
import { accept, type Outcome } from "../base/outcome.ts";
import type { SignatureClaim } from "../base/ports.ts";
import { int64, text } from "../codec/go-types.ts";
import type { JsonRefusal } from "../codec/json-reader.ts";
import { type EventList, readEventList } from "./event-list.ts";
import { type InSteps, readListMessage } from "./list-message.ts";
import { listClaim } from "./signed-list.ts";

export interface ImportRequest extends EventList {
  /** Unix seconds. */
  readonly atS: bigint;
  /** Base64. */
  readonly signature: string;
}

/**
 * Events in one request, the same number as in the reference's backup tool
 * (docs/reference/protocol/ui-and-api.md §c, Backup tool).
 */
export const importBatchSize = 2000;
/** A request is valid from five minutes before until five minutes after its time. */
export const importWindowNs = 300_000_000_000n;

/** Reads the first value in a text. Anything may follow, as in the reference. */
export function* readImportRequest(source: string): InSteps<Outcome<ImportRequest, JsonRefusal>> {
  const wire = yield* readListMessage(source, { list: "events", head: { ts: int64, sig: text } });
  if (!wire.ok) return wire;
  const { head, events, ids } = wire.value;
  return accept({ ...readEventList(events, ids), atS: head.ts, signature: head.sig });
}

/**
 * The signature to verify with the nara's own key; undefined if there is none or if the request is
 * too old or too new.
 *
 * @param publicKey key of the nara that received the request
 */
export function importClaim(
  request: Pick<ImportRequest, "atS" | "ids" | "signature">,
  publicKey: Uint8Array,
  nowNs: bigint,
): SignatureClaim | undefined {
  const ageNs = importAgeNs(request, nowNs);
  if (ageNs > importWindowNs || ageNs < -importWindowNs) return undefined;
  const { atS, ids, signature } = request;
  return listClaim(headOf(atS), ids, signature, publicKey);
}

/**
 * Finds the same signature without reading the events, which takes a few milliseconds even for the
 * longest text. Undefined if the text is not written exactly as the backup tools write it.
 */
export function quickImportClaim(
  source: string,
  publicKey: Uint8Array,
  nowNs: bigint,
): SignatureClaim | undefined {
  const end = source.slice(source.lastIndexOf('],"ts":'));
  const [, atS, signature] = /^\],"ts":(\d{1,12}),"sig":"([^"]{88})"\}/.exec(end) ?? [];
  if (atS === undefined || signature === undefined) return undefined;
  const ids: string[] = [];
  const idKey = '"id":"';
  for (let index = source.indexOf(idKey); index >= 0; index = source.indexOf(idKey, index)) {
    if (ids.length === importBatchSize) return undefined;
    index += idKey.length;
    ids.push(source.slice(index, index + idLength));
  }
  return importClaim({ atS: BigInt(atS), ids, signature }, publicKey, nowNs);
}

/** Length of an event's id (docs/reference/protocol/events-and-ledger.md §3). */
const idLength = 32;

/** How long ago it was signed; negative for times in the future. */
export const importAgeNs = ({ atS }: Pick<ImportRequest, "atS">, nowNs: bigint): bigint =>
  nowNs - nsOfS(atS);

const headOf = (atS: bigint): string => `${atS}:`;
