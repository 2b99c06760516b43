/** Checks every view with axe, at laptop and phone width, in light and dark mode. */
import { expect, type Locator, type Page } from "@playwright/test";
import { addressOf, type ViewName } from "../../../src/shared/addresses.ts";
import { expectNoAxeViolations } from "../support/axe.ts";
import { exposeWorkerPort, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { createMemoryDump } from "../support/memory-dump.ts";
import {
  firstNeighbourName,
  importDump,
  naraNameOn,
  openView,
  visit,
} from "../support/nara-page.ts";
import { findSociableSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";
import { allOf } from "../support/waiting-reads.ts";

const server = serverForEachTest({ residents: 3, passiveResidents: true });

const sheet = (page: Page): Locator => page.getByRole("dialog");

/** Opens a sheet (a view in a dialog), waits until it contains `text`, and checks it with axe. */
async function checkSheet(page: Page, address: string, text: string | RegExp = ""): Promise<void> {
  await openView(page, address);
  await expect(sheet(page)).toContainText(text || /\S/);
  await expectNoAxeViolations(page, address);
}

async function closeSheet(page: Page): Promise<void> {
  await sheet(page).getByRole("button", { name: "Close", exact: true }).click();
  await expect(page.locator("dialog")).toHaveCount(0);
}

/** Opens the page, waits for a neighbour, and returns the neighbour's name. */
async function openWithNeighbour(page: Page): Promise<string> {
  await visit(page, server.url);
  return firstNeighbourName(page);
}

test("axe finds no violation in the settings and in the sheets of the user's own nara", async ({
  page,
}) => {
  await openWithNeighbour(page);
  await checkSheet(page, addressOf("nara", await naraNameOn(page)), "This is your nara.");
  await closeSheet(page);
  await checkSheet(page, addressOf("embed", await naraNameOn(page)), "Paste this");
  await closeSheet(page);
  await checkSheet(page, addressOf("settings"), "Quiet hours");
  for (const summary of await allOf(sheet(page).locator("summary"))) await summary.click();
  await expectNoAxeViolations(page, "settings with all sections expanded");
  await closeSheet(page);
  const views: readonly ViewName[] = [
    "album",
    "notebook",
    "devices",
    "about",
    "signIn",
    "recovery",
    "readers",
    "postcard",
  ];
  for (const view of views) {
    await checkSheet(page, addressOf(view, "example.org"));
    await closeSheet(page);
  }
});

test("axe finds no violation in the views that show events", async ({ page }) => {
  await exposeWorkerPort(page.context());
  await storeSoul(page, server.url, findSociableSoul());
  const neighbour = await openWithNeighbour(page);
  // The postcard and the dump's teases fill the clout ranking.
  await sendCommand(page, "queuePostcard", ["Hello"]);
  const { dump } = createMemoryDump(200, neighbour, Date.now());
  await openView(page, "/settings?network");
  await sheet(page).getByLabel("Size").selectOption("Custom");
  await importDump(page, dump);
  await expect(sheet(page)).toContainText("200 imported");
  await expectNoAxeViolations(page, "memory settings");
  await closeSheet(page);

  await checkSheet(page, addressOf("nara", neighbour), "You two");
  await sheet(page).getByRole("link", { name: "Show in the network" }).click();
  await expect(page).toHaveURL(`${server.url}/network?nara=${neighbour}`);
  await expect(page.getByText("Beliefs about this nara")).toBeVisible();
  await expectNoAxeViolations(page, "the network, with a neighbour selected");

  // A stranger's greeting has no raw form, which would tell its time.
  const { entries } = await sendCommand(page, "recallEvents", [{ nara: neighbour, limit: 100 }]);
  const event = entries.find(({ actor }) => actor === neighbour);
  await openView(page, `/network?event=${event?.id}`);
  await page.getByText("Raw event").click();
  await expectNoAxeViolations(page, "the network, with an event unfolded");

  for (const [address, text] of [
    [addressOf("clout"), "(you)"],
    [addressOf("game", neighbour), "Paper"],
  ] as const) {
    await checkSheet(page, address, text);
    await closeSheet(page);
  }
});
