import { expect, test } from "vitest";
import { errorText } from "../nara/base/failure.ts";
import { createListeners } from "../nara/base/listeners.ts";
import { utf8 } from "../nara/codec/utf8.ts";
import { connectionErrors } from "../shared/connection-errors.ts";
import { createMachine } from "./machine.ts";
import { createSimulatedCrypto } from "./simulated-crypto.ts";
import { createSimulation } from "./simulation.ts";

async function aliceOnThePlaza() {
  const { clock, plaza, createPorts } = createSimulation({ crypto: createSimulatedCrypto() });
  const machine = createMachine({ clock, cutFromPlaza: () => plaza.cut("alice") });
  const heard: string[] = [];
  const ports = machine.attach(createPorts("alice"));
  const link = ports.plaza.connect({
    clientId: "alice",
    onOpen: () => void heard.push("open"),
    onFrame: ({ topic }) => void heard.push(topic),
    onClosed: ({ error }) => void heard.push(errorText(connectionErrors, error)),
  });
  await clock.settle();
  await clock.advance(1);
  await link.subscribe("#");
  return { clock, plaza, machine, ports, heard };
}

test("a frozen machine does nothing, and when it thaws, everything runs in order", async () => {
  const { clock, plaza, machine, ports, heard } = await aliceOnThePlaza();
  machine.freeze();
  ports.clock.after(500, () => void heard.push("timer"));
  plaza.inject("a", utf8("{}"));
  await clock.pass({ seconds: 1 });
  plaza.inject("b", utf8("{}"));
  await clock.pass({ seconds: 1 });
  expect(heard).toEqual(["open"]);
  machine.thaw();
  await clock.pass({ ms: 1 });
  expect(heard).toEqual(["open", "a", "timer", "b"]);
});

test("the plaza closes the connection of a frozen machine, which notices it when it thaws", async () => {
  const { clock, plaza, machine, heard } = await aliceOnThePlaza();
  machine.freeze();
  await clock.pass({ hours: 8 });
  expect(plaza.clients()).toEqual([]);
  expect(heard).toEqual(["open"]);
  machine.thaw();
  await clock.pass({ ms: 1 });
  expect(heard).toEqual(["open", "the connection to the plaza was lost"]);
});

test("a dead machine runs no timers and receives no messages", async () => {
  const { clock, plaza, machine, ports, heard } = await aliceOnThePlaza();
  ports.clock.after(500, () => void heard.push("timer"));
  machine.die();
  ports.clock.after(500, () => void heard.push("late timer"));
  machine.thaw();
  plaza.inject("a", utf8("{}"));
  await clock.pass({ hours: 1 });
  expect([heard, plaza.clients()]).toEqual([["open"], []]);
});

test("a skewed clock shows a wrong time, but correct durations", async () => {
  const { clock, machine, ports } = await aliceOnThePlaza();
  machine.skew(-2500);
  expect(ports.clock.nowNs()).toBe(clock.nowNs() - 2_500_000_000n);
  expect(ports.clock.monotonicMs()).toBe(clock.monotonicMs());
});

test("a machine that dies unsubscribes from the mesh, so that its nara can be collected", () => {
  const ports = createSimulation({ seed: 1, crypto: createSimulatedCrypto() }).createPorts("alice");
  const changes = createListeners<void>();
  const machine = createMachine({ clock: ports.clock, cutFromPlaza() {} });
  machine
    .attach({ ...ports, mesh: { ...ports.mesh, onChange: changes.add } })
    .mesh.onChange(() => {});
  machine.die();
  expect(changes.size).toBe(0);
});
