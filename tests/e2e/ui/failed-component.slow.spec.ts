/**
 * Fault isolation in the page: a chunk that fails to load or a component that throws shows an error
 * and recovers, while the rest keeps working (docs/explanation/browser.md).
 */
import { expect, type Page } from "@playwright/test";
import { faults, type Gateway, startGateway } from "../support/gateway.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { naraNameOn, navigateTo, neighbours, openView, visit } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { startWebsite } from "../support/website.ts";

const server = serverForEachTest({ residents: 1 });
let gateway: Gateway;
test.beforeEach(async () => {
  gateway = await startGateway(server.url);
});
test.afterEach(() => gateway.stop());

const notice = (page: Page) => page.getByRole("alert").filter({ hasText: /Couldn't (load|show)/ });

for (const fault of ["a lost connection", "a truncated script"] as const) {
  test(`lazy views recover after ${fault}`, async ({ page }, info) => {
    await page.setViewportSize({ width: 390, height: 700 });
    gateway.injectFault(/lazy-views.*js/, faults[fault]);
    const name = await visit(page, gateway.url);
    await expect.poll(gateway.faultCount).toBeGreaterThan(0);
    gateway.injectFault(/assets/, faults["a lost connection"]);
    await openView(page, "/about");
    await expect(page.getByRole("dialog").getByRole("alert")).toBeVisible();
    await page.screenshot({ path: info.outputPath("sheet.png") });
    await page.keyboard.press("Escape");
    expect(await naraNameOn(page)).toBe(name);
    await page.getByRole("link", { name: "Post", exact: true }).click();
    await expect(notice(page)).toBeVisible();
    await page.screenshot({ path: info.outputPath("page.png") });
    gateway.clearFault();
    await expect(page.getByLabel("Message")).toBeVisible();
  });

  test(`the page starts after ${fault} for its entry script`, async ({ page }, info) => {
    gateway.injectFault(/assets\/index.*js/, faults[fault]);
    await page.goto(gateway.url);
    await expect(notice(page)).toBeVisible();
    await page.screenshot({ path: info.outputPath("start.png") });
    gateway.clearFault();
    await naraNameOn(page);
  });
}

test("a view that fails while offline reloads the page later, and drafts survive", async ({
  page,
}) => {
  await visit(page, gateway.url);
  await navigateTo(page, "Post");
  await page.getByLabel("Message").fill("Wish you were here");
  // The page would not reload while the user is typing.
  await page.getByLabel("Message").blur();
  gateway.injectFault(/./, faults["a lost connection"]);
  const repairFailed = page.waitForEvent("requestfailed", (request) =>
    /assets\/index/.test(request.url()),
  );
  // The views are preloaded, but the album's pictures are not.
  await openView(page, "/album");
  await repairFailed;
  await expect(notice(page).first()).toBeVisible();
  await page.keyboard.press("Escape");
  gateway.clearFault();
  await page.waitForEvent("load");
  await navigateTo(page, "Post");
  await expect(page.getByLabel("Message")).toHaveValue("Wish you were here");
});

test("a script that stays corrupt does not reload the page forever", { tag: "@waiting" }, async ({
  page,
}) => {
  gateway.injectFault(/assets\/index.*js/, faults["a truncated script"]);
  let loads = 0;
  page.on("load", () => loads++);
  await page.goto(gateway.url);
  await page.waitForFunction(() => sessionStorage.getItem("nara-reloads") === "0");
  await expect(notice(page)).toBeVisible();
  expect(loads).toBe(5);
  gateway.clearFault();
  await page.getByRole("button", { name: "Reload" }).click();
  await naraNameOn(page);
});

test("a cached bad response is repaired for a chunk without dependencies", async ({ page }) => {
  gateway.injectFault(/resident-lines/, faults["a captive portal page"], 1);
  let navigations = 0;
  page.on("request", (request) => {
    if (request.isNavigationRequest()) navigations++;
  });
  const [response] = await Promise.all([
    page.waitForResponse((each) => navigations > 1 && each.url().includes("resident-lines")),
    page.goto(gateway.url),
  ]);
  expect(response.headers()["content-type"]).toContain("javascript");
});

for (const file of [/nara-worker/, /mqtt.*js/, /assets\/es-/, /index.*css/]) {
  test(`the page loads fully after a captive portal page for ${file.source}`, async ({ page }) => {
    await page.addInitScript(() => localStorage.setItem("nara-tab:language", "es"));
    gateway.injectFault(file, faults["a captive portal page"], 2);
    await page.goto(gateway.url);
    await expect(page.locator(".navigation")).toHaveCSS("display", "flex");
    await navigateTo(page, "Vecinos");
    await expect(page.locator(".neighbour-cards li").first()).toBeVisible();
    await expect.poll(gateway.hasReachedPlaza).toBe(true);
  });
}

for (const file of [/assets\/index.*js/, /nara-worker/, /mqtt.*js/, /lazy-views.*js/]) {
  test(`the page loads fully after a download of ${file.source} hangs`, {
    tag: "@waiting",
  }, async ({ page }) => {
    test.slow();
    gateway.injectFault(file, faults["no response"], 1);
    await page.goto(`${gateway.url}/neighbours`, { waitUntil: "commit" });
    await expect(page.locator(".neighbour-cards li").first()).toBeVisible({ timeout: 90_000 });
    await expect.poll(gateway.hasReachedPlaza).toBe(true);
  });
}

for (const file of [/^\/village/, /village.*js/, /village-worker/]) {
  test(`an embedded village loads after a captive portal page for ${file.source}`, async ({
    page,
  }) => {
    const website = await startWebsite();
    website.html = `<script src="${gateway.url}/embed.js"></script>`;
    gateway.injectFault(file, faults["a captive portal page"], 1);
    await page.goto(website.url);
    await expect(page.locator("iframe")).toHaveCSS("opacity", "1");
    website.stop();
  });
}

for (const [what, selector] of [
  ["a view", "[aria-labelledby=page-title]"],
  ["a row", "li"],
] as const) {
  test(`${what} that throws shows an error, and can be retried`, async ({ page }) => {
    await visit(page, gateway.url);
    await expect(neighbours(page).first()).toBeVisible();
    await navigateTo(page, "Me");
    // Solid creates all elements by cloning templates, so a throwing `cloneNode` breaks rendering.
    await page.evaluate((broken) => {
      Element.prototype.cloneNode = function (this: Element, deep) {
        if (this.matches(broken) && !this.matches(".broken")) throw new Error("broken");
        return Node.prototype.cloneNode.call(this, deep);
      };
    }, selector);
    await page.getByRole("link", { name: "Neighbours", exact: true }).click();
    await expect(notice(page).first()).toBeVisible();
    await expect(page.locator("#page-title")).toHaveCount(what === "a row" ? 1 : 0);
    await page.evaluate(() => Reflect.deleteProperty(Element.prototype, "cloneNode"));
    await page.getByRole("button", { name: "Try again" }).first().click();
    await expect(page.locator(".neighbour-cards li a").first()).toBeVisible();
  });
}
