/** A server is upgraded while browsers have a legacy build in their caches (docs/explanation/updates.md). */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import { startChromium } from "./engines/chromium.ts";
import type { Engine, Tab } from "./engines/engine.ts";
import { startFirefox } from "./engines/firefox.ts";
import {
  click,
  expectInDialog,
  invitationIn,
  nameOfNara,
  read,
  sendLetter,
  textOf,
} from "./engines/tab-actions.ts";
import { buildCommit } from "./support/earlier-build.ts";
import { firstOfFreePorts } from "./support/free-port.ts";
import { shortName } from "./support/nara-page.ts";
import { buildFolder, startServerOf, type TestServer } from "./support/server.ts";

const legacyCommit = "77891676";

// Run the tests serially, because they share the cached legacy build.
test.describe.configure({ mode: "default", timeout: 300_000 });
test.use({ serviceWorkers: "allow" });

let dataDir: string;
let port: number;
let server: TestServer | undefined;
const browsers: Engine[] = [];

test.beforeEach(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "nara-upgrade-"));
  port = await firstOfFreePorts(1);
});
test.afterEach(async () => {
  await Promise.all(browsers.splice(0).map((browser) => browser.close()));
  await server?.stop();
  rmSync(dataDir, { recursive: true });
});

for (const [engineName, startEngine] of Object.entries({
  Chromium: startChromium,
  Firefox: startFirefox,
})) {
  test(`friends and letters survive an upgrade in ${engineName}, and a new kind of link opens`, async ({
    launchOptions,
  }) => {
    const url = await deploy(buildCommit(legacyCommit));
    const ana = await track(startEngine(launchOptions));
    const openTab = await ana.openTab(url);
    const anaName = await nameOfNara(openTab);

    const benName =
      await test.step("ana and ben become friends, and exchange letters", async () => {
        const ben = await track(startChromium(launchOptions));
        const bensTab = await ben.openTab(`${url}/invite`);
        const name = await nameOfNara(bensTab);
        const conversation = await ana.openTab(await invitationIn(bensTab));
        await click(conversation, "dialog button", "Accept");
        await sendLetter(conversation, "Dear Ben");
        const reply = await ben.openTab(`${url}/letters/${anaName}`);
        await expectInDialog(reply, "Dear Ben");
        await sendLetter(reply, "Dear Ana");
        await expectInDialog(conversation, "Dear Ana");
        await conversation.close();
        await ben.close();
        return name;
      });

    await click(openTab, "nav a", "Post");
    await appIsCached(openTab);
    await deploy(buildFolder);
    const cleosTab = await (await track(startChromium(launchOptions))).openTab(`${url}/invite`);
    const cleoName = await nameOfNara(cleosTab);

    await test.step("ana accepts a short invitation, which the legacy page rejects as incomplete", async () => {
      const invitation = await ana.openTab(await invitationIn(cleosTab));
      await expectInDialog(invitation, `${cleoName} wants to be your friend`);
      await click(invitation, "dialog button", "Accept");
      await sendLetter(invitation, "Dear Cleo");
      expect(await nameOfNara(invitation)).toBe(anaName);
    });

    await test.step("the tab that was left open has the new build, at the same URL", async () => {
      await expect.poll(() => textOf(openTab, "main")).toContain(shortName(cleoName));
      expect(await read(openTab, "location.href")).toBe(`${url}/post`);
      const conversation = await ana.openTab(`${url}/letters/${benName}`);
      await expectInDialog(conversation, "Dear Ben");
      await expectInDialog(conversation, "Dear Ana");
    });
  });

  test(`a URL that the legacy build does not know leaves no tab on the old build in ${engineName}`, async ({
    launchOptions,
  }) => {
    const url = await deploy(buildCommit(legacyCommit));
    const browser = await track(startEngine(launchOptions));
    const openTab = await browser.openTab(`${url}/about#fragment`);
    const name = await nameOfNara(openTab);
    await appIsCached(openTab);

    await deploy(buildFolder);
    // The legacy service worker does not know this path, so the page comes from the server. That
    // makes the open tab reload too early, after which the legacy build stops trying.
    const newTab = await browser.openTab(`${url}/recovery-options`);
    expect(await nameOfNara(newTab)).toBe(name);
    // Only the new build has the name in this attribute.
    await expect
      .poll(() => textOf(openTab, `[data-me="${name}"]`), { timeout: 60_000 })
      .not.toBe("");
    expect(await read(openTab, "location.href")).toBe(`${url}/about#fragment`);
  });

  test(`a fragment that the legacy page has removed is restored in ${engineName}`, async ({
    launchOptions,
  }) => {
    const url = await deploy(buildCommit(legacyCommit));
    const browser = await track(startEngine(launchOptions));
    await appIsCached(await browser.openTab(url));

    await deploy(buildFolder);
    const tab = await browser.openTab(`${url}/keep#not-a-code`);
    // Without the fragment, the page would say that no nara has arrived.
    await expectInDialog(tab, "This link is incomplete. Make sure you copied all of it.");
  });
}

/** Replaces the server with another build, on the same port and data folder. Returns its URL. */
async function deploy(build: string): Promise<string> {
  await server?.stop();
  const options = ["--port", String(port), "--data-dir", dataDir, "--residents", "1"];
  server = await startServerOf(build, ...options);
  return server.url;
}

async function track(starting: Promise<Engine>): Promise<Engine> {
  const browser = await starting;
  browsers.push(browser);
  return browser;
}

const appIsCached = (tab: Tab): Promise<void> =>
  expect.poll(() => read(tab, "navigator.serviceWorker.controller?.state")).toBe("activated");
