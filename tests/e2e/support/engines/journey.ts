/** The fixtures of a journey: a browser of any engine, a server and a third-party website. */

import { type InProcessServer, startInProcess } from "../in-process-server.ts";
import { seededTest } from "../seeded-test.ts";
import { startWebsite, type Website } from "../website.ts";
import { startChromium } from "./chromium.ts";
import { phone, type Tab } from "./engine.ts";
import { startFirefox } from "./firefox.ts";
import { saveScreenshot } from "./tab-actions.ts";
import { startWebKit } from "./webkit.ts";

export const engineNames = ["Chromium", "Firefox", "WebKit"] as const;

interface JourneyFixtures {
  engineName: (typeof engineNames)[number];
  /** Opens a tab at the size of a phone. The tabs of a test share a new browser profile. */
  open(url: string): Promise<Tab>;
  /** A server with one resident, who is shown as Pim and has the name `resident`. */
  server: InProcessServer & { readonly resident: string };
  website: Website;
}

export const test = seededTest.extend<JourneyFixtures>({
  engineName: ["Chromium", { option: true }],
  open: async ({ engineName, launchOptions, reducedMotion }, use, testInfo) => {
    const motion = reducedMotion ?? "no-preference";
    const engine = await {
      Chromium: () => startChromium(launchOptions, motion),
      Firefox: () => startFirefox(motion),
      WebKit: () => startWebKit(motion),
    }[engineName]();
    const tabs: Tab[] = [];
    await use(async (url) => {
      const tab = await engine.openTab(url, phone);
      tabs.push(tab);
      return tab;
    });
    // A screenshot fails if the test has closed its tab.
    if (testInfo.status !== "passed")
      await Promise.allSettled(tabs.map((tab, index) => saveScreenshot(tab, `failed-${index}`)));
    await engine.close();
  },
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern.
  server: async ({}, use) => {
    await using server = await startInProcess({ residents: 1, passiveResidents: true });
    await use({ ...server, resident: server.residents[0]! });
  },
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern.
  website: async ({}, use) => {
    const website = await startWebsite();
    await use(website);
    website.stop();
  },
});
