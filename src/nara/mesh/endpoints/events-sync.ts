/**
 * The mesh endpoints from which peers fetch past events and checkpoints, and their response cache.
 */

import { memoize } from "../../base/bounded-map.ts";
import { maxFrameBytes, maxSyncEvents } from "../../base/limits.ts";
import type { Clock } from "../../base/ports.ts";
import { bool, encodeGo, int64, list, raw, struct, text } from "../../codec/go-types.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { Ledger } from "../../ledger/ledger.ts";
import { findRepeatedReports, maySendToGo, reportsAmongGoNaras } from "../../life/go-naras.ts";
import {
  eventsForRequest,
  readSyncRequest,
  respondToSync,
  type SyncRequest,
  syncRequest,
} from "../../sync/sync-request.ts";
import { createEventPrinter, printFirstThatFit } from "../../sync/sync-response.ts";
import {
  goJsonResponse,
  methodNotAllowed,
  notTheSender,
  queryValue,
  rawJsonResponse,
  textResponse,
} from "../wire/http.ts";
import type { Endpoint, EndpointDeps, EndpointResponse } from "./endpoint.ts";

/**
 * The capacity of the cache of serialised events, in UTF-16 code units. It fits a page of 5000
 * events of 500 units each. The cache uses up to 6 MB, and is shared by the residents of a village.
 */
const maxPrintedUnits = 3 * 1024 * 1024;

/**
 * Creates `/events/sync`, which serves events from the ledger
 * (docs/reference/protocol/events-and-ledger.md §6).
 */
export function eventsSyncEndpoint(deps: EndpointDeps): Endpoint {
  const { me, keyPair, clock, random, ledger, sharing } = deps;
  const printEvent = createEventPrinter(maxPrintedUnits, deps.directory.idOf, sharing);
  const cache = createResponseCache(clock, ledger);

  const eventsForGo = (request: SyncRequest): Iterable<SyncEvent> => {
    const repeatedAbout = memoize(maxSyncEvents, (name: string) =>
      findRepeatedReports(ledger, name),
    );
    // The background sync needs no reports, because a running Go nara has been sent one of each.
    const isRedundant = ({ id, kind, payload }: SyncEvent): boolean =>
      kind === "observation" &&
      (request.mode === "recent" || repeatedAbout(payload.subject).has(id));
    const maySend = (event: SyncEvent) => maySendToGo(event, deps.lives) && !isRedundant(event);
    const events = eventsForRequest(request, ledger, maySend);
    const reports = request.mode === "sample" ? reportsAmongGoNaras(deps.lives) : [];
    return reports.length === 0 ? events : [...events, ...reports];
  };

  const write = (request: SyncRequest): EndpointResponse => {
    const responder = { name: me.name, keyPair, nowNs: clock.nowNs(), random, printEvent };
    const events = request.unfiltered ? eventsForRequest(request, ledger) : eventsForGo(request);
    const { json, eventCount } = respondToSync(request, events, responder);
    return { ...rawJsonResponse(json), eventCount };
  };

  return {
    path: "/events/sync",
    isAuthenticated: true,
    onlyReads: true,
    maxBodyBytes: maxFrameBytes,
    cost: "measured",
    servesHistory: true,
    handle({ method, body, sender, drop }) {
      if (method !== "POST") return methodNotAllowed();
      const request = readSyncRequest(body);
      if (!request.ok) return textResponse(400, request.error);
      if (request.value.from !== sender) {
        drop("not_its_author");
        return notTheSender();
      }
      // Samples are never cached, because a peer that requests several samples wants different
      // events in each.
      if (request.value.mode === "sample") return write(request.value);
      const cacheKey = encodeGo(syncRequest, { ...request.value, from: "" });
      return cache.getOrWrite(cacheKey, () => write(request.value));
    },
  };
}

const checkpointsResponse = struct({
  /** Already serialised as JSON. Null if the ledger has no checkpoint. */
  checkpoints: list(raw),
  count: int64,
  has_more: bool,
  limit: int64,
  offset: int64,
  server: text,
  total: int64,
});

/** The default and maximum page size (mesh-runtime-checkpoints.md §1). */
const defaultLimit = 1000n;
const maxLimit = 10_000n;

/**
 * Creates `/api/checkpoints/all`, which serves all checkpoints with offset pagination. Older
 * versions of the reference use it (mesh-runtime-checkpoints.md §1).
 */
export function checkpointsAllEndpoint(deps: EndpointDeps): Endpoint {
  const { me, ledger, clock } = deps;
  const cache = createResponseCache(clock, ledger);

  const write = (limit: bigint, offset: bigint): EndpointResponse => {
    const all = provenCheckpoints(ledger).filter((event) => !ledger.mentionsBlocked(event));
    const first = Math.min(Number(offset), all.length);
    const page = printFirstThatFit(all.slice(first, first + Number(limit)));
    return goJsonResponse(checkpointsResponse, {
      checkpoints: all.length === 0 ? null : page,
      count: BigInt(page.length),
      has_more: first + page.length < all.length,
      limit,
      offset,
      server: me.name,
      total: BigInt(all.length),
    });
  };

  return {
    path: "/api/checkpoints/all",
    isAuthenticated: false,
    onlyReads: true,
    maxBodyBytes: 0,
    cost: "measured",
    servesHistory: true,
    handle({ rawQuery }) {
      const requested = parseInt64(queryValue(rawQuery, "limit"), 1n, defaultLimit);
      const limit = requested > maxLimit ? maxLimit : requested;
      const offset = parseInt64(queryValue(rawQuery, "offset"), 0n, 0n);
      return cache.getOrWrite(`${limit} ${offset}`, () => write(limit, offset));
    },
  };
}

/**
 * Returns the checkpoints whose votes this nara has verified. Unverified checkpoints are never
 * served.
 */
const provenCheckpoints = (ledger: Pick<EndpointDeps["ledger"], "ofKind" | "trustOf">) =>
  ledger.ofKind("checkpoint").filter(({ id }) => ledger.trustOf(id)?.proof === "proven");

/**
 * Parses an int64 as Go does. Returns `fallback` if the text is invalid or the value is less than
 * `min`.
 */
function parseInt64(written: string, min: bigint, fallback: bigint): bigint {
  if (!/^[+-]?\d{1,40}$/.test(written)) return fallback;
  const value = BigInt(written.replace(/^\+/, ""));
  return value >= min && BigInt.asIntN(64, value) === value ? value : fallback;
}

/**
 * The TTL of a cached response. It is short, because a signed list of events contains its signing
 * time.
 */
const ttlMs = 5_000;
/** The capacity of the response cache. A page of 5000 events takes 2.5 MB. */
const maxBytes = 8 * 1024 * 1024;

/**
 * Creates a short-lived cache for the responses to identical requests. A cached response must not
 * depend on the sender. The signature headers are not cached: the router adds them to each
 * response.
 *
 * @param ledger the source of the responses. Any change to it invalidates the cache
 */
export function createResponseCache(
  clock: Pick<Clock, "monotonicMs">,
  ledger: Pick<Ledger, "count" | "version">,
) {
  /** The cached responses by request key, oldest first. */
  const entries = new Map<string, { readonly response: EndpointResponse; readonly atMs: number }>();
  let bytes = 0;
  let ledgerState: string | undefined;

  const evict = (key: string): void => {
    bytes -= sizeOf(key, entries.get(key)?.response);
    entries.delete(key);
  };

  const evictStale = (nowMs: number): void => {
    const currentState = `${ledger.version()} ${ledger.count()}`;
    for (const [key, { atMs }] of entries) {
      if (ledgerState === currentState && nowMs - atMs <= ttlMs && bytes <= maxBytes) break;
      evict(key);
    }
    ledgerState = currentState;
  };

  return {
    /** Returns the cached response, or calls `write` and caches the result. */
    getOrWrite(key: string, write: () => EndpointResponse): EndpointResponse {
      const nowMs = clock.monotonicMs();
      evictStale(nowMs);
      const cached = entries.get(key);
      if (cached !== undefined) return cached.response;
      const response = write();
      if (sizeOf(key, response) > maxBytes) return response;
      entries.set(key, { response, atMs: nowMs });
      bytes += sizeOf(key, response);
      evictStale(nowMs);
      return response;
    },
  };
}

const sizeOf = (key: string, response: EndpointResponse | undefined): number =>
  response === undefined ? 0 : 2 * key.length + response.body.length;
