/** The endpoints at which a peer delivers something: a zine, an event, a runtime message or a postcard. */

import type { DropReason } from "../../base/drops.ts";
import { maxBatchBytes, maxFrameBytes } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { decodeGoStream } from "../../codec/go-types.ts";
import { bringsKey, fromWire, wireEvent } from "../../events/sync-event.ts";
import { runInTurns } from "../../sync/event-list.ts";
import { checkZine, readZine, takeZine, writeZine, zineClaim } from "../../sync/zine.ts";
import { verifyListAndConfirmName } from "../../trust/keyring.ts";
import {
  emptyAnswer,
  jsonText,
  methodNotAllowed,
  notTheSender,
  successAnswer,
  textAnswer,
  tooBusy,
} from "../wire/http.ts";
import { postcard, readWireMessage } from "../wire/protocol.ts";
import { awaitKeys, type Endpoint, type EndpointDeps } from "./endpoint.ts";
import {
  costOfAdding,
  costOfEvents,
  costOfReading,
  costOfReadingAndSending,
} from "./work-budget.ts";

function forbidden(deps: EndpointDeps, reason: DropReason, text: string) {
  deps.countDrop(reason);
  return textAnswer(403, text);
}

/**
 * `/gossip/zine`: exchanges zines. The sender must have signed its zine within the last minutes,
 * and each event in it is verified (docs/reference/protocol/events-and-ledger.md §7).
 */
export function gossipZineEndpoint(deps: EndpointDeps): Endpoint {
  const { me, keyPair, clock, intake, workBudget } = deps;

  return {
    path: "/gossip/zine",
    isAuthenticated: true,
    onlyReads: false,
    maxBodyBytes: maxBatchBytes,
    // The headers do not prove who wrote the body. So the sender pays for reading, and for the rest
    // only after the signature of the zine was verified.
    cost: costOfReading,
    async answer({ method, body, sender, payer, measure }) {
      if (method !== "POST") return methodNotAllowed();
      const read = await runInTurns(readZine(body), clock, measure);
      if (!read.ok) {
        deps.countDrop(read.refusal);
        return textAnswer(400, "Invalid JSON");
      }
      const zine = read.value;
      if (zine.from === "") return textAnswer(400, "from is required");
      const verdict = checkZine(zine, sender, clock.nowNs());
      if (!verdict.ok && verdict.refusal === "not_its_author") {
        deps.countDrop("not_its_author");
        return notTheSender();
      }
      if (!(await verifyListAndConfirmName(deps, zine.from, (key) => zineClaim(zine, key))))
        return forbidden(deps, "invalid_signature", "Invalid signature");
      if (!verdict.ok) return forbidden(deps, verdict.refusal, "Zine is not of now");
      const arrivals = zine.events.filter(
        (event) => bringsKey(event) && intake.whyNotWanted(event) === undefined,
      );
      let signatures = 0;
      for (const event of zine.events) {
        signatures += (event.kind === "checkpoint" && event.payload.signatures?.length) || 1;
      }
      const addingMs = costOfAdding(signatures, arrivals.length);
      const retryAfterS = workBudget.retryAfterS(payer, addingMs);
      if (retryAfterS !== undefined) {
        deps.countDrop("rate_limited");
        return tooBusy(retryAfterS);
      }
      workBudget.spend(payer, addingMs);

      const credit = { workMs: addingMs };
      await takeZine(zine, {
        take: (events, source) =>
          intake.take(events, source, (work) => workBudget.measure(payer, work, credit)),
        countDrop: deps.countDrop,
        signOfLife: (name, atS) => measure(() => deps.onSignOfLife(name, atS)),
      });
      return measure(() => {
        const contents = deps.zineContents(sender);
        deps.onZine?.({ received: zine.ids.length, sent: contents.length });
        return jsonText(writeZine(contents, { name: me.name, keyPair }, clock.nowNs()));
      });
    },
  };
}

/** The reasons that mean that the author did not sign the event in this form. */
const wrongSignatureReasons: ReadonlySet<DropReason> = new Set([
  "id_mismatch",
  "invalid_signature",
  "key_conflict",
  "id_conflict",
]);

/**
 * `/dm`: one event that its author sends directly to this nara (docs/reference/protocol/events-and-ledger.md
 * §7).
 */
export function dmEndpoint(deps: EndpointDeps): Endpoint {
  const { me, keyring, intake, countDrop } = deps;

  return {
    path: "/dm",
    isAuthenticated: true,
    onlyReads: false,
    maxBodyBytes: maxFrameBytes,
    cost: costOfEvents,
    async answer({ method, body, sender }) {
      if (method !== "POST") return methodNotAllowed();
      const wire = decodeGoStream(wireEvent, body);
      if (!wire.ok) return textAnswer(400, "Invalid JSON");
      const { emitter, sig } = wire.value;
      if (emitter === "" || sig === "") {
        countDrop("unsigned");
        return textAnswer(400, "Unsigned event rejected");
      }
      if (keyring.keyOf(emitter) === undefined)
        return forbidden(deps, "unknown_sender", "Unknown emitter");
      const event = fromWire(wire.value);
      if (!event.ok) return forbidden(deps, event.refusal, "Invalid signature");
      let isProven = false;
      const addToLedger = intake.begin(event.value, { path: "direct" }, () => {
        isProven = true;
        return emitter === sender ? undefined : "not_its_author";
      });
      const refusal = (await addToLedger())?.reason;
      if (refusal !== undefined && wrongSignatureReasons.has(refusal)) {
        return forbidden(deps, refusal, "Invalid signature");
      }
      if (refusal !== undefined) countDrop(refusal);
      if (isProven && emitter !== sender) return notTheSender();
      const { kind, tsNs } = event.value;
      // No signature covers the emitter or the time of a checkpoint, so it is no sign of life.
      if (isProven && kind !== "chau" && kind !== "checkpoint")
        deps.onSignOfLife(sender, secondsOf(tsNs));
      return successAnswer(me.name, refusal === undefined);
    },
  };
}

/**
 * `/mesh/message`: a runtime message. The answer is the same whether or not the message is accepted
 * (mesh-runtime-checkpoints §1, §3).
 */
export const meshMessageEndpoint = (deps: EndpointDeps): Endpoint => ({
  path: "/mesh/message",
  isAuthenticated: true,
  onlyReads: false,
  maxBodyBytes: maxFrameBytes,
  cost: costOfReadingAndSending,
  async answer({ method, body, sender }) {
    if (method !== "POST") return methodNotAllowed();
    if (deps.receiveMessage === undefined) return textAnswer(503, "Runtime not ready");
    const read = readWireMessage(body);
    // The runtime counts messages that cannot be read.
    if (read.ok && read.value.from !== sender) deps.countDrop("not_its_author");
    else await deps.receiveMessage(body);
    return emptyAnswer(200);
  },
});

/**
 * `/world/relay`: a postcard that this nara should send on
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §2).
 */
export const worldRelayEndpoint = (deps: EndpointDeps): Endpoint => ({
  path: "/world/relay",
  isAuthenticated: true,
  onlyReads: false,
  maxBodyBytes: maxFrameBytes,
  cost: costOfReadingAndSending,
  async answer({ method, body, sender, isReplay, payer }) {
    if (method !== "POST") return methodNotAllowed();
    const read = decodeGoStream(postcard, body);
    if (!read.ok) return textAnswer(400, "Invalid JSON");
    if (deps.carryPostcard === undefined) return textAnswer(503, "World journey not initialized");
    const signers = read.value.hops?.map(({ nara }) => nara) ?? [];
    // Each hop has a signature like an event, but is much shorter.
    deps.workBudget.spend(payer, costOfAdding(signers.length, 0));
    // A nara that has just started does not know all signers. A Go nara would drop the postcard.
    await awaitKeys(deps, [...signers, read.value.originator]);
    const carried = await deps.carryPostcard(read.value, sender, isReplay);
    return carried.ok ? successAnswer(deps.me.name, true) : textAnswer(400, carried.refusal);
  },
});
