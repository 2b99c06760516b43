/**
 * Website villages: each visitor of a website that embeds a village gets a guest nara in an iframe,
 * and meets the website's other guests (docs/how-to/embedding.md).
 */
import { expect } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { shortName } from "../support/nara-page.ts";
import { inFullChromium, test } from "../support/test.ts";
import { startWebsite } from "../support/website.ts";

test.use(inFullChromium);

const server = serverForEachTest({ residents: 1 });

test("two guests of a website meet, and one teases the other", async ({ browser }) => {
  const website = await startWebsite();
  website.html = `<script src="${server.url}/embed.js" async></script>`;
  const visit = async () => {
    const page = await browser.newPage();
    await page.goto(website.url);
    return page.frameLocator("nara-embed iframe");
  };
  const [teaser, teased] = [await visit(), await visit()];
  const name = (await teased.locator("li.me").getAttribute("data-nara")) ?? "";
  const teaserName = (await teaser.locator("li.me").getAttribute("data-nara")) ?? "";
  await teaser.getByRole("button", { name: shortName(name) }).click();
  await teaser.getByRole("button", { name: "Tease" }).click();
  await expect(teased.getByRole("status")).toContainText(`${shortName(teaserName)} teases you`);
  website.stop();
});
