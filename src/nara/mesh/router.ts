/**
 * Answers the requests of peers: finds the endpoint, verifies the sender, checks the work budget,
 * and signs the answer (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */

import { sha256 } from "#sha256";
import { BoundedMap } from "../base/bounded-map.ts";
import { maxFrameBytes } from "../base/limits.ts";
import type { Clock, MeshHandler, MeshRequest, MeshResponse } from "../base/ports.ts";
import { encodeBase64 } from "../codec/base64.ts";
import { fromUtf8 } from "../codec/utf8.ts";
import {
  dmEndpoint,
  gossipZineEndpoint,
  meshMessageEndpoint,
  worldRelayEndpoint,
} from "./endpoints/deliveries.ts";
import {
  awaitKeys,
  type Endpoint,
  type EndpointDeps,
  type EndpointRequest,
} from "./endpoints/endpoint.ts";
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
  bodyTooLarge,
  type Caller,
  cleanPath,
  emptyAnswer,
  notFound,
  parseTarget,
  type Target,
  textAnswer,
  tooBusy,
  unnamedCaller,
} from "./wire/http.ts";

/** @returns a function that answers all requests of the mesh protocol */
export function createMeshRouter(deps: EndpointDeps): MeshHandler {
  const endpoints = new Map<string, Endpoint>(
    endpointsOf(deps).map((endpoint) => [endpoint.path, endpoint]),
  );
  const replays = createReplayGuard(deps.clock);
  const { me, keyPair, clock, crypto, keyring, workBudget, countDrop } = deps;
  const auth = { keyOf: keyring.keyOf, crypto };

  const runEndpoint = async (
    { cost, maxBodyBytes, answer }: Endpoint,
    request: MeshRequest,
    { rawQuery }: Target,
    sender: string,
    payer: Caller,
    isReplay = false,
  ): Promise<MeshResponse> => {
    const credit = { workMs: 0 };
    if (typeof cost === "function") {
      credit.workMs = cost(request.body.length);
      workBudget.spend(payer, credit.workMs);
    }
    // If the measured time exceeds the estimate, the sender also pays the difference.
    const measure: EndpointRequest["measure"] = (work) =>
      cost === "free" ? work() : workBudget.measure(payer, work, credit);
    try {
      return await measure(() => {
        const body = maxBodyBytes > 0 ? fromUtf8(request.body) : "";
        return answer({ ...request, rawQuery, body, sender, isReplay, payer, measure });
      });
    } catch {
      return textAnswer(500, "Internal Server Error");
    }
  };

  /**
   * Undefined if the caller may get an answer now. The refusal is not signed, because signing takes
   * time, too.
   */
  const refusalFor = (
    caller: Caller,
    { cost }: Endpoint,
    body: Uint8Array,
  ): MeshResponse | undefined => {
    if (cost === "free") return undefined;
    const expectedMs = typeof cost === "function" ? cost(body.length) : 0;
    const retryAfterS = workBudget.retryAfterS(caller, expectedMs);
    if (retryAfterS === undefined) return undefined;
    countDrop("rate_limited");
    return tooBusy(retryAfterS);
  };

  /** If the key of the caller is unknown, it is looked up first. */
  const verifyCaller = async (
    { method, headers }: MeshRequest,
    { path }: Target,
  ): ReturnType<typeof verifyRequest> => {
    const verify = () => verifyRequest({ headers, method, path }, clock.nowNs(), auth);
    const proof = await verify();
    if (proof.ok || proof.refusal.type !== "unknown") return proof;
    await awaitKeys(deps, [headers.get(nameHeader) ?? ""]);
    return verify();
  };

  const answerAuthenticated = async (
    endpoint: Endpoint,
    request: MeshRequest,
    target: Target,
  ): Promise<MeshResponse> => {
    const { method, headers, body } = request;
    const claimed = headers.get(nameHeader) ?? "";
    const { source } = unnamedCaller(headers);
    // Check the budget before verifying the signature, which takes time.
    const isKnown = keyring.keyOf(claimed) !== undefined;
    const earlyRefusal = isKnown
      ? refusalFor({ name: claimed, source }, endpoint, body)
      : undefined;
    if (earlyRefusal !== undefined) return earlyRefusal;
    const proof = await verifyCaller(request, target);
    if (!proof.ok) {
      countDrop(dropReasons[proof.refusal.type]);
      return unauthorised(proof.refusal.text);
    }
    const sender = proof.value.name;
    const noted = endpoint.onlyReads ? undefined : body;
    const use = replays.recordUse(proof.value, `${method} ${target.path}`, noted);
    if (use === "refused") {
      countDrop("duplicate");
      return unauthorised("request was used before");
    }
    // Somebody else may have sent the same headers again, so the sender only pays for the first
    // use.
    const isReplay = use !== "first";
    const payer = { name: isReplay ? "" : sender, source };
    if (readsList(endpoint)) await request.waitForReadPermit?.();
    // Otherwise all answers would be made in one turn of the event loop, and block everything else.
    await clock.yieldToEventLoop();
    const refusal = refusalFor(payer, endpoint, body);
    if (refusal !== undefined) return refusal;
    const answer = isTooLarge(endpoint, body)
      ? bodyTooLarge()
      : await runEndpoint(endpoint, request, target, sender, payer, isReplay);
    const signed = workBudget.measure(payer, () =>
      signResponse({ name: me.name, keyPair }, clock.nowNs(), answer.body),
    );
    return { ...answer, headers: new Map([...answer.headers, ...signed]) };
  };

  return async (request) => {
    const target = parseTarget(request.target);
    if (target === undefined) return textAnswer(400, "400 Bad Request");
    const clean = cleanPath(target.rawPath);
    if (clean !== target.rawPath) return redirected(clean, target.rawQuery);
    const endpoint = endpoints.get(`/${target.parts.join("/")}`);
    if (endpoint === undefined || target.parts.some((part) => part.includes("/"))) {
      return notFound();
    }
    if (endpoint.isAuthenticated) return answerAuthenticated(endpoint, request, target);
    if (isTooLarge(endpoint, request.body)) return bodyTooLarge();
    if (readsList(endpoint)) await request.waitForReadPermit?.();
    if (endpoint.cost !== "free") await clock.yieldToEventLoop();
    const payer = unnamedCaller(request.headers);
    const refusal = refusalFor(payer, endpoint, request.body);
    if (refusal !== undefined) return refusal;
    return runEndpoint(endpoint, request, target, "", payer);
  };
}

const endpointsOf = (deps: EndpointDeps): readonly Endpoint[] => [
  pingEndpoint(deps),
  coordinatesEndpoint(deps),
  peerQueryEndpoint(deps),
  eventsSyncEndpoint(deps),
  gossipZineEndpoint(deps),
  dmEndpoint(deps),
  worldRelayEndpoint(deps),
  meshMessageEndpoint(deps),
  checkpointsAllEndpoint(deps),
  eventsImportEndpoint(deps),
  ...(deps.extraEndpoints ?? []).map((create) => create(deps)),
];

const unauthorised = (why: string): MeshResponse =>
  textAnswer(401, `Authentication failed: ${why}`);

/** Only lists of events may be larger than a message. */
const readsList = ({ maxBodyBytes }: Endpoint): boolean => maxBodyBytes > maxFrameBytes;

/** A body that is not used may have any size. The transport has its own limit. */
const isTooLarge = ({ maxBodyBytes }: Endpoint, body: Uint8Array): boolean =>
  maxBodyBytes > 0 && body.length > maxBodyBytes;

/**
 * Go's server does the same, but adds an HTML page. Browsers would show it under the host name of
 * the relay.
 */
function redirected(path: string, rawQuery: string): MeshResponse {
  const location = rawQuery === "" ? path : `${path}?${rawQuery}`;
  return emptyAnswer(307, [["location", location]]);
}

/** Whether a signature was used for the first time, again for another request, or too often. */
export type SignatureUse = "first" | "again" | "refused";

/** A signature is valid for 30 s before and after its time. */
const keptMs = 60_000;
/**
 * Length of the beginning and the end of a long body that are compared. The end contains the
 * signature of lists and events.
 */
const endBytes = 1024;
/**
 * Number of remembered signatures. The oldest are deleted first. Honest naras send fewer in a
 * minute.
 */
const maxSignatures = 20_000;
/** The reference requests 16 samples when it starts (docs/reference/protocol/events-and-ledger.md §6). */
const maxUses = 16;

interface SignatureUses {
  readonly atMs: number;
  /** Digest of the body of each request; "" for one that only reads. */
  readonly bodies: string[];
}

/**
 * Detects repeated requests. The signature of a request covers the name, time, method and path, but
 * neither the receiver nor the body. So a nara that gets a request from alice can send her headers
 * to others, with another body. But two honest requests within one millisecond have the same
 * signature, too.
 *
 * So one signature is valid for a few requests. Only the first of them is paid by alice's work
 * budget (router.ts). A request that changes something is accepted only once. (docs/reference/differences.md,
 * HTTP between naras)
 */
export function createReplayGuard(clock: Pick<Clock, "monotonicMs">) {
  /** By name, time, method and path; oldest first. */
  const uses = new BoundedMap<string, SignatureUses>(maxSignatures);

  const forgetOld = (nowMs: number): void => {
    for (const [key, { atMs }] of uses) {
      if (nowMs - atMs <= keptMs) return;
      uses.delete(key);
    }
  };

  return {
    /**
     * Records a request whose signature was verified. Other spellings of the signature and the time
     * make no difference.
     *
     * @param path method and path
     * @param body of a request that changes something; undefined for one that only reads
     */
    recordUse({ name, atMs }: SignedBy, path: string, body: Uint8Array | undefined): SignatureUse {
      const key = `${name} ${atMs} ${path}`;
      const nowMs = clock.monotonicMs();
      forgetOld(nowMs);
      const used = uses.get(key);
      if (used !== undefined && used.bodies.length >= maxUses) return "refused";
      const digest = body === undefined ? "" : digestOf(body);
      if (used === undefined) {
        uses.set(key, { atMs: nowMs, bodies: [digest] });
        return "first";
      }
      if (body !== undefined && used.bodies.includes(digest)) return "refused";
      used.bodies.push(digest);
      return "again";
    },
    get size() {
      return uses.size;
    },
  };
}

/**
 * Identifies a body. For a long one, its length and its ends are enough: a list of events ends with
 * a signature of the whole list. Hashing megabytes would block everything else.
 */
function digestOf(body: Uint8Array): string {
  if (body.length <= 2 * endBytes) return encodeBase64(sha256(body));
  const ends = sha256(body.subarray(0, endBytes), body.subarray(-endBytes));
  return `${body.length} ${encodeBase64(ends)}`;
}
