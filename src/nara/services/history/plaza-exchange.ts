/**
 * Exchanges events over the plaza, for naras without a mesh. It answers requests with the social
 * events that name the requested naras, and can send such requests itself. Received events must be
 * signed, so an unsigned copy never replaces the signed original.
 * (docs/reference/protocol/events-and-ledger.md §6, Legacy MQTT; docs/reference/differences.md, Lists of events)
 */

import type { DropReason } from "../../base/drops.ts";
import { accept, type Outcome } from "../../base/outcome.ts";
import { hashId } from "../../codec/hash-id.ts";
import { isValidPeerName } from "../../identity/names.ts";
import { provenOnly } from "../../ledger/queries.ts";
import {
  behaviour,
  drop,
  type Envelope,
  onlyInRuntimeMessages,
  proceed,
  type ReceiveStage,
} from "../../runtime/behaviour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { notMyOwn, notRetained, rateLimited, toPlaza } from "../../runtime/stages.ts";
import {
  answerLedgerRequest,
  type LegacyRequest,
  type LegacyResponse,
  ledgerRequestTopic,
  ledgerResponseTopic,
  partitionSubjects,
  readLedgerRequest,
  readLedgerResponse,
  writeLedgerRequest,
} from "../../sync/legacy-ledger.ts";

/** Later answers are refused. */
const answerMs = 60_000;
/** Neighbours that are asked at the same time. */
const maxAsked = 50;

export function createPlazaExchange(nara: ServiceContext) {
  const { ledger, clock } = nara;
  const me = nara.me.name;
  const messages = exchangeMessages(me);
  const request = nara.register(messages.request);
  const response = nara.register(messages.response);
  /** The last request to each neighbour, with its monotonic time. */
  const asked = new Map<string, { readonly atMs: number; onAnswer(): void }>();
  let lastAskedMs = Number.NEGATIVE_INFINITY;

  /**
   * Asks each neighbour about a part of the subjects. Their answers are added to the ledger when
   * they arrive. Does nothing while the plaza is closed.
   *
   * @param onAnswer called when the events of an answer are in the ledger
   * @returns how many neighbours were asked
   */
  const ask = (
    neighbours: readonly string[],
    subjects: readonly string[],
    onAnswer = () => {},
  ): number => {
    if (!nara.plaza.isOpen()) return 0;
    const peers = neighbours.filter((name) => isValidPeerName(name) && name !== me);
    const shares = partitionSubjects(subjects, Math.min(peers.length, maxAsked));
    const nowMs = clock.monotonicMs();
    for (const [name, { atMs }] of asked) if (nowMs - atMs > answerMs) asked.delete(name);
    let count = 0;
    for (const [index, share] of shares.entries()) {
      const peer = peers[index];
      if (peer === undefined || share.length === 0) continue;
      asked.set(peer, { atMs: nowMs, onAnswer });
      lastAskedMs = nowMs;
      nara.emit(request, { from: me, subjects: share }, { to: { name: peer, id: "" } });
      count++;
    }
    return count;
  };

  // Anybody can send answers, and reading one takes long.
  nara.preview(response, {
    onArrival: () => {},
    isNeedless: () => clock.monotonicMs() - lastAskedMs > answerMs,
  });
  nara.on(request, ({ payload }) => {
    const text = answerLedgerRequest(payload, provenOnly(ledger).ofKind("social"), me);
    nara.emit(response, { text }, { to: { name: payload.from, id: "" } });
  });
  nara.on(response, async ({ payload }) => {
    if ("text" in payload) return;
    const question = asked.get(payload.from);
    asked.delete(payload.from);
    if (question === undefined || clock.monotonicMs() - question.atMs > answerMs) {
      nara.drops.count("stale");
      return;
    }
    for (const [reason, count] of payload.drops) nara.drops.count(reason, count);
    await nara.intake.take(payload.events, { path: "ledger-response" });
    question.onAnswer();
  });
  return { ask };
}

/** An answer: a text when it is sent, and events when it is received. */
export type LedgerAnswer = { readonly text: string } | LegacyResponse;

/**
 * Accepted requests in a minute. A nara asks each neighbour once when it starts. There is also a
 * limit for all senders together, because anybody can invent names.
 */
const perMinute = { ofOne: 2, ofAll: 4 };

/**
 * The messages with which older naras exchange events over the plaza. They are not signed, but each
 * event in them is verified. (docs/reference/protocol/events-and-ledger.md §6, Legacy MQTT)
 *
 * | kind | topic |
 * |---|---|
 * | ledger-request | `nara/ledger/{peer}/request` |
 * | ledger-response | `nara/ledger/{asker}/response` |
 *
 * @param me the name of this nara, which is part of the topics
 */
function exchangeMessages(me: string) {
  return {
    request: behaviour<LegacyRequest>("ledger-request", {
      envelope: textEnvelope("ledger-request", writeLedgerRequest, readLedgerRequest),
      plaza: {
        filter: ledgerRequestTopic(me),
        topic: ({ to }) => ledgerRequestTopic(to),
        qos: 0,
      },
      emit: [toPlaza],
      receive: [notRetained, notMyOwn, rateLimited(perMinute.ofOne), sharedRateLimit],
    }),
    response: behaviour<LedgerAnswer>("ledger-response", {
      envelope: textEnvelope<LedgerAnswer>(
        "ledger-response",
        (answer) => ("text" in answer ? answer.text : ""),
        readLedgerResponse,
      ),
      plaza: {
        filter: ledgerResponseTopic(me),
        topic: ({ to }) => ledgerResponseTopic(to),
        qos: 0,
      },
      emit: [toPlaza],
      receive: [notRetained, notMyOwn],
    }),
  };
}

const sharedRateLimit: ReceiveStage = {
  name: "rate limit of all",
  run: ({ message, tools }) =>
    tools.isWithinRate(message.kind, perMinute.ofAll) ? proceed : drop("rate_limited"),
};

/** An envelope without an id and a signature. */
function textEnvelope<Payload>(
  kind: string,
  write: (payload: Payload) => string,
  read: (text: string) => Outcome<Payload & { readonly from: string }, DropReason>,
): Envelope<Payload> {
  return {
    id: ({ payload }) => hashId(write(payload)),
    signedBytes: () => new Uint8Array(),
    encode: ({ payload }) => write(payload),
    decode(text, { atNs }) {
      const payload = read(text);
      if (!payload.ok) return payload;
      const { from } = payload.value;
      return accept({
        message: {
          ...onlyInRuntimeMessages,
          kind,
          id: hashId(text),
          tsNs: atNs,
          from,
          signature: "",
          payload: payload.value,
        },
        signedBytes: new Uint8Array(),
      });
    },
  };
}
