import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { client as clientTexts } from "../../locales/en/common.ts";
import type { NeighbourView } from "../../nara/view/view.ts";
import { buildId, type ToHost, type ToPage } from "../../worker/protocol.ts";
import { runningState } from "../testing/fake-host.ts";
import { openBrowser } from "../testing/memory-page-values.ts";
import { sampleNeighbour, sampleSettings, sampleView } from "../testing/sample-view.ts";
import { createKnownLooks } from "./known-looks.ts";
import { applyMessage, createNaraClient, emptyCopy, type HostCopy } from "./nara-client.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const now = 1e12;

/** A host that sends only the messages of the test. */
const createQuietHost = () => {
  let listener: (message: ToPage) => void = () => undefined;
  const posted: ToHost[] = [];
  const heard = { hellos: 0 };
  return {
    posted,
    heard,
    say: (message: ToPage) => listener(message),
    post: (message: ToHost) => void posted.push(message),
    onMessage: (heardBy: typeof listener) => {
      listener = heardBy;
    },
    onTrouble: () => undefined,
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

test("a page says hello once, and shows what the host sends", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts);
  expect(host.heard.hellos).toBe(1);
  expect(client.host().status).toBe("starting");
  host.say({ type: "welcome", protocol: buildId, epoch: "a" });
  host.say(alive("a"));
  expect(client.host().status).toBe("running");
  expect(client.view.neighbours).toHaveLength(3);
  host.say({ type: "delta", epoch: "a", seq: 1, delta: { clockSkewMs: 7 } });
  expect(client.view.clockSkewMs).toBe(7);
});

test("a stranger without looks becomes a neighbour when it is first seen online", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts, createKnownLooks(openBrowser()));
  host.say(alive("a"));
  const personality = { agreeableness: 0, sociability: 0, chill: 0 };
  const stranger = { ...sampleNeighbour(8, now), personality };
  const counts = (["OFFLINE", "ONLINE", "OFFLINE"] as const).map((online, at) => {
    const delta = { neighbours: byName({ ...stranger, online }) };
    host.say({ type: "delta", epoch: "a", seq: at + 1, delta });
    return client.view.neighbours.length;
  });
  expect(counts).toEqual([3, 4, 4]);
});

test("changed neighbours keep their places, new ones come last, and removed ones disappear", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts);
  host.say(alive("a"));
  const [one, two, three] = client.view.neighbours.map(({ name }) => name);
  const changed = { ...sampleNeighbour(1, now), restarts: 77 };
  const newcomer = sampleNeighbour(8, now);
  host.say({ type: "delta", epoch: "a", seq: 1, delta: { neighbours: byName(changed, newcomer) } });
  const known = () => client.view.neighbours.map(({ name }) => name);
  expect(known()).toEqual([one, two, three, newcomer.name]);
  expect(client.view.neighbours[1]?.restarts).toBe(77);
  host.say({ type: "delta", epoch: "a", seq: 2, delta: { neighbours: new Map([[one!, null]]) } });
  expect(known()).toEqual([two, three, newcomer.name]);
});

test("old neighbours are removed when the nara comes back from another host", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts);
  host.say(alive("a"));
  host.say({ type: "state", epoch: "a", seq: 1, state: { status: "elsewhere", name: "zorro" } });
  host.say({ type: "state", epoch: "a", seq: 2, state: runningState(1, now) });
  expect(client.view.neighbours).toHaveLength(1);
});

test("the page stays as it is while another host starts the nara again", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts);
  host.say(alive("a"));
  host.say({ type: "welcome", protocol: buildId, epoch: "b" });
  host.say({ type: "state", epoch: "b", seq: 0, state: { status: "starting" } });
  expect(client.host().status).toBe("running");
  host.say({ type: "state", epoch: "b", seq: 1, state: runningState(1, now) });
  expect(client.view.neighbours).toHaveLength(1);
});

test("after a gap the page says hello again, once until the answer", () => {
  const host = createQuietHost();
  createNaraClient(host, clientTexts);
  host.say(alive("a"));
  host.say({ type: "delta", epoch: "a", seq: 5, delta: {} });
  host.say({ type: "delta", epoch: "a", seq: 6, delta: {} });
  expect(host.heard.hellos).toBe(2);
  host.say(alive("a", 6));
  host.say({ type: "delta", epoch: "a", seq: 9, delta: {} });
  expect(host.heard.hellos).toBe(3);
});

test("a command gets its own answer", async () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts);
  const one = client.ask("exportSoul", []);
  const other = client.ask("readNote", []);
  host.say({ type: "result", id: 2, result: { ok: true, value: 7 } });
  host.say({ type: "result", id: 1, result: { ok: false, refusal: "no" } });
  expect(await one).toEqual({ ok: false, refusal: "no" });
  expect((await other).ok).toBe(true);
});

test("a command is refused when the host restarts or does not answer", async () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts);
  host.say(alive("a"));
  const asked = client.ask("exportSoul", []);
  host.say(alive("b"));
  expect((await asked).ok).toBe(false);
  const unheard = client.ask("exportSoul", []);
  vi.advanceTimersByTime(20_000);
  expect((await unheard).ok).toBe(false);
});

test("the page learns that the stored soul cannot be read", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts);
  const state = { status: "soul-unreadable", stored: "x", why: "too short" } as const;
  host.say({ type: "state", epoch: "a", seq: 0, state });
  expect(client.host()).toEqual(state);
});

test("neighbours are shown with the looks that this browser knows", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts, (neighbours) =>
    neighbours.map((one) => ({ ...one, id: "known" })),
  );
  host.say(alive("first"));
  expect(client.view.neighbours.map(({ id }) => id)).toEqual(["known", "known", "known"]);
});

test("a part of a service that is a list without ids can become shorter", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts);
  host.say({ type: "welcome", protocol: buildId, epoch: "a" });
  host.say(alive("a"));
  [["ana", "bob"], ["bob"]].forEach((guests, at) => {
    const delta: object = { guests };
    host.say({ type: "delta", epoch: "a", seq: at + 1, delta });
  });
  expect(client.view).toMatchObject({ guests: ["bob"] });
});

test("neighbours that arrive with the same default looks get their own copies", () => {
  const host = createQuietHost();
  const client = createNaraClient(host, clientTexts);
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
    village: "",
    storage: "working",
  },
};
const after = (...messages: readonly ToPage[]): HostCopy => {
  let known = emptyCopy;
  for (const message of messages) {
    const step = applyMessage(known, message);
    if (step.kind === "changed") known = step.copy;
  }
  return known;
};
const welcome: ToPage = { type: "welcome", protocol: buildId, epoch: "a" };
const delta = (seq: number, epoch = "a"): ToPage => ({
  type: "delta",
  epoch,
  seq,
  delta: { clockSkewMs: seq },
});

test("the copy takes a snapshot and the deltas after it", () => {
  const known = after(welcome, snapshot, delta(4), delta(5));
  expect(known.seq).toBe(5);
  expect(known.host.status === "running" && known.host.view.clockSkewMs).toBe(5);
});

test("a gap, another epoch or a delta before any snapshot means saying hello again", () => {
  const known = after(welcome, snapshot);
  expect(applyMessage(known, delta(5)).kind).toBe("gap");
  expect(applyMessage(known, delta(4, "b")).kind).toBe("gap");
  expect(applyMessage(after(welcome), delta(1)).kind).toBe("gap");
});

test("an old delta changes nothing", () => {
  expect(applyMessage(after(welcome, snapshot), delta(3)).kind).toBe("same");
});

test("a snapshot of a new epoch replaces the copy", () => {
  const known = after(welcome, snapshot, { ...snapshot, epoch: "b", seq: 0 } as ToPage);
  expect(known.epoch).toBe("b");
  expect(applyMessage(known, delta(1, "b")).kind).toBe("changed");
});
