import { expect } from "@playwright/test";
import { connectAsync } from "mqtt";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { writeLedgerResponse } from "../../../src/nara/sync/legacy-ledger.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { startBroker } from "../support/broker.ts";
import {
  firstNeighbourName,
  neighbourNamed,
  openView,
  passIntroduction,
  shownNameOn,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { startServer } from "../support/server.ts";
import { test } from "../support/test.ts";

const keyPairOf = (byte: number) => createNobleCrypto().keyPair(new Uint8Array(32).fill(byte));

test("the log streams, holds still, exposes forgeries and finds residents", async ({ page }) => {
  // The server's own plaza would not pass a forgery on.
  const broker = await startBroker();
  const server = await startServer("--plaza", broker.url, "--residents", "1");
  const plaza = await connectAsync(broker.url, { protocolVersion: 4, reconnectPeriod: 0 });
  const [zoe, forger] = [keyPairOf(1), keyPairOf(2)];
  const publish = (topic: string, event: SyncEvent, keyPair = zoe) =>
    plaza.publishAsync(
      `nara/plaza/${topic}`,
      encodeSyncEvent(signSyncEvent(event, "zoe", keyPair)),
    );
  try {
    await visitAfterBirth(page, server.url);
    const resident = await firstNeighbourName(page);
    const hello = { From: "zoe", PublicKey: Buffer.from(zoe.publicKey).toString("base64") };
    await publish("hey_there", newSyncEvent("hey-there", nsOfMs(Date.now()), hello));
    // The hill shows only some of the neighbours.
    await openView(page, "/neighbours");
    await expect(neighbourNamed(page, "zoe")).toBeVisible();
    const character = await shownNameOn(page, resident);
    // Every personality stores a tease with this reason.
    const payload = { type: "tease", actor: "zoe", target: resident, reason: "comeback" };
    const tease = () => newSyncEvent("social", nsOfMs(Date.now()), payload);
    await openView(page, "/network");
    const rows = page.getByRole("log").getByRole("listitem");
    const teases = rows.filter({ hasText: `zoe teases ${character}` });
    await expect(rows.filter({ hasText: "zoe says hey there" })).toBeVisible();

    await test.step("a neighbour's tease appears without any input", async () => {
      await publish("social", tease());
      await expect(teases).toBeVisible();
    });

    await test.step("an unfolded event holds the list still", async () => {
      await teases.getByRole("button").press("Enter");
      await expect(teases).toContainText(/valid, by zoe.*plaza.*zoe's clout/);
      await publish("social", tease());
      const showNew = page.getByRole("button", { name: /^\d+ new$/ });
      await expect(showNew).toBeVisible();
      expect(await axeViolationsOf(page)).toEqual([]);
      await expect(teases).toHaveCount(1);
      await showNew.press("Enter");
      await expect(teases).toHaveCount(2);
      await page.getByLabel("Search events").focus();
    });

    await test.step("the log is one tab stop, and the arrow keys move within it", async () => {
      await page.getByRole("log").press("ArrowDown");
      await page.keyboard.press("ArrowDown");
      await expect(rows.nth(1).getByRole("button")).toBeFocused();
      await page.keyboard.press("Tab");
      await expect(page.locator("[role=log]:focus-within")).toHaveCount(0);
    });

    await test.step("a forged event appears as rejected", async () => {
      await publish("social", tease(), forger);
      await expect(teases.first()).toContainText(/Claim: .*rejected: invalid signature/);
    });

    await test.step("a resident's character name finds its events", async () => {
      await page.getByLabel("Search events").fill(character);
      await expect(rows.filter({ hasText: "zoe says hey there" })).toBeHidden();
      await expect(teases).toHaveCount(3);
    });

    await test.step("a row that is clicked before a search has started stays unfolded", async () => {
      await page.getByLabel("Search events").evaluate((field: HTMLInputElement) => {
        field.value = "zoe says hey there";
        field.dispatchEvent(new Event("input", { bubbles: true }));
        const buttons = [...document.querySelectorAll<HTMLElement>("[role=log] button")];
        buttons.find(({ textContent }) => textContent?.includes("zoe teases"))?.click();
      });
      await expect(rows.filter({ hasText: "zoe says hey there" })).toBeVisible();
      await expect(teases.getByRole("button", { expanded: true })).toBeVisible();
    });

    await openView(page, "/network?event=unknown");
    await expect(page.getByText("doesn't remember this event")).toBeVisible();
  } finally {
    await plaza.endAsync();
    await server.stop();
    await broker.stop();
  }
});

test("without a mesh route, a Go nara's unsigned history is one neutral row", async ({ page }) => {
  const broker = await startBroker();
  const server = await startServer("--plaza", broker.url, "--residents", "0");
  const plaza = await connectAsync(broker.url, { protocolVersion: 4, reconnectPeriod: 0 });
  try {
    const me = await visitAfterBirth(page, server.url);
    await passIntroduction(page);
    await expect(page.getByRole("link", { name: "Bring a friend" })).toBeVisible();
    await openView(page, "/network");
    const rows = page.getByRole("log").getByRole("listitem");
    await expect(rows.filter({ hasText: "says hey there" })).toBeVisible();

    const payload = { type: "tease", actor: "zoe", target: me, reason: "comeback" };
    const history = [1, 2, 3].map((ms) => newSyncEvent("social", nsOfMs(Date.now() - ms), payload));
    const response = writeLedgerResponse({ from: me, subjects: [me] }, history, "zoe");
    plaza.on("message", () => plaza.publish(`nara/ledger/${me}/response`, response));
    await plaza.subscribeAsync("nara/ledger/zoe/request");
    const zoe = keyPairOf(1);
    const hello = { From: "zoe", PublicKey: Buffer.from(zoe.publicKey).toString("base64") };
    const heyThere = newSyncEvent("hey-there", nsOfMs(Date.now()), hello);
    await plaza.publishAsync(
      "nara/plaza/hey_there",
      encodeSyncEvent(signSyncEvent(heyThere, "zoe", zoe)),
    );
    await expect(rows.filter({ hasText: "needs the mesh" })).toHaveCount(1, { timeout: 90_000 });
    await expect(rows.filter({ hasText: "rejected" })).toHaveCount(0);
  } finally {
    await plaza.endAsync();
    await server.stop();
    await broker.stop();
  }
});
