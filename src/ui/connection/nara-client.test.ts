import { createRoot } from "solid-js";
import { afterEach, beforeEach, expect, expectTypeOf, test, vi } from "vitest";
import type { NeighbourView } from "../../app/view/view.ts";
import { loadCatalogue } from "../../locales/catalogue.ts";
import { errors } from "../../locales/en/errors.ts";
import { client as clientTexts } from "../../locales/en/startup.ts";
import type { BallotError } from "../../nara/services/checkpoints/checkpoints-view.ts";
import { asShownName } from "../../shared/display-name.ts";
import { buildId, type CommandErrors, type ToHost, type ToPage } from "../../worker/protocol.ts";
import type { StoredSoulError } from "../../worker/storage/soul-store.ts";
import { runningState } from "../testing/fake-host.ts";
import { sampleNeighbour, sampleSettings, sampleView } from "../testing/sample-view.ts";
import {
  applyMessage,
  createNaraClient,
  emptyReplica,
  type HostReplica,
  syncStateOf,
} from "./nara-client.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const now = 1e12;

/** Creates a stub host that sends only the messages that the test passes to `say`. */
const createQuietHost = () => {
  let listener: (message: ToPage) => void = () => undefined;
  const posted: ToHost[] = [];
  const heard = { hellos: 0 };
  return {
    posted,
    heard,
    say: (message: ToPage) => listener(message),
    post: (message: ToHost) => void posted.push(message),
    onMessage: (next: typeof listener) => {
      listener = next;
    },
    onError: () => undefined,
    hello: () => {
      heard.hellos += 1;
    },
  };
};

const byName = (...neighbours: readonly NeighbourView[]) =>
  new Map(neighbours.map((neighbour) => [neighbour.name, neighbour]));

const alive = (epoch: string, seq = 0): ToPage => ({
  type: "state",
  epoch,
  seq,
  state: runningState(3, now),
});

test("the listeners of the trace share one subscription, which a new host also gets", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  const listener = vi.fn();
  const batch = { entries: [], omitted: 1 };
  host.say({ type: "welcome", protocol: buildId, epoch: "a" });
  const [stopFirst, stopSecond] = [client.onTrace(listener), client.onTrace(listener)];
  stopFirst();
  host.say({ type: "welcome", protocol: buildId, epoch: "b" });
  host.say({ type: "trace", batch });
  stopSecond();
  expect(listener.mock.calls).toEqual([[batch]]);
  expect(host.posted).toEqual(
    [true, true, false].map((isSubscribed) => ({ type: "trace", isSubscribed })),
  );
});

test("a page sends one hello, and exposes the state that the host sends", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  expect(host.heard.hellos).toBe(1);
  expect(client.host().status).toBe("starting");
  host.say({ type: "welcome", protocol: buildId, epoch: "a" });
  host.say(alive("a"));
  expect(client.host().status).toBe("running");
  expect(client.view.neighbours).toHaveLength(3);
  host.say({ type: "delta", epoch: "a", seq: 1, delta: { gesturesReadUntilMs: 7 } });
  expect(client.view.gesturesReadUntilMs).toBe(7);
});

test("changed neighbours keep their positions, new ones are appended, and removed ones disappear", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  host.say(alive("a"));
  const [first, second, third] = client.view.neighbours.map(({ name }) => name);
  const changed = { ...sampleNeighbour(1, now), restarts: 77 };
  const newcomer = sampleNeighbour(8, now);
  host.say({ type: "delta", epoch: "a", seq: 1, delta: { neighbours: byName(changed, newcomer) } });
  const known = () => client.view.neighbours.map(({ name }) => name);
  expect(known()).toEqual([first, second, third, newcomer.name]);
  expect(client.view.neighbours[1]?.restarts).toBe(77);
  host.say({ type: "delta", epoch: "a", seq: 2, delta: { neighbours: new Map([[first!, null]]) } });
  expect(known()).toEqual([second, third, newcomer.name]);
});

test("old neighbours are removed when the nara comes back from another host", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  host.say(alive("a"));
  host.say({ type: "state", epoch: "a", seq: 1, state: { status: "elsewhere", name: "zorro" } });
  host.say({ type: "state", epoch: "a", seq: 2, state: runningState(1, now) });
  expect(client.view.neighbours).toHaveLength(1);
});

test("the page stays as it is while another host starts the nara again", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  host.say(alive("a"));
  host.say({ type: "welcome", protocol: buildId, epoch: "b" });
  host.say({ type: "state", epoch: "b", seq: 0, state: { status: "starting" } });
  expect(client.host().status).toBe("running");
  host.say({ type: "state", epoch: "b", seq: 1, state: runningState(1, now) });
  expect(client.view.neighbours).toHaveLength(1);
});

test("after a sequence gap, the page sends one hello until the snapshot arrives", () => {
  const host = createQuietHost();
  createNaraClient(host, { client: clientTexts, errors }, asShownName);
  host.say(alive("a"));
  host.say({ type: "delta", epoch: "a", seq: 5, delta: {} });
  host.say({ type: "delta", epoch: "a", seq: 6, delta: {} });
  expect(host.heard.hellos).toBe(2);
  host.say(alive("a", 6));
  host.say({ type: "delta", epoch: "a", seq: 9, delta: {} });
  expect(host.heard.hellos).toBe(3);
});

test("responses are matched to commands by id", async () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  const exporting = client.request("exportSoul", []);
  const reading = client.request("readNote", []);
  host.say({ type: "result", id: 2, result: { ok: true, value: 7 } });
  host.say({ type: "result", id: 1, result: { ok: false, error: { code: "no-nara" } } });
  expect(await exporting).toMatchObject({ ok: false, code: "no-nara" });
  expect((await reading).ok).toBe(true);
});

test("a failure is translated, and its technical detail goes only to the console", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementationOnce(() => {});
  const host = createQuietHost();
  const sending = createNaraClient(host, await loadCatalogue("es"), asShownName).request("wave", [
    "bob",
  ]);
  const error = { code: "unreachable", name: "bob", detail: "HTTP 400" };
  host.say({ type: "result", id: 1, result: { ok: false, error } });
  const text = "No se puede contactar con bob. Inténtalo en un minuto.";
  const result = await sending;
  expect(result).toMatchObject({ ok: false, code: "unreachable" });
  expect(result.ok || String(result.error)).toBe(text);
  expect(warn).toHaveBeenCalledWith(`${text} (HTTP 400)`);
});

test("the catalogue has exactly the codes that can occur", () => {
  type Shown = CommandErrors | BallotError | StoredSoulError;
  expectTypeOf<keyof typeof errors>().toEqualTypeOf<Shown["code"]>();
});

test("a command fails when the host restarts or times out", async () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  host.say(alive("a"));
  const interrupted = client.request("exportSoul", []);
  host.say(alive("b"));
  expect((await interrupted).ok).toBe(false);
  const timedOut = client.request("exportSoul", []);
  vi.advanceTimersByTime(20_000);
  expect((await timedOut).ok).toBe(false);
});

test("the page learns that the stored soul cannot be read", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  const state = { status: "soul-unreadable", stored: "x", error: { code: "not-a-soul" } } as const;
  host.say({ type: "state", epoch: "a", seq: 0, state });
  expect(client.host()).toEqual(state);
});

test("a list without ids in the view can shrink", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  host.say({ type: "welcome", protocol: buildId, epoch: "a" });
  host.say(alive("a"));
  [["ana", "bob"], ["bob"]].forEach((guests, at) => {
    const delta: object = { guests };
    host.say({ type: "delta", epoch: "a", seq: at + 1, delta });
  });
  expect(client.view).toMatchObject({ guests: ["bob"] });
});

test("neighbours that arrive with the same default aura get separate copies", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  host.say(alive("a"));
  const aura = { primary: "", secondary: "" };
  const [fen, lumi] = [sampleNeighbour(8, now), sampleNeighbour(9, now)];
  const neighbours = byName({ ...fen, aura }, { ...lumi, aura });
  host.say({ type: "delta", epoch: "a", seq: 1, delta: { neighbours } });
  // In a browser, the store updates objects in place, so a shared aura would change for both.
  const [first, second] = client.view.neighbours.slice(-2);
  expect(first?.aura).toEqual(second?.aura);
  expect(first?.aura).not.toBe(second?.aura);
});

const snapshot: ToPage = {
  type: "state",
  epoch: "a",
  seq: 3,
  state: {
    status: "running",
    view: sampleView(3, now),
    settings: sampleSettings,
    storage: "working",
  },
};
const after = (...messages: readonly ToPage[]): HostReplica => {
  let known = emptyReplica;
  for (const message of messages) {
    const step = applyMessage(known, message);
    if (step.kind === "changed") known = step.replica;
  }
  return known;
};
const welcome: ToPage = { type: "welcome", protocol: buildId, epoch: "a" };
const delta = (seq: number, epoch = "a"): ToPage => ({
  type: "delta",
  epoch,
  seq,
  delta: { gesturesReadUntilMs: seq },
});

test("the replica applies a snapshot and the deltas after it", () => {
  const known = after(welcome, snapshot, delta(4), delta(5));
  expect(known.seq).toBe(5);
  expect(known.host.status === "running" && known.host.view.gesturesReadUntilMs).toBe(5);
});

test("a sequence gap, a different epoch or a delta before any snapshot is reported as a gap", () => {
  const known = after(welcome, snapshot);
  expect(applyMessage(known, delta(5)).kind).toBe("gap");
  expect(applyMessage(known, delta(4, "b")).kind).toBe("gap");
  expect(applyMessage(after(welcome), delta(1)).kind).toBe("gap");
});

test("an old delta changes nothing", () => {
  expect(applyMessage(after(welcome, snapshot), delta(3)).kind).toBe("same");
});

test("a snapshot of a new epoch replaces the replica", () => {
  const known = after(welcome, snapshot, { ...snapshot, epoch: "b", seq: 0 } as ToPage);
  expect(known.epoch).toBe("b");
  expect(applyMessage(known, delta(1, "b")).kind).toBe("changed");
});

test.each([
  { announced: undefined, own: "offline", shown: "offline" },
  { announced: undefined, own: "unsupported", shown: "unsupported" },
  { announced: ["mesh"], own: "offline", shown: "unsupported" },
  { announced: ["sync"], own: "unsupported", shown: "offline" },
  { announced: ["sync"], own: "synced", shown: "synced" },
] as const)(
  "unreachable sync differs from sync that is not offered: %o",
  ({ announced, own, shown }) => {
    const host = createQuietHost();
    const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
    const capabilities = announced && new Set(announced);
    host.say({ type: "state", epoch: "a", seq: 0, state: runningState(0, now), capabilities });
    const sync = { ...client.view.sync, state: own };
    host.say({ type: "delta", epoch: "a", seq: 1, delta: { sync } });
    expect(syncStateOf(client)).toBe(shown);
  },
);

test("forwarded postcards are translated, also inside the activities", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, { client: clientTexts, errors }, asShownName);
  host.say({ type: "welcome", protocol: buildId, epoch: "a" });
  host.say(alive("a"));
  createRoot(() => client.translatePostcards(() => "hola"));
  const { activities, postcards } = client.view;
  const cards = activities.flatMap((item) => (item.type === "postcard-carried" ? item.card : []));
  expect([...cards, ...postcards.carriedCards]).toMatchObject(Array(6).fill({ message: "hola" }));
});
