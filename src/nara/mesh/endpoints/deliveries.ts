/**
 * The mesh endpoints to which a peer posts data: a zine, an event, a postcard, or a message for one
 * of this nara's services, such as the stash.
 *
 * The router has already authenticated the sender. Each endpoint charges its CPU time to the
 * sender's work budget, which is a rate limit (work-budget.ts).
 */

import type { DropReason } from "../../base/drops.ts";
import { maxBatchBytes, maxFrameBytes } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { decodeGoStream } from "../../codec/go-types.ts";
import { embedsKey, fromWire, isLasting, targetOf, wireEvent } from "../../events/sync-event.ts";
import { runCoroutine } from "../../sync/event-list.ts";
import { checkZine, ingestZine, readZine, writeZine, zineClaim } from "../../sync/zine.ts";
import { verifyListAndConfirmName } from "../../trust/keyring.ts";
import {
  emptyResponse,
  methodNotAllowed,
  notTheSender,
  rawJsonResponse,
  successResponse,
  textResponse,
  tooManyRequests,
  unknownKindStatus,
} from "../wire/http.ts";
import { postcard, readWireMessage } from "../wire/protocol.ts";
import { tracedRequest } from "../wire/traced-requests.ts";
import { awaitKeys, type Endpoint, type EndpointDeps, type EndpointRequest } from "./endpoint.ts";
import {
  costOfAdding,
  costOfEvents,
  costOfReading,
  costOfReadingAndSending,
} from "./work-budget.ts";

function forbidden(drop: EndpointRequest["drop"], reason: DropReason, text: string) {
  drop(reason);
  return textResponse(403, text);
}

/**
 * Creates `/gossip/zine`, which ingests the sender's zine and responds with this nara's zine. The
 * zine must be recent and signed by the sender, and each of its events is verified
 * (docs/reference/protocol/events-and-ledger.md §7).
 */
export function gossipZineEndpoint(deps: EndpointDeps): Endpoint {
  const { me, keyPair, clock, ingestion, workBudget, tracer } = deps;

  return {
    path: "/gossip/zine",
    isAuthenticated: true,
    onlyReads: false,
    maxBodyBytes: maxBatchBytes,
    // The request signature does not cover the body, so the zine may be forged. Charge the sender
    // only for parsing at first, and for ingestion once the zine's own signature has been verified.
    cost: costOfReading,
    tracesItself: true,
    async handle({ method, body, sender, payer, measure, drop }) {
      if (method !== "POST") return methodNotAllowed();
      const read = await runCoroutine(readZine(body), clock, measure);
      if (!read.ok) {
        drop(read.error);
        return textResponse(400, "Invalid JSON");
      }
      const zine = read.value;
      if (zine.from === "") return textResponse(400, "from is required");
      const checked = checkZine(zine, sender, clock.nowNs());
      if (!checked.ok && checked.error === "not_its_author") {
        drop("not_its_author");
        return notTheSender();
      }
      if (!(await verifyListAndConfirmName(deps, zine.from, (key) => zineClaim(zine, key))))
        return forbidden(drop, "invalid_signature", "Invalid signature");
      if (!checked.ok) return forbidden(drop, checked.error, "Zine is not of now");
      const keyEvents = zine.events.filter(
        (event) => embedsKey(event) && ingestion.unwantedReason(event) === undefined,
      );
      let signatures = 0;
      for (const event of zine.events) {
        signatures += (event.kind === "checkpoint" && event.payload.signatures?.length) || 1;
      }
      const addingMs = costOfAdding(signatures, keyEvents.length);
      const retryAfterS = workBudget.retryAfterS(payer, addingMs);
      if (retryAfterS !== undefined) {
        drop("rate_limited");
        return tooManyRequests(retryAfterS);
      }
      workBudget.spend(payer, addingMs);
      tracer?.record?.({
        type: "received",
        message: tracedRequest("/gossip/zine", sender, { eventCount: zine.ids.length }),
      });

      const credit = { workMs: addingMs };
      await ingestZine(zine, {
        ingest: (events, source) =>
          ingestion.ingest(events, source, (work) => workBudget.measure(payer, work, credit)),
        countDrop: drop,
        onLivenessEvidence: (name, atS) => measure(() => deps.onLivenessEvidence(name, atS)),
      });
      return measure(() => {
        const contents = deps.zineContents(sender);
        deps.onZine?.({ received: zine.ids.length, sent: contents.length });
        const text = writeZine(contents, { name: me.name, keyPair }, clock.nowNs());
        return { ...rawJsonResponse(text), eventCount: contents.length };
      });
    },
  };
}

/** The drop reasons that indicate a forged or modified event. */
const wrongSignatureReasons: ReadonlySet<DropReason> = new Set([
  "id_mismatch",
  "invalid_signature",
  "key_conflict",
  "id_conflict",
]);

/**
 * Creates `/dm`, which receives a single event directly from its author
 * (docs/reference/protocol/events-and-ledger.md §7).
 */
export function dmEndpoint(deps: EndpointDeps): Endpoint {
  const { me, directory, ingestion, tracer } = deps;

  return {
    path: "/dm",
    isAuthenticated: true,
    onlyReads: false,
    maxBodyBytes: maxFrameBytes,
    cost: costOfEvents,
    tracesItself: true,
    async handle({ method, body, sender, payer, drop }) {
      if (method !== "POST") return methodNotAllowed();
      const wire = decodeGoStream(wireEvent, body);
      if (!wire.ok) return textResponse(400, "Invalid JSON");
      const { emitter, sig } = wire.value;
      if (emitter === "" || sig === "") {
        drop("unsigned");
        return textResponse(400, "Unsigned event rejected");
      }
      if (directory.keyOf(emitter) === undefined)
        return forbidden(drop, "unknown_sender", "Unknown emitter");
      const event = fromWire(wire.value);
      if (!event.ok) return forbidden(drop, event.error, "Invalid signature");
      const { kind, id: eventId, tsNs } = event.value;
      tracer?.record?.({
        type: "received",
        message: tracedRequest("/dm", payer.name, { kind, eventId }),
      });
      const origin = { path: "direct" } as const;
      let isProven = false;
      const addToLedger = ingestion.begin(event.value, origin, () => {
        isProven = true;
        return emitter === sender ? undefined : "not_its_author";
      });
      const error = (await addToLedger())?.reason;
      if (error !== undefined) {
        deps.dropEvent(error, event.value, origin);
        if (wrongSignatureReasons.has(error)) return textResponse(403, "Invalid signature");
      }
      if (isProven && emitter !== sender) return notTheSender();
      // No signature covers the emitter or the time of a checkpoint, so a checkpoint does not show
      // that the sender is online.
      if (isProven && kind !== "chau" && kind !== "checkpoint")
        deps.onLivenessEvidence(sender, secondsOf(tsNs));
      if (kind === "service") return confirmServiceEvent(deps, eventId, error);
      // The author of an event for another nara takes success to mean that it will be passed on.
      const wouldNotPersist =
        kind === "social" && targetOf(event.value) !== me.name && isStartingOrStopping(deps);
      if (error !== undefined || wouldNotPersist) return successResponse(me.name, false);
      return confirmEvent(deps, eventId);
    },
  };
}

/** A resident persists nothing before it has read its events, or after its final write. */
const isStartingOrStopping = ({ isRestoring, hasSaidChau }: EndpointDeps): boolean =>
  isRestoring?.() === true || hasSaidChau?.() === true;

/** Responds to the author of a service's event, which retries until it has a definite response. */
function confirmServiceEvent(deps: EndpointDeps, id: string, error: DropReason | undefined) {
  if (isStartingOrStopping(deps)) return textResponse(503, "Starting or stopping");
  if (error === "unknown_sender") return textResponse(503, "Checking the name");
  if (error === "rate_limited") return tooManyRequests(1);
  if (error === "no_handler") return textResponse(unknownKindStatus, "Unknown kind of event");
  // A duplicate is a success, because the response to the first attempt may have been lost.
  return deps.ledger.has(id) ? confirmEvent(deps, id) : successResponse(deps.me.name, false);
}

/** Responds with success, but if this nara has a storage, only once a lasting event is written there. */
async function confirmEvent({ me, ledger, eventStorage }: EndpointDeps, id: string) {
  // The ledger's copy is verified, whereas a duplicate was dropped by its id alone.
  const event = ledger.get(id);
  const isLost = event && isLasting(event) && (await eventStorage?.()?.saveEvent(event)) === false;
  return isLost ? textResponse(503, "The event cannot be stored") : successResponse(me.name, true);
}

/**
 * Creates `/mesh/message`, which passes a message to the service that handles its kind. The
 * response does not reveal whether the message was accepted (mesh-runtime-checkpoints.md §1, §3).
 */
export const meshMessageEndpoint = (deps: EndpointDeps): Endpoint => ({
  path: "/mesh/message",
  isAuthenticated: true,
  onlyReads: false,
  maxBodyBytes: maxFrameBytes,
  cost: costOfReadingAndSending,
  tracesItself: true,
  async handle({ method, body, sender, drop }) {
    if (method !== "POST") return methodNotAllowed();
    if (deps.receiveMessage === undefined) return textResponse(503, "Runtime not ready");
    const read = readWireMessage(body);
    // Pass a malformed message on too, so that `receiveMessage` counts it as dropped.
    if (read.ok && read.value.from !== sender) drop("not_its_author");
    else await deps.receiveMessage(body);
    return emptyResponse(200);
  },
});

/**
 * Creates `/world/relay`, which receives a postcard for this nara to forward
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §2).
 */
export const worldRelayEndpoint = (deps: EndpointDeps): Endpoint => ({
  path: "/world/relay",
  isAuthenticated: true,
  onlyReads: false,
  maxBodyBytes: maxFrameBytes,
  cost: costOfReadingAndSending,
  async handle({ method, body, sender, isReplay, payer }) {
    if (method !== "POST") return methodNotAllowed();
    const read = decodeGoStream(postcard, body);
    if (!read.ok) return textResponse(400, "Invalid JSON");
    if (deps.carryPostcard === undefined) return textResponse(503, "World journey not initialized");
    const signers = read.value.hops?.map(({ nara }) => nara) ?? [];
    // Charge for verifying one signature per hop. The size-based estimate misses this cost, because
    // a hop is much shorter than an event.
    deps.workBudget.spend(payer, costOfAdding(signers.length, 0));
    // Look up the keys of unknown signers first, because a nara that has just started knows few
    // keys.
    await awaitKeys(deps, [...signers, read.value.originator]);
    const carried = await deps.carryPostcard(read.value, sender, isReplay);
    return carried.ok ? successResponse(deps.me.name, true) : textResponse(400, carried.error);
  },
});
