import { type BenchOptions, runParts } from "../support/options.ts";
import { reportEmbeds } from "./embeds.ts";
import { reportVisits } from "./first-visit.ts";
import { reportIdle } from "./idle.ts";
import { reportLighthouse } from "./lighthouse.ts";
import { reportReturns } from "./return.ts";
import { reportTraffic } from "./traffic.ts";

export const run = (options: BenchOptions): Promise<void> =>
  runParts(options, {
    visit: (isSmall) => reportVisits(isSmall ? 1 : 5, options.baseline),
    return: (isSmall) => reportReturns(isSmall, options.baseline),
    embeds: () => reportEmbeds(options.baseline),
    traffic: (isSmall) => reportTraffic(isSmall ? 2_000 : 180_000, options),
    lighthouse: (isSmall) => reportLighthouse(isSmall, options.baseline),
    // After a minute of warm-up, the naras have greeted each other and the JIT compiler has settled.
    idle: (isSmall) => reportIdle(isSmall ? 2_000 : 60_000, options.baseline),
  });
