/** A nara moves between two devices: two browser profiles (docs/explanation/one-device.md). */
import { type Browser, chromium, expect, type Locator, type Page, test } from "@playwright/test";
import { startBroker, type TestBroker } from "./support/broker.ts";
import { firstOfFreePorts } from "./support/free-port.ts";
import { createMemoryDump } from "./support/memory-dump.ts";
import { importMemories, neighbours, openView, visitAfterBirth } from "./support/nara-page.ts";
import { pixelsOf, showToCamera } from "./support/qr-codes.ts";
import { startServer, type TestServer } from "./support/server.ts";

let broker: TestBroker;
let server: TestServer;
let residentUrl: string;
let phoneBrowser: Browser;
let cameraFile: string;

test.beforeEach(async ({ launchOptions }, testInfo) => {
  broker = await startBroker();
  const port = String(await firstOfFreePorts(1));
  residentUrl = `http://127.0.0.1:${port}`;
  server = await startServer("--residents", "1", "--plaza", broker.url, "--api", port);
  cameraFile = testInfo.outputPath("camera.y4m");
  phoneBrowser = await chromium.launch({
    ...launchOptions,
    args: [
      ...(launchOptions.args ?? []),
      "--use-fake-ui-for-media-stream",
      "--use-fake-device-for-media-stream",
      `--use-file-for-fake-video-capture=${cameraFile}`,
    ],
  });
});

test.afterEach(async () => {
  await phoneBrowser.close();
  await server.stop();
  await broker.stop();
});

test("a nara moves to a phone and back, twice, with its memories, and nobody counts a restart", async ({
  page: laptop,
}) => {
  // Two browsers start, and the nara moves four times.
  test.setTimeout(360_000);
  const name = await visitAfterBirth(laptop, server.url);
  await expect(neighbours(laptop)).toHaveCount(1);
  await expect.poll(() => lifeOf(name)).toMatchObject({ online: "ONLINE", restarts: 0 });
  await rememberThousandEvents(laptop);
  const phone = await phoneBrowser.newPage({ viewport: { width: 390, height: 844 } });

  for (let round = 1; round <= 2; round++) {
    await openDevices(laptop);
    const code = await shownCode(laptop);
    await phone.goto("about:blank");
    await phone.goto(`${server.url}/bring#${code.replaceAll(" ", "")}`);
    await expect(phone.getByRole("region", { name: "Arriving nara" })).not.toContainText("website");
    await phone.getByRole("button", { name: `Bring ${name} here` }).click();
    await expect(ownName(phone)).toHaveText(name);
    await expect(isAway(laptop)).toBeVisible();
    await expectThousandMemories(phone);

    // The page on the phone scans the code that the laptop shows.
    await laptop.getByRole("button", { name: "Bring it back with its memories" }).click();
    showToCamera(cameraFile, await pixelsOf(qrCode(laptop)));
    await openDevices(phone);
    await phone.getByRole("button", { name: "Scan" }).click();
    await laptop.getByRole("button", { name: `Bring ${name} here` }).click();
    await expect(ownName(laptop)).toHaveText(name);
    await expect(isAway(phone)).toBeVisible();
    await expectThousandMemories(laptop);
  }

  expect(await lifeOf(name)).toEqual({ online: "ONLINE", restarts: 0 });
  const chaus = broker
    .published()
    .filter(({ topic, payload }) => topic === "nara/plaza/chau" && payload.includes(name));
  expect(chaus).toEqual([]);
});

test("an app on an iPhone asks for the code of the nara in Safari, and shows none", async ({
  page: safari,
}) => {
  const name = await visitAfterBirth(safari, server.url);
  await openDevices(safari);
  const app = await phoneBrowser.newPage({ viewport: { width: 390, height: 844 } });
  await app.addInitScript(() => {
    Object.defineProperty(navigator, "standalone", { value: true });
    const { matchMedia } = window;
    window.matchMedia = (query) =>
      matchMedia(query === "(display-mode: standalone)" ? "all" : query);
  });
  await app.goto(server.url);
  await expect(app.getByText("Your nara is still in Safari.")).toBeVisible();
  await expect(app.getByRole("button", { name: "I have no nara yet" })).toBeInViewport();
  await expect(qrCode(app)).toHaveCount(0);
  await app.getByLabel("Code", { exact: true }).fill(await shownCode(safari));
  await app.getByRole("button", { name: "Fetch" }).click();
  await app.getByRole("button", { name: `Bring ${name} here` }).click();
  await expect(ownName(app)).toHaveText(name);
  await expect(isAway(safari)).toBeVisible();
});

const shownCode = async (page: Page): Promise<string> =>
  (await page.locator(".moving-code code").textContent()) ?? "";
const qrCode = (page: Page): Locator => page.getByRole("img", { name: "QR code" });
const ownName = (page: Page): Locator => page.locator("[data-me]").first();
const isAway = (page: Page): Locator =>
  page.getByRole("heading", { name: "Your nara is on another device now" });

async function rememberThousandEvents(page: Page): Promise<void> {
  await openView(page, "/under-the-hood/memory");
  await importMemories(page, createMemoryDump(1000, "citizen-1", Date.now()).dump);
  await expect(page.getByText("1 000 remembered")).toBeVisible();
  await page.keyboard.press("Escape");
}

/** The numbers beside the kinds of memories change while a nara remembers more. */
async function expectThousandMemories(page: Page): Promise<void> {
  await openView(page, "/under-the-hood/events");
  const numbers = page.getByRole("group", { name: "Kinds of events" }).locator("data");
  const total = async () =>
    (await numbers.allTextContents())
      .map((text) => Number(text.replace(/\D/g, "")))
      .reduce((sum, number) => sum + number, 0);
  await expect.poll(total).toBeGreaterThanOrEqual(1000);
  await page.keyboard.press("Escape");
}

async function openDevices(page: Page): Promise<void> {
  await openView(page, "/settings");
  await page.getByText("Move to another device", { exact: true }).click();
}

/** What the resident believes about a nara. */
async function lifeOf(name: string): Promise<Readonly<Record<string, unknown>> | undefined> {
  const { naras } = await (await fetch(`${residentUrl}/narae.json`)).json();
  const found = naras.find(({ Name }: { readonly Name: string }) => Name === name);
  return found && { online: found.Online, restarts: found.Restarts };
}
