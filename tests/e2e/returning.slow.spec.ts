/** What a person sees after a time away, and on the way from a neighbour to a postcard. */

import { expect, type Page, test } from "@playwright/test";
import { scene as sceneTexts } from "../../src/locales/en/scene.ts";
import { complaintsOf } from "./support/axe.ts";
import { skipNameQuestion, visit } from "./support/nara-page.ts";
import { startServer, type TestServer } from "./support/server.ts";
import { findSoul, storeSoul } from "./support/souls.ts";
import { doubleTextSize } from "./support/text-size.ts";

/** Each test has its own, so that it does not meet the nara of another test. */
let server: TestServer;

// A very calm nara would not remember every tease.
const soul = findSoul("guest-1", ({ chill }) => chill < 50);

test.beforeEach(async ({ page }) => {
  server = await startServer("--residents", "3", "--calm-residents");
  await storeSoul(page, server.url, soul);
});

test.afterEach(() => server.stop());

/** While the page is hidden, its clock is six minutes behind. So it seems to be hidden for that long. */
const prepareClock = (): void => {
  const { now } = Date;
  Date.now = () => now() - (document.visibilityState === "hidden" ? 360_000 : 0);
};

/** The code that notices an absence is loaded late. Only its listener uses the capture phase. */
const markWhenAbsenceIsWatched = (): void => {
  const add = document.addEventListener.bind(document);
  document.addEventListener = (...[type, listener, options]: Parameters<typeof add>): void => {
    add(type, listener, options);
    if (type === "visibilitychange" && typeof options === "object" && options.capture)
      document.documentElement.dataset.watchesAbsence = "";
  };
};

const returnAfterHiding = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const show = (value: DocumentVisibilityState): void => {
      Object.defineProperty(document, "visibilityState", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    };
    show("hidden");
    show("visible");
  });

/** The returned function gives the words of all speech bubbles since now. */
async function recordSpeech(page: Page): Promise<() => Promise<string[]>> {
  const said = await page.locator(".things").evaluateHandle((things) => {
    const words: string[] = [];
    new MutationObserver((changes) => {
      for (const { addedNodes } of changes)
        for (const node of addedNodes) words.push(node.textContent ?? "");
    }).observe(things, { childList: true });
    return words;
  });
  return () => said.jsonValue();
}

test("a person who returns sees on the first screen what happened in the meantime", async ({
  page,
}) => {
  await page.addInitScript(prepareClock);
  await page.addInitScript(markWhenAbsenceIsWatched);
  await visit(page, server.url);
  await skipNameQuestion(page);
  // A resident teases every newcomer.
  const tease = page
    .getByRole("list", { name: "Latest events" })
    .getByRole("link", { name: "teases you" })
    .first();
  await expect(tease).toBeVisible({ timeout: 40_000 });
  await expect(tease).not.toContainText("while you were away");
  await expect(page.locator("html")).toHaveAttribute("data-watches-absence");
  await returnAfterHiding(page);
  await expect(tease).toContainText("while you were away");
  for (const size of [
    { width: 1280, height: 800 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size);
    await expect(tease).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => window.scrollY)).toBe(0);
  }
  expect(await complaintsOf(page)).toEqual([]);
});

test("when a person returns to a hidden page, the nara greets them, and waves at a resident", async ({
  page,
}) => {
  await page.addInitScript(prepareClock);
  await page.addInitScript(markWhenAbsenceIsWatched);
  await visit(page, server.url);
  await expect(page.locator(".latest")).toContainText("teases you", { timeout: 40_000 });
  await expect(page.locator("html")).toHaveAttribute("data-watches-absence");
  const said = await recordSpeech(page);
  await returnAfterHiding(page);
  const greetings = Object.values(sceneTexts.spoken.return).flat();
  await expect.poll(async () => (await said()).some((one) => greetings.includes(one))).toBe(true);
  await expect(page.getByRole("region", { name: "Diary" })).toContainText("you wave at");
});

test("the first screen promises a sprout for tomorrow, and shows it on the next day", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const noon = new Date().setHours(12);
  await page.clock.setFixedTime(noon);
  await visit(page, server.url);
  await expect(page.getByText("This is your nara.")).toBeVisible();
  await page.getByRole("button", { name: /^Pat / }).click();
  await expect(page.getByText("It sprouts tomorrow.")).toBeInViewport({ ratio: 1 });
  expect(await complaintsOf(page)).toEqual([]);
  await page.clock.setFixedTime(noon + 86_400_000);
  await expect(page.getByText("A sprout!")).toBeInViewport({ ratio: 1 });
});

test("with text of twice the size, the button for a stamp is above the navigation", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await doubleTextSize(page);
  await visit(page, server.url);
  // A resident writes a postcard for every newcomer.
  const button = await page
    .getByRole("link", { name: "Send a stamp" })
    .boundingBox({ timeout: 60_000 });
  const tab = await page.getByRole("link", { name: "Home", exact: true }).boundingBox();
  expect(button!.y + button!.height).toBeLessThanOrEqual(tab!.y);
});
