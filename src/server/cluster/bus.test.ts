import { expect, test } from "vitest";
import { refuse } from "../../nara/base/outcome.ts";
import { createMemoryBus } from "./bus.ts";
import { busAcceptance, neverMs } from "./bus-acceptance.ts";

busAcceptance("memory", async () => {
  const bus = createMemoryBus();
  return [bus, bus];
});

test("a request that all handlers decline ends at once", async () => {
  const bus = createMemoryBus();
  bus.subscribe("bob", () => undefined);
  bus.subscribe("bob", async () => undefined);
  expect(await bus.request("bob", new Uint8Array(), neverMs)).toEqual(refuse("no answer"));
});
