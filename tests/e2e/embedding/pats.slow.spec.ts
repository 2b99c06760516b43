/**
 * Visitors of a website pat (click) an embedded nara, and its user sees how many did
 * (docs/explanation/embedding.md).
 */
import { expect } from "@playwright/test";
import { naraSnippet } from "../../../src/ui/navigation/embedding.ts";
import { statusAt } from "../../server/support/web-client.ts";
import { navigateTo, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { serverForAllTests } from "../support/shared-server.ts";
import { test } from "../support/test.ts";
import { startWebsite, type Website } from "../support/website.ts";

const server = serverForAllTests("--residents", "1", "--passive-residents");
let website: Website;

test.beforeAll(async () => {
  website = await startWebsite();
});
test.afterAll(() => website.stop());

test("visitors pat an offline nara, and its user sees the count after returning", async ({
  page,
  context,
  browser,
}) => {
  const name = await visitAfterBirth(page, server.url);
  website.html = naraSnippet({ name }, server.url);
  const visitor = await browser.newPage({ hasTouch: true });
  await visitor.goto(website.url);
  const iframe = visitor.frameLocator("nara-embed iframe");
  await expect(iframe.getByText("Visit")).toBeVisible();
  await page.close({ runBeforeUnload: true });
  await expect(iframe.getByText("asleep", { exact: true })).toBeVisible();

  const button = iframe.getByRole("button", { name: `Pat ${shortName(name)}` });
  const creature = iframe.locator(".creature");
  for (const pat of [() => button.tap(), () => button.press("Enter")]) {
    await visitor.reload();
    await expect(visitor.locator("iframe")).toHaveCSS("opacity", "1");
    await expect(creature).toHaveAttribute("data-mood", "asleep");
    const response = visitor.waitForResponse(`${server.url}/embed/${name}/pat`);
    await pat();
    await expect(creature).toHaveAttribute("data-mood", "stirring");
    await expect(iframe.locator("#heart")).toBeVisible();
    expect((await response).status()).toBe(204);
  }
  await visitor.close();
  const port = Number(new URL(server.url).port);
  const otherVisitor = { method: "POST", from: "127.0.0.2" };
  expect(await statusAt({ port }, `/embed/${name}/pat`, otherVisitor)).toBe(204);

  const userPage = await context.newPage();
  await userPage.goto(server.url);
  await navigateTo(userPage, "Me");
  await userPage.getByText("Embed", { exact: true }).click();
  // The first visitor has patted twice, but counts only once.
  await expect(userPage.getByText("Visitors have patted your nara 2 times.")).toBeVisible();
});
