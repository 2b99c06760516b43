import { expect, expectTypeOf, test } from "vitest";
import { jokes } from "../locales/en/scene.ts";
import { unwrap } from "../nara/testing/unwrap.ts";
import { projection } from "./index.ts";
import { createTestNetwork } from "./testing.ts";

const waves = projection({
  name: "waves",
  filter: { types: ["wave"] },
  initial: () => 0,
  apply: (count) => count + 1,
});

async function meet() {
  const network = createTestNetwork();
  const [ann, bob] = [await network.join({ services: [waves] }), await network.join()];
  const wave = async () => {
    await unwrap(network.run(bob.wave(ann.name)));
    await network.clock.advance(31_000);
  };
  return { network, ann, bob, wave };
}

async function readAll<Item>(stream: AsyncIterable<Item>): Promise<Item[]> {
  const items: Item[] = [];
  for await (const item of stream) items.push(item);
  return items;
}

test("a query, a stream and a projection see the same typed events", async () => {
  const { network, ann, bob, wave } = await meet();
  const followed = readAll(ann.follow({ types: ["wave"] }));
  const counts: number[] = [];
  ann.watch("waves", (count) => counts.push(count));
  await wave();
  await wave();
  const found = ann.events({ types: ["wave"], kinds: ["social"], nara: bob.name });
  const expected = { type: "wave", actor: bob.name, target: ann.name, verification: "signed" };
  expect(found).toMatchObject([expected, expected]);
  expectTypeOf(found[0]!.target).toExtend<string>();
  expect(ann.events({ types: ["wave"], sinceMs: found[1]!.atMs })).toEqual([found[1]]);
  expect([ann.events({ nara: "zoe" }), ann.events({ kinds: ["chau"] })]).toEqual([[], []]);
  expect(counts).toEqual([1, 2]);
  await network.run(ann.stop());
  expect(await followed).toEqual(found);
  expect(await readAll(ann.follow())).toEqual([]);
  expect(() => ann.events({ type: "wave" } as never)).toThrow('Unknown option "type"');
});

test("a slow reader learns what it has missed, and a signal ends its wait", async () => {
  const { ann, wave } = await meet();
  const reading = new AbortController();
  const stream = ann.follow({ types: ["wave"] }, { bufferSize: 1, signal: reading.signal });
  for (let count = 0; count < 3; count++) await wave();
  const all = ann.events({ types: ["wave"] });
  const { type, count, ...period } = (await stream.next()).value;
  expect([type, count]).toEqual(["missed", 2]);
  expect(ann.events({ types: ["wave"], ...period })).toEqual(all.slice(0, 2));
  expect((await stream.next()).value).toEqual(all[2]);
  const waiting = stream.next();
  reading.abort();
  expect(await waiting).toMatchObject({ done: true });
  const abandoned = ann.follow();
  expect(await Promise.all([abandoned.next(), abandoned.return?.()])).toMatchObject([
    { done: true },
    { done: true },
  ]);
});

test("beliefs have each nara's life and clout, and the reasons add up", async () => {
  const { network, ann, bob } = await meet();
  const tease = await unwrap(network.run(bob.tease(ann.name)));
  expect(jokes.plain).toContain(tease.text);
  await unwrap(network.run(bob.sendPostcard("hello")));
  await network.clock.advance(60_000);
  const [, belief] = ann.view().beliefs;
  expect(belief).toMatchObject({ name: bob.name, online: "ONLINE", restarts: 0 });
  expect(belief?.uptimeMs).toBeGreaterThan(60_000);
  const { points, reasons } = ann.explainClout(bob.name);
  expect(points).not.toBe(0);
  expect(belief?.clout).toBeCloseTo(points);
  expect(reasons.reduce((sum, reason) => sum + reason.points, 0)).toBeCloseTo(points);
  const opinionOf = (giver: string) => unwrap(network.run(ann.opinionOf(giver, bob.name)));
  expect(await opinionOf(ann.name)).toEqual({ basis: "own", points: expect.closeTo(points) });
  expect(await ann.opinionOf("zoe", bob.name)).toMatchObject({ error: { code: "not-met" } });
});
