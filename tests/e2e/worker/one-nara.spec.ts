import { expect } from "@playwright/test";
import { seedProcess } from "../../support/seeds/seeded-process.ts";
import { startBroker, type TestBroker } from "../support/broker.ts";
import { naraNameOn, neighbourNamed, visit } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";

/** All tabs of a browser profile share one nara, with one connection to the plaza. */
let broker: TestBroker;
let server: TestServer;

test.beforeEach(async () => {
  broker = await startBroker();
  server = await startServer("--residents", "0", "--plaza", broker.url, "--verbose");
});

test.afterEach(async () => {
  await server.stop();
  await broker.stop();
});

/** Returns one name per open plaza connection, parsed from the server's log. */
function naras(): readonly string[] {
  const names: string[] = [];
  for (const [, name = "", what] of server.output().matchAll(/(\S+) (connected|disconnected)$/gm)) {
    if (what === "connected") names.push(name);
    else if (names.includes(name)) names.splice(names.indexOf(name), 1);
  }
  return names;
}

test("three tabs share one nara, which sends its chau when the last tab closes", {
  tag: "@smoke",
}, async ({ context }) => {
  const tabs = [await context.newPage(), await context.newPage(), await context.newPage()];
  const names = await Promise.all(tabs.map((tab) => visit(tab, server.url)));
  const name = names[0]!;
  expect(names).toEqual([name, name, name]);
  // Compare as sets, because a nara repeats its hey_there if its tunnel opens late.
  await expect.poll(() => new Set(broker.sendersOf("hey_there"))).toEqual(new Set([name]));
  expect(naras()).toEqual([name]);

  await tabs[0]!.close();
  await tabs[2]!.reload();
  expect(await naraNameOn(tabs[2]!)).toBe(name);
  await tabs[1]!.close();
  expect(broker.sendersOf("chau")).toEqual([]);
  expect(naras()).toEqual([name]);

  await tabs[2]!.close();
  await expect.poll(() => broker.sendersOf("chau")).toContain(name);
  await expect.poll(naras).toEqual([]);
});

for (const hasLocks of [true, false])
  test(`${hasLocks ? "with" : "without"} Web Locks, a window recovers when the worker crashes with another window`, async ({
    context,
  }) => {
    if (!hasLocks)
      await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, "locks"));
    const [first, second] = [await context.newPage(), await context.newPage()];
    const name = await visit(first, server.url);
    await visit(second, server.url);
    await expect.poll(naras).toEqual([name]);

    // Chromium runs a SharedWorker in the process of the page that has started it.
    await Promise.all([
      first.waitForEvent("crash"),
      expect(first.goto("chrome://crash")).rejects.toThrow(),
    ]);
    await expect.poll(server.output).toContain(`${name} disconnected`);
    await expect.poll(naras).toEqual([name]);
    await broker.stop();
    await expect(second.getByText("No connection.", { exact: true })).toBeVisible();
  });

test("another browser profile has another nara, and the two see each other", async ({
  browser,
}) => {
  const [mine, yours] = [await browser.newContext(), await browser.newContext()];
  const [here, there] = [await mine.newPage(), await yours.newPage()];
  const [me, you] = [await visit(here, server.url), await visit(there, server.url)];
  expect(you).not.toBe(me);
  await expect(neighbourNamed(here, you)).toHaveCount(1);
  await expect(neighbourNamed(there, me)).toHaveCount(1);
});

test("a reload preserves the soul and the name", async ({ page }) => {
  const name = await visit(page, server.url);
  await page.reload();
  expect(await naraNameOn(page)).toBe(name);
});

test("a nara reconnects when the broker comes back", async ({ page }) => {
  const name = await visit(page, server.url);
  await expect.poll(naras).toEqual([name]);
  await broker.stop();
  await expect(page.getByText("No connection.", { exact: true })).toBeVisible();
  await expect(page.locator(".notice", { hasText: "No connection." })).toContainText("Retrying");
  broker = await startBroker({ port: broker.port });
  await expect.poll(naras, { timeout: 60_000 }).toEqual([name]);
  await expect(page.getByText("No connection.", { exact: true })).toHaveCount(0);
});

test("the seed of a test determines the soul of its page", async ({ browser }) => {
  const nameWith = async (seed: string): Promise<string> => {
    seedProcess(seed);
    await using page = await browser.newPage();
    return await visit(page, server.url);
  };
  expect(await nameWith("a")).toBe(await nameWith("a"));
});
