import { expect, test, vi } from "vitest";
import { command, ok, type ServiceContext, service } from "./index.ts";
import { createTestNetwork } from "./testing.ts";

test("a nara starts after a failure, and keeps its listeners, watchers and streams", async () => {
  const network = createTestNetwork();
  const nara = network.create();
  const [onEach, onFirst, onPlaza, onTrace, removed] = [
    vi.fn(),
    vi.fn(),
    vi.fn(),
    vi.fn(),
    vi.fn(),
  ];
  nara.on("neighbour", onEach).once("neighbour", onFirst).once("neighbour", removed);
  nara.watch("plaza", onPlaza);
  nara.trace(onTrace);
  const arrivals = nara.follow({ types: ["arrival"] });
  const restore = network.cutPlaza();
  await expect(network.run(nara.start())).rejects.toMatchObject({ code: "timeout" });
  nara.off("neighbour", removed).watch("plaza", removed)();
  onTrace.mockClear();

  restore();
  await network.run(Promise.all([nara.start(), nara.start()]));
  await network.join();
  await network.join();
  expect([onEach, onFirst, removed].map(({ mock }) => mock.calls.length)).toEqual([2, 1, 0]);
  expect(onPlaza.mock.lastCall).toMatchObject([{ state: "open" }]);
  expect(onTrace).toHaveBeenCalled();
  await network.run(nara.stop());
  const actors = new Set<string>();
  for await (const event of arrivals) if (event.type === "arrival") actors.add(event.actor);
  expect(actors).toEqual(new Set(nara.events({ types: ["arrival"] }).map(({ actor }) => actor)));
  expect(actors.size).toBeGreaterThanOrEqual(2);
});

test("a watcher learns that a second start has reset a service", async () => {
  const setup = (nara: ServiceContext) => {
    let count = 0;
    const run = () => {
      count += 1;
      nara.viewChanged();
      return ok(count);
    };
    const increment = command({ takes: [], sends: false, run });
    return { views: { count: () => count }, commands: { increment } };
  };
  const network = createTestNetwork();
  const nara = network.create({ services: [service({ name: "counter", setup })] });
  const counts: number[] = [];
  nara.watch("count", (count) => counts.push(count));
  await nara.increment();
  const restore = network.cutPlaza();
  await expect(network.run(nara.start())).rejects.toThrow();
  restore();
  await network.run(nara.start());
  expect(counts).toEqual([1, 0]);
});

test("after a failed start, a stream ends with its signal, its reader or stop, which is final", async () => {
  const network = createTestNetwork();
  const nara = network.create();
  const controller = new AbortController();
  const follow = (signal?: AbortSignal) => nara.follow({ types: ["tease"] }, { signal });
  const left = follow();
  const reads = [follow(controller.signal).next(), left.next(), follow().next()];
  network.cutPlaza();
  await expect(network.run(nara.start())).rejects.toThrow();

  for (const end of [() => controller.abort(), () => left.return?.(), nara.stop]) {
    await end();
    expect(await reads.shift()).toMatchObject({ done: true });
  }
  await expect(nara.start()).rejects.toMatchObject({ code: "stopped" });
});
