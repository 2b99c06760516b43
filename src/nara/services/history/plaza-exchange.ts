/**
 * Exchanges events over the plaza, for naras without a mesh. Responds to requests with the social
 * events that mention the requested naras, and sends such requests itself. Received events must be
 * signed, so that an unsigned copy can never displace the signed original
 * (docs/reference/protocol/events-and-ledger.md §6, Legacy MQTT; docs/reference/differences.md,
 * Lists of events).
 */

import type { DropReason } from "../../base/drops.ts";
import { ok, type Result } from "../../base/result.ts";
import { hashId } from "../../codec/hash-id.ts";
import { isSigned } from "../../events/sync-event.ts";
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
import { isInteraction } from "../../sync/changes.ts";
import {
  type LegacyRequest,
  type LegacyResponse,
  ledgerRequestTopic,
  ledgerResponseTopic,
  partitionSubjects,
  readLedgerRequest,
  readLedgerResponse,
  writeLedgerRequest,
  writeLedgerResponse,
} from "../../sync/legacy-ledger.ts";

/** Responses that arrive later than this are dropped. */
const responseTimeoutMs = 60_000;
/** The maximum number of neighbours per call of `requestEvents`. */
const maxPeers = 50;

export function createPlazaExchange(nara: ServiceContext) {
  const { ledger, clock } = nara;
  const me = nara.me.name;
  const messages = exchangeMessages(me);
  const request = nara.register(messages.request);
  const response = nara.register(messages.response);
  /** The pending request to each neighbour, with the monotonic time at which it was sent. */
  const pending = new Map<string, { readonly atMs: number; onResponse(): void }>();
  let lastRequestAtMs: number | undefined;

  /**
   * Partitions the subjects (names of naras) among the neighbours, and asks each neighbour for the
   * events about its share. Responses are ingested as they arrive. Does nothing while the plaza is
   * disconnected.
   *
   * @param onResponse Called once the events of a response are in the ledger.
   * @returns The number of requests sent.
   */
  const requestEvents = (
    neighbours: readonly string[],
    subjects: readonly string[],
    onResponse = () => {},
  ): number => {
    if (!nara.plaza.isOpen()) return 0;
    const peers = neighbours.filter((name) => isValidPeerName(name) && name !== me);
    const shares = partitionSubjects(subjects, Math.min(peers.length, maxPeers));
    const nowMs = clock.monotonicMs();
    for (const [name, { atMs }] of pending)
      if (nowMs - atMs > responseTimeoutMs) pending.delete(name);
    let count = 0;
    for (const [index, share] of shares.entries()) {
      const peer = peers[index];
      if (peer === undefined || share.length === 0) continue;
      pending.set(peer, { atMs: nowMs, onResponse });
      lastRequestAtMs = nowMs;
      nara.emit(request, { from: me, subjects: share }, { to: { name: peer } });
      count++;
    }
    return count;
  };

  // Anybody can publish responses, and parsing one is expensive. Drop them unparsed unless a
  // request was sent recently.
  nara.preview(response, {
    onArrival: () => {},
    isRedundant: () =>
      lastRequestAtMs === undefined || clock.monotonicMs() - lastRequestAtMs > responseTimeoutMs,
  });
  nara.on(request, ({ payload }) => {
    const text = writeLedgerResponse(
      payload,
      provenOnly(ledger)
        .ofKind("social")
        .filter((event) => isInteraction(event) && !ledger.mentionsBlocked(event)),
      me,
    );
    nara.emit(response, { text }, { to: { name: payload.from } });
  });
  nara.on(response, async (message) => {
    const { payload } = message;
    if ("text" in payload) return;
    const pendingRequest = pending.get(payload.from);
    pending.delete(payload.from);
    if (
      pendingRequest === undefined ||
      clock.monotonicMs() - pendingRequest.atMs > responseTimeoutMs
    ) {
      nara.drop(message, "stale");
      return;
    }
    for (const [reason, count] of payload.drops) nara.drop(message, reason, count);
    // An honest Go nara sends no signatures in this format, so their absence is not suspicious.
    const signed = payload.events.filter(isSigned);
    if (signed.length < payload.events.length)
      nara.drop(message, "unsigned_history", payload.events.length - signed.length);
    await nara.ingestion.ingest(signed, { path: "ledger-response" });
    pendingRequest.onResponse();
  });
  return { requestEvents };
}

export type PlazaExchange = ReturnType<typeof createPlazaExchange>;

/** A response: JSON text when it is sent, and parsed events when it is received. */
type LedgerResponsePayload = { readonly text: string } | LegacyResponse;

/**
 * Rate limits for incoming requests. A nara normally sends each neighbour one request, at startup.
 * The total is limited too, because Sybil identities could evade the limit per sender.
 */
const perMinute = { perSender: 2, total: 4 };

/**
 * Declares the legacy messages for exchanging events over the plaza. The messages are unsigned, but
 * each event in them is verified (docs/reference/protocol/events-and-ledger.md §6, Legacy MQTT).
 *
 * | kind | topic |
 * |---|---|
 * | ledger-request | `nara/ledger/{peer}/request` |
 * | ledger-response | `nara/ledger/{requester}/response` |
 *
 * @param me This nara's name, which is part of the topics that it subscribes to.
 */
function exchangeMessages(me: string) {
  return {
    request: behaviour<LegacyRequest>("ledger-request", {
      envelope: textEnvelope("ledger-request", writeLedgerRequest, readLedgerRequest),
      plaza: {
        filter: ledgerRequestTopic(me),
        topic: ({ to = "" }) => ledgerRequestTopic(to),
        qos: 0,
      },
      emit: [toPlaza],
      receive: [notRetained, notMyOwn, rateLimited(perMinute.perSender), sharedRateLimit],
    }),
    response: behaviour<LedgerResponsePayload>("ledger-response", {
      envelope: textEnvelope<LedgerResponsePayload>(
        "ledger-response",
        (response) => ("text" in response ? response.text : ""),
        readLedgerResponse,
      ),
      plaza: {
        filter: ledgerResponseTopic(me),
        topic: ({ to = "" }) => ledgerResponseTopic(to),
        qos: 0,
      },
      emit: [toPlaza],
      receive: [notRetained, notMyOwn],
    }),
  };
}

const sharedRateLimit: ReceiveStage = {
  name: "total rate limit",
  run: ({ message, tools }) =>
    tools.isWithinRate(message.kind, perMinute.total) ? proceed : drop("rate_limited"),
};

/** Creates an envelope for messages that have no id or signature on the wire. */
function textEnvelope<Payload>(
  kind: string,
  write: (payload: Payload) => string,
  read: (text: string) => Result<Payload & { readonly from: string }, DropReason>,
): Envelope<Payload> {
  return {
    id: ({ payload }) => hashId(write(payload)),
    signedBytes: () => new Uint8Array(),
    encode: ({ payload }) => write(payload),
    decode(text, { atNs }) {
      const payload = read(text);
      if (!payload.ok) return payload;
      const { from } = payload.value;
      return ok({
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
