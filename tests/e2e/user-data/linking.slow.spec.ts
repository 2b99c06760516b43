/** Linking a second device, by link, QR code or typed code (docs/explanation/user-data.md). */
import { type Browser, chromium, expect, type Locator, type Page } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { startBroker, type TestBroker } from "../support/broker.ts";
import { continueAs, openSetting, shownCode, useHereButton, useLink } from "../support/devices.ts";
import { neighbours, visitAfterBirth } from "../support/nara-page.ts";
import { pixelsOf, showToCamera } from "../support/qr-codes.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let broker: TestBroker;
let server: TestServer;
let residentUrl: string;
let phoneBrowser: Browser;
let cameraFile: string;

test.beforeEach(async ({ launchOptions }, testInfo) => {
  broker = await startBroker();
  const port = String(await freePort());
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

test("either device can show the code, and the nara stays online", async ({ page: laptop }) => {
  const name = await visitAfterBirth(laptop, server.url);
  await expect(neighbours(laptop)).toHaveCount(1);
  await expect.poll(() => lifeOf(name)).toMatchObject({ online: "ONLINE", restarts: 0 });
  const phone = await phoneBrowser.newPage({ viewport: { width: 390, height: 844 } });
  await openSetting(laptop, "Add a device");
  await useLink(phone, `${server.url}/sign-in#${await shownCode(laptop)}`);
  await continueAs(phone, name);
  await expect(useHereButton(laptop)).toBeVisible();

  // A computer without a camera shows a code, and the phone scans it.
  const desktop = await phoneBrowser.newPage();
  await desktop.goto(`${server.url}/sign-in`);
  await expect(desktop.getByLabel("Code or recovery link")).toBeVisible();
  await expect(qrCode(desktop)).toHaveCount(0);
  await desktop.getByRole("button", { name: "Show a code instead" }).click();
  showToCamera(cameraFile, await pixelsOf(qrCode(desktop)));
  await openSetting(phone, "Add a device");
  await phone.getByRole("button", { name: "Enter a code instead" }).click();
  await phone.getByRole("button", { name: "Scan" }).click();
  await continueAs(desktop, name);
  await expect(phone.getByRole("heading", { name: "Device added" })).toBeVisible();

  expect(await lifeOf(name)).toMatchObject({ online: "ONLINE" });
  const chaus = broker
    .published()
    .filter(({ topic, payload }) => topic === "nara/plaza/chau" && payload.includes(name));
  expect(chaus).toEqual([]);
});

test("an installed app on an iPhone asks for the link code from Safari, and shows no code itself", async ({
  page: safari,
}) => {
  const name = await visitAfterBirth(safari, server.url);
  await openSetting(safari, "Add a device");
  const app = await phoneBrowser.newPage({ viewport: { width: 390, height: 844 } });
  await app.addInitScript(() => {
    Object.defineProperty(navigator, "standalone", { value: true });
    const { matchMedia } = window;
    window.matchMedia = (query) =>
      matchMedia(query === "(display-mode: standalone)" ? "all" : query);
  });
  await app.goto(server.url);
  await expect(app.getByText("Is your nara in Safari?")).toBeVisible();
  await expect(app.getByRole("button", { name: "Start with a new nara" })).toBeInViewport();
  await expect(qrCode(app)).toHaveCount(0);
  const field = app.getByLabel("Code or recovery link");
  await field.fill(await shownCode(safari));
  const hiddenPixels = await field.evaluate((input) => input.scrollWidth - input.clientWidth);
  expect(hiddenPixels).toBe(0);
  await app.getByRole("button", { name: "Continue" }).click();
  await continueAs(app, name);
  await expect(useHereButton(safari)).toBeVisible();
});

const qrCode = (page: Page): Locator => page.getByRole("img", { name: "QR code" });

/** Returns the online state and the number of restarts that the resident reports for a nara. */
async function lifeOf(name: string): Promise<Readonly<Record<string, unknown>> | undefined> {
  const { naras } = await (await fetch(`${residentUrl}/narae.json`)).json();
  const found = naras.find(({ Name }: { readonly Name: string }) => Name === name);
  return found && { online: found.Online, restarts: found.Restarts };
}
