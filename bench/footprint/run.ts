/** Compares the memory and the code of `nara-tab relay` with those of a default server. */
import { setTimeout as sleep } from "node:timers/promises";
import { listenToPlaza } from "../../tests/e2e/support/plaza-listener.ts";
import { startRelayCommand } from "../../tests/e2e/support/server.ts";
import { codeLoadedBy } from "../../tests/support/loaded-code.ts";
import { resourcesOf, startBuiltServer } from "../support/built-server.ts";
import type { BenchOptions } from "../support/options.ts";
import { printMeasurement, type Unit } from "../support/report.ts";

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const server = await startBuiltServer();
  const relay = await startRelayCommand();
  const uplinked = await startRelayCommand("--plaza", server.mqttUrl);
  try {
    for (const { url } of [server, relay, uplinked]) {
      await (await fetch(url)).text();
      await (await listenToPlaza(`${url.replace("http", "ws")}/mqtt`)).close();
    }
    // The residents need time to start, and the garbage of the startup to be collected.
    await sleep(isSmall ? 5000 : 150_000);
    console.log("  Compared with a default server:");
    const baseline = resourcesOf(server);
    for (const [name, program] of Object.entries({ relay, "relay --plaza": uplinked })) {
      const { peakMegabytes, megabytes } = resourcesOf(program);
      printShare(`${name}: peak resident memory`, peakMegabytes, baseline.peakMegabytes, "MB");
      printShare(`${name}: idle resident memory`, megabytes, baseline.megabytes, "MB");
    }
  } finally {
    await Promise.all([relay.stop(), uplinked.stop(), server.stop()]);
  }
  printShare(
    "Source code that the relay loads",
    (await codeLoadedBy("src/relay/run.ts")).lines,
    (await codeLoadedBy("src/server/main.ts")).lines,
    "lines",
  );
}

function printShare(name: string, value: number, baseline: number, unit: Unit): void {
  printMeasurement({ name, value, baseline, unit, budget: { maxRatio: 0.6 } });
}
