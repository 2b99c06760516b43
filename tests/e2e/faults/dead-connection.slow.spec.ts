/** What a person sends too early, or into a dead connection, goes out later, or the person is told. */
import { expect, type Page, test } from "@playwright/test";
import {
  firstNeighbourName,
  navigateTo,
  neighbourLink,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { type SilentProxy, startSilentProxy } from "../support/silent-proxy.ts";

let server: TestServer;
let proxy: SilentProxy;

async function open(residents: string): Promise<void> {
  server = await startServer(
    "--residents",
    residents,
    "--calm-residents",
    "--mesh-host",
    "127.0.0.1",
  );
  proxy = await startSilentProxy(server.url);
}
test.afterEach(async () => {
  proxy.stop();
  await server.stop();
});

async function send(page: Page, message: string): Promise<void> {
  await page.getByLabel("Message").fill(message);
  await page.getByRole("button", { name: "Send", exact: true }).click();
}
const returned = (page: Page) =>
  page.getByRole("list", { name: "Returned postcards" }).getByRole("article");
const kept = (page: Page) => page.getByRole("region", { name: "On their way" });

test("postcards come home once, also from the first second and from a dead connection", async ({
  page,
}) => {
  await open("2");
  await page.goto(`${proxy.url}/post`);
  await send(page, "just born");
  await expect(returned(page)).toContainText(["just born"], { timeout: 70_000 });

  await navigateTo(page, "Neighbours");
  await neighbourLink(page, await firstNeighbourName(page)).click();
  const wave = page.getByRole("button", { name: /^Wave/ });
  await expect(wave).toBeVisible();
  proxy.fallSilent();
  await wave.click();
  await expect(page.getByText("Your nara is offline.")).toBeVisible();
  await page.keyboard.press("Escape");
  await navigateTo(page, "Post");
  await send(page, "from a tunnel");
  await expect(kept(page)).toContainText("It'll go out");
  proxy.recover();
  await expect(returned(page)).toHaveText([/from a tunnel/, /just born/], { timeout: 100_000 });
  await expect(kept(page)).toHaveCount(0);
});

test("a postcard that nobody takes is kept, and can be sent again or deleted", async ({ page }) => {
  await open("0");
  await visitAfterBirth(page, proxy.url);
  await navigateTo(page, "Post");
  await send(page, "anybody?");
  await expect(kept(page)).toContainText("No one can carry", { timeout: 90_000 });
  await page.goto(proxy.url);
  await page.getByRole("link", { name: "One of your postcards hasn't come back." }).click();
  await kept(page).getByRole("button", { name: "Send again" }).click();
  await expect(kept(page)).toContainText(/anybody\?.*It'll go out/);
  await kept(page).getByRole("button", { name: "Delete" }).click();
  await expect(kept(page)).toHaveCount(0);
});

test("a postcard that is half written is still there after a look at Home", async ({ page }) => {
  await open("1");
  await visitAfterBirth(page, server.url);
  await navigateTo(page, "Post");
  await page.getByLabel("Message").fill("half a thought");
  await navigateTo(page, "Home");
  await navigateTo(page, "Post");
  await expect(page.getByLabel("Message")).toHaveValue("half a thought");
});
