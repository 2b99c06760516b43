import { expect, type Page, test } from "@playwright/test";
import { startBroker } from "./support/broker.ts";
import { type PasswordBroker, startMosquitto } from "./support/mosquitto.ts";
import { neighbours, openView, visit, visitAfterBirth } from "./support/nara-page.ts";
import { startServer, type TestServer } from "./support/server.ts";

const user = "plaza";
const password = "a password, with: odd/characters";

let plaza: PasswordBroker;
let server: TestServer;

test.beforeEach(async ({ browserName: _ }, testInfo) => {
  plaza =
    (await startMosquitto(user, password)) ??
    Object.assign(await startBroker({ user, password }), { kind: "aedes" });
  if (plaza.kind !== "mosquitto") {
    const notice = "mosquitto is not installed: an aedes with a password stands in for it";
    console.log(notice);
    testInfo.annotations.push({ type: "stand-in", description: notice });
  }
  server = await startServer("--plaza", plaza.url, "--plaza-user", user, "--plaza-pass", password);
});

test.afterEach(async () => {
  await server.stop();
  await plaza.stop();
});

test("a page meets the residents on a broker behind its server", async ({ page }) => {
  await visit(page, server.url);
  await expect.poll(() => neighbours(page).count()).toBeGreaterThan(0);
});

test("a page meets the residents on the broker's own WebSocket, without its server", async ({
  page,
}) => {
  const elsewhere = await startServer("--residents", "0");
  await visitAfterBirth(page, elsewhere.url);
  const credentials = `${user}:${encodeURIComponent(password)}`;
  await changePlaza(page, plaza.webSocketUrl.replace("://", `://${credentials}@`));
  await expect.poll(() => neighbours(page).count()).toBeGreaterThan(0);
  await elsewhere.stop();
});

test("a server with a wrong password reports that without the password, and ends", async () => {
  const starting = startServer(
    "--plaza",
    plaza.url,
    "--plaza-user",
    user,
    "--plaza-pass",
    "open barley",
  );
  await expect(starting).rejects.toThrow(/ended with 1:\n.*username or password/);
  await expect(starting).rejects.not.toThrow("open barley");
});

test("a page with a wrong password shows what is wrong", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  await changePlaza(page, plaza.webSocketUrl.replace("://", `://${user}:barley@`));
  await page.getByRole("link", { name: "Connection details" }).click();
  await expect(page.getByRole("dialog").getByText("username or password")).toBeVisible();
});

/** Changes the plaza under the hood. */
async function changePlaza(page: Page, address: string): Promise<void> {
  await openView(page, "/under-the-hood/connection");
  await page.getByLabel("Custom plaza").fill(address);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await page.keyboard.press("Escape");
}
