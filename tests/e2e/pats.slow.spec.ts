/** Readers pat an embedded nara, and its owner learns how many did (docs/explanation/embedding.md). */
import { expect, test } from "@playwright/test";
import { embedLine } from "../../src/ui/base/embedding.ts";
import { statusAt } from "../server/support/web-client.ts";
import { navigateTo, shortName, visitAfterBirth } from "./support/nara-page.ts";
import { serverForAllTests } from "./support/shared-server.ts";
import { startWebsite, type Website } from "./support/website.ts";

const server = serverForAllTests("--residents", "1", "--calm-residents");
let website: Website;

test.beforeAll(async () => {
  website = await startWebsite();
});
test.afterAll(() => website.stop());

test("readers pat a sleeping nara, and its owner sees the count after returning", async ({
  page,
  context,
  browser,
}) => {
  const name = await visitAfterBirth(page, server.url);
  website.html = embedLine(name, server.url);
  const reader = await browser.newPage({ hasTouch: true });
  await reader.goto(website.url);
  const frame = reader.frameLocator("nara-embed iframe");
  await expect(frame.getByText("Visit")).toBeVisible();
  await page.close({ runBeforeUnload: true });
  await expect(frame.getByText("asleep", { exact: true })).toBeVisible();

  const button = frame.getByRole("button", { name: `Pat ${shortName(name)}` });
  const creature = frame.locator(".creature");
  for (const pat of [() => button.tap(), () => button.press("Enter")]) {
    await reader.reload();
    await expect(reader.locator("iframe")).toHaveCSS("opacity", "1");
    await expect(creature).toHaveAttribute("data-mood", "asleep");
    const answer = reader.waitForResponse(`${server.url}/embed/${name}/pat`);
    await pat();
    await expect(creature).toHaveAttribute("data-mood", "stirring");
    await expect(frame.locator("#heart")).toBeVisible();
    expect((await answer).status()).toBe(204);
  }
  await reader.close();
  const port = Number(new URL(server.url).port);
  const otherReader = { method: "POST", from: "127.0.0.2" };
  expect(await statusAt({ port }, `/embed/${name}/pat`, otherReader)).toBe(204);

  const owner = await context.newPage();
  await owner.goto(server.url);
  await navigateTo(owner, "Me");
  await owner.getByText("Embed", { exact: true }).click();
  // The first reader has patted twice, and counts once.
  await expect(owner.getByText("Visitors have patted your nara 2 times.")).toBeVisible();
});
