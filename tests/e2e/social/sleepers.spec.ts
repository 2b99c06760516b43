/** Two people who are never online together, and are not friends, meet through their village. */
import { type Browser, expect, type Locator, type Page } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { openSetting } from "../support/devices.ts";
import {
  closeLastPage,
  navigateTo,
  neighbourLink,
  neighbourNamed,
  neighbours,
  openView,
  visit,
} from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { startServer } from "../support/server.ts";
import { findSoul, type NamedSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";

const ana = findSoul("ana-fern", ({ chill }) => chill < 50);
/** Ben's nara is too chill to store any tease that a user can send. */
const ben = findSoul("ben-moss", ({ chill }) => chill > 85);

const newPhone = async (browser: Browser): Promise<Page> =>
  (await browser.newContext({ viewport: { width: 390, height: 844 } })).newPage();

/** Opens a nara on a device that has nothing but its soul. */
async function openOnNewPhone(browser: Browser, url: string, soul: NamedSoul): Promise<Page> {
  const page = await newPhone(browser);
  await storeSoul(page, url, soul);
  await visit(page, url);
  return page;
}

/** Names a new nara, and waits until it has published its nickname. */
async function introduce(page: Page, plazaUrl: string, nickname: string): Promise<void> {
  const plaza = await listenToPlaza(plazaUrl);
  await page.getByLabel("What should the neighbours call your nara?").fill(nickname);
  await page.getByRole("button", { name: "Done" }).click();
  await plaza.waitFor(({ payload }) => payload.includes(`"nickname":"${nickname}"`));
  await plaza.close();
}

/** Returns the outline of a creature, which derives from its nara's id. An egg has another. */
const outlineOf = (within: Locator): Promise<string | null> =>
  within.locator(".creature .body path").first().getAttribute("d");

const newsOn = (page: Page): Locator => page.getByRole("region", { name: "While you were away" });
const jokeIn = async (locator: Locator): Promise<string> =>
  /“(.+)”/.exec((await locator.textContent()) ?? "")?.[1] ?? "no joke";

test("a tease waits for a sleeper through a restart, and so does its answer, until an erasure", async ({
  browser,
}, testInfo) => {
  const options = ["--port", String(await freePort()), "--data-dir", testInfo.outputPath("data")];
  const start = () => startServer(...options, "--residents", "2", "--passive-residents");
  await using firstRun = await start();
  const { url, plazaUrl } = firstRun;

  const benPhone = await openOnNewPhone(browser, url, ben);
  await introduce(benPhone, plazaUrl, "Ben");
  const benOutline = await outlineOf(benPhone.locator(".pat"));
  await closeLastPage(benPhone);

  const anaPhone = await openOnNewPhone(browser, url, ana);
  await introduce(anaPhone, plazaUrl, "Ana");
  const anaOutline = await outlineOf(anaPhone.locator(".pat"));
  expect(anaOutline).not.toBe(benOutline);
  const joke = await test.step("Ana finds Ben asleep, and teases him", async () => {
    const onHill = neighbourNamed(anaPhone, ben.name);
    await expect(onHill.locator(".creature")).toHaveAttribute("data-mood", "asleep", {
      timeout: 90_000,
    });
    expect(await outlineOf(onHill)).toBe(benOutline);
    await navigateTo(anaPhone, "Neighbours");
    await expect(neighbourNamed(anaPhone, ben.name)).toContainText(/^Ben.*asleep.*seen/);
    await neighbourLink(anaPhone, ben.name).click();
    const profile = anaPhone.getByRole("dialog");
    await expect(profile).toContainText(/Aura \w+.*Clout, says your nara 0/);
    await profile.getByRole("button", { name: "Tease Ben" }).click();
    const result = profile.getByRole("status").filter({ hasText: "A neighbour is keeping it" });
    await expect(result).toBeVisible();
    expect(await axeViolationsOf(anaPhone)).toEqual([]);
    return jokeIn(result);
  });
  await closeLastPage(anaPhone);

  await firstRun.stop();
  await using _secondRun = await start();

  const answer = await test.step("Ben sees the joke and Ana's face, and answers", async () => {
    const page = await openOnNewPhone(browser, url, ben);
    const row = newsOn(page).getByRole("listitem");
    await expect(row).toContainText("Ana teased you");
    await expect(row).toContainText(joke);
    await expect(row).toBeInViewport({ ratio: 1 });
    expect(await outlineOf(row)).toBe(anaOutline);
    await row.getByRole("button", { name: "Tease back" }).click();
    await expect(row.getByRole("status")).toContainText("A neighbour is keeping it");
    expect(await axeViolationsOf(page)).toEqual([]);
    const sent = await jokeIn(row.getByRole("status"));
    await closeLastPage(page);
    return sent;
  });

  await test.step("Ana sees the answer, and deletes her nara", async () => {
    const page = await anaPhone.context().newPage();
    await visit(page, url);
    await expect(newsOn(page)).toContainText("Ben teased you");
    await expect(newsOn(page)).toContainText(answer);
    await openSetting(page, "Delete my nara");
    await page.getByLabel("I understand").check();
    await page.getByRole("button", { name: /^Delete / }).click();
    await expect(page.getByText("Your nara has been deleted.")).toBeVisible();
  });

  await test.step("a newcomer gets Ben's face and nickname, but not Ana's", async () => {
    const page = await newPhone(browser);
    await visit(page, url);
    await navigateTo(page, "Neighbours");
    await expect(neighbourLink(page, ben.name)).toHaveText("Ben");
    await expect(neighbours(page)).toHaveCount(3);
    await openView(page, `/nara/${ana.name}`);
    await expect(page.getByRole("dialog")).toContainText("This nara isn't here.");
    await expect(page.getByRole("dialog").locator(".creature")).toHaveCount(0);
    await expect(page.locator("body")).not.toContainText(/\bAna\b(?! Fern)/);
  });
});

test("the people that an earlier release has cached in the page move to the worker", async ({
  page,
}) => {
  await using server = await startServer("--residents", "0");
  await visit(page, server.url);
  const entry = JSON.stringify({
    id: "644QK2AWsZiyjBTTmPv7xdRLYafLD9GJjxmbjUMCRe5w",
    aura: { primary: "#7D6C3B", secondary: "#5E9BA1" },
    personality: { agreeableness: 13, sociability: 4, chill: 77 },
    nickname: "Ben",
    flair: "🪟",
    firstSeenAtMs: Date.now() - 86_400_000,
    lastSeenAtMs: Date.now(),
  });
  const stored = JSON.stringify([[`${"A".repeat(43)}= ${ben.name}`, entry]]);
  await page.evaluate((text) => localStorage.setItem("nara-tab:known-looks", text), stored);
  await page.reload();
  await page.waitForFunction(() => localStorage.getItem("nara-tab:known-looks") === null);

  const context = page.context();
  await closeLastPage(page);
  const next = await context.newPage();
  await visit(next, server.url);
  await navigateTo(next, "Neighbours");
  await expect(neighbourNamed(next, ben.name)).toContainText(/^Ben.*asleep/);
});
