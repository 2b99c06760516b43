/** The simulated computer of one nara in a test network. It outlives crashes and restarts. */
import type { DeviceStore } from "../app/base/app-ports.ts";
import type { ServerApi } from "../app/base/server-api.ts";
import type { Cancel, Ports } from "../nara/base/ports.ts";
import type { MemoryConnection } from "../server/testing/memory-server.ts";
import { createMachine, type Machine } from "../simulation/machine.ts";
import type { Simulation } from "../simulation/simulation.ts";
import type { LibraryNaraDeps } from "./library-nara.ts";

export interface TestHost {
  /** Identifies the host on the plaza and in the network conditions. */
  readonly node: string;
  /** Crashes the previous run, if any, and returns the ports for a new one. */
  boot(): Pick<LibraryNaraDeps, "ports" | "server" | "device" | "transport">;
  crash(): void;
  /** @throws if the host has crashed or is asleep */
  sleep(): Cancel;
  skew(offsetMs: number): void;
}

interface TestHostDeps {
  readonly node: string;
  readonly device: DeviceStore;
  createPorts(): Ports;
  createConnection(): MemoryConnection;
}

export function createTestHost(
  { clock, plaza }: Simulation,
  { node, device, createPorts, createConnection }: TestHostDeps,
): TestHost {
  let current: { readonly machine: Machine; readonly connection: MemoryConnection } | undefined;
  let skewMs = 0;

  const crash = (): void => {
    current?.machine.die();
    current?.connection.disconnect();
  };

  return {
    node,
    crash,
    boot() {
      crash();
      const machine = createMachine({ clock, cutFromPlaza: () => plaza.cut(node) });
      const connection = createConnection();
      machine.skew(skewMs);
      current = { machine, connection };
      return {
        ports: machine.attach(createPorts()),
        server: attachServer(machine, connection),
        device: attachDevice(machine, device),
        transport: {
          open: () => machine.runWhenAwake(() => void connection.connect()),
          close: async () => connection.disconnect(),
        },
      };
    },
    sleep() {
      let machine = current?.machine;
      if (machine?.state() !== "running")
        throw new Error("The nara cannot sleep, because it has crashed or is already asleep.");
      machine.freeze();
      return () => {
        machine?.thaw();
        machine = undefined;
      };
    },
    skew(offsetMs) {
      skewMs = offsetMs;
      current?.machine.skew(offsetMs);
    },
  };
}

/** Promises outlive a crash, so an operation may begin and end only while its machine runs. */
const whileAwake = <Value>(machine: Machine, operation: () => Promise<Value>): Promise<Value> =>
  new Promise<Value>((resolve) => machine.runWhenAwake(() => resolve(operation()))).finally(
    () => new Promise<void>(machine.runWhenAwake),
  );

const attachDevice = (machine: Machine, device: DeviceStore): DeviceStore => ({
  isVolatile: device.isVolatile ?? false,
  hasUnreadableParts: device.hasUnreadableParts ?? false,
  list: (prefix) => whileAwake(machine, async () => device.list(prefix)),
  write: (entries) => whileAwake(machine, async () => device.write(entries)),
});

const attachServer = (machine: Machine, server: ServerApi): ServerApi => ({
  ...server,
  request: (method, params) => whileAwake(machine, () => server.request(method, params)),
  onMail: (listener) => server.onMail(() => machine.runWhenAwake(listener)),
  onRemovals: (listener) =>
    server.onRemovals((changed) => machine.runWhenAwake(() => listener(changed))),
  onStateChange: (listener) => server.onStateChange(() => machine.runWhenAwake(listener)),
});
