/**
 * What survives a restart of the server, with and without persistence of the residents
 * (docs/reference/server.md).
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { tables } from "../../../src/server/store/tables.ts";
import { entriesIn } from "../../support/stored-entries.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import {
  navigateTo,
  neighbourLink,
  openView,
  shortName,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { findSociableSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";

const residents = 3;
/**
 * The maximum clout lost by going offline. Each resident's observation of that costs at most 0.04,
 * and the page rounds to tenths.
 */
const maxCostOfLeaving = residents * 0.04 + 0.11;
/** A sociable soul, because a reserved nara awards no clout for postcards. */
const soul = findSociableSoul();

let folder: string;
let server: TestServer;

const start = async (...options: string[]): Promise<void> => {
  server = await startServer(
    ...["--residents", String(residents), "--passive-residents"],
    ...["--data-dir", folder, ...options],
  );
};

const restart = async (signal: NodeJS.Signals, ...options: string[]): Promise<void> => {
  await server.stopBy(signal);
  await start("--port", new URL(server.url).port, ...options);
};

test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "nara-restart-"));
});

test.afterEach(async () => {
  await server.stop();
  rmSync(folder, { recursive: true });
});

/**
 * Returns the clout once the neighbours have responded. Until then, the page shows a cached value.
 */
async function cloutOn(page: Page): Promise<number> {
  const card = page.getByRole("link", { name: /^Clout/ });
  await expect(card).toBeVisible();
  await expect(card.locator("[aria-busy=false]")).toBeVisible({ timeout: 90_000 });
  return Number(await card.locator("[data-clout]").textContent());
}

async function earnClout(page: Page): Promise<number> {
  const plaza = await listenToPlaza(server.plazaUrl);
  await storeSoul(page, server.url, soul);
  await meshIsJoined(server.url, plaza.messages, await visitAfterBirth(page, server.url));
  await plaza.close();
  expect(await cloutOn(page)).toBe(0);
  await openView(page, "/post?text=hello");
  await page.getByRole("button", { name: "Send" }).click();
  await navigateTo(page, "Home");
  await expect(page.getByRole("link", { name: /^Clout/ })).toContainText("thanks to postcards");
  return cloutOn(page);
}

async function close(page: Page) {
  const storageState = await page.context().storageState({ indexedDB: true });
  await page.context().close();
  return storageState;
}

/**
 * Waits until the residents' periodic write has stored a nara's chau, and with it all earlier events.
 * The relay may publish the chau only after 30 s, and the residents write once a minute.
 */
async function chauIsStored(name: string): Promise<void> {
  const isStored = async () =>
    Object.values(await entriesIn(folder, tables.backup))
      .flatMap((chunk) => chunk.split("\n"))
      .some((line) => line.includes('"svc":"chau"') && line.includes(`"From":"${name}"`));
  await expect.poll(isStored, { timeout: 150_000 }).toBe(true);
}

for (const signal of ["SIGTERM", "SIGKILL"] as const)
  test(`clout, offline neighbours and the note survive ${signal}`, {
    tag: signal === "SIGKILL" ? "@waiting" : [],
  }, async ({ page, browser }) => {
    test.setTimeout(480_000);
    await start();
    const clout = await earnClout(page);
    expect(clout).toBeGreaterThan(2 * maxCostOfLeaving);
    const neighbour = await browser.newPage();
    const neighbourName = await visitAfterBirth(neighbour, server.url);
    await navigateTo(page, "Neighbours");
    await expect(page.getByRole("region", { name: "People" })).toContainText(
      shortName(neighbourName),
    );
    await close(neighbour);
    await openView(page, "/notebook");
    await page.getByLabel("Your note").fill("milk");
    await page.getByRole("button", { name: "Save" }).click();
    await expect(page.getByText("Saved.", { exact: true })).toBeVisible();
    const storageState = await close(page);

    if (signal === "SIGKILL") await chauIsStored(neighbourName);
    await restart(signal);

    const nextVisit = await browser.newPage({ storageState });
    await nextVisit.goto(server.url);
    expect(await cloutOn(nextVisit)).toBeGreaterThan(clout - maxCostOfLeaving);
    await navigateTo(nextVisit, "Neighbours");
    await expect(neighbourLink(nextVisit, neighbourName)).toBeVisible();
    await openView(nextVisit, "/notebook");
    await expect(nextVisit.getByLabel("Your note")).toHaveValue("milk");
  });

test("with --persist-residents off, a nara's clout survives its own restart, but not the server's", async ({
  page,
  browser,
}) => {
  await start("--persist-residents", "off");
  const clout = await earnClout(page);
  expect(clout).toBeGreaterThan(2 * maxCostOfLeaving);
  const storageState = await close(page);

  const nextVisit = await browser.newPage({ storageState });
  await nextVisit.goto(server.url);
  expect(await cloutOn(nextVisit)).toBeGreaterThan(clout - maxCostOfLeaving);
  await close(nextVisit);

  await restart("SIGTERM", "--persist-residents", "off");
  const afterRestart = await browser.newPage({ storageState });
  await afterRestart.goto(server.url);
  expect(await cloutOn(afterRestart)).toBe(0);
});
