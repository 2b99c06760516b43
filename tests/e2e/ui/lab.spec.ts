/** The lab without a server (docs/how-to/hosting.md). */
import { expect } from "@playwright/test";
import { buttonIn, finishFirstExperiment, readyStepButton } from "../support/lab-page.ts";
import { startStaticHost } from "../support/static-host.ts";
import { test } from "../support/test.ts";

test("an experiment runs under a subpath of a file server, without connections, and stores only its tick", async ({
  page,
  context,
}) => {
  const host = await startStaticHost("dist/page/lab", "/some/folder/");
  const problems: string[] = [];
  page.on("pageerror", ({ message }) => problems.push(message));
  page.on("console", (line) => line.type() === "error" && problems.push(line.text()));
  page.on("websocket", (socket) => problems.push(socket.url()));
  page.on("request", (request) => {
    if (request.url().replace(/assets\/[\w.-]+$/, "") !== host.url) problems.push(request.url());
  });
  await page.addInitScript(() => {
    for (const name of ["SharedWorker", "sessionStorage", "caches"])
      Object.defineProperty(window, name, { get: () => reportError(new Error(`used ${name}`)) });
  });

  await page.goto(host.url);
  await finishFirstExperiment(page);
  await page.goto(host.url);
  await expect(page.getByRole("button", { name: "completed A rumour spreads" })).toBeVisible();

  expect(problems).toEqual([]);
  expect(await page.evaluate(() => Object.values(localStorage))).toEqual(["rumour"]);
  expect(await context.cookies()).toEqual([]);
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
  await expect(page.evaluate(() => fetch("."))).rejects.toThrow("Failed to fetch");
  host.stop();
});

test("a double click acts once, and the URL holds a link only until the run changes", async ({
  page,
}) => {
  const host = await startStaticHost("dist/page/lab", "/lab/");
  const copyLink = async (): Promise<void> => {
    await buttonIn(page, /^Copy link/).click();
    await expect(page).toHaveURL(/#/);
  };
  await page.goto(host.url);
  await buttonIn(page, "Unfollow").waitFor();
  await buttonIn(page, "Pause").click();
  await copyLink();
  // The button has become "Heal" by the second click.
  await buttonIn(page, "Split").click();
  await buttonIn(page, "Heal").waitFor();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(page).toHaveURL(host.url);
  await copyLink();
  await expect(page.locator(".lab-slider i")).toHaveCount(1);

  await buttonIn(page, "Start the first experiment").dblclick();
  await expect(page).toHaveURL(host.url);
  await page.locator(readyStepButton).dblclick();
  await expect(page.locator(readyStepButton)).toBeHidden();
  await expect(page.getByRole("alert")).toBeEmpty();
  await page.reload();
  await buttonIn(page, "Split").waitFor();
  host.stop();
});

test("on a phone, an experiment keeps the time bar in sight of its text and the map", async ({
  page,
}) => {
  const host = await startStaticHost("dist/page/lab", "/lab/");
  await page.setViewportSize({ width: 390, height: 720 });
  await page.goto(host.url);
  await buttonIn(page, "Start the first experiment").click();
  await page.locator(readyStepButton).waitFor();
  for (const viewport of [
    { width: 390, height: 720 },
    { width: 320, height: 568 },
    { width: 667, height: 375 },
  ]) {
    await page.setViewportSize(viewport);
    for (const part of [".experiment", ".lab-map"]) {
      await page.locator(part).evaluate((element) => element.scrollIntoView());
      await expect(page.locator(".lab-time")).toBeInViewport({ ratio: 0.99 });
    }
  }
  host.stop();
});
