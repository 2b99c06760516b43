/** Tests a service's own events through the library's API (promise 11). */
import { expect, expectTypeOf, test } from "vitest";
import { unwrap } from "../nara/testing/unwrap.ts";
import {
  type Nara,
  projection,
  type ServiceEvent,
  safeInt,
  service,
  storedEvent,
  struct,
  text,
} from "./index.ts";
import { createTestNetwork } from "./testing.ts";

const vote = storedEvent("poll:vote", struct({ poll: text, choice: text }), {
  replaces: ({ poll }) => poll,
});
const kudos = storedEvent("kudos:thanks", struct({ to: text }));
const poll = service({ name: "poll", events: [vote, kudos], setup: () => ({}) });
const tally = projection({
  name: "tally",
  filter: { kind: vote },
  initial: () => new Map<string, number>(),
  apply: (counts, { payload: { choice } }) => counts.set(choice, (counts.get(choice) ?? 0) + 1),
});

const lunch = (choice: string) => ({ poll: "lunch", choice });
const votesAt = (nara: Pick<Nara, "events">) =>
  Object.fromEntries(nara.events({ kind: vote }).map((it) => [it.author, it.payload.choice]));

async function meet() {
  const network = createTestNetwork();
  const join = () => network.join({ services: [poll, tally] });
  return { network, join, ann: await join(), bob: await join() };
}

test("an event reaches a neighbour at once, and a newer one with its key replaces it", async () => {
  const { network, ann, bob } = await meet();
  for (const choice of ["soup", "pasta", "salad"]) await unwrap(ann.emit(vote, lunch(choice)));
  await unwrap(ann.emit(kudos, { to: "bob" }));
  await unwrap(ann.emit(kudos, { to: "bob" }));
  await unwrap(bob.emit(vote, lunch("salad")));
  await network.clock.advance(1000);
  for (const nara of [ann, bob]) {
    expect(votesAt(nara)).toEqual({ [ann.name]: "salad", [bob.name]: "salad" });
    expect(nara.view().tally).toEqual(new Map([["salad", 2]]));
    expect(nara.events({ kind: kudos })).toHaveLength(2);
  }
});

test("all naras agree after a partition and a crash, also about a voter that has left", async () => {
  const { network, join, ann, bob } = await meet();
  const cleo = await join();
  await unwrap(ann.emit(vote, lunch("soup")));
  await network.clock.advance(1000);
  const heal = network.partition([ann], [bob, cleo]);
  await unwrap(ann.emit(vote, lunch("pasta")));
  await unwrap(cleo.emit(vote, lunch("salad")));
  await network.run(cleo.stop());
  await network.clock.pass({ minutes: 10 });
  expect(votesAt(bob)).toEqual({ [ann.name]: "soup", [cleo.name]: "salad" });
  heal();
  await network.clock.pass({ minutes: 5 });
  const agreed = { [ann.name]: "pasta", [cleo.name]: "salad" };
  expect([votesAt(ann), votesAt(bob)]).toEqual([agreed, agreed]);
  network.crash(ann);
  expect(votesAt(await network.restart(ann))).toEqual(agreed);
});

test("a program that starts, emits and stops leaves its event behind", async () => {
  const { network, bob } = await meet();
  const script = network.create({ services: [poll] });
  await network.run(script.start());
  await unwrap(script.emit(vote, lunch("soup")));
  await network.run(script.stop());
  // One peer has confirmed the event, and the other fetches it from there.
  await network.clock.pass({ minutes: 2 });
  expect(votesAt(bob)).toEqual({ [script.name]: "soup" });
});

test("a nara learns whether another has stored its event", async () => {
  const { network, ann, bob } = await meet();
  const deliver = async () =>
    network.run(ann.waitForDelivery(await unwrap(ann.emit(kudos, { to: "bob" }))));
  expect(await deliver()).toEqual({ ok: true, value: undefined });
  network.crash(bob);
  await network.join();
  expect(await deliver()).toMatchObject({ error: { code: "timed-out" } });
});

test("a nara that does not run the service, or that version, stores none of its events", async () => {
  const { network, ann } = await meet();
  const voteV2 = storedEvent("poll:vote", struct({ rank: safeInt }), { version: 2 });
  const upgraded = service({ name: "poll", events: [voteV2], setup: () => ({}) });
  const others = [await network.join(), await network.join({ services: [upgraded] })];
  await unwrap(ann.emit(vote, lunch("soup")));
  await network.clock.pass({ minutes: 15 });
  expect(ann.events({ types: ["service"] })).toMatchObject([{ serviceKind: "poll:vote" }]);
  for (const nara of others) {
    expect(nara.events({ kinds: ["service"] })).toEqual([]);
    expect(() => nara.events({ kind: vote })).toThrow("no service of this nara lists poll:vote");
    expect(nara.emit(vote, lunch("soup"))).toMatchObject({ error: { code: "undeclared" } });
  }
});

test("handlers, queries and streams take the declaration, inside a service and outside", async () => {
  const { network, ann } = await meet();
  const seen: Record<string, string[]> = { handler: [], stream: [], listener: [], once: [] };
  const watcher = service({
    name: "watcher",
    events: [vote],
    needs: { tally },
    setup(nara, needed) {
      nara.on(vote, ({ payload }) => void seen.handler?.push(payload.choice));
      const read = async () => {
        for await (const event of nara.follow({ kind: vote }))
          if (event.type !== "missed") seen.stream?.push(event.payload.choice);
      };
      const latest = () => nara.events({ kind: vote, limit: 1 });
      const choices = () => needed.tally.views.tally().size;
      return { start: () => void read(), views: { latest, choices } };
    },
  });
  const cleo = await network.join({ services: [watcher] });
  cleo.on(vote, ({ payload }) => seen.listener?.push(payload.choice));
  cleo.once(vote, ({ payload }) => seen.once?.push(payload.choice));
  await unwrap(ann.emit(vote, lunch("soup")));
  await network.clock.advance(1000);
  const own = await unwrap(cleo.emit(vote, lunch("pasta")));
  await network.clock.advance(1000);
  const both = ["soup", "pasta"];
  expect(seen).toEqual({ handler: both, stream: both, listener: both, once: ["soup"] });
  expect(cleo.view()).toMatchObject({ latest: [own], choices: 2 });
  expect(own).toMatchObject({ author: cleo.name, authorKey: cleo.key, payload: lunch("pasta") });
  expectTypeOf(cleo.view().latest).toEqualTypeOf<
    ServiceEvent<{ readonly poll: string; readonly choice: string }>[]
  >();
  expect(cleo.events({ limit: 2 })).toEqual(cleo.events().slice(-2));
  expect(() => cleo.events({ limit: 0 })).toThrow('"limit" must be a positive integer');
});

test("emit fails with a code", async () => {
  const { network, ann } = await meet();
  const codeOf = (to: unknown) => {
    const emitted = ann.emit(kudos, { to } as never);
    return emitted.ok ? "ok" : emitted.error.code;
  };
  expect([codeOf(undefined), codeOf(7)]).toEqual(["invalid-payload", "invalid-payload"]);
  expect([codeOf("é".repeat(1000)), codeOf("é".repeat(1100))]).toEqual(["ok", "too-large"]);
  expect(Array.from({ length: 30 }, () => codeOf("bob")).slice(-2)).toEqual(["ok", "rate-limited"]);
  await network.clock.pass({ minutes: 1 });
  await network.run(ann.setPreferences({ readOnly: true }));
  expect(codeOf("bob")).toBe("read-only");
  await network.run(ann.stop());
  expect(codeOf("bob")).toBe("stopped");
});

test("a mistake in a declaration is named", () => {
  const payload = struct({ to: text });
  expect(() => storedEvent("two words", payload)).toThrow("letters, digits");
  expect(() => storedEvent("a:b", payload, { replace: () => "" } as never)).toThrow('"replace"');
  const create = (declared: object) => () =>
    createTestNetwork().create({
      services: [service({ name: "wrong", setup: () => ({}), ...declared })],
    });
  expect(create({ messages: [vote] })).toThrow('in "events", not in "messages"');
  expect(create({ events: ["poll:vote"] })).toThrow("must be declared with storedEvent");
  expect(create({ events: [vote, storedEvent("poll:vote", payload)] })).toThrow("declared twice");
});

test("a nara can wait for the history, and learns if nobody has supplied it", async () => {
  const network = createTestNetwork();
  const ann = await network.join({ services: [poll] });
  expect(await network.run(ann.waitForHistory({ timeoutMs: 5000 }))).toMatchObject({
    error: { code: "timed-out" },
  });
  await unwrap(ann.emit(vote, lunch("soup")));
  await network.clock.pass({ minutes: 20 });

  const bob = network.create({ services: [poll] });
  await network.run(bob.start());
  expect(votesAt(bob)).toEqual({});
  await unwrap(network.run(bob.waitForHistory()));
  expect(votesAt(bob)).toEqual({ [ann.name]: "soup" });
  expect(bob.events({ types: ["arrival"], nara: ann.name })).not.toEqual([]);

  const cleo = network.create();
  const waiting = cleo.waitForHistory();
  await network.run(cleo.stop());
  expect(await network.run(waiting)).toMatchObject({ error: { code: "stopped" } });
});
