/** How two users become friends in the page, interact, and block or remove each other. */
import { type Browser, expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { navigateTo, openView, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { scanScreen } from "../support/qr-codes.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let server: TestServer;

test.beforeEach(async () => {
  server = await startServer("--residents", "1", "--passive-residents");
});
test.afterEach(() => server.stop());

const newPhone = async (browser: Browser, motion: "reduce" | "no-preference" = "reduce") =>
  (
    await browser.newContext({ viewport: { width: 390, height: 844 }, reducedMotion: motion })
  ).newPage();

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const qrCode = (page: Page) => page.getByRole("img", { name: "QR code" });
const linkField = (page: Page) => page.getByRole("textbox", { name: "Invitation link" });

test("a new user accepts an invitation link, and the two friends play a game", async ({
  browser,
}) => {
  const ana = await newPhone(browser);
  const anaName = await visitAfterBirth(ana, server.url);
  await ana.getByRole("link", { name: "Invite a friend" }).click();
  await ana.getByLabel("Your nara's nickname").fill("Ana");
  await expect(ana.locator("[data-me]")).toHaveText("Ana");
  const link = await linkField(ana).inputValue();
  await expect(ana.getByText("only works on this computer")).toBeVisible();
  await expect(qrCode(ana)).toHaveCount(0);
  expect(await axeViolationsOf(ana)).toEqual([]);
  await ana.reload();
  await expect(linkField(ana)).toHaveValue(link);
  await expect(ana.getByText("Earlier invitations")).toHaveCount(0);

  const ben = await newPhone(browser, "no-preference");
  await ben.goto(link);
  await expect(ben.getByText(`Ana ${anaName} wants to be your friend.`)).toBeVisible();
  await ben.emulateMedia({ reducedMotion: "reduce", colorScheme: "dark" });
  await ben.getByLabel("Your nara's nickname").fill("Ben");
  expect(await axeViolationsOf(ben)).toEqual([]);
  await button(ben, "Accept").click();
  await expect(ben).toHaveURL(/\/letters\/[\w-]{43}$/);
  await expect(ben.getByRole("textbox", { name: "Your letter" })).toBeVisible();
  await expect(ana.getByText("1 person has accepted.")).toBeVisible();

  await ana.keyboard.press("Escape");
  await navigateTo(ana, "Neighbours");
  await expect(ana.getByRole("heading", { level: 2 })).toHaveText(["Friends", "Residents"]);
  await ana.getByRole("region", { name: "Friends" }).getByRole("link", { name: "Ben" }).click();
  await button(ana, "Wave at Ben").click();
  await expect(ana.getByRole("region", { name: "You two" })).toContainText("Waves: 1 sent");
  expect(await axeViolationsOf(ana)).toEqual([]);
  await ana.getByRole("link", { name: "Play", exact: true }).click();
  await button(ana, "Rock").click();
  await expect(ana.getByText("Ben's turn.")).toBeVisible();

  await openView(ben, `/nara/${anaName}/game`);
  await expect(ben.getByText("Ana has made a move. Your turn.")).toBeVisible();
  await button(ben, "Paper").click();
  await expect(ana.getByText("Ben's paper wraps your rock. Ben leads 1–0.")).toBeVisible();
  await button(ana, "Rock").click();
  await expect(ben.getByText("Last game: Your paper wraps Ana's rock.")).toBeVisible();
});

test("at an address that a phone can open, the invitation has a QR code", async ({
  launchOptions,
  playwright,
}) => {
  const { port } = new URL(server.url);
  const url = `http://nara.test:${port}`;
  await server.stop();
  server = await startServer("--residents", "0", "--port", port, "--public-url", url);
  await using browser = await playwright.chromium.launch({
    ...launchOptions,
    args: [...(launchOptions.args ?? []), "--host-resolver-rules=MAP nara.test 127.0.0.1"],
  });
  const ana = await newPhone(browser);
  await ana.goto(`${url}/invite`);
  const link = await linkField(ana).inputValue();
  expect(await scanScreen(qrCode(ana))).toBe(link);
  await ana.emulateMedia({ colorScheme: "dark", forcedColors: "active" });
  expect(await scanScreen(qrCode(ana))).toBe(link);
  await expect(ana.getByText("only works on this computer")).toHaveCount(0);
});

test("a withdrawn invitation cannot be accepted", async ({ browser }) => {
  const ana = await newPhone(browser);
  await ana.goto(`${server.url}/invite`);
  const link = await linkField(ana).inputValue();
  await button(ana, "Withdraw").click();
  await expect(ana.getByText("Invitation withdrawn.")).toBeVisible();
  await ana.close();

  const ben = await newPhone(browser);
  await ben.goto(`${server.url}/accept`);
  await linkField(ben).fill(link.slice(0, -10));
  await expect(ben.getByText("This invitation is incomplete.")).toBeVisible();
  await linkField(ben).fill(link);
  await expect(ben.getByText("has expired or was withdrawn")).toBeVisible();
});

test("a neighbour's friend request is accepted, and the friend can then be blocked and removed", async ({
  browser,
}) => {
  const [ana, ben] = [await newPhone(browser), await newPhone(browser)];
  const anaName = await visitAfterBirth(ana, server.url);
  const benName = await visitAfterBirth(ben, server.url);
  await openView(ben, `/nara/${anaName}`);
  await button(ben, "Ask to be friends").click({ timeout: 60_000 });
  await expect(ana.getByText(`${benName} wants to be your friend.`)).toBeVisible();
  expect(await axeViolationsOf(ana)).toEqual([]);
  await button(ana, "Accept").click();
  await expect(ben.getByRole("link", { name: "Write a letter" })).toBeVisible();

  await button(ben, "Block").click();
  await expect(ben.getByRole("dialog", { name: "Blocked nara" })).toBeVisible();
  await expect(ben.getByRole("link", { name: "Write a letter" })).toBeHidden();
  await openView(ben, "/settings");
  await button(ben, `Unblock ${shortName(anaName)}`).click();
  await expect(ben.getByRole("region", { name: "Blocked naras" })).toHaveCount(0);
  await expect(ben.getByRole("heading", { name: "Settings" })).toBeFocused();

  await openView(ben, `/nara/${anaName}`);
  await button(ben, "Remove friend").click();
  await expect(ben.getByText("This deletes all your letters")).toBeVisible();
  await button(ben, "Remove and delete letters").click();
  await expect(button(ben, "Ask to be friends")).toBeVisible();

  await openView(ana, `/nara/${benName}`);
  await button(ana, `Tease ${shortName(benName)}`).click();
  await expect(ana.getByText(`${shortName(benName)} wasn't accepting your mail`)).toBeVisible();
});
