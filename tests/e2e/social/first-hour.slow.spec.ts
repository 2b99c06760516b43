/** Whatever its personality, a new nara's user can earn clout, and understand the Network page. */
import { expect, type Page } from "@playwright/test";
import type { Personality } from "../../../src/app/view/view.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { navigateTo, neighbours, passIntroduction, visitAfterBirth } from "../support/nara-page.ts";
import { findSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";
import { textsOf } from "../support/waiting-reads.ts";

const server = serverForEachTest({ residents: 7, passiveResidents: true });

interface Character {
  readonly name: string;
  matches(personality: Personality): boolean;
  /** The notes that the log puts on the user's tease and postcard. */
  readonly notes: { readonly tease: string; readonly postcard: string };
  readonly blindSpot?: string;
  /** What Home says about the nara's own figure after the postcard, unless it names the cause. */
  readonly ownOpinion?: RegExp;
}

const characters: readonly Character[] = [
  {
    name: "attentive",
    matches: ({ sociability, chill, agreeableness }) =>
      sociability > 50 && chill < 50 && agreeableness < 80,
    notes: { tease: "sent, and remembered", postcard: "sent, and remembered" },
  },
  {
    name: "mellow",
    matches: ({ sociability, chill }) => sociability > 50 && chill > 85,
    notes: { tease: "sent, but too chill to remember it", postcard: "sent, and remembered" },
    blindSpot: "too chill to remember most teases",
  },
  {
    name: "bashful",
    matches: ({ sociability, chill }) => sociability < 20 && chill < 50,
    notes: {
      tease: "sent, but too shy to remember it",
      postcard: "sent, but too shy to remember it",
    },
    blindSpot: "too shy to remember postcards or most teases",
    ownOpinion: /too shy to keep count/,
  },
];

const numberIn = (text: string): number => Number.parseFloat(text.replace("−", "-"));

async function findInLog(page: Page, words: string, sentence: string) {
  await page.getByLabel("Search events").fill(words);
  await expect(page.getByRole("status").filter({ hasText: /^\d+ found$/ })).toBeVisible();
  return page.getByRole("log").getByRole("listitem").filter({ hasText: sentence });
}

for (const { name, matches, notes, blindSpot, ownOpinion = /^thanks to postcards/ } of characters) {
  test(`the first hour of the ${name} nara`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await storeSoul(page, server.url, findSoul(name, matches));
    await visitAfterBirth(page, server.url);
    await passIntroduction(page);
    const card = page.locator(".clout-card");

    await test.step("Home offers an action, which raises the clout in somebody's eyes", async () => {
      await expect(card).toContainText(/Clout is reputation.* 0 so far/);
      await expect(card).toBeInViewport({ ratio: 0.99 });
      await expect(card).not.toContainText("nothing stands out");
      await card.getByRole("link", { name: "Send a postcard" }).click();
      await page.getByRole("textbox").fill("hello");
      await page.getByRole("button", { name: "Send" }).click();
      await navigateTo(page, "Home");
      await expect(card).toContainText(/gives you [1-9].*postcards/);
      await expect(card).toBeInViewport({ ratio: 0.99 });
    });

    await test.step("a phone shows it too, and says why the nara's own figure stays at zero", async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      await expect(card.getByText(/gives you [1-9]/).first()).toBeVisible();
      await expect(card.getByText(ownOpinion)).toBeVisible();
      await page.setViewportSize({ width: 1366, height: 650 });
    });

    await test.step("the log has the user's postcard and tease", async () => {
      await navigateTo(page, "Neighbours");
      await neighbours(page).getByRole("link").first().click();
      const tease = page.getByRole("button", { name: /^Tease/ });
      await tease.click();
      await expect(tease).toBeDisabled();
      await page.keyboard.press("Escape");
      await navigateTo(page, "Network");
      const postcard = await findInLog(page, `came home ${name}`, `came home to ${name}`);
      await postcard.getByRole("button").click();
      await expect(page.locator(".log-row.nested", { hasText: notes.postcard })).toBeVisible();
      const row = await findInLog(page, `${name} teases`, `${name} teases`);
      await expect(row.filter({ hasText: notes.tease }).first()).toBeVisible();
      await expect(row.locator(".log-sentence").first()).toHaveCSS("text-decoration-line", "none");
    });

    const cells = page.getByRole("grid").getByRole("button");
    await test.step("the lowest cell is explained, with the blind spot one tap away", async () => {
      await expect(cells.filter({ hasText: /\d/ })).not.toHaveCount(0);
      const values = (await textsOf(cells)).map(numberIn);
      await cells.nth(values.indexOf(Math.min(...values.filter(Number.isFinite)))).click();
      const details = page.locator(".opinion-details");
      await expect(details.locator(".opinion-sentence")).toBeVisible();
      await expect(details.locator(".opinion-sentence")).not.toContainText("to remember");
      if (blindSpot) {
        await details.getByText("What your nara tends to miss").click();
        await expect(details).toContainText(`It is ${blindSpot}`);
      }
      expect(await axeViolationsOf(page)).toEqual([]);
      await page.keyboard.press("Escape");
    });

    await test.step("Home and the grid agree", () =>
      // A late event can change the figure between the two readings.
      expect(async () => {
        await navigateTo(page, "Network");
        const cell = numberIn((await cells.first().textContent())!);
        await navigateTo(page, "Home");
        expect(numberIn((await card.locator("[data-clout]").textContent())!)).toBe(cell);
      }).toPass());
  });
}
