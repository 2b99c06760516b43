/**
 * Measures the page's performance as users perceive it: the first visit, idle CPU usage, and
 * Lighthouse scores.
 */
import { startBuiltServer } from "./built-server.ts";
import type { BenchOptions } from "./options.ts";
import { reportFirstVisit } from "./page-first-visit.ts";
import { reportIdle } from "./page-idle.ts";
import { reportLighthouse } from "./page-lighthouse.ts";

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const server = await startBuiltServer();
  try {
    await reportFirstVisit(server, isSmall ? 1 : 5);
    if (isSmall)
      console.log("  The small size skips Lighthouse, which npx would have to download.");
    else reportLighthouse(server.url);
  } finally {
    await server.stop();
  }
  // After a minute of warm-up, the naras have greeted each other and the JIT compiler has settled.
  await reportIdle(isSmall ? 2_000 : 60_000);
}
