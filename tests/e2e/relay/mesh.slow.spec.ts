/** Pages use the mesh through the server's relay (docs/reference/server.md). */
import { type Browser, expect, type Page } from "@playwright/test";
import { meshIsJoined } from "../support/joined-mesh.ts";
import {
  missedEventsAreFetched,
  navigateTo,
  neighbourLink,
  neighbourNamed,
  openView,
  timeline,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { listenToPlaza, type PlazaListener } from "../support/plaza-listener.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { findSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";

let server: TestServer;
let plaza: PlazaListener;

test.beforeEach(async () => {
  server = await startServer("--residents", "3", "--passive-residents");
  plaza = await listenToPlaza(server.plazaUrl);
});

test.afterEach(async () => {
  await plaza.close();
  await server.stop();
});

/**
 * Timeout for a zine. A nara sends its first zines a minute after it starts, and then every 30 s
 * while booting.
 */
const zineRoundMs = 170_000;

/**
 * Opens a page in a new browser profile. Its nara is sociable and not too chill, so that it stores
 * every tease.
 */
async function openNara(browser: Browser, name: string): Promise<Page> {
  const page = await browser.newPage();
  const soul = findSoul(name, ({ sociability, chill }) => sociability > 40 && chill < 50);
  await storeSoul(page, server.url, soul);
  expect(await visitAfterBirth(page, server.url)).toBe(name);
  return page;
}

const zines = async (page: Page, direction: "sent" | "received"): Promise<number> =>
  Number(await page.locator(`[data-zines-${direction}]`).getAttribute(`data-zines-${direction}`));

test("two pages and three residents exchange zines, postcards and teases, and a third page fetches missed events", {
  tag: "@waiting",
}, async ({ browser }) => {
  const [me, you] = ["guest-1", "guest-2"];
  const [here, there] = [await openNara(browser, me), await openNara(browser, you)];
  for (const name of [me, you]) await meshIsJoined(server.url, plaza.messages, name);
  await expect(neighbourNamed(here, you)).toHaveCount(1);
  await expect(neighbourNamed(there, me)).toHaveCount(1);

  await test.step("a tease arrives", async () => {
    await navigateTo(here, "Neighbours");
    await neighbourLink(here, you).press("Enter");
    const profile = here.getByRole("dialog");
    const tease = profile.getByRole("button", { name: `Tease ${you}` });
    await tease.click();
    await expect(profile.getByRole("status").filter({ hasText: "you whisper" })).toHaveCount(1);
    await expect(tease).toBeDisabled();
    await expect(tease).toHaveAccessibleDescription(/^You can tease again in \d+ min/);
    await here.keyboard.press("Escape");
    await expect(timeline(there).filter({ hasText: `${me} teases you` })).not.toHaveCount(0);
  });

  await test.step("a postcard returns", async () => {
    await here.getByRole("link", { name: "Post", exact: true }).click();
    const postPage = here.getByRole("main");
    await postPage.getByLabel("Message").fill("greetings from a page");
    await postPage.getByRole("button", { name: "Send" }).click();
    const card = postPage.getByRole("article").filter({ hasText: "greetings from a page" });
    await expect(card).toHaveCount(1, { timeout: 60_000 });
    await postPage.locator("summary").first().click();
    await expect(postPage.getByRole("listitem").filter({ hasText: you })).not.toHaveCount(0);
  });

  await test.step("a third page fetches missed events", async () => {
    const page = await openNara(browser, "guest-3");
    await missedEventsAreFetched(page);
    await openView(page, "/network");
    // Look for a hey_there, because the page fetches from one resident, which has every hey_there
    // but may lack a direct tease. Search for it, because the list renders only its first rows.
    const text = `${me} says hey there`;
    await page.getByLabel("Search events").fill(text);
    await expect(page.getByRole("log").getByRole("listitem").first()).toContainText(text);
  });

  await test.step("both pages send and receive zines", async () => {
    for (const page of [here, there]) {
      await openView(page, "/settings?network");
      for (const direction of ["sent", "received"] as const) {
        await expect
          .poll(() => zines(page, direction), { timeout: zineRoundMs })
          .toBeGreaterThan(0);
      }
    }
  });
});
