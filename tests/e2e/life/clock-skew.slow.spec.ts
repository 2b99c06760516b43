/**
 * Clock skew: a nara in a browser corrects its clock with the server's time. The tests shift the
 * server's clock, which makes the browser's clock appear wrong.
 */
import { join } from "node:path";
import { expect } from "@playwright/test";
import { naraSnippet } from "../../../src/ui/navigation/embedding.ts";
import { navigateTo, neighbours, timeline, visitAfterBirth } from "../support/nara-page.ts";
import { type Program, startProgram } from "../support/program.ts";
import { buildFolder } from "../support/server.ts";
import { test } from "../support/test.ts";
import { startWebsite, type Website } from "../support/website.ts";

let server: Program;
let website: Website;

/**
 * Starts a server whose clock is `behindMs` behind, and returns its URL.
 * @param delayMs delays the response to `/healthz`, from which pages read the server's time
 */
async function startServerBehind(behindMs: number, delayMs: number): Promise<string> {
  const moveClock = `import { ServerResponse } from "node:http";
    const [{ now }, { writeHead, end }] = [Date, ServerResponse.prototype];
    Date.now = () => now() - ${behindMs};
    ServerResponse.prototype.writeHead = function (...all) {
      return writeHead.apply(this.setHeader("date", new Date(Date.now()).toUTCString()), all);
    };
    ServerResponse.prototype.end = function (...all) {
      if (this.req.url !== "/healthz") return end.apply(this, all);
      setTimeout(() => end.apply(this, all), ${delayMs});
    };`;
  const started = await startProgram(
    process.execPath,
    [
      "--import",
      `data:text/javascript,${encodeURIComponent(moveClock)}`,
      join(buildFolder, "server", "main.js"),
      ..."--port 0 --plaza-tcp off --data-dir off --residents 2".split(" "),
    ],
    /http:\/\/[^\s/]+:(\d+)/,
  );
  server = started;
  website = await startWebsite();
  return `http://127.0.0.1:${started.readyMatch[1]}`;
}
test.afterEach(async () => {
  website.stop();
  await server.stop();
});

for (const [how, aheadMs, delayMs] of [
  ["three minutes ahead", 180_000, 0],
  ["two years behind and a slow server", -2 * 365 * 86_400_000, 2000],
] as const) {
  test(`the page and both embeds work with the clock ${how}`, async ({ page, context }) => {
    const url = await startServerBehind(aheadMs, delayMs);
    const name = await visitAfterBirth(page, url);
    await expect(neighbours(page)).toHaveCount(2);
    await expect(timeline(page).first().locator("time")).toHaveText(/now|\d s/);
    await navigateTo(page, "Post");
    await page.getByLabel("Message").fill("what time is it?");
    await page.getByRole("button", { name: "Send" }).click();
    await expect(page.getByRole("article")).toContainText("what time", { timeout: 70_000 });

    const guest = await context.newPage();
    website.html = naraSnippet({ name }, url);
    await guest.goto(website.url);
    const iframe = guest.frameLocator("nara-embed iframe");
    await expect(iframe.locator("#visit")).toHaveText("Visit");

    website.html = `<script src="${url}/embed.js" async></script>`;
    await guest.reload();
    await iframe.getByRole("button", { name: "Say hello" }).click();
    await expect(iframe.getByRole("status")).toContainText(/You wave/i);
    await iframe.locator("li:not(.me) button").first().click();
    await iframe.getByRole("button", { name: "Play rock" }).click();
    await expect(iframe.getByRole("status")).toContainText(/Your rock|your rock|both chose rock/);
    await server.stop();
    await expect(iframe.getByRole("status")).toHaveText("No connection.");
  });
}
