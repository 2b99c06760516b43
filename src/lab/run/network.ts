/** The state of the network between the naras, and its past disruptions. */

import type { Simulation } from "../../simulation/simulation.ts";
import { usualLatencyMs } from "../contract/script.ts";
import type { NetworkTruth, RunSnapshot } from "../contract/snapshot.ts";

export interface Network {
  change(change: Partial<NetworkTruth>): void;
  snapshot(): Pick<RunSnapshot, "network" | "disruptions">;
}

export function createNetwork({ clock, conditions, plaza }: Simulation): Network {
  let network: NetworkTruth = {
    isPlazaOn: true,
    lossPercent: 0,
    latencyMs: usualLatencyMs,
    separated: [],
  };
  let disruptions: RunSnapshot["disruptions"] = [];

  const configureLinks = ({ lossPercent, latencyMs, separated }: NetworkTruth): void => {
    conditions.split([separated]);
    conditions.setQuality({
      loss: lossPercent / 100,
      latencyMs: { least: latencyMs * 0.5, most: latencyMs * 1.5 },
    });
  };
  configureLinks(network);

  const track = (type: "partition" | "plazaOff", isActive: boolean): void => {
    const atMs = clock.monotonicMs();
    const open = disruptions.find((other) => other.type === type && other.untilMs === undefined);
    if (isActive && !open) disruptions = [...disruptions, { type, fromMs: atMs }];
    if (open && !isActive)
      disruptions = disruptions.with(disruptions.indexOf(open), { ...open, untilMs: atMs });
  };

  return {
    snapshot: () => ({ network, disruptions }),
    change(change) {
      network = { ...network, ...change };
      configureLinks(network);
      if (change.isPlazaOn === true) plaza.up();
      if (change.isPlazaOn === false) plaza.down();
      track("partition", network.separated.length > 0);
      track("plazaOff", !network.isPlazaOn);
    },
  };
}
