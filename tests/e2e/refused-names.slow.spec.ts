/** What the page does if the server does not grant its name (docs/explanation/names.md). */
import { expect, type Page, test } from "@playwright/test";
import { nameRefusalReason } from "../../src/tunnel/handshake.ts";
import { takeName } from "../support/take-name.ts";
import { axeViolationsOf } from "./support/axe.ts";
import { naraNameOn, neighbours, visit } from "./support/nara-page.ts";
import { serverForAllTests } from "./support/shared-server.ts";
import { createTunnelProxy } from "./support/tunnel-proxy.ts";

const server = serverForAllTests("--residents", "1");
test.use({ viewport: { width: 375, height: 740 } });
const notice = (page: Page) => page.locator(".notice[role=alert]");

test("a newcomer learns why it is refused, and gets another name by itself if its own is taken", async ({
  page,
}) => {
  await using proxy = await createTunnelProxy(server.url);
  proxy.refuseWith(1013, nameRefusalReason("full", ""));
  const name = await visit(page, proxy.url);
  await expect(notice(page)).toContainText("This site is full");
  await page.getByLabel("What should the neighbours call you?").fill("Ana");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Ana");

  await takeName(name, server.url);
  proxy.forward();
  await expect(notice(page)).toContainText(`The name ${name} was taken`, { timeout: 60_000 });
  await expect(neighbours(page).first()).toBeVisible();
  await page.reload();
  await expect(notice(page)).toContainText(`is now ${await naraNameOn(page)}`);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Ana");
  await notice(page).getByRole("button").click();
  await expect(notice(page)).toHaveCount(0);
});

test("a nara that once had its name asks before it takes another", async ({ page }) => {
  await using proxy = await createTunnelProxy(server.url);
  const name = await visit(page, proxy.url);
  await expect(neighbours(page).first()).toBeVisible();
  proxy.refuseWith(1008, nameRefusalReason("taken", name));
  await expect(notice(page)).toContainText("Another nara has your nara's name");
  expect(await naraNameOn(page)).toBe(name);
  expect(await axeViolationsOf(page)).toEqual([]);
  await page.getByRole("button", { name: "Get a new name" }).click();
  await expect(notice(page)).toContainText(`The name ${name} was taken`);
});
