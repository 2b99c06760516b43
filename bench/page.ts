/**
 * Measures the page's performance as users perceive it: the first visit, Lighthouse scores, idle
 * CPU usage, and the Network page under load.
 */
import { startBuiltServer } from "./built-server.ts";
import { type BenchOptions, runParts } from "./options.ts";
import { reportFirstVisit } from "./page-first-visit.ts";
import { reportIdle } from "./page-idle.ts";
import { reportLighthouse } from "./page-lighthouse.ts";
import { reportNetwork } from "./page-network.ts";

export const run = (options: BenchOptions): Promise<void> =>
  runParts(options, {
    visit: reportVisit,
    lighthouse: reportLighthouse,
    // After a minute of warm-up, the naras have greeted each other and the JIT compiler has settled.
    idle: (isSmall) => reportIdle(isSmall ? 2_000 : 60_000),
    network: reportNetwork,
  });

async function reportVisit(isSmall: boolean): Promise<void> {
  const server = await startBuiltServer();
  try {
    await reportFirstVisit(server, isSmall ? 1 : 5);
  } finally {
    await server.stop();
  }
}
