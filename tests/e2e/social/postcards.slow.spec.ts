import { type Browser, expect, type Locator, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import { neighbours, openView, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { listenToPlaza, type PlazaListener } from "../support/plaza-listener.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { textsOf } from "../support/waiting-reads.ts";

/**
 * Timeout for discovering neighbours. Naras learn each other's keys from newspapers, which are
 * initially published every 30 s.
 */
const discoveryTimeoutMs = 60_000;

let server: TestServer;
let plaza: PlazaListener;

async function open(residents: number): Promise<void> {
  server = await startServer("--residents", String(residents), "--passive-residents");
  plaza = await listenToPlaza(server.plazaUrl);
}

test.afterEach(async () => {
  await plaza.close();
  await server.stop();
});

const postcards = (page: Page): Locator => page.getByRole("region", { name: "Postcards" });
const returnedCards = (page: Page): Locator =>
  postcards(page).getByRole("list", { name: "Returned postcards" }).getByRole("article");

async function openPostcards(page: Page): Promise<Locator> {
  await page.getByRole("link", { name: "Post", exact: true }).click();
  return postcards(page);
}

async function write(page: Page, message: string): Promise<void> {
  const region = await openPostcards(page);
  await region.getByLabel("Message").fill(message);
  await region.getByRole("button", { name: "Send" }).click();
}

/** Opens a page in a new browser profile, so that it has its own nara. */
async function openNara(browser: Browser): Promise<{ page: Page; name: string }> {
  const profile = await browser.newContext();
  const page = await profile.newPage();
  return { page, name: await visitAfterBirth(page, server.url) };
}

test("a postcard travels through residents and another page, and returns with all stamps", async ({
  browser,
}) => {
  await open(3);
  const alice = await openNara(browser);
  const bob = await openNara(browser);
  for (const { page, name } of [alice, bob]) {
    await meshIsJoined(server.url, plaza.messages, name);
    await expect(neighbours(page)).toHaveCount(4, { timeout: discoveryTimeoutMs });
  }

  // Open the URL that the Web Share Target uses when another app shares text.
  await openView(alice.page, "/post?text=greetings+from+the+hill");
  await postcards(alice.page).getByRole("button", { name: "Send" }).click();
  await expect(returnedCards(alice.page)).toContainText("greetings from the hill");
  await expect(returnedCards(alice.page)).toBeInViewport({ ratio: 0.9 });
  await expect(alice.page).toHaveURL(`${server.url}/post`);
  const wall = postcards(alice.page);
  await wall.getByText(/^5 stops in/).click();
  const hops = await textsOf(wall.locator("ol").getByRole("listitem").locator("bdi"));
  expect(hops).toContain(shortName(bob.name));
  expect(new Set(hops).size).toBe(5);
  expect(hops.at(-1)).toBe(shortName(alice.name));
  await expect(bob.page.locator("body")).not.toContainText("greetings from the hill");
  await expect(await openPostcards(bob.page)).toContainText(`From ${shortName(alice.name)}`);
  await expect(postcards(bob.page)).not.toContainText("greetings from the hill");
  expect(await axeViolationsOf(alice.page)).toEqual([]);

  // Open the URL of the "Read" link on Home, which expands the card.
  await openView(bob.page, `/post?answer=${alice.name}`);
  const receivedCard = postcards(bob.page).getByRole("listitem").first();
  await expect(receivedCard).toContainText("greetings from the hill");
  await receivedCard.getByRole("button", { name: "🌸" }).click();
  await expect(wall.getByText("Replies:")).toContainText(`${shortName(bob.name)} 🌸`);

  await openView(bob.page, "/album");
  await expect(bob.page.getByRole("dialog")).toContainText(`Stamp for ${shortName(alice.name)}`);
  await openView(alice.page, "/album");
  await expect(alice.page.getByRole("dialog")).toContainText(`Stamp from ${shortName(bob.name)}`);

  const later = await alice.page.context().newPage();
  await alice.page.close({ runBeforeUnload: true });
  await later.goto(`${server.url}/album`);
  const album = later.getByRole("dialog", { name: "Album" });
  await album.getByText("greetings from the hill").click();
  await expect(album.getByRole("img", { name: /^greetings from the hill/ })).toBeVisible();
  await expect(album).toContainText(`Stamp from ${shortName(bob.name)}`);
  expect(await axeViolationsOf(later)).toEqual([]);
  const download = later.waitForEvent("download");
  await album.getByRole("button", { name: "Share" }).click();
  expect((await download).suggestedFilename()).toBe(`${alice.name}-postcard.png`);
});

test("the page explains why a postcard cannot be sent", async ({ page }) => {
  await open(0);
  await visitAfterBirth(page, server.url);
  await write(page, "   ");
  const region = postcards(page);
  await expect(region.getByText("Write a message first.")).toBeVisible();
  await region.getByLabel("Message").fill("x".repeat(283));
  await expect(region.getByText("Your message is 3 characters too long.")).toBeVisible();
  await region.getByLabel("Message").fill("hello?");
  await region.getByRole("button", { name: "Send" }).click();
  await expect(region.getByText("It'll go out as soon as a neighbour can take it.")).toBeVisible();
  await expect(returnedCards(page)).toHaveCount(0);
  expect(await axeViolationsOf(page)).toEqual([]);
});
