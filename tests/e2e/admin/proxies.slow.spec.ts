/** The app behind real nginx and Caddy that rewrite files or do not forward WebSockets. */
import { expect, type Page } from "@playwright/test";
import {
  nginxProxyPass,
  nginxUpgrade,
  startCaddy,
  startNginx,
} from "../../support/reverse-proxies.ts";
import { faults } from "../support/gateway.ts";
import { naraNameOn, openView, visit } from "../support/nara-page.ts";
import { appIsCached, test } from "../support/two-builds.ts";

test.use({ viewport: { width: 390, height: 844 } });

/** Like a CDN's analytics, the injected HTML differs in every response. */
const startInjectingProxy = (upstreamUrl: string) =>
  startNginx(`location / {
    ${nginxProxyPass(upstreamUrl)} ${nginxUpgrade}
    proxy_set_header Accept-Encoding "";
    sub_filter </head> '<script id="injected" type="module" src="https://cdn.example/$request_id.js"></script></head>';
  }`);

const resume = (page: Page) =>
  page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

test("with an injected script, the app installs, updates and opens offline", async ({
  page,
  gateway,
  next,
}) => {
  await using proxy = await startInjectingProxy(gateway.url);
  const name = await visit(page, proxy.url);
  await expect(page.locator("#injected")).toBeAttached();
  await appIsCached(page);

  gateway.forwardTo(next.url);
  await Promise.all([page.waitForEvent("load"), resume(page)]);
  await appIsCached(page);

  await proxy.stop();
  expect(await visit(page, `${proxy.url}/?from=launcher`)).toBe(name);
  await expect(page.locator("#injected")).toHaveCount(0);
  await expect(page.locator("script[src$='next.js']")).toBeAttached();
});

test("an injected script does not prevent the recovery from a failed download", async ({
  page,
  gateway,
}) => {
  await using proxy = await startInjectingProxy(gateway.url);
  gateway.injectFault(/assets\/index-.*js/, faults["a lost connection"], 1);
  await visit(page, proxy.url);
  expect(gateway.faultCount()).toBe(1);
});

for (const [description, path] of [
  ["the previous build's page", /index\.html/],
  ["a wrong service worker", /service-worker/],
] as const) {
  test(`an update that keeps receiving ${description} is reported until it succeeds`, async ({
    page,
    gateway,
    current,
    next,
  }, testInfo) => {
    await using proxy = await startCaddy(`reverse_proxy ${gateway.url}`);
    const name = await visit(page, proxy.url);
    await appIsCached(page);
    const stalePage = await (await fetch(`${current.url}/index.html`)).text();
    gateway.injectFault(path, (response) =>
      response.writeHead(200, { "content-type": "text/html" }).end(stalePage),
    );
    gateway.forwardTo(next.url);
    await resume(page);
    const notice = page.getByText("Couldn't update the app.");
    await expect(notice).toBeVisible({ timeout: 90_000 });
    await page.screenshot({ path: testInfo.outputPath("update.png") });

    gateway.clearFault();
    await Promise.all([page.waitForEvent("load"), resume(page)]);
    expect(await naraNameOn(page)).toBe(name);
    await expect(notice).toHaveCount(0);
  });
}

const cause = "forward the Upgrade and Connection headers";

test("without the upgrade headers, the response, the log and the page name the cause", async ({
  page,
  current,
}, testInfo) => {
  await using proxy = await startNginx(`location / { ${nginxProxyPass(current.url)} }`);
  expect(await (await fetch(`${proxy.url}/mqtt`)).text()).toContain(cause);
  await visit(page, proxy.url);
  await page.getByRole("link", { name: "Connection details" }).click();
  await expect(page.getByText(cause)).toBeVisible();
  await page.screenshot({ path: testInfo.outputPath("details.png") });
  expect(current.output()).toContain(cause);
});

test("the page also names the cause if only the tunnel is blocked", { tag: "@waiting" }, async ({
  page,
  current,
}) => {
  await using proxy = await startCaddy(`respond /tunnel 400
    reverse_proxy ${current.url}`);
  await visit(page, proxy.url);
  await openView(page, "/settings?network");
  await expect(page.getByText(cause)).toBeVisible({ timeout: 90_000 });
});
