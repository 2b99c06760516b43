/** The layout of the pages on laptops and phones (docs/explanation/interface.md). */
import { expect, type Locator, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { exposeWorkerPort, newPhone, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import {
  navigateTo,
  neighbours,
  openView,
  timeline,
  visit,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { findSociableSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";
import { allOf, boxOf, evaluateAll } from "../support/waiting-reads.ts";

const server = serverForEachTest({ passiveResidents: true });

const smallLaptop = { width: 1366, height: 650 };
const phone = { width: 390, height: 844 };

const sheet = (page: Page): Locator => page.getByRole("dialog");
const button = (page: Page, name: string | RegExp): Locator => page.getByRole("button", { name });
const link = (page: Page, name: string | RegExp): Locator => page.getByRole("link", { name });
const residentLinks = (page: Page): Locator =>
  page.getByRole("region", { name: "Residents" }).getByRole("link");

/** Expects all of an element on the screen. On a phone, it must also be clear of the navigation. */
async function expectOnScreen(element: Locator): Promise<void> {
  await expect(element).toBeInViewport({ ratio: 0.99 });
  const isUncovered = await element.evaluate((shown) => {
    const { x, width, bottom } = shown.getBoundingClientRect();
    return !document.elementFromPoint(x + width / 2, bottom - 2)?.closest("nav");
  });
  expect(isUncovered).toBe(true);
}

for (const viewport of [smallLaptop, phone]) {
  test(`at ${viewport.width} × ${viewport.height}, each view shows its main action without scrolling`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await exposeWorkerPort(page.context());
    await visit(page, server.url);

    await navigateTo(page, "Neighbours");
    await expect(residentLinks(page)).toHaveCount(7);
    await expectOnScreen(neighbours(page).first());
    await residentLinks(page).first().click();
    await expectOnScreen(button(page, /^Wave/));
    await page.keyboard.press("Escape");

    await navigateTo(page, "Post");
    await expectOnScreen(button(page, "Send"));

    await navigateTo(page, "Me");
    await expectOnScreen(link(page, /^Settings/));
    await link(page, "Embed").click();
    await expectOnScreen(page.getByRole("region", { name: "Preview" }));
    await expectOnScreen(button(page, "Copy"));
    await page.keyboard.press("Escape");

    await navigateTo(page, "Home");
    await sendCommand(page, "takeNap", []);
    await expectOnScreen(button(page, "Wake up"));
    // The caption is random, and the longest ones take three lines.
    await page
      .locator(".dream-caption")
      .evaluate(({ style }) => style.setProperty("height", "3lh"));
    await expectOnScreen(button(page, "Wake up"));
    const brand = await boxOf(page.locator(".brand"));
    for (const plant of await allOf(page.locator(".landscape use")))
      expect((await boxOf(plant)).y).toBeGreaterThan(brand.y + brand.height);
  });
}

test("on a laptop, profiles open beside the list, and share one history entry", async ({
  page,
}) => {
  await page.setViewportSize(smallLaptop);
  await visit(page, server.url);
  await navigateTo(page, "Neighbours");
  await expect(residentLinks(page)).toHaveCount(7);
  const resident = (name: string): Locator => residentLinks(page).filter({ hasText: name });
  for (const name of ["Pim", "Oda", "Zuzu"]) {
    await resident(name).click();
    await expect(sheet(page)).toHaveAccessibleName(new RegExp(`^${name}`));
    await expect(resident(name)).toHaveAttribute("aria-current", "page");
  }
  const list = await boxOf(page.getByRole("region", { name: "Residents" }));
  expect((await boxOf(sheet(page))).x).toBeGreaterThan(list.x + list.width);
  expect(await axeViolationsOf(page)).toEqual([]);

  await test.step("the pane returns with its page, from another page and after a reload", async () => {
    await navigateTo(page, "Me");
    await page.goBack();
    await expect(resident("Zuzu")).toHaveAttribute("aria-current", "page");
    await page.reload();
    await expect(resident("Zuzu")).toHaveAttribute("aria-current", "page");
  });

  await page.setViewportSize(phone);
  await expect(page.locator("dialog[aria-modal=true]")).toHaveAccessibleName(/^Zuzu/);
  await page.goBack();
  await expect(page).toHaveURL(`${server.url}/neighbours`);
  await expect(sheet(page)).toHaveCount(0);
});

test("the cooldown of a tease does not resize the buttons", async ({ page }) => {
  await visit(page, server.url);
  await navigateTo(page, "Neighbours");
  await link(page, "Pim").click();
  const tease = button(page, /^Tease/);
  const { width, height } = await boxOf(tease);
  await tease.click();
  await expect(tease).toHaveAccessibleDescription(/^You can tease again in \d+ min/);
  expect(await boxOf(tease)).toMatchObject({ width, height });
});

test("in landscape, no page or sheet reaches under a phone's camera", async ({ page }) => {
  const [width, insetPx] = [844, 47];
  await page.setViewportSize({ width, height: 390 });
  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setSafeAreaInsetsOverride", {
    insets: { left: insetPx, right: insetPx },
  });
  await visitAfterBirth(page, server.url);
  const listCovered = () =>
    evaluateAll(
      page.locator(
        ":is(h1, h2, p, a, button, input, textarea):not(.hidden, .hidden *, .hill *):visible",
      ),
      (elements, [from, to]) =>
        elements
          .filter((element) => {
            const { left, right } = element.getBoundingClientRect();
            return right > 0 && (left < from || right > to);
          })
          .map(({ textContent }) => textContent),
      [insetPx, width - insetPx] as const,
    );
  for (const name of ["Neighbours", "Post", "Network", "Me", "Home"]) {
    await navigateTo(page, name);
    await expect.poll(listCovered, name).toEqual([]);
  }
  // Scenes move the neighbours in from beyond the edge, so check where the outermost ones stand.
  const clearancesPx = await neighbours(page)
    .first()
    .evaluate((neighbour: HTMLElement) =>
      ["4", "5"].map((slot) => {
        neighbour.dataset.slot = slot;
        const { offsetLeft, offsetWidth, parentElement } = neighbour;
        return Math.min(offsetLeft, parentElement!.offsetWidth - offsetLeft - offsetWidth);
      }),
    );
  expect(Math.min(...clearancesPx)).toBeGreaterThanOrEqual(0);
  await openView(page, "/settings");
  await expect(sheet(page).getByRole("region", { name: "Sync" })).toBeVisible();
  await expect.poll(listCovered).toEqual([]);
});

test("on a small laptop, the grid of opinions and the table of neighbours are whole", async ({
  page,
}) => {
  await page.setViewportSize(smallLaptop);
  await exposeWorkerPort(page.context());
  await storeSoul(page, server.url, findSociableSoul("laptop-1"));
  await visit(page, server.url);
  await sendCommand(page, "queuePostcard", ["Hello"]);
  await navigateTo(page, "Network");
  const rows = page.getByRole("grid").getByRole("row");
  await expect(rows.nth(8)).toBeVisible();
  await expectOnScreen(rows.last());
  await expectOnScreen(button(page, "Send a postcard"));
  await page.getByRole("region", { name: "Map" }).getByRole("button", { name: "Table" }).click();
  const table = page.getByRole("region", { name: "Table of neighbours" });
  await expect(table.getByRole("row").nth(7)).toBeAttached();
  expect(await table.evaluate((frame) => frame.scrollWidth - frame.clientWidth)).toBe(0);
});

test("on a small phone, Home shows one notice, and the diary below it", async ({ browser }) => {
  const [page, friend] = [await newPhone(browser), await newPhone(browser)];
  await page.setViewportSize({ width: 360, height: 640 });
  for (const each of [page, friend]) await visitAfterBirth(each, server.url);
  const { code, from } = await sendCommand(page, "invite", []);
  await sendCommand(friend, "acceptInvitation", [code]);
  await sendCommand(friend, "writeLetter", [from.key, "Hello"]);
  await expect(page.locator(".letter-card")).toBeVisible();
  await expect(page.locator(".notices > :visible")).toHaveCount(1);
  await expectOnScreen(timeline(page).first());
});

test("a modal sheet holds the keyboard and the wheel, and does not restyle the page behind it", async ({
  browser,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 500 });
  await visit(page, server.url);
  await navigateTo(page, "Neighbours");
  await expect(link(page, "Zuzu")).toBeVisible();
  const pageSize = await page.evaluate(() => document.querySelectorAll("*").length);
  await link(page, "Pim").click();
  await expect(sheet(page)).toHaveAccessibleName(/^Pim/);

  const scrollY = await page.evaluate(() => window.scrollY);
  const close = sheet(page).getByRole("button", { name: "Close" });
  for (const key of ["Tab", "Shift+Tab"]) {
    await close.focus();
    for (let presses = 0; presses < 25; presses++) {
      await page.keyboard.press(key);
      await expect(sheet(page).locator(":focus")).toHaveCount(1);
    }
  }
  await close.focus();
  await link(page, "Zuzu").evaluate((it) => it.focus({ preventScroll: true }));
  await expect(close).toBeFocused();

  await page.mouse.move(195, 10);
  await page.mouse.wheel(0, 300);
  await expect(page.locator(".backdrop")).not.toHaveJSProperty("scrollTop", 0);
  await page.mouse.wheel(0, 300);
  expect(await page.evaluate(() => window.scrollY)).toBe(scrollY);

  // Closing undoes what opening does, and adds no elements of its own.
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  await page.mouse.click(195, 10);
  await expect(link(page, "Pim")).toBeFocused();
  await expect(sheet(page)).toHaveCount(0);
  const { traceEvents } = JSON.parse(String(await browser.stopTracing()));
  const restyled = traceEvents.map((it: TraceEvent) => it.args?.elementCount ?? 0);
  expect(Math.max(...restyled)).toBeGreaterThan(0);
  expect(Math.max(...restyled)).toBeLessThan(pageSize / 3);
});

interface TraceEvent {
  readonly args?: { readonly elementCount?: number };
}
