/**
 * The server side of the mesh. For each request from a peer, the router finds the endpoint,
 * authenticates the sender, detects replays, applies the rate limit on CPU time (the work budget),
 * and signs the response (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */

import { sha256 } from "#sha256";
import { BoundedMap } from "../base/bounded-map.ts";
import type { DropReason } from "../base/drops.ts";
import { maxFrameBytes } from "../base/limits.ts";
import type { Clock, MeshHandler, MeshRequest, MeshResponse } from "../base/ports.ts";
import { encodeBase64 } from "../codec/base64.ts";
import { fromUtf8 } from "../codec/utf8.ts";
import { acquaintancesEndpoint } from "./endpoints/acquaintances.ts";
import {
  dmEndpoint,
  gossipZineEndpoint,
  meshMessageEndpoint,
  worldRelayEndpoint,
} from "./endpoints/deliveries.ts";
import {
  type AuthenticatedEndpoint,
  awaitKeys,
  type Endpoint,
  type EndpointDeps,
  type EndpointRequest,
  type PublicEndpoint,
} from "./endpoints/endpoint.ts";
import { feedEndpoints } from "./endpoints/events-feed.ts";
import { eventsImportEndpoint } from "./endpoints/events-import.ts";
import { checkpointsAllEndpoint, eventsSyncEndpoint } from "./endpoints/events-sync.ts";
import { coordinatesEndpoint, peerQueryEndpoint, pingEndpoint } from "./endpoints/peer-info.ts";
import {
  dropReasons,
  nameHeader,
  type SignedBy,
  signResponse,
  verifyRequest,
} from "./wire/auth.ts";
import {
  anonymousCaller,
  bodyTooLarge,
  type Caller,
  cleanPath,
  emptyResponse,
  notFound,
  parseTarget,
  type Target,
  textResponse,
  tooManyRequests,
} from "./wire/http.ts";
import type { MeshPath } from "./wire/protocol.ts";
import { tracedRequest } from "./wire/traced-requests.ts";

/** Returns the handler for all requests of the mesh protocol. */
export function createMeshRouter(deps: EndpointDeps): MeshHandler {
  const endpoints = new Map<string, Endpoint>(
    endpointsOf(deps).map((endpoint) => [endpoint.path, endpoint]),
  );
  const replays = createReplayGuard(deps.clock);
  const { me, keyPair, clock, crypto, directory, workBudget, tracer } = deps;
  const auth = { keyOf: directory.keyOf, crypto };

  const dropRequest = (path: MeshPath, reason: DropReason, peer?: string, eventCount?: number) => {
    deps.countDrop(reason, eventCount);
    tracer?.record?.({
      type: "dropped",
      reason,
      message: tracedRequest(path, peer, { eventCount }),
    });
  };

  const runEndpoint = async (
    { path, cost, maxBodyBytes, tracesItself }: Endpoint,
    request: MeshRequest,
    { rawQuery }: Target,
    payer: Caller,
    handle: PublicEndpoint["handle"],
  ): Promise<MeshResponse> => {
    const credit = { workMs: 0 };
    if (typeof cost === "function") {
      credit.workMs = cost(request.body.length);
      workBudget.spend(payer, credit.workMs);
    }
    // The estimate is charged in advance. If the measured time exceeds it, the difference is
    // charged too.
    const measure: EndpointRequest["measure"] = (work) =>
      cost === "free" ? work() : workBudget.measure(payer, work, credit);
    const drop: EndpointRequest["drop"] = (reason, eventCount) =>
      dropRequest(path, reason, payer.name, eventCount);
    if (!tracesItself)
      tracer?.record?.({ type: "received", message: tracedRequest(path, payer.name) });
    try {
      const { eventCount, ...response } = await measure(() => {
        const body = maxBodyBytes > 0 ? fromUtf8(request.body) : "";
        return handle({ ...request, rawQuery, body, payer, measure, drop });
      });
      if (eventCount !== undefined) {
        tracer?.record?.({
          type: "sent",
          message: tracedRequest(path, payer.name, { isResponse: true, eventCount }),
        });
      }
      return response;
    } catch (error) {
      deps.onRequestError?.(error);
      return textResponse(500, "Internal Server Error");
    }
  };

  /**
   * Returns a 429 response if the caller's work budget is exhausted, and otherwise undefined. The
   * 429 is not signed, because signing costs CPU time too.
   */
  const checkRateLimit = (
    caller: Caller,
    { path, cost }: Endpoint,
    body: Uint8Array,
  ): MeshResponse | undefined => {
    if (cost === "free") return undefined;
    const expectedMs = typeof cost === "function" ? cost(body.length) : 0;
    const retryAfterS = workBudget.retryAfterS(caller, expectedMs);
    if (retryAfterS === undefined) return undefined;
    dropRequest(path, "rate_limited");
    return tooManyRequests(retryAfterS);
  };

  /**
   * Verifies the signature of a request. If the caller's key is unknown, looks it up and tries
   * again.
   */
  const verifyCaller = async (
    { method, headers }: MeshRequest,
    { path }: Target,
  ): ReturnType<typeof verifyRequest> => {
    const verify = () => verifyRequest({ headers, method, path }, clock.nowNs(), auth);
    const proof = await verify();
    if (proof.ok || proof.error.type !== "unknown") return proof;
    await awaitKeys(deps, [headers.get(nameHeader) ?? ""]);
    return verify();
  };

  const handleAuthenticated = async (
    endpoint: AuthenticatedEndpoint,
    request: MeshRequest,
    target: Target,
  ): Promise<MeshResponse> => {
    const { method, headers, body } = request;
    const claimed = headers.get(nameHeader);
    const { clientIp } = anonymousCaller(headers);
    // Check the rate limit first, because verifying the signature is expensive.
    const isKnown = claimed !== undefined && directory.keyOf(claimed) !== undefined;
    const earlyRejection = isKnown
      ? checkRateLimit({ name: claimed, clientIp }, endpoint, body)
      : undefined;
    if (earlyRejection !== undefined) return earlyRejection;
    const proof = await verifyCaller(request, target);
    if (!proof.ok) {
      dropRequest(endpoint.path, dropReasons[proof.error.type]);
      return unauthorised(proof.error.text);
    }
    const sender = proof.value.name;
    const bodyWithEffects = endpoint.onlyReads ? undefined : body;
    const use = replays.recordUse(proof.value, `${method} ${target.path}`, bodyWithEffects);
    if (use === "rejected") {
      dropRequest(endpoint.path, "duplicate");
      return unauthorised("request was used before");
    }
    // A third party may have replayed the headers, so only the first use is charged to the sender.
    const isReplay = use !== "first";
    const payer = { name: isReplay ? undefined : sender, clientIp };
    if (readsList(endpoint)) await request.waitForReadPermit?.();
    // Yield, so that a burst of requests does not block the event loop.
    await clock.yieldToEventLoop();
    const error = checkRateLimit(payer, endpoint, body);
    if (error !== undefined) return error;
    const response = isTooLarge(endpoint, body)
      ? bodyTooLarge()
      : await runEndpoint(endpoint, request, target, payer, (parsed) =>
          endpoint.handle({ ...parsed, sender, isReplay }),
        );
    const signed = workBudget.measure(payer, () =>
      signResponse({ name: me.name, keyPair }, clock.nowNs(), response.body),
    );
    return { ...response, headers: new Map([...response.headers, ...signed]) };
  };

  return async (request) => {
    const target = parseTarget(request.target);
    if (target === undefined) return textResponse(400, "400 Bad Request");
    const clean = cleanPath(target.rawPath);
    if (clean !== target.rawPath) return redirected(clean, target.rawQuery);
    const endpoint = endpoints.get(`/${target.segments.join("/")}`);
    if (endpoint === undefined || target.segments.some((part) => part.includes("/"))) {
      return notFound();
    }
    if (endpoint.servesHistory && deps.isRestoring?.())
      return textResponse(503, "Still restoring the ledger");
    if (endpoint.isAuthenticated) return handleAuthenticated(endpoint, request, target);
    if (isTooLarge(endpoint, request.body)) return bodyTooLarge();
    if (readsList(endpoint)) await request.waitForReadPermit?.();
    if (endpoint.cost !== "free") await clock.yieldToEventLoop();
    const payer = anonymousCaller(request.headers);
    const error = checkRateLimit(payer, endpoint, request.body);
    if (error !== undefined) return error;
    return runEndpoint(endpoint, request, target, payer, endpoint.handle);
  };
}

const endpointsOf = (deps: EndpointDeps): readonly Endpoint[] => [
  pingEndpoint(deps),
  acquaintancesEndpoint(deps),
  coordinatesEndpoint(deps),
  peerQueryEndpoint(deps),
  eventsSyncEndpoint(deps),
  ...feedEndpoints(deps),
  gossipZineEndpoint(deps),
  dmEndpoint(deps),
  worldRelayEndpoint(deps),
  meshMessageEndpoint(deps),
  checkpointsAllEndpoint(deps),
  eventsImportEndpoint(deps),
  ...(deps.extraEndpoints ?? []).map((create) => create(deps)),
];

const unauthorised = (reason: string): MeshResponse =>
  textResponse(401, `Authentication failed: ${reason}`);

/**
 * Returns whether the endpoint accepts a list of events, which is the only kind of body that may
 * exceed `maxFrameBytes`.
 */
const readsList = ({ maxBodyBytes }: Endpoint): boolean => maxBodyBytes > maxFrameBytes;

/**
 * Returns whether a body exceeds the endpoint's limit. If the endpoint ignores the body, only the
 * transport's limit applies.
 */
const isTooLarge = ({ maxBodyBytes }: Endpoint, body: Uint8Array): boolean =>
  maxBodyBytes > 0 && body.length > maxBodyBytes;

/**
 * Redirects to the normalised path, as Go's net/http does, but without Go's HTML body. Mesh
 * responses can be served from the web app's origin, so they must not contain HTML.
 */
function redirected(path: string, rawQuery: string): MeshResponse {
  const location = rawQuery === "" ? path : `${path}?${rawQuery}`;
  return emptyResponse(307, [["location", location]]);
}

/**
 * The result of the replay check: the first use of a signature, a permitted reuse, or a reuse that
 * must be rejected.
 */
export type SignatureUse = "first" | "again" | "rejected";

/**
 * The TTL of the replay cache. A signature is valid from 30 s before until 30 s after its
 * timestamp.
 */
const replayTtlMs = 60_000;
/** The number of bytes that are hashed at each end of a long body. */
const endBytes = 1024;
/**
 * The capacity of the replay cache, which evicts the oldest entries first. Legitimate traffic has
 * fewer requests than this within `replayTtlMs`.
 */
const maxSignatures = 20_000;
/**
 * The limit on requests with the same signature. When the reference starts, it sends 16 sync
 * requests at once, which may share a timestamp and therefore a signature
 * (docs/reference/protocol/events-and-ledger.md §6).
 */
const maxUses = 16;

interface SignatureUses {
  readonly atMs: number;
  /** The digest of each request's body; undefined for a request without side effects. */
  readonly bodies: (string | undefined)[];
}

/**
 * Creates a cache that detects replay attacks.
 *
 * A request signature covers the sender's name, the time, the method and the path, but neither the
 * recipient nor the body. So any recipient can replay the headers to other naras, with a different
 * body. Rejecting every reuse is not possible, because two legitimate requests within one
 * millisecond also have the same signature.
 *
 * A signature is therefore accepted up to `maxUses` times, but only the first use is charged to the
 * sender's work budget. A request with side effects is accepted only once per body
 * (docs/reference/differences.md, HTTP between naras).
 */
export function createReplayGuard(clock: Pick<Clock, "monotonicMs">) {
  /** Keyed by name, time, method and path; oldest first. */
  const uses = new BoundedMap<string, SignatureUses>(maxSignatures);

  const evictExpired = (nowMs: number): void => {
    for (const [key, { atMs }] of uses) {
      if (nowMs - atMs <= replayTtlMs) return;
      uses.delete(key);
    }
  };

  return {
    /**
     * Records a request whose signature has been verified. The cache key uses parsed values, so
     * re-encoding the signature or the timestamp does not evade the check.
     *
     * @param path the method and the path
     * @param body the body if the request has side effects; otherwise undefined
     */
    recordUse({ name, atMs }: SignedBy, path: string, body: Uint8Array | undefined): SignatureUse {
      const key = `${name} ${atMs} ${path}`;
      const nowMs = clock.monotonicMs();
      evictExpired(nowMs);
      const used = uses.get(key);
      if (used !== undefined && used.bodies.length >= maxUses) return "rejected";
      const digest = body && digestOf(body);
      if (used === undefined) {
        uses.set(key, { atMs: nowMs, bodies: [digest] });
        return "first";
      }
      if (body !== undefined && used.bodies.includes(digest)) return "rejected";
      used.bodies.push(digest);
      return "again";
    },
    get size() {
      return uses.size;
    },
  };
}

/**
 * Returns a digest of a body. Hashing megabytes would block the event loop, so a long body is
 * identified by its length and its two ends. That suffices, because a list of events ends with a
 * signature of the whole list.
 */
function digestOf(body: Uint8Array): string {
  if (body.length <= 2 * endBytes) return encodeBase64(sha256(body));
  const ends = sha256(body.subarray(0, endBytes), body.subarray(-endBytes));
  return `${body.length} ${encodeBase64(ends)}`;
}
