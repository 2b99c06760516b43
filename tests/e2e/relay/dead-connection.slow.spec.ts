/**
 * What a user sends before the nara is connected, or into a half-open connection, is either sent
 * later or reported as failed.
 */
import { expect, type Page } from "@playwright/test";
import { connectAsync } from "mqtt";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import { publicMesh } from "../../server/support/server.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";
import {
  firstNeighbourName,
  navigateTo,
  neighbourLink,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { type SilentProxy, startSilentProxy } from "../support/silent-proxy.ts";
import { test } from "../support/test.ts";

let server: TestServer;
let proxy: SilentProxy;

async function open(residents: string, options: readonly string[] = []): Promise<void> {
  server = await startServer("--residents", residents, "--passive-residents", ...options);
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
const outbox = (page: Page) => page.getByRole("region", { name: "Not back yet" });

test("a postcard returns exactly once, even if sent before connecting or into a half-open connection", async ({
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
  await expect(outbox(page)).toContainText("It'll go out");
  proxy.recover();
  await expect(returned(page)).toHaveText([/from a tunnel/, /just born/], { timeout: 100_000 });
  await expect(outbox(page)).toHaveCount(0);
});

test("an undeliverable postcard stays in the outbox, and can be resent or deleted", {
  tag: "@waiting",
}, async ({ page }) => {
  await open("0", [...(await publicMesh()), "--plaza-tcp", "0"]);
  const plaza = await listenToPlaza(server.plazaUrl);
  await visitAfterBirth(page, proxy.url);
  await plaza.waitFor(({ topic }) => topic === heyThereTopic).finally(plaza.close);
  // The only neighbour announces an address at which nobody responds. Only an outside nara, which
  // uses the MQTT port, may choose its own address.
  const ghost = await connectAsync(/mqtt:\/\/[\d.:]+/.exec(server.output())![0]);
  const heyThere = createScriptedNara("ghost", createNobleCrypto()).heyThere(
    nsOfMs(Date.now()),
    "100.64.0.9",
  );
  await ghost.publishAsync(heyThereTopic, Buffer.from(heyThere), { qos: 1 });
  await ghost.endAsync();
  await navigateTo(page, "Post");
  await send(page, "anybody?");
  await expect(outbox(page)).toContainText("No one took", { timeout: 90_000 });
  await page.goto(proxy.url);
  await page.getByRole("link", { name: "One of your postcards hasn't come back." }).click();
  await outbox(page).getByRole("button", { name: "Send again" }).click();
  await expect(outbox(page)).toContainText(/anybody\?.*It'll go out/);
  await outbox(page).getByRole("button", { name: "Delete" }).click();
  await expect(outbox(page)).toHaveCount(0);
});
