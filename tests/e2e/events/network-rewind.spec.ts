/** Rewinding the Network page, and returning to a place in its log. */
import { expect } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { createTeaseDump } from "../support/memory-dump.ts";
import { importDump, navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { boxOf } from "../support/waiting-reads.ts";

const server = serverForEachTest({ residents: 1, passiveResidents: true });

test("the strip rewinds the log and the opinions, and Back returns to the reader's place", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await visitAfterBirth(page, server.url);
  await openView(page, "/settings?network");
  await importDump(page, createTeaseDump(1500, Date.now()));
  await expect(page.getByText("1 501 imported")).toBeVisible();
  await page.keyboard.press("Escape");
  await navigateTo(page, "Network");
  const [log, slider] = [page.getByRole("log"), page.getByRole("slider", { name: "Moment" })];
  const heading = log.getByRole("heading").first();
  await expect(heading).toHaveText("Today");

  await test.step("a drag moves the log and the URL", async () => {
    await page.getByRole("button", { name: "Pause" }).click();
    const { x, y, width } = await boxOf(slider);
    await page.mouse.move(x + width - 2, y + 10);
    await page.mouse.down();
    await page.mouse.move(x + width / 3, y + 10, { steps: 10 });
    await expect(heading).not.toHaveText("Today");
    await page.mouse.up();
    await expect(page).toHaveURL(/at=\d+/);
    await expect(page.getByText("Replayed from what")).toBeVisible();
    await expect(page.getByRole("button", { name: "Pause" })).toBeHidden();
    expect(await axeViolationsOf(page)).toEqual([]);
  });

  await test.step("a panel about the present says so, and its Live resumes the log", async () => {
    const rewound = new URL(page.url());
    await page.getByRole("tab", { name: "Map" }).click();
    await expect(page.getByRole("tabpanel").getByText("shows the present")).toBeVisible();
    await page.getByRole("button", { name: "Live" }).click();
    await page.getByRole("tab").first().click();
    await expect(page.getByRole("button", { name: "Pause" })).toBeVisible();
    await openView(page, "/network?nara=never-met");
    await expect(page.getByText("There is no record of when")).toBeVisible();
    await expect(page.getByRole("dialog").getByText("Restarts")).toHaveCount(0);
    await openView(page, rewound.pathname + rewound.search);
  });

  await test.step("Back restores the moment, the search, the filter and the position", async () => {
    await page.getByRole("button", { name: "small talk", exact: true }).click();
    await page.getByLabel("Search events").fill("citizen");
    await expect(page.locator(".log-summary")).toHaveText(/^([6-9]|1\s\d)\d\d\+? found/);
    await log.evaluate((element) => element.scrollTo(0, 550 * 42));
    await expect(log.locator(".log-current p")).toBeVisible();
    await expect(log.locator("[aria-posinset='1']")).toHaveCount(0);
    const position = await log.getByRole("listitem").nth(4).getAttribute("aria-posinset");
    expect(Number(position)).toBeGreaterThan(500);
    const row = log.locator(`[aria-posinset="${position}"]`);
    await row.getByRole("button").click();
    await expect(page).toHaveURL(/event=/);
    const [url, moment] = [page.url(), await slider.getAttribute("aria-valuetext")];
    const words = await row.locator(".log-line").textContent();
    const readOffset = async () => (await boxOf(row)).y - (await boxOf(log)).y;
    const offset = await readOffset();
    await navigateTo(page, "Home");
    await expect(log).toBeHidden();
    await page.goBack();
    await expect(page).toHaveURL(url);
    await expect(slider).toHaveAttribute("aria-valuetext", moment!);
    await expect(page.getByLabel("Search events")).toHaveValue("citizen");
    await expect(page.getByRole("button", { pressed: true })).toHaveText("small talk");
    await expect(row.locator(".unfolded .log-line")).toHaveText(words!);
    await expect.poll(async () => Math.abs((await readOffset()) - offset)).toBeLessThan(3);
  });

  await test.step("what is not remembered is not zero, and Live returns", async () => {
    await page.getByRole("tab", { name: "Opinions" }).click();
    const ownCell = page.locator("[data-basis=own] button").first();
    await expect(ownCell).toHaveAccessibleName("Unknown");
    await expect(page.locator("[data-basis=reported]")).toHaveCount(0);
    await page.getByRole("button", { name: "Live" }).click();
    await expect(slider).toHaveAttribute("aria-valuetext", "Now");
    await expect(page).not.toHaveURL(/at=/);
    await expect(page.locator("[data-basis=estimated]")).toHaveCount(0);
    await page.keyboard.press("PageDown");
    await expect(page).toHaveURL(/at=\d+/);
  });

  await test.step("Back restores the position among a few results that lie far apart", async () => {
    await navigateTo(page, "Home");
    await openView(page, "/network?search=hermit");
    await expect(page.locator(".log-summary")).toHaveText("15 found");
    await log.evaluate((element) => element.scrollTo(0, 30));
    await expect(log.locator(".log-current p")).toBeVisible();
    await navigateTo(page, "Home");
    await expect(log).toBeHidden();
    await page.goBack();
    await expect(page.locator(".log-summary")).toHaveText("15 found");
    await expect.poll(() => log.evaluate((element) => element.scrollTop)).toBe(30);
  });
});
