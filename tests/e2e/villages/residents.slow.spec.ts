/** The residents' presents and welcome postcards (docs/explanation/interface.md). */
import { expect } from "@playwright/test";
import { postcards } from "../../../src/locales/es/resident-lines.ts";
import { withTarget } from "../../../src/nara/events/quips.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { exposeWorkerPort, newPhone, sendCommand } from "../support/commands.ts";
import { navigateTo, openView, visit } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

/**
 * Each test has its own server, so that its nara does not carry postcards for the nara of another
 * test.
 */
let server: TestServer;

test.beforeEach(async ({ context }) => {
  server = await startServer("--residents", "3", "--passive-residents");
  await exposeWorkerPort(context);
});

test.afterEach(() => server.stop());

test("on the second day Pim leaves a present, which stays on Pim's profile", async ({ page }) => {
  const storyRequests: string[] = [];
  page.on("request", (request) => {
    if (/resident-stories|present-views/.test(request.url())) storyRequests.push(request.url());
  });
  await visit(page, server.url);
  await sendCommand(page, "setPreferences", [{ nickname: "Ana" }]);
  await navigateTo(page, "Neighbours");
  const residents = page.getByRole("region", { name: "Residents" });
  await expect(residents).toContainText("collects stones", { timeout: 30_000 });
  expect(storyRequests).toEqual([]);
  const pim = residents.getByRole("link", { name: "Pim" });
  const profile = page.getByRole("dialog", { name: "Pim" });
  await pim.click();
  await expect(profile).toContainText("Pim's story");
  await expect(profile.locator("progress")).toHaveJSProperty("value", 1);
  await expect(profile).not.toContainText("You've dropped by on");
  await page.keyboard.press("Escape");

  await navigateTo(page, "Home");
  await page.clock.setFixedTime(Date.now() + 86_400_000);
  await expect(page.getByText("Pim left something at your door")).toBeVisible();
  expect(await axeViolationsOf(page)).toEqual([]);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  const present = page.getByRole("region", { name: "From Pim" });
  await expect(present).toBeFocused();
  await expect(present).toContainText("Ana, this is my second-best stone.");
  expect(await axeViolationsOf(page)).toEqual([]);
  await present.getByRole("button", { name: "Thanks, Pim" }).click();
  await expect(page.getByText("left something at your door")).toBeHidden();

  await navigateTo(page, "Neighbours");
  await pim.click();
  await expect(profile).toContainText("You've dropped by on 2 days.");
  await expect(profile.locator("progress")).toHaveJSProperty("value", 2);
  await expect(profile.getByRole("region", { name: "From Pim" })).toContainText("second-best");
  expect(await axeViolationsOf(page)).toEqual([]);
});

test("a character who does not live in the village posts its present", async ({ page }) => {
  await visit(page, server.url);
  for (const day of [1, 2, 3, 4, 5]) await sendCommand(page, "meetResidents", [day]);
  for (const giver of ["pim", "oda", "bram"] as const)
    await sendCommand(page, "openPresent", [giver]);
  await expect(page.getByText("Fen sent you a parcel")).toBeVisible();
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await expect(page.getByRole("region", { name: "From Fen" })).toContainText("I coach a snail");
});

test("a welcome stays out of the album, and only an impostor can be reported", async ({
  page,
  browser,
}) => {
  await visit(page, server.url);
  await openView(page, "/post");
  await expect(page.locator(".traveller")).toBeVisible({ timeout: 45_000 });
  const report = page.getByRole("link", { name: /report$/i });
  await expect(report).toHaveCount(0);
  await navigateTo(page, "Neighbours");
  await page.getByRole("region", { name: "Residents" }).getByRole("link", { name: "Pim" }).click();
  await expect(page.getByRole("button", { name: "Block" })).toBeVisible();
  await expect(report).toHaveCount(0);
  expect(await sendCommand(page, "listAlbumItems", [])).toEqual([]);

  const impostor = await newPhone(browser);
  const name = await visit(impostor, server.url);
  await sendCommand(impostor, "setPreferences", [{ nickname: "Pim" }]);
  await openView(page, `/nara/${name}`);
  await expect(report).toBeVisible();
});

test.describe("in Spanish", () => {
  test.use({ locale: "es" });

  test("the welcome postcard is translated, and updates with the user's nickname", async ({
    page,
  }) => {
    await visit(page, server.url);
    await openView(page, "/post");
    const greetings = Object.values(postcards).flatMap(({ welcome }) => welcome);
    for (const nickname of ["Ana", "Bea"]) {
      await sendCommand(page, "setPreferences", [{ nickname }]);
      const showsGreeting = async () => {
        const text = (await page.locator("main").textContent()) ?? "";
        return greetings.some((greeting) => text.includes(withTarget(greeting, nickname)));
      };
      await expect.poll(showsGreeting, { timeout: 45_000 }).toBe(true);
    }
  });
});
