/**
 * Measures the page's performance as users perceive it: the first visit, Lighthouse scores, idle
 * CPU usage, and the Network page under load.
 */
import { startBuiltServer } from "./built-server.ts";
import type { BenchOptions } from "./options.ts";
import { reportFirstVisit } from "./page-first-visit.ts";
import { reportIdle } from "./page-idle.ts";
import { reportLighthouse } from "./page-lighthouse.ts";
import { reportNetwork } from "./page-network.ts";

const parts = new Map<string, (isSmall: boolean) => Promise<void>>([
  ["visit", reportVisit],
  // After a minute of warm-up, the naras have greeted each other and the JIT compiler has settled.
  ["idle", (isSmall) => reportIdle(isSmall ? 2_000 : 60_000)],
  ["network", reportNetwork],
]);

export async function run({ isSmall, part }: BenchOptions): Promise<void> {
  if (part !== undefined && !parts.has(part))
    throw new Error(`There is no part "${part}". Parts: ${[...parts.keys()].join(", ")}.`);
  for (const [name, report] of parts) if ((part ?? name) === name) await report(isSmall);
}

async function reportVisit(isSmall: boolean): Promise<void> {
  const server = await startBuiltServer();
  try {
    await reportFirstVisit(server, isSmall ? 1 : 5);
    if (isSmall)
      console.log("  The small size skips Lighthouse, which npx would have to download.");
    else reportLighthouse(server.url);
  } finally {
    await server.stop();
  }
}
