/**
 * Fixtures for update tests: two servers with different builds, behind a gateway that initially
 * forwards to the `current` build.
 */
import { rmSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { type Gateway, startGateway } from "./gateway.ts";
import { type InProcessServer, startInProcess } from "./in-process-server.ts";
import { naraNameOn } from "./nara-page.ts";
import { copyAsNextBuild } from "./next-build.ts";
import { startServerOf, type TestServer } from "./server.ts";
import { test as base } from "./test.ts";

export const test = base.extend<{ current: InProcessServer; next: TestServer; gateway: Gateway }>({
  serviceWorkers: "allow",
  async current({ browserName: _ }, use) {
    const server = await startInProcess({ residents: 1 });
    await use(server);
    await server.stop();
  },
  async next({ browserName: _ }, use) {
    const build = copyAsNextBuild();
    const server = await startServerOf(build, "--residents", "0");
    await use(server);
    await server.stop();
    rmSync(build, { recursive: true });
  },
  async gateway({ current }, use) {
    const gateway = await startGateway(current.url);
    await use(gateway);
    await gateway.stop();
  },
});

export const appIsCached = async (page: Page): Promise<void> => {
  await naraNameOn(page);
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state))
    .toBe("activated");
};
