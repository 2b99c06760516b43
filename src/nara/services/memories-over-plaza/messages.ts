/**
 * The messages with which older naras exchange events over the plaza. They are not signed, but each
 * event in them is verified. (docs/reference/protocol/events-and-ledger.md §6, Legacy MQTT)
 *
 * | kind | topic |
 * |---|---|
 * | ledger-request | `nara/ledger/{peer}/request` |
 * | ledger-response | `nara/ledger/{asker}/response` |
 */

import type { DropReason } from "../../base/drops.ts";
import { accept, type Outcome } from "../../base/outcome.ts";
import { hashId } from "../../codec/hash-id.ts";
import {
  type Behaviour,
  behaviour,
  drop,
  type Envelope,
  proceed,
  type ReceiveStage,
} from "../../runtime/behaviour.ts";
import { onlyInRuntimeMessages } from "../../runtime/message.ts";
import { notMyOwn, notRetained, rateLimited, toPlaza } from "../../runtime/stages.ts";
import {
  type LegacyRequest,
  type LegacyResponse,
  ledgerRequestTopic,
  ledgerResponseTopic,
  readLedgerRequest,
  readLedgerResponse,
  writeLedgerRequest,
} from "../../sync/legacy-ledger.ts";

/** An answer: a text when it is sent, and events when it is received. */
export type LedgerAnswer = { readonly text: string } | LegacyResponse;

/**
 * Accepted requests in a minute. A nara asks each neighbour once when it starts. There is also a
 * limit for all senders together, because anybody can invent names.
 */
const perMinute = { ofOne: 2, ofAll: 4 };

/** @param me the name of this nara, which is part of the topics */
export function exchangeMessages(me: string): {
  readonly request: Behaviour<LegacyRequest>;
  readonly response: Behaviour<LedgerAnswer>;
} {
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
