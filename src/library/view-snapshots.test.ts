import { expect, test, vi } from "vitest";
import { projection, type ServiceContext, service } from "./index.ts";
import { createTestNetwork } from "./testing.ts";

const arrivals = projection({
  name: "arrivals",
  filter: { types: ["arrival"] },
  initial: () => new Map<string, Date>(),
  apply: (times, { actor, atMs }) => times.set(actor, new Date(atMs)),
});

/** Starts a nara that has the custom view `probe`. */
async function startWithView<Value extends object>(read: (nara: ServiceContext) => Value) {
  let context!: ServiceContext;
  const setup = (nara: ServiceContext) => {
    context = nara;
    return { views: { probe: () => read(nara) } };
  };
  const network = createTestNetwork();
  const nara = await network.join({ services: [service({ name: "probe", setup })] });
  return { nara, clock: network.clock, viewChanged: context.viewChanged };
}

test("the view keeps its identity while only time passes, and a change replaces only its parts", async () => {
  const network = createTestNetwork();
  const alice = await network.join({ services: [arrivals] });
  await network.join();
  await network.clock.advance(65_000);
  const before = alice.view();
  await network.clock.advance(20);
  expect(alice.view()).toBe(before);

  await network.join();
  const after = alice.view();
  expect([before.arrivals.size, after.arrivals.size]).toEqual([2, 3]);
  expect([before.beliefs.length, after.beliefs.length]).toEqual([2, 3]);
  for (const part of ["friends", "postcards", "games", "preferences", "plaza"] as const)
    expect(after[part]).toBe(before[part]);
});

test("uptimes still grow, and a listener finds a new neighbour among the beliefs", async () => {
  const network = createTestNetwork();
  const alice = await network.join();
  const uptimeMs = () => alice.view().beliefs[0]?.uptimeMs ?? 0;
  const beforeMs = uptimeMs();
  await network.clock.advance(20_000);
  expect(uptimeMs()).toBeGreaterThanOrEqual(beforeMs + 10_000);

  const believed: string[] = [];
  alice.watch("neighbours", () => alice.view());
  alice.on("neighbour", () => believed.push(...alice.view().beliefs.map(({ name }) => name)));
  const bob = await network.join();
  expect(believed).toEqual([alice.name, bob.name]);
});

test("a view that is mutated in place gets a new identity, and its watcher gets that object", async () => {
  const list: string[] = [];
  const { nara, clock, viewChanged } = await startWithView(() => list);
  const watcher = vi.fn();
  nara.watch("probe", watcher);
  const before = nara.view().probe;
  list.push("one");
  viewChanged();
  expect([before, nara.view().probe]).toEqual([[], ["one"]]);
  await clock.advance(100);
  viewChanged();
  await clock.advance(100);
  expect(watcher).toHaveBeenCalledOnce();
  expect(watcher.mock.lastCall?.[0]).toBe(nara.view().probe);
});

test("a view that reads the clock or never reports is current, but two calls in a row agree", async () => {
  let calls = 0;
  const { nara, clock } = await startWithView(({ clock }) => [clock.monotonicMs(), calls++]);
  const before = nara.view();
  expect(nara.view()).toBe(before);
  await clock.advance(1);
  expect(nara.view().probe[0]).toBe(Number(before.probe[0]) + 1);
});

test("a view that nobody watches or reads is not computed when it changes", async () => {
  const read = vi.fn(() => ({}));
  const { clock, viewChanged } = await startWithView(read);
  read.mockClear();
  viewChanged();
  await clock.advance(1000);
  expect(read).not.toHaveBeenCalled();
});

test("a late watcher is not given the value that the program has just read", async () => {
  const { clock, nara, viewChanged } = await startWithView(() => ({}));
  const listener = vi.fn();
  nara.view();
  nara.watch("probe", listener);
  viewChanged();
  await clock.advance(1000);
  expect(listener).not.toHaveBeenCalled();
});

const cycle = (label: string) => {
  const node = { label, children: [] as object[] };
  node.children.push({ parent: node });
  return node;
};

test.for<[string, () => object, () => object]>([
  ["the order of a set", () => new Set("ab"), () => new Set("ba")],
  ["a value of a map", () => new Map([["a", [1]]]), () => new Map([["a", [2]]])],
  ["a date", () => new Date(1), () => new Date(2)],
  ["bytes", () => Uint8Array.of(1), () => Uint8Array.of(2)],
  ["a key", () => ({ a: undefined }), () => ({ b: undefined })],
  ["the type", () => ({ a: [Number.NaN] }), () => ({ a: new Set([Number.NaN]) })],
  ["data with a cycle", () => cycle("a"), () => cycle("b")],
])("a view is replaced only when %s changes", async ([, first, second]) => {
  let read = first;
  const { nara, viewChanged } = await startWithView(() => read());
  const before = nara.view().probe;
  viewChanged();
  expect(nara.view().probe).toBe(before);
  read = second;
  viewChanged();
  expect(nara.view().probe).not.toBe(before);
  expect(nara.view().probe).toEqual(second());
});

test("the watcher of a failing projection gets its error, and its value once it recovers", async () => {
  const error = new Error("boom");
  let isBroken = false;
  const count = projection({
    name: "count",
    filter: { types: ["arrival"] },
    initial: () => 0,
    apply(before) {
      if (isBroken) throw error;
      return before + 1;
    },
  });
  const network = createTestNetwork();
  const nara = await network.join({ services: [count] });
  const [listener, onError] = [vi.fn(), vi.fn()];
  nara.watch("count", listener, onError);
  isBroken = true;
  await network.join();
  expect(listener).not.toHaveBeenCalled();
  expect(onError).toHaveBeenCalledExactlyOnceWith(error);
  expect(() => nara.view().count).toThrow(error);
  expect({ ...nara.view() }.beliefs).toHaveLength(2);

  isBroken = false;
  await network.join();
  expect(listener).toHaveBeenLastCalledWith(3);
});
