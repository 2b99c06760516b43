import { expect } from "@playwright/test";
import { startBroker, type TestBroker } from "../support/broker.ts";
import { type ModuleServer, serveModules } from "../support/module-server.ts";
import { test } from "../support/test.ts";

const user = "plaza";
const password = "open sesame";

let broker: TestBroker;
let modules: ModuleServer;

test.beforeEach(async ({ page }) => {
  broker = await startBroker({ user, password });
  modules = await serveModules();
  await modules.open(page);
});

test.afterEach(async () => {
  await modules.stop();
  await broker.stop();
});

const withPassword = (given: string): string =>
  broker.webSocketUrl.replace("://", `://${user}:${encodeURIComponent(given)}@`);

/** Runs in the page: connects, publishes a message, receives it, and disconnects. */
async function connectAndPublish(url: string) {
  const path = "/src/adapters/plaza/mqtt-web-socket.ts";
  const { createWebSocketPlaza } = (await import(
    path
  )) as typeof import("../../../src/adapters/plaza/mqtt-web-socket.ts");
  const plaza = createWebSocketPlaza({ url });
  return new Promise<{ readonly received: readonly string[]; readonly error: unknown }>(
    (resolve) => {
      const received: string[] = [];
      const link = plaza.connect({
        clientId: "alice",
        onOpen: async () => {
          await link.subscribe("nara/plaza/#");
          link.publish("nara/plaza/hey_there", new TextEncoder().encode("it is me"), 0);
        },
        onFrame: ({ payload }) => {
          received.push(new TextDecoder().decode(payload));
          void link.close();
        },
        onClosed: ({ error }) => resolve({ received, error }),
      });
    },
  );
}

test("the browser's MQTT adapter connects, publishes and disconnects", async ({ page }) => {
  const result = await page.evaluate(connectAndPublish, withPassword(password));
  expect(result.received).toEqual(["it is me"]);
  await expect
    .poll(() => broker.published().map(({ clientId, topic }) => [clientId, topic]))
    .toEqual([["alice", "nara/plaza/hey_there"]]);
  await expect.poll(() => broker.clients()).toEqual([]);
});

test("the browser's MQTT adapter reports a wrong password", async ({ page }) => {
  const result = await page.evaluate(connectAndPublish, withPassword("open barley"));
  expect(result.received).toEqual([]);
  expect(result.error).toMatchObject({ code: "refused" });
});
