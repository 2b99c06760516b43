/** The recent guests of a website sleep in its village (docs/explanation/embedding.md). */
import { chromium, expect } from "@playwright/test";
import { type TemporaryDataDir, temporaryDataDir } from "../../support/temporary-data-dir.ts";
import { chromiumArgs } from "../support/chromium-args.ts";
import { visit as openOwnPage, shortName } from "../support/nara-page.ts";
import { startServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { startWebsite, type Website } from "../support/website.ts";

// A guest without storage cannot return, so it would not sleep.
test.use({
  launchOptions: ({ launchOptions }, use) =>
    use({ ...launchOptions, args: chromiumArgs("partitioned") }),
});

let data: TemporaryDataDir;
let website: Website;
test.beforeAll(async () => {
  data = temporaryDataDir([]);
  website = await startWebsite();
});
test.afterAll(() => {
  website.stop();
  data.remove();
});

test("after a restart, a new reader finds an earlier guest asleep, but not a nara that was brought", async ({
  launchOptions,
}) => {
  // Only a guest that its browser has stored can return, and so sleeps.
  await using browser = await chromium.launch({
    ...launchOptions,
    args: chromiumArgs("partitioned"),
  });
  const start = async () => {
    const server = await startServer("--residents", "1", ...data.options);
    website.html = `<script src="${server.url}/embed.js" async></script>`;
    return server;
  };
  const visit = async () => {
    const page = await browser.newPage();
    await page.goto(website.url);
    return page.frameLocator("nara-embed iframe");
  };

  await using server = await start();
  const [earlier, own] = [await visit(), await browser.newPage()];
  const name = (await earlier.locator("li.me").getAttribute("data-nara")) ?? "";
  const brought = await openOwnPage(own, server.url);
  await own.goto(`${server.url}/readers/localhost`);
  await own.getByRole("button", { name: "Let's go" }).click();
  // On a phone, the hills are behind this text.
  await expect(own.getByText("Keep this page open")).toHaveCSS("background-color", /^rgb\(/);
  await earlier.getByRole("button", { name: shortName(brought) }).click();
  await expect(earlier.getByRole("status")).toHaveText(/is reading too Aura \w.* Clout −?\d/);
  await own.getByRole("button", { name: shortName(name) }).click();
  await expect(own.locator(".nara-facts")).toHaveText(/^Aura \w.* Clout −?\d/);
  const aura = await own.locator(".nara-facts b").first().textContent();
  await server.stop();
  await Promise.all(browser.contexts().map((context) => context.close()));

  await using _restarted = await start();
  const later = await visit();
  await later.getByRole("button", { name: `${shortName(name)}, asleep` }).click();
  await expect(later.getByRole("button", { name: "asleep" })).toHaveCount(1);
  await expect(later.getByText("1 reader here")).toBeVisible();
  await expect(later.getByRole("status")).toHaveText(
    new RegExp(`^${shortName(name)} was here (today|yesterday) Aura ${aura} Clout 0$`),
  );
  await expect(later.locator("footer").getByRole("button")).toHaveText(["Back"]);

  await later.getByRole("button", { name: "Back" }).click();
  await later.getByRole("button", { name: "What is this?" }).click();
  await later.getByRole("button", { name: "Hide others" }).click();
  await expect(later.getByRole("listitem")).toHaveCount(1);
});
