/** The lab's links and controls, and the places in which it is hosted. */
import { execSync } from "node:child_process";
import { expect, type Locator } from "@playwright/test";
import { computeBuildId } from "../../../scripts/loading-plugins.ts";
import { cast, labLimits } from "../../../src/lab/contract/script.ts";
import { encodeLink } from "../../../src/lab/link.ts";
import { expectNoAxeViolations } from "../support/axe.ts";
import { faults, startGateway } from "../support/gateway.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { buttonIn, finishFirstExperiment } from "../support/lab-page.ts";
import { navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { startStaticHost } from "../support/static-host.ts";
import { test } from "../support/test.ts";
import { appIsCached } from "../support/two-builds.ts";
import { startWebsite } from "../support/website.ts";

const server = serverForEachTest({ residents: 0 });
test.use({ hasTouch: true, serviceWorkers: "allow" });

test("another website can frame the server's lab and the standalone build", async ({ page }) => {
  execSync("npm run build:lab", { stdio: "pipe" });
  const [host, website] = [await startStaticHost("dist/lab", "/a/b/"), await startWebsite()];
  const withoutSlash = host.url.slice(0, -1);
  for (const url of [`${server.url}/lab`, withoutSlash]) {
    website.html = `<iframe src="${url}" sandbox="allow-scripts allow-same-origin" width="1200" height="700"></iframe>`;
    await page.goto(website.url);
    const lab = page.frameLocator("iframe");
    await expect(lab.getByRole("log")).toContainText("teases");
    await expect(lab.getByText("Get your own nara")).toHaveCount(url === withoutSlash ? 0 : 1);
    await buttonIn(lab, /^Copy link/).click();
    await expect(lab.getByRole("alert").getByRole("textbox")).toHaveValue(/\/#[\w-]+$/);
  }
  host.stop();
  website.stop();
});

test("a link is the same after going back and after a reload, and a damaged one says so", async ({
  page,
}) => {
  const copyLink = async (): Promise<string> => {
    await page.evaluate(() => history.replaceState(null, "", "."));
    await buttonIn(page, /^Copy link/).click();
    await expect(page).toHaveURL(/#/);
    return new URL(page.url()).hash;
  };
  await page.goto(`${server.url}/lab`);
  await finishFirstExperiment(page);
  const link = await copyLink();

  await page.getByRole("slider").press("Home");
  await expect(buttonIn(page, "Next experiment")).toBeHidden();
  await page.getByRole("slider").press("End");
  await buttonIn(page, "Next experiment").waitFor();
  expect(await copyLink()).toBe(link);

  await page.reload();
  await page.getByText("reproduced exactly").waitFor();
  expect(await copyLink()).toBe(link);

  await page.goto(`${server.url}/lab${link.slice(0, -9)}`);
  await expect(page.getByRole("alert")).toContainText("damaged");
  await expect(page.getByRole("log")).toContainText("teases");
});

test("a link to the last moment of a run reports a divergence", async ({ page }) => {
  // Crashed naras make the replay instant.
  const actions = cast
    .slice(0, 3)
    .map((nara) => ({ atMs: 0, action: { type: "crash", nara } as const }));
  const link = await encodeLink({
    build: computeBuildId(),
    script: { seed: 1, naraCount: 3, actions },
    atMs: labLimits.maxDurationMs,
    focus: {},
    checksum: "wrong",
  });
  await page.goto(`${server.url}/lab/#${link}`);
  await expect(page.getByRole("alert")).toContainText("doesn't match");
});

test("a refused command is announced, and Back leaves the inspector but not the run", async ({
  page,
}) => {
  await page.goto(`${server.url}/lab`);
  await buttonIn(page, "Unfollow").waitFor();
  await buttonIn(page, "Pause").click();
  await buttonIn(page, /^Copy link/).click();
  await expect(page).toHaveURL(/#/);
  await buttonIn(page.getByRole("toolbar"), /^Mochi/).click();
  await buttonIn(page, "More…").click();
  await expect(page.getByText("It can ask for a checkpoint in a few minutes.")).toBeVisible();
  await page.keyboard.press("Escape");
  await buttonIn(page, "Split").click();
  // The second tease falls into the cooldown of the first.
  for (const name of ["Tease…", "Pax", "Tease…", "Pax"])
    await buttonIn(page.locator(".lab-nara"), name).click();
  await expect(page.getByRole("alert")).toContainText("That didn't work. Mochi:");

  await buttonIn(page, "See what it knows").click();
  await page.locator(".dashboard").waitFor();
  await buttonIn(page, /^Copy link/).click();
  await expect(page.getByRole("alert")).toContainText("replays this run");
  const link = page.url();
  await page.goBack();
  await expect(page.locator(".dashboard")).toBeHidden();
  await expect(page).toHaveURL(link);
  await expect(buttonIn(page, "Heal")).toBeVisible();
});

test("Escape closes the details in the inspector first, and then the inspector", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(`${server.url}/lab`);
  await buttonIn(page, "Unfollow").waitFor();
  await buttonIn(page, "Pause").click();
  await buttonIn(page.getByRole("toolbar"), /^Mochi/).click();
  await buttonIn(page, "See what it knows").click();
  await page.getByRole("grid").getByRole("button").first().click();
  await expect(page.locator(".network-details")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator(".network-details")).toHaveCount(0);
  await expect(page.locator(".dashboard")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator(".dashboard")).toBeHidden();
});

test("a pause freezes the messages in flight, and going back discards them", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.clock.install();
  await page.goto(`${server.url}/lab`);
  await buttonIn(page, "Unfollow").waitFor();
  await buttonIn(page, "Pause").click();
  await buttonIn(page, "Step").click();
  await expect(page.locator(".sky-legend")).toContainText("→");
  const pictureAfter = async (ms: number) => {
    await page.clock.runFor(ms);
    return page.locator("canvas").evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  };
  const frozen = await pictureAfter(100);
  expect(await pictureAfter(5000)).toBe(frozen);
  await page.getByRole("slider").press("Home");
  await expect(page.getByRole("timer")).toHaveText("0:00:00");
  expect(await pictureAfter(100)).not.toBe(frozen);
});

const inputs = {
  touch: (control: Locator) => control.tap(),
  async keyboard(control: Locator) {
    const { keyboard } = control.page();
    while (!(await control.evaluate((element) => element.matches(":focus"))))
      await keyboard.press("Tab");
    await keyboard.press("Enter");
  },
};

for (const [input, press] of Object.entries(inputs)) {
  test(`actions work by ${input} alone`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${server.url}/lab`);
    await buttonIn(page, "Unfollow").waitFor();
    // Each control after the first of its row appears only if the previous one has worked.
    for (const name of [
      ["Pause"],
      ["Split", "Heal"],
      ["Network…", "Plaza: on", "Plaza: off"],
      [/^Loss/, "20 %", "Loss: 20 %", "0 %"],
      ["Add a nara"],
      [/^Mochi/, "Crash", "Restart", "More…", "Note…", "Save", /^Mochi/],
    ].flat())
      await press(buttonIn(page, name).first());
    await expect(buttonIn(page.getByRole("toolbar"), /^Kiki/)).toBeVisible();
    await expect(page.getByRole("log")).toContainText("You give Mochi a note");
  });
}

test("a selection keeps the chart of a chaos, and on a phone its actions cover no nara", async ({
  page,
}) => {
  await page.goto(`${server.url}/lab`);
  await buttonIn(page, "Unfollow").waitFor();
  for (const name of ["Chaos", "Pause"]) await buttonIn(page, name).click();
  await buttonIn(page.getByRole("toolbar"), /^Mochi/).click();
  const details = page.getByRole("region", { name: "Mochi", exact: true });
  await expect(details.locator(".step-chart")).toBeInViewport();

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(buttonIn(details, "Crash")).toBeInViewport();
  await expect(page.locator(".lab-map .lab-nara")).toHaveCount(0);
  await expectNoAxeViolations(page, "a selected nara on a phone");
});

test("the lab has no accessibility violations", async ({ page }) => {
  await page.goto(`${server.url}/lab`);
  await buttonIn(page, "Unfollow").waitFor();
  for (const name of ["Chaos", "Pause"]) await buttonIn(page, name).click();
  await expectNoAxeViolations(page, "chaos");
  await finishFirstExperiment(page);
  await expectNoAxeViolations(page, "a finished experiment");
  await buttonIn(page.getByRole("toolbar"), /^Mochi/).click();
  await expectNoAxeViolations(page, "a selected nara");
  await buttonIn(page, "See what it knows").click();
  await page.locator(".dashboard").waitFor();
  await expectNoAxeViolations(page, "the inspector");
});

test("the app links to the lab without downloading it, and explains it when offline", async ({
  page,
  context,
}) => {
  const gateway = await startGateway(server.url);
  gateway.injectFault(/\blab\b/, faults["a lost connection"]);
  await visitAfterBirth(page, gateway.url);
  await appIsCached(page);
  const link = { name: "in the lab" };
  await expect(page.getByRole("link", link)).toBeVisible();
  await navigateTo(page, "Network");
  await expect(page.getByRole("link", { name: "Open the lab" })).toBeVisible();
  await openView(page, "/about");
  expect(gateway.faultCount()).toBe(0);

  const opened = context.waitForEvent("page");
  await page.getByRole("dialog").getByRole("link", link).click();
  const lab = await opened;
  await expect(lab.getByRole("heading", { name: "The lab needs a connection" })).toBeVisible();
  gateway.clearFault();
  await expect(lab.getByRole("log")).toContainText("teases");
  await expect(page).toHaveURL(/about$/);

  await lab.goto(`${gateway.url}/lab?lang=es#x`);
  await expect(lab).toHaveURL(`${gateway.url}/lab/?lang=es#x`);
  await expect(buttonIn(lab, "English")).toBeVisible();
  gateway.stop();
});
