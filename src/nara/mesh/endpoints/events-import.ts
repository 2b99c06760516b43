/**
 * `/api/events/import`: the owner sends events from a backup, signed with the key of this nara. All answers
 * are unsigned JSON, also refusals (mesh-runtime-checkpoints §1).
 */
import { BoundedMap } from "../../base/bounded-map.ts";
import { isSuspicious } from "../../base/drops.ts";
import { maxBatchBytes, maxFrameBytes } from "../../base/limits.ts";
import { nsOfS } from "../../base/nanoseconds.ts";
import { accept, type Outcome } from "../../base/outcome.ts";
import type { MeshResponse, SignatureClaim } from "../../base/ports.ts";
import { perMinute, TokenBucket } from "../../base/token-bucket.ts";
import { base64ErrorIndex, encodeBase64 } from "../../codec/base64.ts";
import { goDuration } from "../../codec/go-time.ts";
import { bool, int64, omitEmpty, safeInt, struct, text } from "../../codec/go-types.ts";
import type { JsonRefusal } from "../../codec/json-reader.ts";
import {
  type EventList,
  type InSteps,
  listClaim,
  readEventList,
  readListMessage,
  runInTurns,
} from "../../sync/event-list.ts";
import { countUnprovedCheckpoints } from "../../trust/checkpoint-proof.ts";
import { jsonAnswer, methodNotAllowed } from "../wire/http.ts";
import type { Endpoint, EndpointDeps } from "./endpoint.ts";

const importAnswer = struct({
  success: bool,
  imported: safeInt,
  duplicates: safeInt,
  /**
   * Events that are not proven or not readable. The reference's backup tool calls them invalid
   * signatures. Events that this nara ignores for other reasons are not counted.
   */
  warnings: omitEmpty(safeInt),
  error: omitEmpty(text),
});

export const eventsImportEndpoint = (deps: EndpointDeps): Endpoint => ({
  path: "/api/events/import",
  isAuthenticated: false,
  onlyReads: false,
  maxBodyBytes: maxBatchBytes,
  // The owner's requests are always read. All others share one limit.
  cost: "free",
  answer: createImportAnswerer(deps),
});

function createImportAnswerer(deps: EndpointDeps): Endpoint["answer"] {
  const { me, keyPair, clock, crypto, intake, countDrop } = deps;
  /** All unverified requests share one limit, because their names are not proven. */
  const unverifiedBudget = new TokenBucket(perMinute(batchUnitsPerMinute), clock);
  /** Digests of the owner's requests. Somebody may have copied one and send it again. */
  const ownersRequests = new BoundedMap<string, true>(maxOwnersRequests);

  /**
   * Whether this is a new request of the owner. The check takes hardly longer than receiving the
   * body.
   */
  const isNewFromOwner = async (body: string): Promise<boolean> => {
    const claim = quickImportClaim(body, keyPair.publicKey, clock.nowNs());
    if (claim === undefined || (await crypto.verify([claim]))[0] !== true) return false;
    const digest = encodeBase64(claim.message);
    if (ownersRequests.has(digest)) return false;
    ownersRequests.set(digest, true);
    return true;
  };

  /** Undefined if the request is from the owner. */
  const whyNotOwner = async (request: ImportRequest): Promise<string | undefined> => {
    const nowNs = clock.nowNs();
    const ageNs = importAgeNs(request, nowNs);
    if (ageNs > importWindowNs || ageNs < -importWindowNs) {
      return `timestamp too old or in future: ${goDuration(ageNs)}`;
    }
    const fault = base64ErrorIndex(request.signature);
    if (fault !== undefined) {
      return `invalid signature encoding: illegal base64 data at input byte ${fault}`;
    }
    const claim = importClaim(request, keyPair.publicKey, nowNs);
    if (claim !== undefined && (await crypto.verify([claim]))[0] === true) return undefined;
    return "signature verification failed";
  };

  /** A large request may leave a debt, so that it is not refused forever. */
  const mayReadUnverified = (body: string): boolean => {
    if (unverifiedBudget.available() < 1) return false;
    unverifiedBudget.charge(batchUnits(body));
    return true;
  };

  return async ({ method, body }) => {
    if (method !== "POST") return methodNotAllowed();
    const mayRead = (await isNewFromOwner(body)) || mayReadUnverified(body);
    if (!mayRead) {
      countDrop("rate_limited");
      return refused(403, "Authentication failed: too many failed attempts");
    }
    const read = await runInTurns(readImportRequest(body), clock);
    if (!read.ok) {
      countDrop(read.refusal);
      return refused(400, "Invalid JSON");
    }
    const request = read.value;
    const why = await whyNotOwner(request);
    if (why !== undefined) {
      countDrop("invalid_signature");
      return refused(403, `Authentication failed: ${why}`);
    }
    let warnings = 0;
    for (const [reason, count] of request.drops) {
      warnings += count;
      countDrop(reason, count);
    }
    const { added, dropped } = await intake.take(request.events, {
      path: "import",
      from: me.name,
    });
    for (const [reason, count] of dropped) {
      if (reason === "unknown_sender" || isSuspicious(reason)) warnings += count;
    }
    const unproved = countUnprovedCheckpoints((reason) => dropped.get(reason));
    return answered(200, {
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

/** The cost of a body in the shared limit: one for each 256 KB that it begins. */
const batchUnits = (body: string): number => Math.max(1, Math.ceil(body.length / maxFrameBytes));
/** Two bodies of the largest size, or 128 of the usual size. */
const batchUnitsPerMinute = (2 * maxBatchBytes) / maxFrameBytes;

/** The largest backup needs 160 requests (identity.md §7), and each is valid for ten minutes. */
const maxOwnersRequests = 1_000;

type Report = Parameters<(typeof importAnswer)["print"]>[0];

const refused = (status: 400 | 403, error: string): MeshResponse =>
  answered(status, { success: false, imported: 0, duplicates: 0, warnings: 0, error });

const answered = (status: number, report: Report): MeshResponse =>
  jsonAnswer(importAnswer, report, { status, contentType: "application/json" });

/**
 * `POST /api/events/import`: the owner of a nara restores its saved events, and signs the request
 * with the nara's soul (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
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
const importWindowNs = 300_000_000_000n;

/** Reads the first value in a text. Anything may follow, as in the reference. */
export function* readImportRequest(source: string): InSteps<Outcome<ImportRequest, JsonRefusal>> {
  const wire = yield* readListMessage(source, { ts: int64, sig: text });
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
const importAgeNs = ({ atS }: Pick<ImportRequest, "atS">, nowNs: bigint): bigint =>
  nowNs - nsOfS(atS);

const headOf = (atS: bigint): string => `${atS}:`;
