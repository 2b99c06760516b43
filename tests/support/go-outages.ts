/**
 * Failure scenarios from which a network of our naras and Go naras (the reference implementation)
 * must recover. Each scenario ends with its own assertions.
 */
import { type BrokerKind, type MixedNetwork, startMixedNetwork } from "./mixed-network.ts";

type Scenario = (network: MixedNetwork) => Promise<void>;

const recover = async (network: MixedNetwork): Promise<void> => {
  await network.clock.pass({ minutes: 7 });
  await network.expectRecovery();
};

const serverOutage =
  (seconds: number, end: "crash" | "stop"): Scenario =>
  async (network) => {
    await (end === "crash" ? network.crashServer() : network.server.stop());
    await network.clock.pass({ seconds });
    await network.startServer();
    await recover(network);
    network.expectFullUptime("gus");
  };

const brokerOutage =
  (seconds: number): Scenario =>
  async (network) => {
    network.server.broker.down();
    await network.clock.pass({ seconds });
    network.server.broker.up();
    await recover(network);
    network.expectFullUptime("gus");
  };

const goRestart =
  (seconds: number, end: "killGo" | "stopGo"): Scenario =>
  async (network) => {
    await network[end]("gus");
    await network.clock.pass({ seconds });
    network.startGo("gus");
    // A crash is undetectable if the nara returns before its last liveness evidence times out.
    if (end === "killGo" && seconds < 300) network.restarts.set("gus", 0);
    await recover(network);
  };

const scenarios = {
  "a server crash of 20 s": serverOutage(20, "crash"),
  "a server crash of 7 minutes": serverOutage(420, "crash"),
  "a server shutdown of 20 s": serverOutage(20, "stop"),
  "a server shutdown of 6 minutes": serverOutage(345, "stop"),
  "a server shutdown of 7 minutes": serverOutage(420, "stop"),
  "a broker outage of 20 s": brokerOutage(20),
  "a broker outage of 7 minutes": brokerOutage(420),
  "a graceful Go restart": goRestart(90, "stopGo"),
  "a Go crash of 20 s": goRestart(20, "killGo"),
  "a Go crash of 10 minutes": goRestart(600, "killGo"),
  async "a killed Go nara"(network) {
    network.killGo("gus");
    await network.clock.pass({ minutes: 3 });
    await recover(network);
  },
  async "a page that was closed before a server restart"(network) {
    await network.closePage("frank");
    await network.clock.pass({ seconds: 40 });
    await serverOutage(20, "stop")(network);
  },
  async "a Go restart 50 s after a server outage"(network) {
    await network.crashServer();
    await network.clock.pass({ minutes: 2 });
    await network.startServer();
    // Wait until the Go nara has sent its howdys to the residents. A howdy sent after its chau
    // would count as a restart.
    await network.clock.pass({ seconds: 45 });
    await goRestart(0, "stopGo")(network);
  },
  async "a Go restart during a server outage"(network) {
    await network.crashServer();
    await network.clock.pass({ minutes: 1 });
    await network.stopGo("gus");
    await network.clock.pass({ minutes: 6 });
    await network.startServer();
    await network.clock.pass({ seconds: 50 });
    network.startGo("gus");
    await recover(network);
  },
  async "a Go crash during a server outage"(network) {
    await network.crashServer();
    await network.clock.pass({ minutes: 1 });
    network.killGo("gus");
    await network.clock.pass({ minutes: 8 });
    await network.startServer();
    await network.clock.pass({ seconds: 80 });
    network.startGo("gus");
    await recover(network);
  },
} satisfies Record<string, Scenario>;

/**
 * The scenarios in the default test run. The rest run only with the slow tests, because each takes
 * seconds.
 */
const defaultTests: Record<BrokerKind, readonly string[]> = {
  "built-in": ["a server crash of 7 minutes", "a Go crash of 10 minutes"],
  external: [
    "a page that was closed before a server restart",
    "a Go restart 50 s after a server outage",
  ],
} satisfies Record<string, (keyof typeof scenarios)[]>;

/** Every scenario, with the built-in broker and with an external one. */
export const outageCases = (["built-in", "external"] as const).flatMap((brokerKind) =>
  Object.entries<Scenario>(scenarios).map(([failure, scenario]) => ({
    title: `${brokerKind} broker: uptimes, restarts and checkpoints are right after ${failure}`,
    isSlow: !defaultTests[brokerKind].includes(failure),
    run: (seed?: string) => startMixedNetwork(brokerKind, seed).then(scenario),
  })),
);
