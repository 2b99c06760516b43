import { expect } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { exposeWorkerPort, newPhone, sendCommand } from "../support/commands.ts";
import { navigateTo, openView, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let server: TestServer;

test.beforeEach(async () => {
  server = await startServer("--residents", "3", "--passive-residents");
});
test.afterEach(() => server.stop());

test("the map shows a neighbour's tease, a postcard's route and the stash", async ({
  page,
  context,
  browser,
}) => {
  await exposeWorkerPort(context);
  const name = await visitAfterBirth(page, server.url);
  await navigateTo(page, "Network");
  const map = page.getByRole("region", { name: "Map", exact: true });
  const naras = map.getByRole("toolbar", { name: "Naras on the map" }).getByRole("button");
  const neighbour = await newPhone(browser);
  await visitAfterBirth(neighbour, server.url);
  await openView(neighbour, "/network?tab=map");
  for (const each of [page, neighbour])
    await expect(each.getByText("mesh · 4 peers")).toBeVisible({ timeout: 60_000 });

  await test.step("a tease appears without any input", () =>
    Promise.all([
      expect(map.getByText(`teases ${shortName(name)}`)).toBeVisible(),
      sendCommand(neighbour, "tease", [name]),
    ]));

  await test.step("a postcard shows its stops", async () => {
    await map.getByRole("button", { name: "Send a postcard" }).click();
    await expect(map.getByRole("status")).toContainText("Your postcard came home");
    await expect(naras.filter({ hasText: "stop 3" })).toBeVisible();
  });

  await test.step("the stash shows its confidants, and the note stays as it is", async () => {
    // Without a note or a quorum, only one action can start.
    await expect(map.locator(".map-actions > button")).toHaveText(["Send a postcard"]);
    await openView(page, "/notebook");
    await page.getByRole("dialog").getByRole("textbox").fill("water the fern");
    await page.getByRole("button", { name: "Save" }).click();
    await page.keyboard.press("Escape");
    await map.getByRole("button", { name: "Check the stash" }).click();
    await expect(map.getByRole("status")).toContainText("3 of 3 confidants");
    await expect(naras.filter({ hasText: "confidant" })).toHaveCount(3);
    expect((await sendCommand(page, "readNote", [])).note?.text).toBe("water the fern");
    expect(await axeViolationsOf(page)).toEqual([]);
  });

  await test.step("the table says the same, and follows a selection by keyboard", async () => {
    await naras.first().press("ArrowRight");
    await page.keyboard.press("Enter");
    await expect(page).toHaveURL(/nara=/);
    await map.getByRole("button", { name: "Table", exact: true }).click();
    await expect(map.getByRole("rowheader")).toHaveCount(1);
    await map.getByRole("rowheader").getByRole("button").click();
    await expect(map.getByRole("row").filter({ hasText: "confidant" })).toHaveCount(3);
    expect(await axeViolationsOf(page)).toEqual([]);
  });
});

test("a result leaves the map after a minute, and does not return", async ({ page }) => {
  await page.clock.install();
  await visitAfterBirth(page, server.url);
  await navigateTo(page, "Network");
  await page.getByText("mesh · 3 peers").waitFor();
  const send = page.getByRole("button", { name: "Send a postcard" });
  const stops = page.getByRole("toolbar").getByText(/^stop \d/);
  await send.click();
  await expect(stops).toHaveCount(3);
  await page.locator(".map-status summary").focus();
  await page.clock.fastForward(90_000);
  await expect(stops).toHaveCount(0);
  await expect(send).toBeFocused();

  await navigateTo(page, "Me");
  await navigateTo(page, "Network");
  await expect(page.getByText("Try it, and watch")).toBeVisible();
});
