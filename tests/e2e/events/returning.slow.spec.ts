/** What Home shows to a user who returns after an absence. */
import { expect, type Page } from "@playwright/test";
import { scene as sceneTexts } from "../../../src/locales/en/scene.ts";
import { axeViolationsOf } from "../support/axe.ts";
import {
  firstNeighbourName,
  openView,
  passIntroduction,
  shownNameOn,
  visit,
} from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { findSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";
import { doubleTextSize } from "../support/text-size.ts";
import { boxOf } from "../support/waiting-reads.ts";

/** Each test has its own server, so that its nara does not meet the nara of another test. */
let server: TestServer;

// Use a soul with low chill, because a very chill nara does not store every tease.
const soul = findSoul("guest-1", ({ chill }) => chill < 50);

test.beforeEach(async ({ page }) => {
  server = await startServer("--residents", "3", "--passive-residents");
  await storeSoul(page, server.url, soul);
});

test.afterEach(() => server.stop());

/**
 * Runs in the page. Sets the clock six minutes back while the page is hidden, so that a brief
 * hiding looks like a six-minute absence.
 */
const prepareClock = (): void => {
  const { now } = Date;
  Date.now = () => now() - (document.visibilityState === "hidden" ? 360_000 : 0);
};

/**
 * Runs in the page. Sets `data-watches-absence` once the lazily loaded code that detects absences
 * is ready. That code is recognised by its `visibilitychange` listener, the only one in the capture
 * phase.
 */
const markWhenAbsenceIsWatched = (): void => {
  const add = document.addEventListener.bind(document);
  document.addEventListener = (...[type, listener, options]: Parameters<typeof add>): void => {
    add(type, listener, options);
    if (type === "visibilitychange" && typeof options === "object" && options.capture)
      document.documentElement.dataset.watchesAbsence = "";
  };
};

const setVisibility = (page: Page, state: DocumentVisibilityState): Promise<void> =>
  page.evaluate((value) => {
    Object.defineProperty(document, "visibilityState", { value, configurable: true });
    Object.defineProperty(document, "hidden", { value: value === "hidden", configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, state);

/** Starts recording speech bubbles, and returns a function that resolves to their texts so far. */
async function recordSpeech(page: Page): Promise<() => Promise<string[]>> {
  const speech = await page.locator(".things").evaluateHandle((things) => {
    const words: string[] = [];
    new MutationObserver((changes) => {
      for (const { addedNodes } of changes)
        for (const node of addedNodes) words.push(node.textContent ?? "");
    }).observe(things, { childList: true });
    return words;
  });
  return () => speech.jsonValue();
}

test("a returning user is greeted, and sees the diary without scrolling", async ({ page }) => {
  await page.addInitScript(prepareClock);
  await page.addInitScript(markWhenAbsenceIsWatched);
  await visit(page, server.url);
  await passIntroduction(page);
  // A resident teases every newcomer.
  const tease = page
    .getByRole("region", { name: "Diary" })
    .getByRole("link", { name: "teases you" })
    .first();
  await expect(tease).toBeVisible({ timeout: 40_000 });
  await expect(page.locator("html")).toHaveAttribute("data-watches-absence");
  const speech = await recordSpeech(page);
  await setVisibility(page, "hidden");
  await setVisibility(page, "visible");
  for (const size of [
    { width: 1280, height: 800 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size);
    await expect(tease).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => window.scrollY)).toBe(0);
  }
  const greetings = Object.values(sceneTexts.spoken.return).flat();
  await expect
    .poll(async () => (await speech()).some((text) => greetings.includes(text)))
    .toBe(true);
  await expect(page.getByRole("region", { name: "Diary" })).toContainText("you wave at");
  expect(await axeViolationsOf(page)).toEqual([]);
});

test("a tease that arrived while the page was hidden is news on return, but a live one is not", async ({
  page,
  browser,
}) => {
  await page.addInitScript(prepareClock);
  await page.addInitScript(markWhenAbsenceIsWatched);
  await visit(page, server.url);
  await expect(page.locator("html")).toHaveAttribute("data-watches-absence");
  const other = await browser.newPage();
  const otherName = await visit(other, server.url);
  await openView(other, `/nara/${soul.name}`);
  await setVisibility(page, "hidden");
  await other.getByRole("button", { name: /^Tease/ }).click();
  await expect(other.getByText(/you whisper to/)).toBeVisible();
  await setVisibility(page, "visible");
  const news = page.getByRole("region", { name: "While you were away" });
  await expect(news).toContainText("teased you");
  await expect(page.getByLabel("What should the neighbours call your nara?")).toBeHidden();
  await news.getByRole("button", { name: "Dismiss" }).click();
  await expect(page.getByLabel("What should the neighbours call your nara?")).toBeVisible();

  await other.getByRole("button", { name: /^Wave/ }).click();
  const diary = page.getByRole("region", { name: "Diary" });
  await expect(diary).toContainText(`${await shownNameOn(page, otherName)} waves at you`);
  await expect(news).toBeHidden();
});

test("Home promises a sprout for tomorrow, and shows it on the next day", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const noon = new Date().setHours(12);
  await page.clock.setFixedTime(noon);
  await visit(page, server.url);
  await expect(page.getByText("This is your nara.")).toBeVisible();
  await passIntroduction(page);
  await openView(page, `/nara/${await firstNeighbourName(page)}`);
  await page.getByRole("button", { name: /^Wave at/ }).click();
  await page.keyboard.press("Escape");
  const plant = page.getByRole("button", { name: "Your nara's plant" });
  await plant.click();
  await expect(page.getByText("It sprouts tomorrow.")).toBeInViewport({ ratio: 1 });
  expect(await axeViolationsOf(page)).toEqual([]);
  await page.clock.setFixedTime(noon + 86_400_000);
  await plant.click();
  await expect(page.getByText("A sprout!")).toBeInViewport({ ratio: 1 });
  // Below the heading of an earlier day, the diary has times of day instead of ages.
  const yesterday = page.getByRole("list", { name: "Yesterday" });
  await expect(yesterday.locator("time").first()).toHaveText(/\d:\d\d/);
});

test("at 200 % text size, a phone shows the joke of a tease, and the stamp button above the navigation", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await doubleTextSize(page);
  await visit(page, server.url);
  // A resident teases every newcomer.
  const joke = page.locator(".diary li", { hasText: "teases you" }).first();
  await expect(joke.getByText(/“.+”/)).toBeVisible({ timeout: 60_000 });
  // The button appears because a resident sends a postcard to every new nara.
  const stamp = page.getByRole("link", { name: "Send a stamp" });
  await expect(stamp).toBeVisible({ timeout: 60_000 });
  const button = await boxOf(stamp);
  const tab = await boxOf(page.getByRole("link", { name: "Home", exact: true }));
  expect(button.y + button.height).toBeLessThanOrEqual(tab.y);
  expect(await axeViolationsOf(page)).toEqual([]);
});
