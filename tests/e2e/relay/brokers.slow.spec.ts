import { expect, type Page } from "@playwright/test";
import { startBroker } from "../support/broker.ts";
import { type PasswordBroker, startMosquitto } from "../support/mosquitto.ts";
import { neighbours, openView, visit, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

/** Pages and servers on an external MQTT broker that requires a password. */
const user = "plaza";
const password = "a password, with: odd/characters";

let plaza: PasswordBroker;
let server: TestServer;

test.beforeEach(async ({ browserName: _ }, testInfo) => {
  plaza =
    (await startMosquitto(user, password)) ??
    Object.assign(await startBroker({ user, password }), { kind: "aedes" });
  if (plaza.kind !== "mosquitto") {
    const notice = "mosquitto is not installed: falling back to aedes with a password";
    console.log(notice);
    testInfo.annotations.push({ type: "stand-in", description: notice });
  }
  const credentials = ["--plaza-user", user, "--plaza-pass", password];
  server = await startServer("--residents", "1", "--plaza", plaza.url, ...credentials);
});

test.afterEach(async () => {
  await server.stop();
  await plaza.stop();
});

test("a page meets the residents on an external broker, through its server", async ({ page }) => {
  await visit(page, server.url);
  await expect(neighbours(page)).not.toHaveCount(0);
});

test("a page meets the residents directly on the broker's WebSocket, bypassing its server", async ({
  page,
}) => {
  await using elsewhere = await startServer("--residents", "0");
  await visitAfterBirth(page, elsewhere.url);
  const credentials = `${user}:${encodeURIComponent(password)}`;
  await changePlaza(page, plaza.webSocketUrl.replace("://", `://${credentials}@`));
  await expect(neighbours(page)).not.toHaveCount(0);
});

test("a page with a wrong password shows the authentication error", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  await changePlaza(page, plaza.webSocketUrl.replace("://", `://${user}:barley@`));
  await page.getByRole("link", { name: "Connection details" }).click();
  await expect(page.getByRole("dialog").getByText("username or password")).toBeVisible();
});

/** Sets a custom plaza URL in the connection settings. */
async function changePlaza(page: Page, address: string): Promise<void> {
  await openView(page, "/settings?network");
  await page.getByLabel("Custom plaza").fill(address);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await page.keyboard.press("Escape");
}
