/**
 * A fake host (the worker that runs the nara) with sample data, for the preview of the scenes and for
 * UI tests.
 */

import type { PlazaView } from "../../app/view/view.ts";
import type { NaraViewDelta } from "../../app/view/view-parts.ts";
import { err, ok } from "../../nara/base/result.ts";
import { allCapabilities } from "../../shared/capabilities.ts";
import type { PageView } from "../../worker/protocol.ts";
import {
  buildId,
  type CommandResults,
  type HostState,
  type ToPage,
  withDelta,
} from "../../worker/protocol.ts";
import type { NaraConnection } from "../connection/nara-client.ts";
import { sampleSettings, sampleView } from "./sample-view.ts";

export interface FakeHost extends NaraConnection {
  /** Applies a delta to the view, and sends it to the page with the next sequence number. */
  sendDelta(delta: NaraViewDelta): void;
}

/** The results of the commands that Home sends by itself. All others fail. */
const results: Partial<CommandResults> = {
  listAlbumItems: [],
  listPostcardReturns: [],
  recallOpinionsOfMe: [],
  readLastVisit: null,
};

export const createFakeHost = (first: HostState): FakeHost => {
  const listeners: ((message: ToPage) => void)[] = [];
  let state = first;
  let seq = 0;
  const send = (message: ToPage): void => {
    for (const listener of listeners) listener(structuredClone(message));
  };
  const snapshot = (): void =>
    send({ type: "state", epoch: "fake", seq, state, capabilities: new Set(allCapabilities) });

  return {
    onMessage: (listener) => void listeners.push(listener),
    onError: () => undefined,
    hello() {
      queueMicrotask(() => {
        send({ type: "welcome", protocol: buildId, epoch: "fake" });
        snapshot();
      });
    },
    post(message) {
      if (message.type !== "command") return;
      const { id, name } = message;
      const result =
        name in results ? ok(Reflect.get(results, name)) : err({ code: "not-connected" });
      send({ type: "result", id, result });
    },
    sendDelta(delta) {
      seq += 1;
      if (state.status === "running") state = { ...state, view: withDelta(state.view, delta) };
      send({ type: "delta", epoch: "fake", seq, delta });
    },
  };
};

/**
 * Returns the state of a running nara with `count` neighbours. `mine` seeds the nara's appearance.
 */
export const runningState = (
  count: number,
  nowMs: number,
  mine?: number,
): HostState & { readonly view: PageView } => {
  const view = sampleView(count, nowMs, mine);
  const outbox = [
    { message: "Greetings from the train", state: "waiting" } as const,
    ...view.postcards.underWay.map(({ message }) => ({ message, state: "travelling" }) as const),
  ];
  return {
    status: "running",
    storage: "working",
    view: { ...view, outbox: outbox.map((card) => ({ ...card, id: card.message })) },
    settings: sampleSettings,
  };
};

export const offlinePlaza = (nowMs: number): PlazaView => ({
  state: "offline",
  address: "wss://plaza.example/mqtt",
  sinceMs: nowMs - 130_000,
  error: { code: "closed", detail: "the broker closed the connection" },
  nextTryAtMs: nowMs + 14_000,
});
