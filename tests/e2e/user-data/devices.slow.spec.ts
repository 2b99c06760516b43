/**
 * One nara on several devices, and its recovery (docs/explanation/user-data.md). Each device is a
 * browser profile.
 */
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import type { DataRecord } from "../../../src/app/user-data/records.ts";
import { axeViolationsOf } from "../support/axe.ts";
import {
  addAuthenticator,
  continueAs,
  openSetting,
  ownName,
  shownCode,
  useHereButton,
  useLink,
} from "../support/devices.ts";
import {
  conversation,
  expectOwnName,
  openView,
  shortName,
  skipFirstStep,
  timeline,
  visit,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { type SilentProxy, startSilentProxy } from "../support/silent-proxy.ts";
import { test } from "../support/test.ts";
import { textsOf } from "../support/waiting-reads.ts";
import { startWebsite } from "../support/website.ts";

test.use({ viewport: { width: 390, height: 844 } });

let server: TestServer;
let proxy: SilentProxy;
/** The server's URL with `localhost`, because passkeys do not work on an IP address. */
let url: string;

test.beforeEach(async () => {
  server = await startServer("--residents", "1", "--passive-residents");
  proxy = await startSilentProxy(server.url);
  url = server.url.replace("127.0.0.1", "localhost");
});
test.afterEach(async () => {
  proxy.stop();
  await server.stop();
});

test("a user alternates between two devices, and recovers by cookie, passkey and link", async ({
  page: phone,
  browser,
}) => {
  const [laptop, friend] = [await browser.newPage(), await browser.newPage()];
  const ana = await visitAfterBirth(phone, url);
  const ben = await visitAfterBirth(friend, url);
  await phone.getByRole("link", { name: "Invite a friend" }).click();
  const invitation = phone.getByRole("textbox", { name: "Invitation link" });
  await expect(invitation).toHaveValue(/#/);
  await friend.goto(await invitation.inputValue());
  await button(friend, "Accept").click();
  const letters: string[] = [];
  const write = async (page: Page, text: string): Promise<void> => {
    await page.getByLabel("Your letter").fill(text);
    await button(page, "Send letter").click();
    await expect(page.getByLabel("Your letter")).toHaveValue("");
    letters.push(text);
  };
  const expectAllLetters = async (page: Page, from = ben): Promise<void> => {
    await openView(page, `/letters/${from}`);
    const dialog = conversation(page);
    const envelope = dialog.getByRole("button", { name: "Tap to open" });
    const texts = dialog.locator(".letter-text");
    await expect(envelope.or(texts)).not.toHaveCount(0, { timeout: 60_000 });
    // Letters may still be arriving, each in a new envelope.
    await expect(async () => {
      if (await envelope.isVisible()) await envelope.click({ timeout: 2000 });
      expect((await textsOf(texts)).toSorted()).toEqual(letters.toSorted());
    }).toPass({ timeout: 60_000 });
  };

  const link = await test.step("the first friendship offers a passkey", async () => {
    await addAuthenticator(phone);
    await openView(phone, "/");
    await skipFirstStep(phone);
    // Dismiss the offer of notifications, because Home shows one offer at a time and that offer
    // comes first.
    await button(phone, "No thanks").click();
    await button(phone, "Set up recovery").click();
    await button(phone, "Create a passkey").click();
    await expect(phone.getByText("Your passkey is ready.")).toBeVisible();
    await button(phone, "Show recovery link").click();
    const shown = await shownCode(phone);
    await inspect(phone, "recovery");
    return shown;
  });

  // An unread letter would have taken the place of the offers above.
  await write(friend, "Hello, phone");

  await test.step("a linked laptop takes over", async () => {
    await openSetting(phone, "Add a device");
    const code = await shownCode(phone);
    await write(friend, "Written while the code is shown");
    await useLink(laptop, `${proxy.url}/sign-in#${code}`);
    await continueAs(laptop, ana);
    // The notice of the sign-in would hide an offer in any case.
    await button(laptop, "Dismiss").click();
    await expect(useHereButton(phone)).toBeVisible();
    await inspect(phone, "use-here");
    await write(friend, "Hello, laptop");
    await expectAllLetters(laptop);
    await expect(laptop.getByText("Set up recovery")).toHaveCount(0);
  });

  await test.step("both devices write while the laptop is offline", async () => {
    proxy.fallSilent();
    await write(laptop, "Written offline");
    await useHereButton(phone).click();
    await expect(ownName(phone)).toBeAttached();
    await openView(phone, `/letters/${ben}`);
    await write(phone, "Written on the phone");
    await write(friend, "Written meanwhile");
    proxy.recover();
    await expect(useHereButton(laptop)).toBeVisible();
    await expectAllLetters(phone);
    await expectAllLetters(friend, ana);
    await expect(conversation(phone).getByText("Delivered").last()).toBeVisible();
    await friend.context().close();
  });

  const data = await test.step("both devices have identical data", async () => {
    // Reopening the page takes the nara over without a prompt.
    await visit(laptop, proxy.url);
    await expect(useHereButton(phone)).toBeVisible();
    await expectAllLetters(laptop);
    const exported = await exportData(laptop);
    await useHereButton(phone).click();
    await expect(useHereButton(laptop)).toBeVisible();
    expect(await exportData(phone)).toEqual(exported);
    await laptop.context().close();
    return exported;
  });

  await test.step("after script storage is cleared, the cookie restores the nara", async () => {
    await clearSiteData(phone, "indexeddb,local_storage,cache_storage,service_workers");
    expect(await visit(phone, url)).toBe(ana);
    expect(await exportData(phone)).toEqual(data);
  });

  await test.step("after all site data is cleared, the passkey restores the nara", async () => {
    await clearSiteData(phone, "all");
    expect(await visitAfterBirth(phone, url)).not.toBe(ana);
    const signIn = phone.getByRole("link", { name: "I already have a nara" });
    await expect(signIn).toBeVisible();
    await inspect(phone, "newborn");
    await signIn.click();
    await button(phone, "Sign in with a passkey").click();
    await expect(phone.getByRole("region", { name: "Nara found" })).not.toContainText("replace");
    await inspect(phone, "found");
    await continueAs(phone, ana);
    expectWithNewDevices(await exportData(phone), data);
  });

  await test.step("the recovery link also restores the nara", async () => {
    await clearSiteData(phone, "all");
    await phone.goto(link);
    await expect(phone).toHaveURL(`${url}/sign-in`);
    await continueAs(phone, ana);
    await expectAllLetters(phone);
    expectWithNewDevices(await exportData(phone), data);
  });
});

test("signing out shows a warning, and clears all data in every tab", async ({ page, context }) => {
  const name = await visitWithCookie(page, proxy.url);
  const otherTab = await context.newPage();
  await visit(otherTab, proxy.url);
  await openSetting(page, "Sign out");
  await expect(page.getByText("We couldn't find a recovery link")).toBeVisible();
  await button(page, "Sign out anyway").scrollIntoViewIfNeeded();
  await inspect(page, "sign-out");
  const reloads = [page, otherTab].map((tab) => tab.waitForEvent("load"));
  await button(page, "Sign out anyway").click();
  await Promise.all(reloads);
  for (const tab of [page, otherTab])
    await expect(tab.getByRole("heading", { name: "Sign in" })).toBeVisible();
  await inspect(page, "signed-out");
  const { cookies, origins } = await context.storageState({ indexedDB: true });
  expect(cookies).toEqual([]);
  // The reloaded page may already have cached the server's capabilities, which are not the user's data.
  expect(JSON.stringify(origins)).not.toMatch(/"key(Encoded)?":(?!"capabilities")|nara-tab:/);
  await button(page, "Start with a new nara").click();
  await expect(ownName(otherTab)).not.toHaveAttribute("data-me", name);
});

test("signing out shows a recovery link that the user may not have saved", async ({ page }) => {
  await visitAfterBirth(page, url);
  await openSetting(page, "Recovery");
  await button(page, "Show recovery link").click();
  const link = await shownCode(page);
  await visit(page, url);
  await openSetting(page, "Sign out");
  await expect(page.getByText("Save this link first.")).toBeVisible();
  expect(await shownCode(page)).toBe(link);
  await button(page, "Sign out anyway").scrollIntoViewIfNeeded();
  await inspect(page, "save-link");
});

test("linking is confirmed on both devices and the unused nara stays out of sight, and turning sync off warns on both devices", async ({
  page: phone,
  browser,
}) => {
  const name = await visitWithCookie(phone, url);
  await openView(phone, "/");
  const laptop = await browser.newPage();
  const unused = await visitAfterBirth(laptop, url);
  const rowsOn = (page: Page) => timeline(page).filter({ hasText: shortName(unused) });
  await expect(rowsOn(phone).first()).toBeVisible();
  await laptop.reload();
  const signIn = laptop.getByRole("link", { name: "I already have a nara" });
  await signIn.click();

  await openSetting(phone, "Add a device");
  const code = await shownCode(phone);
  await expect(phone.getByText("Don't share it")).toBeVisible();
  await expect(phone.getByLabel("Code", { exact: true })).toHaveCount(0);
  await button(phone, "Enter a code instead").scrollIntoViewIfNeeded();
  await inspect(phone, "add-device");
  await laptop.getByLabel("Code or recovery link").fill(code);
  await button(laptop, "Continue").click();
  await expect(button(laptop, "Continue as Ana")).toBeVisible();
  await continueAs(laptop, name);
  await expect(laptop.getByText("You're signed in as Ana. Everything")).toBeInViewport();
  await expect(phone.getByRole("heading", { name: "Device added" })).toBeVisible();
  await inspect(phone, "device-added");
  await expect(timeline(laptop).first()).toBeVisible();
  await expect(rowsOn(laptop)).toHaveCount(0);
  await expect(laptop.getByText("Bring back")).toHaveCount(0);
  // The notice of the sign-in would hide the link in any case.
  await button(laptop, "Dismiss").click();
  await expect(phone.getByText("Sync is off")).toHaveCount(0);
  await expect(signIn).toHaveCount(0);
  await openView(laptop, "/settings");
  const sync = laptop.getByRole("region", { name: "Sync" });
  await expect(sync).toContainText("Backed up");
  await sync.getByRole("checkbox").click();
  await expect(sync).toContainText("Each letter will reach only one of them");
  await button(laptop, "Turn off and delete").click();
  await expect(sync).toContainText("Everything stays on this device.");
  await expect(laptop.getByText("Replaced naras")).toBeVisible();
  await useHereButton(phone).click();
  await expect(laptop.getByText("each letter reaches only one device.")).toBeVisible();
  await expect(laptop.getByText("Device added")).toHaveCount(0);
  await laptop.context().close();
  await openView(phone, "/");
  await expect(timeline(phone).first()).toBeVisible();
  await expect(rowsOn(phone)).toHaveCount(0);

  await useLink(phone, `${url}/sign-in#${code}`);
  await expect(phone.getByText("This code is wrong, used, expired")).toBeVisible();
});

test("a stranger's recovery link with the user's nickname is shown as a different nara", async ({
  page,
  browser,
}) => {
  const stranger = await browser.newPage();
  const impostor = await visitWithCookie(stranger, url);
  await openSetting(stranger, "Recovery");
  await button(stranger, "Show recovery link").click();
  const name = await visitWithCookie(page, url);
  await page.goto(await shownCode(stranger));
  await expect(page.getByText("This is a different nara from Ana")).toBeVisible();
  await expect(button(page, `Continue as Ana (${impostor})`)).toBeVisible();
  await inspect(page, "impostor");
  await button(page, "Cancel").click();
  await expectOwnName(page, name);
});

test("a fresh device offers one action for a link, a backup or a soul, and confirms it", async ({
  page,
  browser,
}) => {
  const name = await visitWithCookie(page, url);
  await openSetting(page, "Recovery");
  await button(page, "Show recovery link").click();
  const link = await shownCode(page);
  const download = page.waitForEvent("download");
  await button(page, "Save a backup").click();
  const file = await (await download).path();
  const backup = readFileSync(file, "utf8");
  const soul = /Soul: (\w+)/.exec(backup)?.[1] ?? "";
  const openForm = async (device: Page): Promise<void> => {
    await device.goto(`${url}/sign-in`);
    await device.getByText("Use a backup file").click();
  };
  const paste = (text: string) => async (device: Page) => {
    await openForm(device);
    await device.getByLabel("Or paste its contents").fill(text);
    await button(device, "Check").click();
  };
  const choose = (device: Page) =>
    openForm(device).then(() => device.getByLabel("Backup file").setInputFiles(file));

  for (const [way, begin, shown, confirmation] of [
    ["link", (device: Page) => device.goto(link), "Ana", "Everything from"],
    ["file", choose, "Ana", "Your backup has been restored."],
    ["long-text", paste(" ".repeat(2000) + backup), "Ana", "Your backup has been restored."],
    ["soul", paste(soul), shortName(name), "Everything from"],
  ] as const) {
    const device = await browser.newPage();
    await begin(device);
    await expect(device.getByRole("button")).toHaveText([`Continue as ${shown}`, "Cancel"]);
    await inspect(device, `${way}-found`);
    await continueAs(device, name);
    await expect(device.getByText(`You're signed in as Ana. ${confirmation}`)).toBeInViewport();
    await inspect(device, `${way}-done`);
    await device.context().close();
  }
});

test("an embed on the same site neither sends nor uses the recovery cookie", async ({ page }) => {
  const name = await visitWithCookie(page, proxy.url);
  const website = await startWebsite();
  website.html = `<script src="${proxy.url}/embed.js" async></script>`;
  expect(proxy.takeRequests()).toContain("/recovery/cookie/");
  await page.goto(website.url.replace("localhost", "127.0.0.1"));
  const iframe = page.frameLocator("nara-embed iframe");
  await expect(iframe.getByRole("button", { name: "Keep this nara" })).toBeVisible();
  await expect(iframe.getByText(shortName(name))).toHaveCount(0);
  expect(proxy.takeRequests()).not.toMatch(/nara-recovery|\/recovery\//);
  website.stop();
});

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Saves a screenshot, and checks the page with axe. */
async function inspect(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: test.info().outputPath(`${name}.png`) });
  expect.soft(await axeViolationsOf(page)).toEqual([]);
}

/**
 * Opens a new nara and sets a nickname, which starts sync and so sets the recovery cookie. Returns
 * the nara's name.
 */
async function visitWithCookie(page: Page, address: string): Promise<string> {
  const name = await visitAfterBirth(page, address);
  await openView(page, "/settings");
  await page.getByLabel("Your nara's nickname").fill("Ana");
  expect(await page.context().cookies()).toEqual([]);
  await button(page, "Save").click();
  await expect.poll(() => page.context().cookies()).toHaveLength(1);
  return name;
}

/** Downloads a backup file, and returns the soul and the user data in it. */
async function exportData(page: Page) {
  await openView(page, "/settings");
  await expect(page.getByText(/^Backed up/)).toBeVisible();
  const download = page.waitForEvent("download");
  await button(page, "Save a backup").click();
  const text = readFileSync(await (await download).path(), "utf8");
  const [, soul, data = ""] = /Soul: *(\w+).*Data:(.*)Check:/s.exec(text) ?? [];
  return { soul, userData: JSON.parse(Buffer.from(data, "base64").toString()) };
}

type Exported = Awaited<ReturnType<typeof exportData>>;

/** Expects the same data, apart from the entries and the cookies of devices that have been added. */
function expectWithNewDevices({ soul, userData }: Exported, before: Exported): void {
  const keysIn = ({ records }: typeof userData): string[] =>
    records.map(({ key }: DataRecord) => key);
  const added = keysIn(userData)
    .filter((key) => key.startsWith("devices/") && !keysIn(before.userData).includes(key))
    .flatMap((key) => [key, key.replace("devices", "wrapped-souls")]);
  const records = userData.records.filter(({ key }: DataRecord) => !added.includes(key));
  expect({ soul, userData: { ...userData, records } }).toEqual(before);
}

/**
 * Clears the origin's storage. Waits for the worker to terminate first, because it holds the nara
 * in memory.
 */
async function clearSiteData(page: Page, storageTypes: string): Promise<void> {
  await page.goto(`${url}/healthz`);
  const session = await page.context().newCDPSession(page);
  const targetUrls = async () =>
    (await session.send("Target.getTargets")).targetInfos.map((target) => target.url);
  await expect.poll(targetUrls).not.toContainEqual(expect.stringContaining(`${url}/nara-worker`));
  await session.send("Storage.clearDataForOrigin", { origin: url, storageTypes });
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
}
