/** Pages update themselves to the build of their server (docs/explanation/browser.md). */
import { expect } from "@playwright/test";
import { naraNameOn, openView, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { appIsCached, test } from "../support/two-builds.ts";

test("opening a link updates all tabs, which keep their URLs, drafts and events", async ({
  page,
  context,
  gateway,
  next,
}) => {
  const name = await visitAfterBirth(page, gateway.url);
  await openView(page, "/network");
  await page.getByLabel("Search events").fill(`${shortName(name)} says hey there`);
  await expect(page.getByRole("status").getByText("1 found")).toBeAttached();
  await page.getByRole("log").getByRole("button").click();
  await expect(page).toHaveURL(/event=/);
  const firstEvent = `?event=${new URL(page.url()).searchParams.get("event")}`;
  await openView(page, "/");
  await appIsCached(page);
  await openView(page, "/post");
  await page.getByLabel("Message").fill("hello");
  await openView(page, "/notebook");
  await page.getByLabel("Your note").fill("milk");

  gateway.forwardTo(next.url);
  const reloaded = page.waitForEvent("load");
  const other = await context.newPage();
  await other.goto(`${gateway.url}/about#fragment`);
  await reloaded;
  await expect(page.getByLabel("Your note")).toHaveValue("milk");
  await page.getByRole("button", { name: "Discard changes" }).click();
  await page.keyboard.press("Escape");
  await openView(page, "/post");
  await expect(page.getByLabel("Message")).toHaveValue("hello");
  // The new server has no residents, so the event can only have survived the update in the nara's
  // own ledger.
  await openView(page, `/network${firstEvent}`);
  await expect(page.getByRole("log").getByRole("button", { expanded: true })).toContainText(
    "says hey there",
  );
  await expect(other).toHaveURL(`${gateway.url}/about#fragment`);
  await openView(page, "/");
  expect(await naraNameOn(page)).toBe(name);
});
