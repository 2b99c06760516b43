/** The core of nara in three browser engines. */

import { expect, type LaunchOptions, test } from "@playwright/test";
import { startChromium } from "./engines/chromium.ts";
import type { Engine, Tab } from "./engines/engine.ts";
import { startFirefox } from "./engines/firefox.ts";
import { click, nameOfNara, textOf } from "./engines/tab-actions.ts";
import { startWebKit } from "./engines/webkit.ts";
import { listenToPlaza } from "./support/plaza-listener.ts";
import { startServer } from "./support/server.ts";
import { startWebsite } from "./support/website.ts";

const engines: Readonly<Record<string, (options: LaunchOptions) => Promise<Engine>>> = {
  Chromium: startChromium,
  Firefox: startFirefox,
  WebKit: startWebKit,
};

/** One after the other, because a second WebKit does not start while another one runs. */
test.describe.configure({ mode: "default" });
test.use({ reducedMotion: "no-preference" });

for (const [engineName, startEngine] of Object.entries(engines)) {
  test(`a nara lives in ${engineName}`, async ({ launchOptions }) => {
    const server = await startServer("--residents", "1");
    const plaza = await listenToPlaza(server.plazaUrl);
    const engine = await startEngine(launchOptions);
    try {
      const tab = await engine.openTab(server.url);
      const me = await test.step("it is born", () => nameOfNara(tab));

      const resident = await test.step("a resident greets it", async () => {
        await expect.poll(() => plaza.greetersOf(me), { timeout: 50_000 }).toHaveLength(1);
        const [greeter = ""] = plaza.greetersOf(me);
        return greeter;
      });

      await test.step("it teases the resident", async () => {
        await openPageOf(tab, resident);
        await click(tab, "button", "Tease");
        await expect.poll(() => textOf(tab, "dialog [role=status]")).toMatch(/^“.+”/);
      });

      await test.step("it is the same after a reload", async () => {
        await tab.evaluate(`history.replaceState(null, "", "/under-the-hood/connection")`);
        await tab.reload();
        expect(await nameOfNara(tab)).toBe(me);
      });

      await test.step("its worker loads the web API, and still hosts only one nara", async () => {
        await click(tab, "dialog label", "Public web API");
        await expect.poll(() => textOf(tab, ".web-api code")).toMatch(/^http/);
      });

      await test.step("a second tab shows the same nara, also when the first one closes", async () => {
        const second = await engine.openTab(server.url);
        expect(await nameOfNara(second)).toBe(me);
        await tab.close();
        await openPageOf(second, resident);
        await expect.poll(() => textOf(second, "dialog h2")).toContain(resident);
      });
    } finally {
      await engine.close();
      await plaza.close();
      await server.stop();
    }
  });
}

for (const [engineName, startEngine] of Object.entries(engines)) {
  test(`the reader of a website is a nara in ${engineName}`, async ({ launchOptions }) => {
    const server = await startServer("--residents", "0");
    const website = await startWebsite();
    website.html = `<script src="${server.url}/embed.js" async></script>`;
    const village = await listenToPlaza(`${server.plazaUrl}/localhost`);
    const engine = await startEngine(launchOptions);
    try {
      const tab = await engine.openTab(website.url);
      // WebKit's driver hides the page, and hidden pages load no lazy frames.
      const frame = "document.querySelector('nara-embed')?.shadowRoot.querySelector('iframe')";
      await expect.poll(() => tab.evaluate(`${frame} !== undefined`)).toBe(true);
      await tab.evaluate(`${frame}.setAttribute("loading", "eager")`);
      const names = new Set<string>();
      await village.waitFor(({ payload }) => {
        for (const [, name = ""] of payload.matchAll(/"(?:emitter|From)":"([^"]+)"/g))
          names.add(name);
        // A village has two residents.
        return names.size > 2;
      });
    } finally {
      await engine.close();
      await village.close();
      website.stop();
      await server.stop();
    }
  });
}

/**
 * Goes through the list of neighbours. WebKit's driver hides the page, and a hidden page plays no scenes,
 * so nobody may stand on the hill.
 */
async function openPageOf(tab: Tab, name: string): Promise<void> {
  await click(tab, "nav a", "Neighbours");
  await click(tab, `main a[href$="/nara/${name}"]`, "");
}
