/**
 * Leader election in browsers without SharedWorker: one tab hosts the nara for all tabs
 * (docs/explanation/browser.md).
 */
import { expect, type Page } from "@playwright/test";
import { startBroker, type TestBroker } from "../support/broker.ts";
import { timeline, visitAfterBirth } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

let broker: TestBroker;
let server: TestServer;

test.beforeEach(async ({ context }) => {
  broker = await startBroker();
  server = await startServer("--residents", "0", "--plaza", broker.url);
  await context.addInitScript(() => {
    Reflect.deleteProperty(window, "SharedWorker");
  });
});

test.afterEach(async () => {
  await server.stop();
  await broker.stop();
});

const countOf = (kind: "hey_there" | "chau", name: string): number =>
  broker.sendersOf(kind).filter((sender) => sender === name).length;

test("when the leader tab closes, another tab takes over the nara with its events", async ({
  browser,
  context,
}) => {
  const first = await context.newPage();
  const name = await visitAfterBirth(first, server.url);
  const neighbour = await browser.newPage();
  await visitAfterBirth(neighbour, server.url);
  // The diary omits a short visit by a nara without a nickname.
  await neighbour.locator("#own-name").fill("Benita");
  await neighbour.keyboard.press("Enter");
  const diaryEntries = (tab: Page) => timeline(tab).filter({ hasText: "Benita" });
  await expect(diaryEntries(first)).not.toHaveCount(0);
  await neighbour.close({ runBeforeUnload: true });

  const second = await context.newPage();
  expect(await visitAfterBirth(second, server.url)).toBe(name);
  await expect(diaryEntries(second)).not.toHaveCount(0);
  expect(second.workers()).toHaveLength(0);

  const greetings = countOf("hey_there", name);
  await first.close();
  await expect.poll(() => countOf("hey_there", name)).toBeGreaterThan(greetings);
  await expect.poll(() => second.workers().length).toBe(1);
  await expect(diaryEntries(second)).not.toHaveCount(0);
  expect(countOf("chau", name)).toBe(0);
});
