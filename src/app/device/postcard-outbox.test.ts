import { expect, test } from "vitest";
import { createListeners } from "../../nara/base/listeners.ts";
import { err, ok } from "../../nara/base/result.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryValues } from "../../worker/testing/memory-values.ts";
import { createIdleNara } from "../testing/idle-nara.ts";
import { createUserData } from "../user-data/user-data.ts";
import { outboxService } from "./postcard-outbox.ts";

/** Starts the outbox on a fake nara, whose connectivity and postcard outcomes the test controls. */
function openPage(clock = createVirtualClock(), values = createMemoryValues(), id = "id") {
  const sent: string[] = [];
  const world = {
    isConnected: false,
    isAlone: false,
    outcome: "home" as "home" | "lost" | "rejected",
  };
  const changes = createListeners<void>();
  const postcards = {
    onChange: changes.add,
    hasCarrier: () => !world.isAlone,
    progressOf: () => (world.outcome === "lost" ? "lost" : "home"),
    async send(message: string) {
      if (world.isAlone || world.outcome === "rejected") return err({ code: "no-carrier" });
      sent.push(message);
      return ok({ id: message });
    },
  };
  const nara = {
    me: { id },
    clock,
    after: clock.after,
    log: { info() {} },
    settings: { preferences: { readOnly: false } },
    plaza: { isOpen: () => false, state: () => ({ state: "offline" }), onOpen() {} },
    viewChanged() {},
  };
  const service = outboxService(values, async () => world.isConnected);
  const userData = createUserData({ device: undefined, publicKey: id, clock, warn() {} });
  const needs = { postcards, userData, sync: {} };
  const { start, stop, views, commands } = service.setup(nara as never, needs as never);
  start();
  const outbox = { stop, send: commands.queuePostcard.run, postcards: views.outbox };
  return { outbox, sent, world, clock, values, notify: changes.notify };
}

test("postcards wait for a connection and for neighbours, and are sent once each, also after a restart", async () => {
  const first = openPage();
  for (const message of ["one", "two", "one"]) await first.outbox.send(message);
  await first.clock.advance(600_000);
  first.outbox.stop();
  const { outbox, sent, world, clock } = openPage(first.clock, first.values);
  Object.assign(world, { isConnected: true, outcome: "rejected" });
  await clock.advance(20_000);
  world.outcome = "home";
  await clock.advance(60_000);
  expect([first.sent, sent, outbox.postcards()]).toEqual([[], ["one", "two"], []]);
});

test("the postcard of a lone visitor waits for the first neighbour, however long that takes", async () => {
  const { outbox, sent, world, clock } = openPage();
  Object.assign(world, { isConnected: true, isAlone: true });
  await outbox.send("one");
  await clock.advance(3_600_000);
  expect(outbox.postcards()).toMatchObject([{ state: "waiting" }]);
  world.isAlone = false;
  await clock.advance(5000);
  expect(sent).toEqual(["one"]);
});

test("a postcard that may have been delivered is not resent, and is stored until it returns", async () => {
  const { outbox, sent, world, clock, notify } = openPage();
  Object.assign(world, { isConnected: true, outcome: "lost" });
  await outbox.send("one");
  await clock.advance(600_000);
  expect([sent, outbox.postcards()]).toMatchObject([["one"], [{ state: "failed" }]]);
  world.outcome = "home";
  notify();
  await clock.advance(1);
  expect(outbox.postcards()).toEqual([]);
});

test("after a rename, unsent postcards are preserved but not sent automatically", async () => {
  const first = openPage();
  await first.outbox.send("one");
  first.outbox.stop();
  const other = openPage(first.clock, first.values, "other");
  other.world.isConnected = true;
  await first.clock.advance(60_000);
  expect([other.sent, other.outbox.postcards()]).toEqual([
    [],
    [{ id: "one", message: "one", state: "failed" }],
  ]);
});

test("invalid postcards and those above the limit are rejected, but a failed write is tolerated", async () => {
  const { outbox, values, clock } = openPage();
  await clock.advance(0);
  values.failWith("no space");
  expect((await outbox.send(" ")).ok).toBe(false);
  for (let number = 0; number < 10; number++) await outbox.send(`postcard ${number}`);
  expect(await outbox.send("one more")).toEqual(err({ code: "outbox-full", max: 10 }));
  expect(outbox.postcards()).toHaveLength(10);
});

test("the view includes previously stored postcards, and changes are sent as deltas", async () => {
  const clock = createVirtualClock();
  const stored = { naraId: "earlier", messages: ["one"], left: [] };
  const service = outboxService(
    createMemoryValues({ "unsent postcards": stored }),
    async () => false,
  );
  const nara = createIdleNara([service], clock);
  const deltas: object[] = [];
  nara.watch((delta) => deltas.push(delta));
  nara.start();
  await clock.advance(1000);
  expect(nara.view()).toMatchObject({ outbox: [{ message: "one", state: "failed" }] });
  await nara.runtime.commands.get("queuePostcard")?.run(["one"]);
  await clock.advance(1000);
  expect(deltas).toContainEqual({ outbox: [{ id: "one", message: "one", state: "waiting" }] });
  void nara.stop();
  await clock.advance(5000);
});

test("postcards that could not be read are not overwritten", async () => {
  const stored = { naraId: "id", messages: ["one"], left: [] };
  const values = createMemoryValues({ "unsent postcards": stored });
  values.failWith("Internal error");
  const { outbox, clock } = openPage(undefined, values);
  await clock.advance(0);
  values.failWith(undefined);
  expect(await outbox.send("two")).toEqual(err(expect.objectContaining({ code: "read-failed" })));
  expect(await values.get("unsent postcards")).toEqual(stored);
});
