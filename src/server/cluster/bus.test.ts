import { expect, test } from "vitest";
import { err } from "../../nara/base/result.ts";
import { createMemoryBus } from "./bus.ts";
import { busAcceptance, neverMs } from "./bus-acceptance.ts";

busAcceptance("memory", async () => {
  const bus = createMemoryBus();
  return [bus, bus];
});

test("a request that all handlers decline fails immediately", async () => {
  const bus = createMemoryBus();
  bus.subscribe("bob", () => undefined);
  bus.subscribe("bob", async () => undefined);
  expect(await bus.request("bob", new Uint8Array(), neverMs)).toEqual(err("timeout"));
});
