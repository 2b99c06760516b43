import { type BenchOptions, runParts } from "./options.ts";
import { reportEmbeds } from "./page-embeds.ts";
import { reportVisits } from "./page-first-visit.ts";
import { reportIdle } from "./page-idle.ts";
import { reportLighthouse } from "./page-lighthouse.ts";
import { reportNetwork } from "./page-network.ts";

export const run = (options: BenchOptions): Promise<void> =>
  runParts(options, {
    visit: (isSmall) => reportVisits(isSmall ? 1 : 5, options.baseline),
    embeds: () => reportEmbeds(options.baseline),
    lighthouse: reportLighthouse,
    // After a minute of warm-up, the naras have greeted each other and the JIT compiler has settled.
    idle: (isSmall) => reportIdle(isSmall ? 2_000 : 60_000),
    network: reportNetwork,
  });
