/** What a new user can reach and read of the network on a small screen. */
import { expect, type Locator, type Page } from "@playwright/test";
import { exposeWorkerPort, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { findSociableSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";
import { evaluateAll } from "../support/waiting-reads.ts";

const residents = 7;
const server = serverForEachTest({ residents, passiveResidents: true });

test.use({ hasTouch: true });

const useWideFont = (page: Page): Promise<void> =>
  page.evaluate(() => document.documentElement.style.setProperty("--spoken", '"DejaVu Sans"'));

/** Lists the elements that are off the screen, or covered by something such as the dock. */
const listHidden = (elements: Locator): Promise<readonly string[]> =>
  evaluateAll(elements, (all) =>
    all
      .filter((element) => {
        const { left, right, top, bottom } = element.getBoundingClientRect();
        return [top + 3, bottom - 3].some(
          (y) => !element.contains(document.elementFromPoint((left + right) / 2, y)),
        );
      })
      .map((element) => element.textContent),
  );

/** Puts a long number in every cell, and lists the texts that leave their cell or the grid's frame. */
const listCutTexts = (grid: Locator): Promise<readonly string[]> =>
  grid.evaluate((table) => {
    for (const { firstChild } of table.querySelectorAll("td button"))
      if (firstChild) firstChild.nodeValue = "−123.4";
    const frame = table.parentElement!.getBoundingClientRect();
    return [...table.querySelectorAll("td button, th bdi, th small")]
      .filter((element) => {
        if (element.textContent === "") return false;
        // A word that is wider than its column ends in an ellipsis, and is whole in its row.
        if (element.matches("thead bdi") && element.scrollWidth > element.clientWidth) return false;
        const range = document.createRange();
        range.selectNodeContents(element);
        const text = range.getBoundingClientRect();
        const cell = element.closest("td, th")!.getBoundingClientRect();
        return text.left < cell.left + 1 || text.right > Math.min(cell.right, frame.right) - 1;
      })
      .map((element) => element.textContent);
  });

for (const viewport of [
  { width: 390, height: 844 },
  { width: 360, height: 640 },
]) {
  test(`at ${viewport.width} px, events and opinions are two taps from Home, and readable`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await exposeWorkerPort(page.context());
    await storeSoul(page, server.url, findSociableSoul(`guest-${viewport.width}`));
    const me = await visitAfterBirth(page, server.url);
    // Without any clout, a hint takes the grid's place.
    await sendCommand(page, "queuePostcard", ["Hello"]);
    await useWideFont(page);
    const grid = page.getByRole("grid");

    await test.step("the first tap shows the events", async () => {
      await navigateTo(page, "Network");
      const rows = page.getByRole("log").getByRole("listitem");
      await expect(rows.nth(3)).toBeVisible();
      for (const index of [0, 1, 2, 3]) expect(await listHidden(rows.nth(index))).toEqual([]);
    });

    await test.step("the second tap shows what every neighbour thinks of the user", async () => {
      await page.getByRole("tab", { name: "Opinions" }).tap();
      await expect(grid.locator(`[data-basis=reported] [data-subject="${me}"]`)).toHaveCount(
        residents,
      );
      await expect(grid.locator("[data-basis=own]")).toBeVisible();
      await expect(grid.getByRole("columnheader").nth(4)).toBeVisible();
      expect(await page.evaluate(() => scrollY)).toBe(0);
      expect(await listHidden(grid.locator(`[data-subject="${me}"]`))).toEqual([]);
    });

    await test.step("no number or name is cut, or touches the next one", async () => {
      expect(await listCutTexts(grid)).toEqual([]);
      await page.getByRole("button", { name: "More naras" }).tap();
      await expect(page.locator(".opinions-pager")).toContainText("2/");
      expect(await listCutTexts(grid)).toEqual([]);
    });

    await test.step("the link to the opinions opens them", async () => {
      await navigateTo(page, "Home");
      await page.getByRole("link", { name: /^Clout/ }).tap();
      await page.getByRole("dialog").getByRole("link", { name: "See who thinks what" }).tap();
      await expect(grid).toBeInViewport();
    });
  });
}

test("on a short screen, the dock covers neither the button for new events nor the strip", async ({
  page,
}) => {
  await exposeWorkerPort(page.context());
  await storeSoul(page, server.url, findSociableSoul("guest-360"));
  await visitAfterBirth(page, server.url);
  await navigateTo(page, "Network");
  await page.getByRole("button", { name: "Pause" }).tap();
  await sendCommand(page, "queuePostcard", ["Hello"]);
  const expectOnEveryScreen = async (element: Locator): Promise<void> => {
    for (const [width, height] of [
      [390, 720],
      [375, 667],
      [360, 640],
      [320, 568],
    ] as const) {
      await page.setViewportSize({ width, height });
      await page.evaluate(() => scrollTo(0, 0));
      expect.soft(await listHidden(element), `${width} × ${height}`).toEqual([]);
    }
  };
  await page.setViewportSize({ width: 390, height: 720 });
  await expectOnEveryScreen(page.getByRole("button", { name: /^\W*\d+ new/ }));
  await page.getByRole("tab", { name: "Opinions" }).tap();
  await expect(page.getByRole("grid").getByRole("row").nth(residents)).toBeVisible();
  await expectOnEveryScreen(page.getByRole("slider", { name: "Moment" }));
});

test("the user's row of the ladder is in view, however many people lead it", async ({ page }) => {
  const soul = findSociableSoul();
  await storeSoul(page, server.url, soul);
  await visitAfterBirth(page, server.url);
  await navigateTo(page, "Network");
  await page.getByRole("button", { name: "Send a postcard" }).click();
  await openView(page, "/clout");
  const ownRow = page.locator(".step").filter({ hasText: "(you)" });
  await page.setViewportSize({ width: 1366, height: 650 });
  // The copies stand for the people who lead an old village.
  await ownRow.evaluate((row) => {
    for (let count = 0; count < 10; count += 1) {
      const leader = row.cloneNode(true) as HTMLElement;
      leader.removeAttribute("data-mine");
      leader.querySelector(".step-name")?.replaceChildren("leader");
      row.before(leader);
    }
  });
  await expect(ownRow).toBeInViewport({ ratio: 0.9 });
});
