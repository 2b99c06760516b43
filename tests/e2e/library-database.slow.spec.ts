/** Tests the option `database` in a page that loads the packed library without a bundler. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, type Page, test } from "@playwright/test";
import { startTestBroker, type TestBroker } from "../../src/adapters/plaza/testing/test-broker.ts";
import type * as library from "../../src/library/index.ts";
import { installPackage } from "./support/installed-package.ts";
import { startWebsite, type Website } from "./support/website.ts";

let folder: string;
let broker: TestBroker;
let website: Website;

test.beforeAll(async () => {
  folder = installPackage();
  [broker, website] = await Promise.all([startTestBroker(), startWebsite()]);
});

test.afterAll(async () => {
  website.stop();
  await broker.stop();
  rmSync(folder, { recursive: true });
});

/** Starts the stored nara. An error's code becomes part of its message, which Playwright passes on. */
const startIn = (page: Page) =>
  page.evaluateHandle(async (plaza) => {
    const { createNara }: typeof library = await import(`${location.origin}/nara.js`);
    const nara = await createNara({ plaza, database: "mine" }).catch(({ code, message }) => {
      throw new Error(`${code}: ${message}`);
    });
    await nara.start();
    return nara;
  }, broker.webSocketUrl);

test("a database keeps its nara, and serves one tab at a time", async ({ context, page }) => {
  const path = join(folder, "node_modules/nara-tab/dist/library/browser.js");
  await context.route("**/nara.js", (route) => route.fulfill({ path }));
  const otherPage = await context.newPage();
  await Promise.all([page.goto(website.url), otherPage.goto(website.url)]);

  const first = await startIn(page);
  const soul = await first.evaluate((nara) => nara.soul);
  await expect(startIn(otherPage)).rejects.toThrow(/storage-in-use: .*another tab/);
  expect(await first.evaluate((nara) => nara.writeNote("Hello"))).toMatchObject({ ok: true });

  const expectRestoredIn = async (tab: Page) => {
    const restored = await startIn(tab);
    expect(await restored.evaluate((nara) => nara.soul)).toBe(soul);
    expect(await restored.evaluate((nara) => nara.readNote())).toMatchObject({
      value: { note: { text: "Hello" } },
    });
  };
  await first.evaluate((nara) => nara.stop());
  await expectRestoredIn(otherPage);
  await otherPage.close();
  await expectRestoredIn(page);
  await page.reload();
  await expectRestoredIn(page);
});
