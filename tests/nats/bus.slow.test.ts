import { expect, onTestFinished, test } from "vitest";
import type { MessageBroker } from "../../src/server/bus/broker.ts";
import type { Bus } from "../../src/server/bus/bus.ts";
import { busAcceptance } from "../../src/server/bus/bus-acceptance.ts";
import { connectNats } from "../../src/server/bus/nats-broker.ts";
import { ask, over } from "../../src/server/bus/test-buses.ts";
import { serveWholeRequest } from "../../src/tunnel/whole-bodies.ts";
import { startNatsServer } from "./nats-server.ts";

async function connected(url: string): Promise<MessageBroker> {
  const broker = await connectNats({ url, log: () => {} });
  if (!broker.ok) throw new Error(broker.refusal);
  return broker.value;
}

busAcceptance("NATS", async () => {
  const server = await startNatsServer();
  const joined: Bus[] = [];
  return {
    join: async () => {
      const bus = over(await connected(server.url));
      joined.push(bus);
      return bus;
    },
    stop: async () => {
      for (const bus of joined) await bus.stop();
      await server.stop();
    },
  };
});

test("a missing NATS server and a wrong address give clear errors without the password", async () => {
  const server = await startNatsServer();
  const url = server.url.replace("://", "://alice:secret@");
  await server.stop();
  const outcome = await connectNats({ url, log: () => {} });
  expect(outcome).toMatchObject({ ok: false });
  expect(outcome.ok || outcome.refusal).toMatch(/^the bus nats:\/\/127.0.0.1:\d+ does not answer/);
  expect(await connectNats({ url: "nowhere", log: () => {} })).toEqual({
    ok: false,
    refusal: "--bus is no address: nowhere",
  });
});

test("a lost bus ends all exchanges, and after reconnecting all naras can be reached again", async () => {
  const first = await startNatsServer();
  onTestFinished(first.stop);
  const port = Number(first.url.split(":").at(-1));
  const back: Promise<void>[] = [];
  const join = async (): Promise<Bus> => {
    let onBack: () => void = () => {};
    back.push(
      new Promise((resolve) => {
        onBack = resolve;
      }),
    );
    const broker = await connectNats({
      url: first.url,
      log: ({ text }) => text.endsWith("is back") && onBack(),
    });
    if (!broker.ok) throw new Error(broker.refusal);
    return over(broker.value);
  };
  const [here, there] = [await join(), await join()];
  let answered = false;
  let onServed: () => void = () => {};
  const served = new Promise<void>((resolve) => {
    onServed = resolve;
  });
  await there.register("bob", (_, exchange) => {
    onServed();
    return serveWholeRequest(exchange, 1_000, () =>
      answered
        ? Promise.resolve({ head: { status: 200, fields: [] }, body: new Uint8Array() })
        : new Promise(() => {}),
    );
  }).ready;
  await there.claim("bob", "his key", () => {});
  const cut = ask(here, "bob");
  await served;
  await first.stop();
  expect(await cut).toEqual({ ok: false, refusal: "gone" });
  expect(await ask(here, "bob")).toEqual({ ok: false, refusal: "unreachable" });
  expect(await here.isRegistered("bob")).toBe(false);
  expect(await here.claim("carol", "her key", () => {})).toEqual({ ok: false, refusal: "unasked" });
  expect((await there.claim("bob", "his key", () => {})).ok).toBe(true);
  answered = true;
  const second = await startNatsServer(port);
  onTestFinished(second.stop);
  await Promise.all(back);
  // NATS handles messages of a connection in order, so after this bob's subscription is active again.
  await there.register("carol", () => {
    throw new Error("nobody asks");
  }).ready;
  expect((await ask(here, "bob")).ok).toBe(true);
  expect(await here.claim("bob", "another", () => {})).toEqual({ ok: false, refusal: "taken" });
  expect(here.count() + there.count()).toBe(0);
  await here.stop();
  await there.stop();
});
