/**
 * A fake host (the worker that runs the nara) with sample data, for the development gallery and for
 * UI tests.
 */

import type { PlazaView } from "../../app/view/view.ts";
import type { NaraViewDelta } from "../../app/view/view-parts.ts";
import type { Failure } from "../../nara/base/failure.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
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
import { type FakeCommands, memoryHandlers } from "./sample-memory.ts";
import {
  sampleAppearance,
  sampleChain,
  sampleClout,
  sampleLife,
  sampleNeighbour,
  sampleOpinions,
  sampleRelationship,
  sampleSettings,
  sampleView,
} from "./sample-view.ts";

export interface FakeHost extends NaraConnection {
  /** Applies a delta to the view, and sends it to the page with the next sequence number. */
  sendDelta(delta: NaraViewDelta): void;
  setState(state: HostState): void;
}

const soul = "5Kd3NBUAdUnhyzenEwVLy9pBKxSwXvE9FMPyR4UKZvpe6E3AgLr";

export const createFakeHost = (first: HostState): FakeHost => {
  const listeners: ((message: ToPage) => void)[] = [];
  let state = first;
  let seq = 0;
  const send = (message: ToPage): void => {
    for (const listener of listeners) listener(structuredClone(message));
  };
  const snapshot = (): void =>
    send({ type: "state", epoch: "fake", seq, state, capabilities: new Set(allCapabilities) });

  const handlers = (): FakeCommands => {
    const view = { ...sampleView(0, Date.now()), ...(state.status === "running" && state.view) };
    return {
      ...memoryHandlers(view),
      listAlbumItems: () => ok([]),
      exportBackup: () => ok({ soul, name: view.me.name, userData: ok("") }),
      exportSoul: () => ok({ soul, name: view.me.name }),
      listCheckpoints: (name) =>
        ok(sampleChain([name, ...view.neighbours.map((nara) => nara.name)], Date.now())),
      describeRelationship: (name) => ok(sampleRelationship(name, view, Date.now())),
      describeLife: (name) => ok(sampleLife(name, view)),
      wave: () => ok({ route: "direct", isStored: true, id: "wave" }),
      tease: (target, reason = "random") =>
        ok({ route: "direct", isStored: true, id: "0", actor: view.me.name, target, reason }),
      listDistances: () =>
        ok(
          view.neighbours
            .filter(({ online }) => online === "ONLINE")
            .map(({ name }, at) => ({
              name,
              rttMs: 0.6 * 2.1 ** at,
              isEstimated: at % 4 === 3,
              direction: at * 2.4,
            })),
        ),
      describeClout: () => ok(sampleClout(view)),
      listOpinionsOfMe: () => ok(sampleOpinions(view)),
      readLastVisit: () => ok(null),
      readNote: () => {
        const note = { text: "the key is under the third stone", savedAtMs: Date.now() - 90_000 };
        return ok({ note, earlier: undefined });
      },
      play: (name, hand) => {
        const outcome = ({ rock: "won", paper: "lost", scissors: "drawn" } as const)[hand];
        return ok({ name, mine: hand, theirs: "scissors", outcome });
      },
      queuePostcard: () => ok(undefined),
      inspectSoul: (typed) => {
        if (typed.soul.length < 40) return err({ code: "soul-length", length: typed.soul.length });
        return ok({
          ...inspectedNara(typed.name || "velvet-otter-204"),
          bondValid: typed.name === "",
          same: typed.soul === soul,
          soul: typed.soul,
          nickname: undefined,
          replaces: view.me.name,
        });
      },
      wrapSoul: () => ok(""),
      previewRename: (name) => ok(inspectedNara(name)),
      listReplacedNaras: () =>
        ok([
          {
            ...inspectedNara("mellow-fern-020"),
            summary: ok({ nickname: "Fern", friendCount: 2 }),
            isErased: false,
            replacedAtMs: Date.now() - 3_600_000,
          },
          {
            ...inspectedNara("brave-otter-7"),
            summary: ok({ nickname: undefined, friendCount: 0 }),
            isErased: true,
            replacedAtMs: Date.now() - 40_000_000,
          },
        ]),
    };
  };

  /** Runs a command. Commands without a handler succeed and do nothing. */
  const runCommand = async (name: string, input: unknown): Promise<Result<unknown, Failure>> => {
    const run = handlers()[name as keyof FakeCommands];
    return run === undefined ? ok(undefined) : Reflect.apply(run, undefined, input as unknown[]);
  };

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
      void runCommand(message.name, message.input).then((result) =>
        send({ type: "result", id: message.id, result }),
      );
    },
    sendDelta(delta) {
      seq += 1;
      if (state.status === "running") state = { ...state, view: withDelta(state.view, delta) };
      send({ type: "delta", epoch: "fake", seq, delta });
    },
    setState(next) {
      state = next;
      seq += 1;
      snapshot();
    },
  };
};

const inspectedNara = (name: string): CommandResults["previewRename"] => {
  const { id, aura, personality } = sampleAppearance(name.length);
  return { name, id, aura, personality, bondValid: true, same: false };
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

/**
 * Returns the state of a new nara without neighbours. Add neighbours one at a time with
 * `sendDelta(greeting(…))`.
 */
export const newbornState = (nowMs: number, mine?: number): HostState => {
  const view = sampleView(0, nowMs, mine);
  return {
    status: "running",
    storage: "working",
    settings: sampleSettings,
    view: { ...view, me: { ...view.me, lastStartAtMs: nowMs, booting: true }, drops: [] },
  };
};

export const greeting = (at: number, nowMs: number): NaraViewDelta => {
  const neighbour = { ...sampleNeighbour(at, nowMs), online: "ONLINE", greetedMe: true } as const;
  return {
    neighbours: new Map([[neighbour.name, neighbour]]),
    activities: [{ type: "howdy", id: `${at}`, atMs: nowMs, actor: neighbour.name, isMine: true }],
  };
};

export const offlinePlaza = (nowMs: number): PlazaView => ({
  state: "offline",
  address: "wss://plaza.example/mqtt",
  sinceMs: nowMs - 130_000,
  error: { code: "closed", detail: "the broker closed the connection" },
  nextTryAtMs: nowMs + 14_000,
});
