/**
 * A nara's chau is published when its page closes or its browser is killed
 * (docs/explanation/browser.md).
 */
import { chromium, expect } from "@playwright/test";
import { startBroker, type TestBroker } from "../support/broker.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import { neighbourNamed, visit, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let broker: TestBroker;
let server: TestServer;

test.beforeEach(async () => {
  broker = await startBroker();
  server = await startServer("--residents", "0", "--plaza", broker.url);
});

test.afterEach(async () => {
  await server.stop();
  await broker.stop();
});

test("a nara sends its chau even if its worker terminates together with the last page", async ({
  page,
}) => {
  // Drop the `extendedLifetime` option, to imitate browsers that do not support it.
  await page.addInitScript(() => {
    window.SharedWorker = new Proxy(SharedWorker, {
      construct: (Native, [url, { type, name }]) => new Native(url, { type, name }),
    });
  });
  const name = await visit(page, server.url);
  // Compare as sets, because a nara repeats its hey_there if its tunnel opens late.
  await expect.poll(() => new Set(broker.sendersOf("hey_there"))).toEqual(new Set([name]));
  await page.close({ runBeforeUnload: true });
  await expect.poll(() => broker.sendersOf("chau")).toEqual([name]);
});

test("a neighbour whose browser was killed goes offline, because the relay publishes its last will", {
  tag: "@waiting",
}, async ({ page, launchOptions }) => {
  const otherBrowser = await chromium.launchServer(launchOptions);
  const connection = await chromium.connect(otherBrowser.wsEndpoint());
  await visitAfterBirth(page, server.url);
  const name = await visit(await connection.newPage(), server.url);
  // Wait for the tunnel, because a nara registers its last will with the relay only once the tunnel
  // is open.
  await meshIsJoined(server.url, broker.published, name);
  await page.getByRole("link", { name: "Neighbours", exact: true }).click();
  const neighbour = neighbourNamed(page, name);
  await expect(neighbour).toHaveCount(1);
  await otherBrowser.kill();
  const chaus = () =>
    broker.published().filter(({ topic, payload }) => {
      return topic === "nara/plaza/chau" && payload.includes(`"From":"${name}"`);
    });
  // The relay publishes the last will after a reconnect grace period of 30 s.
  await expect.poll(chaus, { timeout: 60_000 }).toHaveLength(1);
  await expect(neighbour).toContainText("asleep");
  // It had no nickname and stayed only briefly, so it is listed apart from the people.
  await expect(page.getByRole("heading", { name: "Passers-by" })).toBeVisible();
  await expect(page.getByRole("heading", { name: "People" })).toHaveCount(0);
});
