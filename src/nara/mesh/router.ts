/**
 * Answers the requests of peers: finds the endpoint, verifies the sender, checks the work budget,
 * and signs the answer (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */

import { maxFrameBytes } from "../base/limits.ts";
import type { MeshHandler, MeshRequest, MeshResponse } from "../base/mesh-transport.ts";
import { fromUtf8 } from "../codec/utf8.ts";
import { checkpointsAllEndpoint } from "./endpoints/checkpoints-all.ts";
import { coordinatesEndpoint } from "./endpoints/coordinates.ts";
import { dmEndpoint } from "./endpoints/dm.ts";
import type { Endpoint, EndpointParts, EndpointRequest } from "./endpoints/endpoint.ts";
import { eventsImportEndpoint } from "./endpoints/events-import.ts";
import { eventsSyncEndpoint } from "./endpoints/events-sync.ts";
import { gossipZineEndpoint } from "./endpoints/gossip-zine.ts";
import { meshMessageEndpoint } from "./endpoints/mesh-message.ts";
import { lookUpKeys } from "./endpoints/missing-keys.ts";
import { peerQueryEndpoint } from "./endpoints/peer-query.ts";
import { pingEndpoint } from "./endpoints/ping.ts";
import { worldRelayEndpoint } from "./endpoints/world-relay.ts";
import { createReplayGuard } from "./replays.ts";
import { bodyTooLarge, emptyAnswer, notFound, textAnswer, tooBusy } from "./wire/answers.ts";
import { dropReasons, nameHeader, signResponse, verifyRequest } from "./wire/auth.ts";
import { type Caller, unnamedCaller } from "./wire/source.ts";
import { cleanPath, parseTarget, type Target } from "./wire/target.ts";

/** @returns a function that answers all requests of the mesh protocol */
export function createMeshRouter(parts: EndpointParts): MeshHandler {
  const endpoints = new Map<string, Endpoint>(
    endpointsOf(parts).map((endpoint) => [endpoint.path, endpoint]),
  );
  const replays = createReplayGuard(parts.clock);
  const { me, keyPair, clock, crypto, keyring, workBudget, countDrop } = parts;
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
    await lookUpKeys(parts, [headers.get(nameHeader) ?? ""]);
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

const endpointsOf = (parts: EndpointParts): readonly Endpoint[] => [
  pingEndpoint(parts),
  coordinatesEndpoint(parts),
  peerQueryEndpoint(parts),
  eventsSyncEndpoint(parts),
  gossipZineEndpoint(parts),
  dmEndpoint(parts),
  worldRelayEndpoint(parts),
  meshMessageEndpoint(parts),
  checkpointsAllEndpoint(parts),
  eventsImportEndpoint(parts),
  ...(parts.extraEndpoints ?? []).map((create) => create(parts)),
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
