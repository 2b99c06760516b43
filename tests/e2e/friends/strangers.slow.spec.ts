/**
 * `--strangers hidden` in real pages, which hides text written by users who are not friends.
 * postcards.slow.spec.ts covers the default policy.
 */
import { expect } from "@playwright/test";
import { neighbours, openView, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let server: TestServer;
test.afterEach(() => server.stop());

test("a stranger's nickname and postcard text are hidden, and friend requests are not offered", async ({
  browser,
}) => {
  server = await startServer(..."--strangers hidden --residents 2 --passive-residents".split(" "));
  const [ana, mallory] = [await browser.newPage(), await browser.newPage()];
  const anaName = await visitAfterBirth(ana, server.url);
  const malloryName = await visitAfterBirth(mallory, server.url);
  await openView(mallory, "/settings");
  await mallory.getByLabel("Your nara's nickname").fill("Spam");
  await mallory.getByLabel("Your nara's nickname").press("Enter");
  await openView(mallory, "/");
  for (const page of [ana, mallory])
    await expect(neighbours(page)).toHaveCount(3, { timeout: 60_000 });

  await openView(mallory, "/post?text=spam+card");
  await mallory.getByRole("button", { name: "Send" }).click();
  await mallory.getByText(/^4 stops in/).click();
  await expect(mallory.locator("ol").getByText(shortName(anaName))).toBeVisible();

  await openView(ana, "/post");
  await expect(ana.getByRole("region", { name: "Passing through" })).toContainText("From ");
  await expect(ana.getByRole("button", { name: "Show message" })).toHaveCount(0);
  await expect(ana.locator("body")).not.toContainText(/spam/i);
  await openView(ana, `/nara/${malloryName}`);
  await expect(ana.getByRole("dialog")).toContainText(shortName(malloryName));
  await expect(ana.getByRole("button", { name: "Ask to be friends" })).toHaveCount(0);
  await expect(ana.locator("body")).not.toContainText(/spam/i);
});
