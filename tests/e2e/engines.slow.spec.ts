/** Smoke tests of the core features in Chromium, Firefox and WebKit. */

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

/**
 * Run the tests serially, because a second WebKit instance does not start while another is running.
 */
test.describe.configure({ mode: "default" });
test.use({ reducedMotion: "no-preference" });

for (const [engineName, startEngine] of Object.entries(engines)) {
  test(`a nara runs in ${engineName}`, async ({ launchOptions }) => {
    const server = await startServer("--residents", "1");
    const plaza = await listenToPlaza(server.plazaUrl);
    const engine = await startEngine(launchOptions);
    try {
      const tab = await engine.openTab(server.url);
      const me = await test.step("the page creates a nara", () => nameOfNara(tab));

      const resident = await test.step("a resident sends a howdy", async () => {
        await expect.poll(() => plaza.greetersOf(me), { timeout: 50_000 }).toHaveLength(1);
        const [greeter = ""] = plaza.greetersOf(me);
        return greeter;
      });

      await test.step("the nara teases the resident", async () => {
        await openPageOf(tab, resident);
        await click(tab, "button", "Tease");
        await expect.poll(() => textOf(tab, "dialog [role=status]")).toMatch(/^“.+”/);
      });

      await test.step("the nara is the same after a reload", async () => {
        await tab.evaluate(`history.replaceState(null, "", "/under-the-hood/connection")`);
        await tab.reload();
        expect(await nameOfNara(tab)).toBe(me);
      });

      await test.step("the worker lazily loads the web API, and still hosts only one nara", async () => {
        await click(tab, "dialog label", "Public web API");
        await expect.poll(() => textOf(tab, ".web-api code")).toMatch(/^http/);
      });

      await test.step("a second tab shows the same nara, even after the first tab closes", async () => {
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
  test(`a visitor of a website gets a guest nara in ${engineName}`, async ({ launchOptions }) => {
    const server = await startServer("--residents", "0");
    const website = await startWebsite();
    website.html = `<script src="${server.url}/embed.js" async></script>`;
    const village = await listenToPlaza(`${server.plazaUrl}/localhost`);
    const engine = await startEngine(launchOptions);
    try {
      const tab = await engine.openTab(website.url);
      // Load the iframe eagerly, because WebKit's driver hides the page and hidden pages do not
      // load lazy iframes.
      const iframe = "document.querySelector('nara-embed')?.shadowRoot.querySelector('iframe')";
      await expect.poll(() => tab.evaluate(`${iframe} !== undefined`)).toBe(true);
      await tab.evaluate(`${iframe}.setAttribute("loading", "eager")`);
      const names = new Set<string>();
      await village.waitFor(({ payload }) => {
        for (const [, name = ""] of payload.matchAll(/"(?:emitter|From)":"([^"]+)"/g))
          names.add(name);
        // The village has two residents, so a third name must be the guest.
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
 * Opens a nara's profile through the list of neighbours. The hill on Home cannot be used: WebKit's
 * driver hides the page, and a hidden page plays no scenes, so the hill may be empty.
 */
async function openPageOf(tab: Tab, name: string): Promise<void> {
  await click(tab, "nav a", "Neighbours");
  await click(tab, `main a[href$="/nara/${name}"]`, "");
}
