/**
 * The `/api/events/import` endpoint, through which a nara's owner restores events from a backup
 * (mesh-runtime-checkpoints.md §1).
 *
 * The request body must be signed with this nara's own key. All responses, including errors, are
 * unsigned JSON.
 */
import { BoundedMap } from "../../base/bounded-map.ts";
import { isSuspicious } from "../../base/drops.ts";
import { maxBatchBytes, maxFrameBytes } from "../../base/limits.ts";
import { nsOfS } from "../../base/nanoseconds.ts";
import type { MeshResponse, SignatureClaim } from "../../base/ports.ts";
import { ok, type Result } from "../../base/result.ts";
import { perMinute, TokenBucket } from "../../base/token-bucket.ts";
import { base64ErrorIndex, encodeBase64 } from "../../codec/base64.ts";
import { goDuration } from "../../codec/go-time.ts";
import { bool, int64, omitEmpty, safeInt, struct, text } from "../../codec/go-types.ts";
import type { JsonError } from "../../codec/json-reader.ts";
import {
  type Coroutine,
  type EventList,
  listClaim,
  readEventList,
  readListMessage,
  runCoroutine,
} from "../../sync/event-list.ts";
import { countUnprovedCheckpoints } from "../../trust/checkpoint-proof.ts";
import { goJsonResponse, methodNotAllowed } from "../wire/http.ts";
import type { Endpoint, EndpointDeps, PublicEndpoint } from "./endpoint.ts";

const importResponse = struct({
  success: bool,
  imported: safeInt,
  duplicates: safeInt,
  /**
   * The number of events that are malformed or could not be verified. Events that are dropped for
   * other reasons are not counted.
   */
  warnings: omitEmpty(safeInt),
  error: omitEmpty(text),
});

export const eventsImportEndpoint = (deps: EndpointDeps): Endpoint => ({
  path: "/api/events/import",
  isAuthenticated: false,
  onlyReads: false,
  maxBodyBytes: maxBatchBytes,
  // Exempt from the router's rate limit, so that the owner is never locked out. The handler rate
  // limits all other requests itself.
  cost: "free",
  handle: createImportHandler(deps),
});

function createImportHandler(deps: EndpointDeps): PublicEndpoint["handle"] {
  const { me, keyPair, clock, crypto, ingestion } = deps;
  /**
   * One token bucket for all unauthenticated requests, because their senders cannot be told apart.
   */
  const unverifiedBudget = new TokenBucket(perMinute(batchUnitsPerMinute), clock);
  /**
   * The replay cache: the digests of the owner's past requests. A request that is found here is
   * rate limited like an unauthenticated request.
   */
  const ownersRequests = new BoundedMap<string, true>(maxOwnersRequests);

  /**
   * Returns whether the request is signed by the owner and is not a replay. The check does not
   * parse the body, so it is cheap enough to run without a rate limit.
   */
  const isNewFromOwner = async (body: string): Promise<boolean> => {
    const claim = quickImportClaim(body, keyPair.publicKey, clock.nowNs());
    if (claim === undefined || (await crypto.verify([claim]))[0] !== true) return false;
    const digest = encodeBase64(claim.message);
    if (ownersRequests.has(digest)) return false;
    ownersRequests.set(digest, true);
    return true;
  };

  /**
   * Returns an error message, or undefined if the request has a valid and recent signature of the
   * owner.
   */
  const validateOwner = async (request: ImportRequest): Promise<string | undefined> => {
    const nowNs = clock.nowNs();
    const ageNs = importAgeNs(request, nowNs);
    if (ageNs > importWindowNs || ageNs < -importWindowNs) {
      return `timestamp too old or in future: ${goDuration(ageNs)}`;
    }
    const errorIndex = base64ErrorIndex(request.signature);
    if (errorIndex !== undefined) {
      return `invalid signature encoding: illegal base64 data at input byte ${errorIndex}`;
    }
    const claim = importClaim(request, keyPair.publicKey, nowNs);
    if (claim !== undefined && (await crypto.verify([claim]))[0] === true) return undefined;
    return "signature verification failed";
  };

  /**
   * Applies the shared rate limit. The bucket may go negative, because a large request would
   * otherwise never be admitted.
   */
  const mayReadUnverified = (body: string): boolean => {
    if (unverifiedBudget.available() < 1) return false;
    unverifiedBudget.charge(batchUnits(body));
    return true;
  };

  return async ({ method, body, drop }) => {
    if (method !== "POST") return methodNotAllowed();
    const mayRead = (await isNewFromOwner(body)) || mayReadUnverified(body);
    if (!mayRead) {
      drop("rate_limited");
      return errorResponse(403, "Authentication failed: too many failed attempts");
    }
    const read = await runCoroutine(readImportRequest(body), clock);
    if (!read.ok) {
      drop(read.error);
      return errorResponse(400, "Invalid JSON");
    }
    const request = read.value;
    const authError = await validateOwner(request);
    if (authError !== undefined) {
      drop("invalid_signature");
      return errorResponse(403, `Authentication failed: ${authError}`);
    }
    let warnings = 0;
    for (const [reason, count] of request.drops) {
      warnings += count;
      drop(reason, count);
    }
    const { added, dropped } = await ingestion.ingest(request.events, {
      path: "import",
      from: me.name,
    });
    for (const [reason, count] of dropped) {
      if (reason === "unknown_sender" || isSuspicious(reason)) warnings += count;
    }
    if ((await deps.eventStorage?.()?.saveLedger()) === false)
      return errorResponse(503, "The events cannot be stored");
    const unproved = countUnprovedCheckpoints((reason) => dropped.get(reason));
    return resultResponse(200, {
      success: true,
      imported: added,
      duplicates: dropped.get("duplicate") ?? 0,
      warnings,
      error:
        unproved === 0
          ? ""
          : `checkpoints whose subjects or voters are not known well enough: ${unproved}`,
    });
  };
}

/** Returns the cost of a body in the shared rate limit: one token per 256 KB, rounded up. */
const batchUnits = (body: string): number => Math.max(1, Math.ceil(body.length / maxFrameBytes));
/** Allows two bodies of the maximum size per minute, or 128 bodies of up to 256 KB. */
const batchUnitsPerMinute = (2 * maxBatchBytes) / maxFrameBytes;

/**
 * The capacity of the replay cache. Restoring the largest ledger (320,000 events in batches of
 * 2000) takes 160 requests.
 */
const maxOwnersRequests = 1_000;

type ImportResult = Parameters<(typeof importResponse)["print"]>[0];

const errorResponse = (status: 400 | 403 | 503, error: string): MeshResponse =>
  resultResponse(status, { success: false, imported: 0, duplicates: 0, warnings: 0, error });

const resultResponse = (status: number, result: ImportResult): MeshResponse =>
  goJsonResponse(importResponse, result, { status, contentType: "application/json" });

/**
 * The parsed body of `POST /api/events/import`: saved events, signed with the key that is derived
 * from the nara's soul (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
export interface ImportRequest extends EventList {
  /** Unix seconds. */
  readonly atS: bigint;
  /** Base64. */
  readonly signature: string;
}

/**
 * The number of events per request, as in the reference's backup tool
 * (docs/reference/protocol/ui-and-api.md §c, Backup tool).
 */
export const importBatchSize = 2000;
/** A request is valid within five minutes of its timestamp, in either direction. */
const importWindowNs = 300_000_000_000n;

/**
 * Parses an import request incrementally. Like the reference, it ignores any text after the first
 * JSON value.
 */
export function* readImportRequest(source: string): Coroutine<Result<ImportRequest, JsonError>> {
  const wire = yield* readListMessage(source, { ts: int64, sig: text });
  if (!wire.ok) return wire;
  const { head, events, ids } = wire.value;
  return ok({ ...readEventList(events, ids), atS: head.ts, signature: head.sig });
}

/**
 * Returns the key, message and signature to verify. Returns undefined if the signature is
 * malformed, or if the timestamp is outside the allowed window.
 *
 * @param publicKey the key of the nara that received the request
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
 * The fast path of {@link importClaim}: scans the text for the ids and the signature instead of
 * parsing it. The scan takes only a few milliseconds, even for a request of the maximum size.
 * Returns undefined unless the text has exactly the format that the backup tools write.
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

/** The length of an event id (docs/reference/protocol/events-and-ledger.md §3). */
const idLength = 32;

/** Returns the age of a request; negative if its timestamp is in the future. */
const importAgeNs = ({ atS }: Pick<ImportRequest, "atS">, nowNs: bigint): bigint =>
  nowNs - nsOfS(atS);

const headOf = (atS: bigint): string => `${atS}:`;
