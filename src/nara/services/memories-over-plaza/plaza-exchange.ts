/**
 * Exchanges events over the plaza, for naras without a mesh. It answers requests with the social
 * events that name the requested naras, and can send such requests itself. Received events must be
 * signed, so an unsigned copy never replaces the signed original.
 * (docs/reference/protocol/events-and-ledger.md §6, Legacy MQTT; docs/reference/differences.md, Lists of events)
 */
import { isValidPeerName } from "../../identity/names.ts";
import { provenOnly } from "../../ledger/queries.ts";
import { forward, type Service, service } from "../../runtime/service.ts";
import { answerLedgerRequest } from "../../sync/legacy-ledger.ts";
import { partitionSubjects } from "../../sync/partition-subjects.ts";
import { exchangeMessages } from "./messages.ts";

export interface PlazaExchange {
  readonly service: Service;
  /**
   * Asks each neighbour about a part of the subjects. Their answers are added to the ledger when
   * they arrive. Does nothing while the plaza is closed.
   *
   * @param onAnswer called when the events of an answer are in the ledger
   * @returns how many neighbours were asked
   */
  ask(neighbours: readonly string[], subjects: readonly string[], onAnswer?: () => void): number;
}

/** Later answers are refused. */
const answerMs = 60_000;
/** Neighbours that are asked at the same time. */
const maxAsked = 50;

/** @param me the name of this nara */
export function createPlazaExchange(me: string): PlazaExchange {
  const { request, response } = exchangeMessages(me);
  /** The last request to each neighbour, with its monotonic time. */
  const asked = new Map<string, { readonly atMs: number; onAnswer(): void }>();
  let lastAskedMs = Number.NEGATIVE_INFINITY;

  const exchange = service("memories-over-plaza", [request, response], (nara) => {
    const { ledger, clock } = nara;

    const ask: PlazaExchange["ask"] = (neighbours, subjects, onAnswer = () => {}) => {
      if (!nara.plazaIsOpen()) return 0;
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
        nara.countDrop("stale");
        return;
      }
      for (const [reason, count] of payload.drops) nara.countDrop(reason, count);
      await nara.take(payload.events, { path: "ledger-response" });
      question.onAnswer();
    });
    return { ask };
  });

  return { service: exchange, ...forward(exchange, "ask") };
}
