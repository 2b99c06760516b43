/**
 * The mesh client: sends signed HTTP requests to peers by name, and verifies each response with the
 * public key that is pinned for that name (docs/reference/protocol/mesh-runtime-checkpoints.md §1;
 * events-and-ledger.md §6, §7).
 *
 * A peer has up to two addresses: a proven address, which the peer has signed, and a hint, which a
 * third party has reported (peers.ts).
 */

import type { DropReason } from "../base/drops.ts";
import { maxBatchBytes, maxFrameBytes } from "../base/limits.ts";
import { nsPerS } from "../base/nanoseconds.ts";
import type {
  Clock,
  Crypto,
  KnownAppearance,
  ListRequestHooks,
  MeshFailure,
  MeshRequest,
  MeshRequestLimits,
  MeshResponse,
  MeshSend,
  MeshTransport,
} from "../base/ports.ts";
import { err, ok, type Result } from "../base/result.ts";
import type { MessageEntry, Tracer } from "../base/tracer.ts";
import { bool, decodeGoStream, encodeGo, type GoType, struct, text } from "../codec/go-types.ts";
import { type JsonError, plazaLimits } from "../codec/json-reader.ts";
import { fromUtf8, utf8 } from "../codec/utf8.ts";
import { encodeSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import type { Coordinate } from "../identity/barrio.ts";
import {
  type FeedRequest,
  type FeedResponse,
  feedRequest,
  feedResponse,
  type LookupRequest,
  type LookupResponse,
  lookupRequest,
  lookupResponse,
  maxFeedBytes,
} from "../sync/changes.ts";
import { type Author, type Coroutine, type EventList, runCoroutine } from "../sync/event-list.ts";
import type { PackedEvents } from "../sync/packed-events.ts";
import { syncRequest } from "../sync/sync-request.ts";
import { readSyncResponse, type SyncResponse, syncResponseClaim } from "../sync/sync-response.ts";
import {
  checkZine,
  type PrintedEvent,
  readZine,
  writeZine,
  type Zine,
  zineClaim,
} from "../sync/zine.ts";
import type { Directory } from "../trust/directory.ts";
import { verifyListAndConfirmName } from "../trust/keyring.ts";
import {
  coordinatesResponse,
  peerQueryResponse,
  pingResponse,
  redirectHeader,
} from "./endpoints/peer-info.ts";
import type { PeerRegistry } from "./peers.ts";
import {
  appearancesRequest,
  appearancesResponse,
  maxAppearancesBytes,
} from "./wire/appearances.ts";
import { dropReasons, isFresh, signatureHeader, signRequest, verifyResponse } from "./wire/auth.ts";
import { type MeshPath, meshUrl, type PathOf, type Postcard, postcard } from "./wire/protocol.ts";
import { type TracedContent, tracedRequest } from "./wire/traced-requests.ts";

export interface PingResult {
  /** The round-trip time. */
  readonly rttMs: number;
  /** Base64. Unauthenticated, because ping responses are not signed. */
  readonly publicKey: string;
  readonly meshIp: string;
}

/** A peer's response to a query about another nara. It is not signed, so it is only a hint. */
export type PeerHint =
  | { readonly type: "known"; readonly publicKey: string; readonly meshIp: string | undefined }
  /** The peer does not know the nara, and redirects the query to the nara `name`. */
  | { readonly type: "redirect"; readonly name: string }
  | { readonly type: "unknown" };

/** The fields of an `/events/sync` request, except `from` (events-and-ledger.md §6). */
export interface SyncOptions {
  readonly kinds?: readonly string[] | null;
  readonly subjects?: readonly string[] | null;
  /** Default: the legacy mode. */
  readonly mode?: "sample" | "page" | "recent" | undefined;
  readonly sampleSize?: number;
  /** Fetches events after this time, in Unix nanoseconds. Default: from the oldest event. */
  readonly cursorNs?: bigint;
  readonly pageSize?: number;
  readonly limit?: number;
  readonly sinceNs?: bigint;
  readonly maxEvents?: number;
}

/**
 * The reason why a request to a peer failed.
 *
 * | type | meaning |
 * |---|---|
 * | read_only | this nara is in read-only mode, and sends no requests |
 * | no_address | no address of the peer is known |
 * | unreachable, timeout, too_large | a transport error (see `MeshFailure`) |
 * | busy | too many requests are in flight, or the transport is overloaded |
 * | untrusted | the response is not from this peer, is stale, or is invalid |
 * | rejected | the peer responded with an error status |
 */
export interface PeerRequestError {
  readonly type: "read_only" | "no_address" | MeshFailure["type"] | "untrusted" | "rejected";
  /** A short, human-readable description. */
  readonly message: string;
  /** The HTTP status. Only set for the type `rejected`. */
  readonly status?: number;
}

/** Returns whether an HTTP status indicates a temporary failure, so that a retry may succeed. */
export const isOverloaded = (status: number | undefined): boolean =>
  status === 429 || (status !== undefined && status >= 500);

/** The transport receives this whole object as its limits, so a wrapper can describe the request. */
export interface PeerRequest extends MeshRequestLimits, ListRequestHooks {
  readonly method: "GET" | "POST";
  readonly path: MeshPath;
  /** The query string, without the leading `?`. */
  readonly query?: string | undefined;
  /** JSON. */
  readonly body?: string;
  readonly content?: TracedContent | undefined;
  readonly headers?: readonly (readonly [string, string])[];
  /** Whether the request is signed, and the response must be signed too. */
  readonly isAuthenticated: boolean;
  /** The addresses to try, in order. Default: all known addresses of the peer. */
  readonly addresses?: readonly string[];
  /** The HTTP statuses that count as success. Default: only 200. */
  readonly expectedStatuses?: readonly number[];
  readonly ignoresReadOnly?: boolean;
}

export type PeerResult<Value> = Promise<Result<Value, PeerRequestError>>;

/** Sends requests to peers, which it addresses by name. */
export interface MeshClient {
  /** Measures the round-trip time to a peer. */
  ping(name: string): PeerResult<PingResult>;
  /**
   * Pings a peer only at its proven address. Ping responses are not signed, so a response from a
   * hinted address would not show that the peer is online.
   */
  pingProvenAddress(name: string): PeerResult<PingResult>;
  /** Fetches the peer's network coordinates. The value is undefined if the peer has none. */
  fetchCoordinates(name: string): PeerResult<Coordinate | undefined>;
  /**
   * Queries the peer `name` for the public key and address of `target`.
   *
   * @param asked the naras that have been queried so far, including this nara
   */
  queryPeer(name: string, target: string, asked: readonly string[]): PeerResult<PeerHint>;
  /**
   * Fetches events from a peer, and verifies the peer's signature of the list. The caller must
   * still verify each event.
   */
  fetchEvents(name: string, query: SyncOptions): PeerResult<SyncResponse>;
  /** Reads the changes feed of one of our naras. */
  readFeed(name: string, request: FeedRequest): PeerResult<FeedResponse>;
  /** Fetches from one of our naras the events that its feed has listed, or greetings. */
  lookUpEvents(name: string, request: LookupRequest): PeerResult<LookupResponse>;
  /** Asks a resident how up to `maxAppearances` naras look. It omits those that it does not know. */
  fetchAppearances(name: string, names: readonly string[]): PeerResult<readonly KnownAppearance[]>;
  /**
   * Sends a zine with the given events, and returns the peer's zine after verifying its signature
   * and age.
   */
  exchangeZine(name: string, mine: readonly PrintedEvent[]): PeerResult<Zine>;
  /**
   * Sends one event. The value is false if the peer has not stored it, for example because it is
   * a duplicate. For a service's event, the value says whether the peer holds it now.
   */
  sendEvent(name: string, event: SyncEvent): PeerResult<boolean>;
  /**
   * Forwards a postcard to its next hop. If the peer rejects it, the error contains the peer's
   * reason.
   */
  relayPostcard(name: string, card: Postcard): PeerResult<void>;
  /**
   * Sends an encoded message from a service of this nara to `/mesh/message`. Resolves with an
   * error message, or with undefined on success.
   *
   * @param kind the kind of the message, for the trace
   */
  sendMessage(name: string, message: string, kind?: string): Promise<string | undefined>;
  /**
   * Queries a trusted peer for the naras that it knows (`/acquaintances`), or a resident for its
   * clout scores (`/clout`). The reference has neither endpoint.
   */
  queryBeliefs<Value>(
    name: string,
    path: "/acquaintances" | "/clout",
    responseType: GoType<Value>,
    query?: string,
  ): PeerResult<Value>;
}

/** The timeout of a GET request, including its response body (§1). */
const queryTimeoutMs = 5000;
/** The timeout for zines, events and postcards. It matches the reference's nominal timeout (§1). */
const deliveryTimeoutMs = 15_000;
const queryLimits = { deadlineMs: queryTimeoutMs, maxBodyBytes: maxFrameBytes };
const deliveryLimits = { deadlineMs: deliveryTimeoutMs, maxBodyBytes: maxFrameBytes };

/** The limit on requests in flight, each of which holds a connection and a response buffer. */
const maxOpenRequests = 64;
/** The body of an error response is truncated to this length. */
const maxReasonLength = 200;

const successBody = struct({ from: text, success: bool });

export interface MeshClientDeps {
  readonly transport: Pick<MeshTransport, "send" | "address" | "withListRequest">;
  readonly me: Author;
  readonly directory: Pick<Directory, "keyOf" | "pin">;
  readonly clock: Clock;
  readonly crypto: Pick<Crypto, "verify">;
  readonly peers: PeerRegistry;
  /** In read-only mode, the nara sends no requests. */
  isReadOnly?(): boolean;
  /** Counts a response that was dropped. */
  countDrop?(reason: DropReason): void;
  readonly tracer?: Tracer<MessageEntry>;
}

export function createMeshClient(deps: MeshClientDeps): MeshClient {
  const { transport, me, directory, clock, crypto, peers, tracer } = deps;
  let openRequests = 0;
  const withListRequest = transport.withListRequest ?? ((requestNow) => requestNow({}));

  const dropResponse = ({ path }: PeerRequest, reason: DropReason): void => {
    deps.countDrop?.(reason);
    tracer?.record?.({
      type: "dropped",
      reason,
      message: tracedRequest(path, undefined, { isResponse: true }),
    });
  };
  const untrusted = (request: PeerRequest, reason: DropReason, message: string) => {
    dropResponse(request, reason);
    return err<PeerRequestError>({ type: "untrusted", message });
  };
  const unreadable = (request: PeerRequest, what: string, reason: JsonError) =>
    untrusted(request, reason, `invalid ${what}: ${reason}`);

  /** Verifies that the named peer has signed the response, and that the signature is fresh. */
  const authenticate = async (
    name: string,
    request: PeerRequest,
    response: MeshResponse,
  ): PeerResult<MeshResponse> => {
    const signed = await verifyResponse(response, { keyOf: directory.keyOf, crypto });
    if (!signed.ok) return untrusted(request, dropReasons[signed.error.type], signed.error.text);
    if (signed.value.name !== name)
      return untrusted(
        request,
        "not_its_author",
        `${signed.value.name} responded instead of ${name}`,
      );
    const nowNs = clock.nowNs();
    const aheadMs = Number(nowNs / 1_000_000n - signed.value.atMs);
    if (isFresh(signed.value, nowNs)) return ok(response);
    const message = `clock skew with ${name} is too large`;
    return untrusted(request, aheadMs > 0 ? "stale" : "future", message);
  };

  const sendTo = async (
    name: string,
    address: string,
    request: PeerRequest,
  ): PeerResult<MeshResponse> => {
    const send = request.send ?? transport.send;
    const sending = send(meshUrl(address), toMeshRequest(request, me, clock.nowNs()), request);
    const sent = await withDeadline(clock, request, sending);
    if (!sent.ok) {
      if (sent.error.type === "too_large") dropResponse(request, "too_large");
      return sent;
    }
    // Only a response shows that the request has really gone out.
    tracer?.record?.({ type: "sent", message: tracedRequest(request.path, name, request.content) });
    // Errors such as 429 are not signed, so only a successful response must have a signature.
    const needsProof = sent.value.status === 200 || sent.value.headers.has(signatureHeader);
    return request.isAuthenticated && needsProof ? authenticate(name, request, sent.value) : sent;
  };

  /**
   * Tries the peer's addresses in order. Fails over to the next address only if the current one is
   * unreachable or its response cannot be authenticated.
   */
  const sendToPeer = async (name: string, request: PeerRequest): PeerResult<MeshResponse> => {
    let result: Result<MeshResponse, PeerRequestError> | undefined;
    for (const address of request.addresses ?? peers.addressesOf(name)) {
      result = await sendTo(name, address, request);
      if (result.ok) break;
      if (result.error.type === "untrusted") peers.removeHint(name, address);
      else if (result.error.type !== "unreachable") break;
      // Count the failure against the address only while this nara is itself connected to the mesh.
      else if (transport.address() !== undefined) peers.countMiss(name, address);
    }
    return result ?? err({ type: "no_address", message: `no address of ${name} is known` });
  };

  const requestText = async (
    name: string,
    request: PeerRequest,
  ): PeerResult<MeshResponse & { readonly text: string }> => {
    if (deps.isReadOnly?.() && !request.ignoresReadOnly)
      return err({ type: "read_only", message: "this nara is in read-only mode" });
    if (openRequests >= maxOpenRequests)
      return err({ type: "busy", message: "too many requests in flight" });
    openRequests++;
    try {
      const response = await sendToPeer(name, request);
      if (!response.ok) return response;
      await request.waitForReadPermit?.();
      const { status, body } = response.value;
      const { expectedStatuses = [200] } = request;
      const text = fromUtf8(body);
      if (expectedStatuses.includes(status)) return ok({ ...response.value, text });
      const message = `server returned ${status}: ${text.trim().slice(0, maxReasonLength)}`;
      return err({ type: "rejected", message, status });
    } finally {
      openRequests--;
    }
  };

  /** Caches encoded zines by their contents, because the same zine is sent to several peers. */
  const zines = new WeakMap<readonly PrintedEvent[], { atS: bigint; text: string }>();
  const zineOf = (mine: readonly PrintedEvent[]): string => {
    const nowNs = clock.nowNs();
    const atS = nowNs / nsPerS;
    const cached = zines.get(mine);
    if (cached?.atS === atS) return cached.text;
    const text = writeZine(mine, me, nowNs);
    zines.set(mine, { atS, text });
    return text;
  };

  const requestJson = async <Value>(
    name: string,
    type: GoType<Value>,
    request: PeerRequest,
  ): PeerResult<Value> => {
    const response = await requestText(name, request);
    if (!response.ok) return response;
    const size = request.maxBodyBytes;
    const read = decodeGoStream(type, response.value.text, { ...plazaLimits, size });
    return read.ok ? read : unreadable(request, "response", read.error);
  };

  /**
   * Requests a list of events, and decodes the response with `read`. Must be called inside
   * `withListRequest`, which limits how many lists the process holds in memory.
   */
  const requestList = async <Value>(
    name: string,
    request: PeerRequest,
    read: (text: string) => Coroutine<Result<Value, JsonError>>,
    what = "response",
  ): PeerResult<Value> => {
    const response = await requestText(name, request);
    if (!response.ok) return response;
    const list = await runCoroutine(read(response.value.text), clock);
    return list.ok ? list : unreadable(request, what, list.error);
  };

  /** Traces a verified list, and those of its events that could not be read. */
  const traceList = (
    name: string,
    { path }: PeerRequest,
    count: number,
    drops?: EventList["drops"],
  ): void => {
    if (tracer?.record === undefined) return;
    const listOf = (eventCount: number) =>
      tracedRequest(path, name, { isResponse: true, eventCount });
    tracer.record({ type: "received", message: listOf(count) });
    for (const [reason, dropped] of drops ?? [])
      tracer.record?.({ type: "dropped", reason, message: listOf(dropped) });
  };

  const requestPacked = <Value extends { readonly events: PackedEvents }>(
    name: string,
    type: GoType<Value>,
    request: PeerRequest,
  ): PeerResult<Value> =>
    withListRequest(async (hostHooks) => {
      const limited = { ...request, maxBodyBytes: maxFeedBytes, ...hostHooks };
      const response = await requestJson(name, type, limited);
      const eventCount = (response.ok && response.value.events.bodies?.length) || 0;
      if (eventCount > 0) traceList(name, request, eventCount);
      return response;
    });

  const ping = async (name: string, addresses: readonly string[]): PeerResult<PingResult> => {
    const sentMs = clock.monotonicMs();
    const headers = [["x-nara-from", me.name]] as const;
    const request = { ...get("/ping"), headers, addresses };
    const response = await requestJson(name, pingResponse, request);
    if (!response.ok) return response;
    const rttMs = clock.monotonicMs() - sentMs;
    const { from, public_key: publicKey, mesh_ip: meshIp } = response.value;
    const pinned = directory.keyOf(name);
    if (from !== name)
      return untrusted(request, "not_its_author", `${from} responded instead of ${name}`);
    if (pinned !== undefined && pinned !== publicKey) {
      return untrusted(request, "key_conflict", `${name} responded with another key`);
    }
    return ok({ rttMs, publicKey, meshIp });
  };

  return {
    ping: (name: string): PeerResult<PingResult> => ping(name, peers.addressesOf(name)),
    pingProvenAddress: (name: string): PeerResult<PingResult> =>
      ping(name, peers.isProven(name) ? peers.addressesOf(name).slice(0, 1) : []),

    async fetchCoordinates(name: string): PeerResult<Coordinate | undefined> {
      const response = await requestJson(name, coordinatesResponse, get("/coordinates"));
      return response.ok ? ok(response.value.coordinates) : response;
    },

    async queryPeer(name: string, target: string, asked: readonly string[]): PeerResult<PeerHint> {
      const names = asked.map(encodeURIComponent).join(",");
      const query = `target=${encodeURIComponent(target)}&asked=${names}`;
      const request = { ...get("/peer/query"), query, expectedStatuses: [200, 307, 404] };
      const response = await requestText(name, request);
      if (!response.ok) return response;
      if (response.value.status === 307) {
        const next = response.value.headers.get(redirectHeader);
        return ok(next ? { type: "redirect", name: next } : { type: "unknown" });
      }
      if (response.value.status !== 200) return ok({ type: "unknown" });
      const read = decodeGoStream(peerQueryResponse, response.value.text);
      if (!read.ok) return unreadable(request, "response", read.error);
      const { target: about, public_key: publicKey, mesh_ip: meshIp } = read.value;
      if (about !== target || publicKey === "") return ok({ type: "unknown" });
      return ok({ type: "known", publicKey, meshIp: meshIp || undefined });
    },

    fetchEvents: (name: string, query: SyncOptions): PeerResult<SyncResponse> =>
      withListRequest(async (hostHooks) => {
        const body = encodeGo(syncRequest, toSyncRequest(me.name, query));
        const request = {
          ...post("/events/sync", body),
          maxBodyBytes: maxBatchBytes,
          ...hostHooks,
        };
        const read = await requestList(name, request, readSyncResponse);
        if (!read.ok) return read;
        if (read.value.from !== name) {
          return untrusted(
            request,
            "not_its_author",
            `the list of events is from ${read.value.from}`,
          );
        }
        if (
          !(await verifyListAndConfirmName(deps, name, (key) => syncResponseClaim(read.value, key)))
        ) {
          return untrusted(
            request,
            "invalid_signature",
            "the signature of the list of events is invalid",
          );
        }
        traceList(name, request, read.value.ids.length, read.value.drops);
        return read;
      }),

    readFeed: (name, request) =>
      requestPacked(name, feedResponse, post("/events/feed", encodeGo(feedRequest, request))),
    lookUpEvents: (name, request) =>
      requestPacked(name, lookupResponse, post("/events/lookup", encodeGo(lookupRequest, request))),

    async fetchAppearances(name, names) {
      const response = await requestJson(name, appearancesResponse, {
        ...post("/appearances", encodeGo(appearancesRequest, { names })),
        maxBodyBytes: maxAppearancesBytes,
      });
      return response.ok ? ok(response.value.appearances ?? []) : response;
    },

    exchangeZine: (name: string, mine: readonly PrintedEvent[]): PeerResult<Zine> =>
      withListRequest(async (hostHooks) => {
        const request = {
          ...post("/gossip/zine", zineOf(mine), tracer?.record && { eventCount: mine.length }),
          maxBodyBytes: maxBatchBytes,
          ...hostHooks,
        };
        const read = await requestList(name, request, readZine, "zine");
        if (!read.ok) return read;
        const checked = checkZine(read.value, name, clock.nowNs());
        if (!checked.ok) return untrusted(request, checked.error, `the zine is ${checked.error}`);
        if (!(await verifyListAndConfirmName(deps, name, (key) => zineClaim(read.value, key)))) {
          return untrusted(request, "invalid_signature", "the signature of the zine is invalid");
        }
        traceList(name, request, read.value.ids.length, read.value.drops);
        return read;
      }),

    async sendEvent(name: string, event: SyncEvent): PeerResult<boolean> {
      const request = post(
        "/dm",
        encodeSyncEvent(event),
        tracer?.record && { kind: event.kind, eventId: event.id },
      );
      const response = await requestJson(name, successBody, request);
      return response.ok ? ok(response.value.success) : response;
    },

    async relayPostcard(name: string, card: Postcard): PeerResult<void> {
      // Send an empty list of hops instead of null, which the reference cannot read
      // (docs/reference/protocol/mesh-runtime-checkpoints.md, section "Traps").
      const body = encodeGo(postcard, { ...card, hops: card.hops ?? [] });
      const isStray = name === card.originator && peers.addressesOf(name).length === 0;
      const addresses = isStray ? peers.allAddressesOf(name) : peers.addressesOf(name);
      const request = { ...post("/world/relay", body), addresses };
      const response = await requestJson(name, successBody, request);
      if (!response.ok) return response;
      return response.value.success
        ? ok(undefined)
        : untrusted(request, "invalid", "the response does not report success");
    },

    async sendMessage(
      name: string,
      message: string,
      kind = "unknown",
    ): Promise<string | undefined> {
      // runtime/emitter.ts has already checked for read-only mode. It lets replies to peers
      // through, so they must not be blocked here.
      const response = await requestText(name, {
        ...post("/mesh/message", message, tracer?.record && { kind }),
        ignoresReadOnly: true,
      });
      return response.ok ? undefined : response.error.message;
    },

    queryBeliefs: <Value>(
      name: string,
      path: "/acquaintances" | "/clout",
      responseType: GoType<Value>,
      query?: string,
    ): PeerResult<Value> =>
      requestJson(name, responseType, { ...get(path), query, isAuthenticated: true }),
  };
}

const get = (path: PathOf<"GET">): PeerRequest => ({
  ...queryLimits,
  method: "GET",
  path,
  isAuthenticated: false,
});

const post = (path: PathOf<"POST">, body: string, content?: TracedContent): PeerRequest => ({
  ...deliveryLimits,
  method: "POST",
  path,
  body,
  content,
  isAuthenticated: true,
});

function toMeshRequest(request: PeerRequest, me: Author, nowNs: bigint): MeshRequest {
  const { method, path, query, body, isAuthenticated, headers = [] } = request;
  const content: [string, string][] =
    body === undefined ? [] : [["content-type", "application/json"]];
  const proof = isAuthenticated ? signRequest(me, nowNs, { method, path }) : [];
  return {
    method,
    target: query ? `${path}?${query}` : path,
    headers: new Map([...headers, ...content, ...proof]),
    body: utf8(body ?? ""),
  };
}

/** Enforces the request's deadline even if the transport ignores it. Never rejects. */
export const withDeadline = (
  clock: Pick<Clock, "after">,
  { deadlineMs }: MeshRequestLimits,
  sent: ReturnType<MeshSend>,
): ReturnType<MeshSend> =>
  new Promise((resolve) => {
    const cancel = clock.after(deadlineMs, () =>
      resolve(err({ type: "timeout", message: `timeout after ${deadlineMs} ms` })),
    );
    void sent
      .catch(() => err({ type: "unreachable" as const, message: "connection lost" }))
      .then((result) => {
        cancel();
        resolve(result);
      });
  });

const toSyncRequest = (from: string, query: SyncOptions) => ({
  from,
  services: query.kinds ?? null,
  subjects: query.subjects ?? null,
  mode: query.mode ?? "",
  sample_size: BigInt(query.sampleSize ?? 0),
  cursor: query.cursorNs === undefined ? "" : String(query.cursorNs),
  page_size: BigInt(query.pageSize ?? 0),
  limit: BigInt(query.limit ?? 0),
  since_time: query.sinceNs ?? 0n,
  slice_index: 0n,
  slice_total: 0n,
  max_events: BigInt(query.maxEvents ?? 0),
  unfiltered: true,
});
