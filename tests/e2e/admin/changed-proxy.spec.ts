/** Visitors who have cached the app when its proxy changes (docs/explanation/browser.md). */
import { type Browser, expect, type Page } from "@playwright/test";
import { continueAs, openSetting } from "../support/devices.ts";
import { openView, visit, visitAfterBirth } from "../support/nara-page.ts";
import { appIsCached, test } from "../support/two-builds.ts";

/** Like `default-src https:` on a secure site, it allows everything but the WebSockets. */
const strictPolicy = { "content-security-policy": "default-src http: 'unsafe-inline'" };

/** Returns to the app once its worker has closed, because a running worker keeps its policy. */
async function expectOnlineAtNextVisit(browser: Browser, page: Page, url: string): Promise<void> {
  await page.goto("about:blank");
  const devTools = await browser.newBrowserCDPSession();
  const listTargetTypes = async () =>
    (await devTools.send("Target.getTargets")).targetInfos.map(({ type }) => type);
  await expect.poll(listTargetTypes).not.toContain("shared_worker");
  await visit(page, url);
  await openView(page, "/settings?network");
  await expect(page.locator("[data-plaza=open]")).toBeVisible();
}

test("the cache has the server's headers, and none of a proxy's", async ({
  browser,
  page,
  current,
  gateway,
}) => {
  gateway.setHeaders({ ...strictPolicy, "x-proxy": "1" });
  await visit(page, gateway.url);
  await appIsCached(page);
  const cached = await page.evaluate(async () => {
    const name = (await caches.keys()).find((key) => key.includes("precache"));
    const cache = await caches.open(name ?? "");
    const files = (await cache.keys()).map(async (request) => ({
      path: new URL(request.url).pathname,
      headers: Object.fromEntries((await cache.match(request))?.headers ?? []),
    }));
    return Promise.all(files);
  });
  expect(cached.map(({ path }) => path)).toContain("/nara-worker.js");
  const aboutTransfer =
    /^(cache-control|connection|content-(encoding|length)|date|etag|keep-alive|nara-server|vary)$/;
  for (const { path, headers } of cached) {
    const sent = [...(await fetch(current.url + path, { method: "HEAD" })).headers];
    expect(headers, path).toEqual(
      Object.fromEntries(sent.filter(([name]) => !aboutTransfer.test(name))),
    );
  }

  gateway.setHeaders({});
  await expectOnlineAtNextVisit(browser, page, gateway.url);
});

test("an update drops the headers that an older build has cached", async ({
  browser,
  page,
  gateway,
}) => {
  // Older builds shared one cache, and kept the files that an update had not changed.
  await page.goto(`${gateway.url}/healthz`);
  const script = await (await fetch(`${gateway.url}/service-worker.js`)).text();
  const revision = /"revision":"(\w+)","url":"nara-worker\.js"/.exec(script)?.[1];
  expect(revision).toBeDefined();
  await page.evaluate(
    async ({ key, headers }) => {
      const cache = await caches.open(`workbox-precache-v2-${location.origin}/`);
      await cache.put(key, new Response((await fetch(key)).body, { headers }));
    },
    {
      key: `/nara-worker.js?__WB_REVISION__=${revision}`,
      headers: { ...strictPolicy, "content-type": "text/javascript" },
    },
  );
  await visit(page, gateway.url);
  await appIsCached(page);
  await expectOnlineAtNextVisit(browser, page, gateway.url);
  expect(await page.evaluate(() => caches.keys())).not.toContainEqual(
    expect.stringContaining("precache-v2"),
  );
});

test("after a redirect to a new domain, a backup brings the nara along", async ({
  page,
  current,
  gateway,
}) => {
  const name = await visitAfterBirth(page, gateway.url);
  await appIsCached(page);
  const newUrl = current.url.replace("127.0.0.1", "localhost");
  gateway.injectFault(/./, (response) =>
    response.writeHead(301, { location: newUrl + response.req.url }).end(),
  );
  await page.goto(`${gateway.url}/?utm_source=chat`);
  const notice = page.getByRole("alert").filter({ hasText: "This site has moved, or" });
  const download = page.waitForEvent("download");
  await notice.getByRole("button", { name: "Save a backup" }).click();
  const backup = await download;
  const file = test.info().outputPath(backup.suggestedFilename());
  await backup.saveAs(file);

  await notice.getByRole("button", { name: "Continue" }).click();
  await page.waitForURL(`${newUrl}/`);
  expect(await visitAfterBirth(page, newUrl)).not.toBe(name);
  await openSetting(page, "I already have a nara");
  await page.getByText("Use a backup file").click();
  await page.getByLabel("Backup file").setInputFiles(file);
  await continueAs(page, name);
});
