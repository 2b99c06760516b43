/** The layout on phones, and with large text. */
import { expect, type Locator } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { navigateTo, openView, skipFirstStep, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { doubleTextSize } from "../support/text-size.ts";
import { allOf, boxOf, evaluateAll } from "../support/waiting-reads.ts";

const server = serverForEachTest({ residents: 1 });

test.use({ reducedMotion: "no-preference" });

const overflowPxOf = (box: Locator): Promise<number> =>
  box.evaluate((element) => element.scrollWidth - element.clientWidth);

test("the settings and the Network page fit a narrow phone, even at 200 % text size", async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await doubleTextSize(page);
  await visitAfterBirth(page, server.url);
  await openView(page, "/network");
  for (const name of ["Events", "Opinions", "Map", "Memory"]) {
    await page.getByRole("tab", { name }).click();
    await expect(page.getByRole("tab", { name, selected: true })).toBeVisible();
    expect(await overflowPxOf(page.locator(".dashboard")), name).toBe(0);
  }
  await page.getByRole("tab", { name: "Events" }).click();
  await page.getByRole("slider").press("Home");
  await expect(page.locator(".rewind-caption")).toBeVisible();
  expect(await overflowPxOf(page.locator(".rewind header")), "rewound").toBe(0);
  await openView(page, "/settings?network");
  await expect(page.getByRole("heading", { name: "Event ledger" })).toBeInViewport();
  expect(await overflowPxOf(page.getByRole("dialog"))).toBe(0);
});

test("at 200 % text size, a phone shows the name, the navigation and unbroken titles", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await doubleTextSize(page);
  await visitAfterBirth(page, server.url);
  await expect(page.getByRole("heading", { level: 1 })).toBeInViewport({ ratio: 1 });
  const links = page.getByRole("navigation").getByRole("link");
  await expect(links).toHaveCount(5);
  const edges = await evaluateAll(links, (all) =>
    all.map((link) => link.getBoundingClientRect().y),
  );
  expect(new Set(edges).size).toBe(1);
  for (const link of await allOf(links)) await expect(link).toBeInViewport({ ratio: 1 });

  await openView(page, "/notebook");
  const titleLines = await page.getByRole("heading", { name: "Notebook" }).evaluate((title) => {
    const text = document.createRange();
    text.selectNodeContents(title);
    return text.getClientRects().length;
  });
  expect(titleLines).toBe(1);
});

test("the user's nara can be dragged", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  await expect(page.locator(".pat-feedback")).toBeAttached();
  await page.locator(".pat").hover();
  await page.mouse.down();
  await page.mouse.move(20, 300);
  const carried = page.locator(".pat [style*=translate]");
  await expect(carried.locator(".creature")).toBeVisible();
});

test("the first visit explains what a nara is, and the next visit offers to install the app", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.clock.install();
  await page.addInitScript(() => {
    // Dispatch the event manually, because Chromium does not offer installation in incognito
    // contexts.
    addEventListener("load", () => dispatchEvent(new Event("beforeinstallprompt")));
  });
  await visitAfterBirth(page, server.url);
  const introduction = page.getByText("This is your nara.");
  await expect(introduction).toBeVisible();
  await skipFirstStep(page);
  await page.clock.runFor(10_000);
  await page.reload();
  await expect(page.getByRole("button", { name: "Install" })).toBeVisible();
  await expect(introduction).toHaveCount(0);
  const diary = await boxOf(page.getByRole("region", { name: "Diary" }));
  const offer = await boxOf(page.locator(".install-offer"));
  expect(offer.y + offer.height).toBeLessThanOrEqual(diary.y);
  await navigateTo(page, "Post");
  await expect(page.getByRole("button", { name: "Install" })).toHaveCount(0);
  await page.getByRole("link", { name: "Me", exact: true }).click();
  await expect(page.getByRole("button", { name: "Install" })).toBeVisible();
});
