/** The layout of the pages on laptops and phones (docs/explanation/interface.md). */
import { expect, type Locator, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { exposeWorkerPort, sendCommand } from "../support/commands.ts";
import { navigateTo, neighbours, visit } from "../support/nara-page.ts";
import { serverForAllTests } from "../support/shared-server.ts";
import { test } from "../support/test.ts";

const server = serverForAllTests("--passive-residents");

const smallLaptop = { width: 1366, height: 650 };
const phone = { width: 390, height: 844 };

const sheet = (page: Page): Locator => page.getByRole("dialog");
const button = (page: Page, name: string | RegExp): Locator => page.getByRole("button", { name });
const link = (page: Page, name: string | RegExp): Locator => page.getByRole("link", { name });
const residentLinks = (page: Page): Locator =>
  page.getByRole("region", { name: "Residents" }).getByRole("link");
const boxOf = async (element: Locator) => (await element.boundingBox())!;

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
    await expectOnScreen(page.getByTitle("Preview"));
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
    for (const plant of await page.locator(".landscape use").all())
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
  await expect(page.locator(":modal")).toHaveAccessibleName(/^Zuzu/);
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
