/**
 * Features that work across the villages of one server: invitations, friends, profiles, link
 * previews and pats (clicks on an embedded nara).
 */
import { type Browser, expect, type Page } from "@playwright/test";
import { createNara } from "../../../src/library/node.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { useLink } from "../support/devices.ts";
import {
  naraNameOn,
  navigateTo,
  openView,
  shortName,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { startWebsite, type Website } from "../support/website.ts";

let server: TestServer;
let website: Website;

test.beforeEach(async () => {
  // With size 1, a village admits one new visitor, and a second visitor only by invitation.
  server = await startServer("--residents", "1", "--passive-residents", "--village-size", "1");
});
test.afterEach(() => server.stop());
test.beforeAll(async () => {
  website = await startWebsite();
});
test.afterAll(() => website.stop());

const newPhone = async (browser: Browser) =>
  (await browser.newContext({ viewport: { width: 390, height: 844 } })).newPage();

async function visitAndConnect(page: Page): Promise<string> {
  const name = await visitAfterBirth(page, server.url);
  await expect(page.locator(".hill > li").first()).toBeVisible();
  return name;
}

async function invitationOf(page: Page): Promise<string> {
  await openView(page, "/invite");
  const link = await page.getByRole("textbox", { name: "Invitation link" }).inputValue();
  await page.keyboard.press("Escape");
  return link;
}

async function expectVillage(page: Page, village: number): Promise<void> {
  await openView(page, "/settings?network");
  await expect(page.getByText(`Your nara is in village ${village} on`)).toBeVisible();
}

test("an invited user joins the friend's village, and is assigned to it again later", async ({
  browser,
}) => {
  const first = await createNara({ server: server.url });
  await first.start();
  await expect.poll(() => first.view().plaza.state).toBe("open");
  const ana = await newPhone(browser);
  await visitAndConnect(ana);
  const link = await invitationOf(ana);
  const code = new URL(link).hash.slice(1);

  const program = await createNara({ server: server.url, invitation: code });
  await program.start();
  await expect.poll(() => program.view().plaza.state).toBe("open");
  expect(program.view().mesh.village).toBe(2);
  await program.stop();

  const ben = await newPhone(browser);
  await ben.goto(link);
  await ben.getByRole("button", { name: "Accept", exact: true }).click();
  await expect(ben.getByRole("textbox", { name: "Your letter" })).toBeVisible();
  await expectVillage(ben, 2);

  // Free the slot in village 1, so that a nara without an assignment would be placed there.
  await first.stop();
  await ana.close();
  const otherPlaza = ben.getByLabel("Custom plaza");
  await otherPlaza.fill("ws://127.0.0.1:1/mqtt");
  await otherPlaza.press("Enter");
  await expect(ben.getByText("Your nara is in village")).toHaveCount(0);
  await otherPlaza.fill("");
  await otherPlaza.press("Enter");
  await expect(ben.getByText("Your nara is in village 2 on")).toBeVisible();

  await openView(ben, "/settings");
  await ben.getByText("Add a device", { exact: true }).click();
  const linkCode = await ben.locator(".link-code code").textContent();
  const tablet = await newPhone(browser);
  await useLink(tablet, `${server.url}/sign-in#${linkCode?.replaceAll(" ", "")}`);
  await tablet.getByRole("button", { name: /^Continue as .*$/ }).click();
  await naraNameOn(tablet);
  await expectVillage(tablet, 2);

  const guest = await tablet.context().newPage();
  website.html = `<script src="${server.url}/embed.js" async></script>`;
  await guest.goto(website.url);
  const iframe = guest.frameLocator("nara-embed iframe");
  const opened = tablet.context().waitForEvent("page");
  await iframe.getByRole("button", { name: "What is this?" }).click();
  await iframe.getByRole("link", { name: "Bring my own nara" }).click();
  await (await opened).getByRole("button", { name: "Let's go" }).click();
  await expect(tablet.getByText("Your nara is in village")).toHaveCount(0);
  await tablet.goto(server.url);
  await tablet.getByRole("button", { name: "Go home" }).click();
  await expectVillage(tablet, 2);
});

test("a nara in another village has a profile and a link preview, receives pats, and can be a friend", {
  tag: "@waiting",
}, async ({ browser, request }) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  await visitAndConnect(ana);
  const benName = await visitAndConnect(ben);
  await expectVillage(ben, 2);

  await expect
    .poll(async () => (await request.get(`${server.url}/card/${benName}.png`)).status())
    .toBe(200);
  expect((await request.post(`${server.url}/embed/${benName}/pat`)).status()).toBe(204);
  const preview = await (await request.get(`${server.url}/nara/${benName}`)).text();
  expect(preview).toContain(`/card/${benName}.png`);
  await ana.goto(`${server.url}/nara/${benName}`);
  const portrait = ana.locator(".portrait");
  await expect(portrait).toContainText("It lives in another village.");
  await expect(portrait.locator(".creature")).toHaveAttribute("data-mood", "awake");
  await expect(ana.getByRole("button", { name: "Tease" })).toHaveCount(0);
  expect(await axeViolationsOf(ana)).toEqual([]);
  await ana.keyboard.press("Escape");

  await ana.goto(await invitationOf(ben));
  await ana.getByRole("button", { name: "Accept", exact: true }).click();
  await expect(ana.getByText("awake · in another village")).toBeVisible();
  await openView(ana, `/nara/${benName}`);
  await ana.getByRole("button", { name: `Wave at ${shortName(benName)}` }).click();
  await expect(portrait).toContainText("Your friend. It lives in another village.");

  await ben.goto(server.url);
  await navigateTo(ben, "Neighbours");
  const friends = ben.getByRole("region", { name: "Friends" });
  await expect(friends).toContainText("in another village");
  await expect(friends.locator("[data-online]")).toHaveAttribute("data-online", "ONLINE");

  await ana.goto(server.url);
  const onHill = ana.locator(`.hill [data-nara="${benName}"] .creature`);
  await expect(onHill).toHaveAttribute("data-mood", "awake");
  await ben.close({ runBeforeUnload: true });
  await expect(onHill).toHaveAttribute("data-mood", "asleep", { timeout: 120_000 });

  // A nara collects its pats when it connects.
  const back = await ben.context().newPage();
  await back.goto(`${server.url}/me`);
  await back.getByText("Embed", { exact: true }).click();
  await expect(back.getByText("Visitors have patted your nara once.")).toBeVisible();
});
