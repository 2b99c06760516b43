/** What a person finds after a restart of the server (docs/reference/server.md, The backup). */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, type Page, test } from "@playwright/test";
import { addressIsAnnounced } from "./support/announced-address.ts";
import {
  navigateTo,
  neighbourLink,
  openView,
  shortName,
  visitAfterBirth,
} from "./support/nara-page.ts";
import { listenToPlaza } from "./support/plaza-listener.ts";
import { startServer, type TestServer } from "./support/server.ts";
import { findSoul, storeSoul } from "./support/souls.ts";

const residents = 3;
/** Each resident reports that the nara has left. One report costs at most 0.04, and the page rounds to tenths. */
const maxCostOfLeaving = residents * 0.04 + 0.11;
/** A reserved nara gives no clout for postcards. */
const soul = findSoul("guest-1", ({ sociability, chill }) => sociability > 50 && chill < 50);

let folder: string;
let server: TestServer;

const start = async (...options: string[]): Promise<void> => {
  server = await startServer(
    ...["--residents", String(residents), "--calm-residents", "--mesh-host", "127.0.0.1"],
    ...["--souls", join(folder, "souls"), ...options],
  );
};

const restart = async (signal: NodeJS.Signals, ...options: string[]): Promise<void> => {
  await server.stopBy(signal);
  await start("--port", new URL(server.url).port, ...options);
};

test.beforeEach(() => {
  test.setTimeout(480_000);
  folder = mkdtempSync(join(tmpdir(), "nara-restart-"));
});

test.afterEach(async () => {
  await server.stop();
  rmSync(folder, { recursive: true });
});

/** Waits until the neighbours have answered. Before that, the page shows what the device has kept. */
async function cloutOn(page: Page): Promise<number> {
  const card = page.getByRole("link", { name: /^Clout/ });
  await expect(card).toBeVisible();
  await expect(card.locator("[aria-busy=false]")).toBeVisible({ timeout: 90_000 });
  return Number(await card.locator("[data-clout]").textContent());
}

async function earnClout(page: Page): Promise<number> {
  const plaza = await listenToPlaza(server.plazaUrl);
  await storeSoul(page, server.url, soul);
  await addressIsAnnounced(plaza.messages, await visitAfterBirth(page, server.url));
  await plaza.close();
  expect(await cloutOn(page)).toBe(0);
  await openView(page, "/post?text=hello");
  await page.getByRole("button", { name: "Send" }).click();
  await navigateTo(page, "Home");
  await expect(page.getByRole("link", { name: /^Clout/ })).toContainText("for a postcard");
  return cloutOn(page);
}

async function close(page: Page) {
  const storageState = await page.context().storageState({ indexedDB: true });
  await page.context().close();
  return storageState;
}

for (const signal of ["SIGTERM", "SIGKILL"] as const) {
  test(`clout, absent acquaintances and the note are there after ${signal}`, async ({
    page,
    browser,
  }) => {
    await start();
    const clout = await earnClout(page);
    expect(clout).toBeGreaterThan(2 * maxCostOfLeaving);
    const friend = await browser.newPage();
    const friendName = await visitAfterBirth(friend, server.url);
    await navigateTo(page, "Neighbours");
    await expect(page.getByRole("region", { name: "People" })).toContainText(shortName(friendName));
    await close(friend);
    await openView(page, "/notebook");
    await page.getByLabel("Your note").fill("milk");
    await page.getByRole("button", { name: "Save" }).click();
    await expect(page.getByText("Saved.", { exact: true })).toBeVisible();
    const storageState = await close(page);

    // The promise is about this time, so the test has to let it pass.
    if (signal === "SIGKILL") await new Promise((resolve) => setTimeout(resolve, 120_000));
    await restart(signal);

    const again = await browser.newPage({ storageState });
    await again.goto(server.url);
    expect(await cloutOn(again)).toBeGreaterThan(clout - maxCostOfLeaving);
    await navigateTo(again, "Neighbours");
    await expect(neighbourLink(again, friendName)).toBeVisible();
    await openView(again, "/notebook");
    await expect(again.getByLabel("Your note")).toHaveValue("milk");
    await close(again);
  });
}

test("with --backup off, a restarted nara gets its memories from its neighbours alone", async ({
  page,
  browser,
}) => {
  await start("--backup", "off");
  const clout = await earnClout(page);
  expect(clout).toBeGreaterThan(2 * maxCostOfLeaving);
  const storageState = await close(page);

  const again = await browser.newPage({ storageState });
  await again.goto(server.url);
  expect(await cloutOn(again)).toBeGreaterThan(clout - maxCostOfLeaving);
  await close(again);

  await restart("SIGTERM", "--backup", "off");
  const afterAll = await browser.newPage({ storageState });
  await afterAll.goto(server.url);
  expect(await cloutOn(afterAll)).toBe(0);
  await close(afterAll);
});
