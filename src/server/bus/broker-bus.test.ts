import { expect, test } from "vitest";
import { serveWholeRequest } from "../../tunnel/whole-bodies.ts";
import type { Bus } from "./bus.ts";
import { busAcceptance } from "./bus-acceptance.ts";
import { ask, over } from "./test-buses.ts";
import { createMemoryBroker } from "./test-memory-broker.ts";

busAcceptance("memory", async () => {
  const connect = createMemoryBroker();
  const joined: Bus[] = [];
  return {
    join: async () => {
      const bus = over(connect());
      joined.push(bus);
      return bus;
    },
    stop: async () => {
      for (const bus of joined) await bus.stop();
    },
  };
});

test("a lost message ends its exchange with an error", async () => {
  const connect = createMemoryBroker();
  let published = 0;
  const leaky = connect();
  const there = over({
    ...leaky,
    publish: (subject, bytes, reply) => {
      published += 1;
      if (published !== 3) leaky.publish(subject, bytes, reply);
    },
  });
  const here = over(connect());
  there.register("bob", (_, exchange) =>
    serveWholeRequest(exchange, 1_000, async () => ({
      head: { status: 200, fields: [] },
      body: new Uint8Array(200_000),
    })),
  );
  expect(await ask(here, "bob")).toEqual({ ok: false, refusal: "gone" });
});

test("invalid messages on the subjects of the bus are ignored", async () => {
  const connect = createMemoryBroker();
  const noisy = connect();
  const [here, there] = [over(connect()), over(connect())];
  const seen: string[] = [];
  noisy.subscribe("elsewhere.>", ({ subject }) => seen.push(subject));
  there.register("bob", (_, exchange) =>
    serveWholeRequest(exchange, 1_000, async (body) => ({
      head: { status: 200, fields: [] },
      body,
    })),
  );
  await there.claim("bob", "his key", () => {});
  const bob = Buffer.from("bob").toString("hex");
  const noise = ["", "\0\0\0\0", "\0\0\0\0\x09\0\0\0\0", "\0\0\0\x01abcdefg", "{}", "[", "\xff"];
  for (const text of noise) {
    const bytes = Buffer.from(text, "latin1");
    for (const reply of [undefined, "elsewhere.1", `nara.1.to.${"0".repeat(16)}.1`]) {
      noisy.publish(`nara.1.at.${bob}`, bytes, reply);
      noisy.publish(`nara.1.name.${bob}`, bytes, reply);
    }
  }
  expect((await ask(here, "bob")).ok).toBe(true);
  expect(await here.claim("bob", "another", () => {})).toMatchObject({ ok: false });
  expect(seen).toEqual([]);
  expect(there.count()).toBe(0);
});
