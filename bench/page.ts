/** Measures what a person feels of the page: the first visit, the idle page, and Lighthouse. */
import { startBuiltServer } from "./built-server.ts";
import type { BenchOptions } from "./options.ts";
import { reportFirstVisit } from "./page-first-visit.ts";
import { reportIdle } from "./page-idle.ts";
import { reportLighthouse } from "./page-lighthouse.ts";

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const server = await startBuiltServer();
  try {
    await reportFirstVisit(server, isSmall ? 1 : 5);
    if (isSmall) console.log("  The small size leaves out Lighthouse, which npx has to download.");
    else reportLighthouse(server.url);
  } finally {
    await server.stop();
  }
  // After a minute the naras have greeted each other, and the code is compiled.
  await reportIdle(isSmall ? 2_000 : 60_000);
}
