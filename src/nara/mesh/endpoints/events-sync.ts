/** `/events/sync`: events in the memory of this nara (docs/reference/protocol/events-and-ledger.md §6). */

import { maxFrameBytes } from "../../base/limits.ts";
import type { MeshResponse } from "../../base/mesh-transport.ts";
import { encodeGo } from "../../codec/go-types.ts";
import { syncRequest } from "../../events/event-messages.ts";
import { createEventPrinter } from "../../sync/event-printer.ts";
import { eventsForRequest } from "../../sync/shareable-events.ts";
import { readSyncRequest, type SyncRequest, writeSyncAnswer } from "../../sync/sync-answer.ts";
import { jsonText, methodNotAllowed, notTheSender, textAnswer } from "../wire/answers.ts";
import type { Endpoint, EndpointParts } from "./endpoint.ts";
import { createRecentAnswers } from "./recent-answers.ts";

type EventsSyncParts = Pick<
  EndpointParts,
  "me" | "keyPair" | "keyring" | "clock" | "random" | "ledger" | "countDrop" | "sharing"
>;

/**
 * Size of the cache of printed events, in UTF-16 units. A page of 5000 events fits in, with 500 units
 * each. It needs up to 6 MB, and the residents of a village share it.
 */
const maxPrintedUnits = 3 * 1024 * 1024;

export function eventsSyncEndpoint(parts: EventsSyncParts): Endpoint {
  const { me, keyPair, clock, random, ledger, sharing } = parts;
  const printEvent = createEventPrinter(maxPrintedUnits, parts.keyring.idOf, sharing);
  const recent = createRecentAnswers(clock, ledger);

  const write = (request: SyncRequest): MeshResponse => {
    const answerer = { name: me.name, keyPair, nowNs: clock.nowNs(), random, printEvent };
    return jsonText(writeSyncAnswer(request, eventsForRequest(request, ledger), answerer));
  };

  return {
    path: "/events/sync",
    isAuthenticated: true,
    onlyReads: true,
    maxBodyBytes: maxFrameBytes,
    cost: "measured",
    answer({ method, body, sender }) {
      if (method !== "POST") return methodNotAllowed();
      const request = readSyncRequest(body);
      if (!request.ok) return textAnswer(400, request.refusal);
      if (request.value.from !== sender) {
        parts.countDrop("not_its_author");
        return notTheSender();
      }
      // Samples are never cached, because a nara that asks for several wants different events.
      if (request.value.mode === "sample") return write(request.value);
      const question = encodeGo(syncRequest, { ...request.value, from: "" });
      return recent.getOrWrite(question, () => write(request.value));
    },
  };
}
