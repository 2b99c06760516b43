import { expect, test } from "vitest";
import { arrivalService } from "../../../src/app/device/arrival.ts";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import { createNetwork } from "../../support/network.ts";

const names = ["alice", "bob", "carol", "dave", "erin"];

/** Lets five naras arrive together, at a server with a resident or at a bare broker. */
async function arrive(hasResident: boolean) {
  const network = createNetwork();
  const resident = network.join("resident");
  await network.clock.pass({ seconds: 10 });
  const bootstrapPeers = hasResident ? [resident.runtime.me] : [];
  const naras = names.map((name) =>
    network.join(name, { bootstrapPeers, services: [arrivalService] }),
  );
  const greetingsAfter = async (ms: number): Promise<number> => {
    await network.clock.pass({ ms });
    return names.flatMap((name) => network.published(heyThereTopic, name)).length;
  };
  return { network, naras, greetingsAfter };
}

test("on a server with residents, a nara greets as soon as the plaza opens", async () => {
  const { greetingsAfter } = await arrive(true);
  expect(await greetingsAfter(10)).toBe(5);
});

test("on any other broker, the greetings spread over five seconds", async () => {
  const { greetingsAfter } = await arrive(false);
  expect(await greetingsAfter(10)).toBe(0);
  expect(await greetingsAfter(5000)).toBe(5);
});

test("after a lost connection, the greetings spread on a server too", async () => {
  const { network, naras, greetingsAfter } = await arrive(true);
  await greetingsAfter(10_000);
  for (const name of names) network.broker.block(name)();
  await greetingsAfter(10);
  for (const nara of naras) nara.runtime.reconnectPlazaNow();
  expect(await greetingsAfter(10)).toBe(5);
  expect(naras.map(({ runtime }) => runtime.plaza().state)).toEqual(names.map(() => "open"));
  expect(await greetingsAfter(5000)).toBe(10);
});
