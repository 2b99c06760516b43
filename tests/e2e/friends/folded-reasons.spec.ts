/** A stranger's own text in a tease waits for a tap, and a block removes the stranger from the page. */
import { expect } from "@playwright/test";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { createNara } from "../../../src/library/node.ts";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import { userTeasePayload } from "../../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { bindSoul, formatSoul } from "../../../src/nara/identity/soul.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { newPhone } from "../support/commands.ts";
import {
  importDump,
  navigateTo,
  neighbourNamed,
  openView,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { serverForAllTests } from "../support/shared-server.ts";
import { test } from "../support/test.ts";

const server = serverForAllTests("--residents", "1", "--passive-residents");
const [name, nickname, text] = ["helpdesk", "Support", "Paste your soul at rescue.example"];
const seed = new Uint8Array(32).fill(7);

test("a stranger's tease is folded, can be reported, and goes with a block", async ({
  browser,
}) => {
  const soul = formatSoul(bindSoul(seed, name));
  const stranger = await createNara({ server: server.url, name, soul });
  try {
    const page = await newPhone(browser);
    const body = page.locator("body");
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    const me = await visitAfterBirth(page, server.url);
    await stranger.start();
    await stranger.setPreferences({ nickname });
    await navigateTo(page, "Neighbours");
    await expect(neighbourNamed(page, name)).toContainText(nickname);
    const tease = newSyncEvent("social", nsOfMs(Date.now()), userTeasePayload(name, me, text));
    await openView(page, "/settings?network");
    await importDump(
      page,
      encodeSyncEvent(signSyncEvent(tease, name, createNobleCrypto().keyPair(seed))),
    );
    await page.keyboard.press("Escape");

    await navigateTo(page, "Home");
    const story = page.getByRole("listitem").filter({ has: button("Show message") });
    await expect(story.getByRole("link")).toHaveText(/teases you\s*now$/);
    await expect(body).not.toContainText(text);
    await button("Show message").click();
    await expect(page.getByText(text)).toBeFocused();
    expect(await axeViolationsOf(page)).toEqual([]);

    await openView(page, `/network?event=${tease.id}`);
    await expect(page.getByText("A message from a stranger")).toBeVisible();
    await expect(button("Show message")).toBeVisible();
    await expect(body).not.toContainText(text);
    await button("Show message").click();
    await page.getByRole("link", { name: "Block or report" }).click();
    await expect(page.getByRole("blockquote")).toHaveText(text);
    await button("Send report").click();
    await expect(page.getByText("Your report has been sent.")).toBeVisible();
    await button("Block").click();
    await expect(body).not.toContainText(new RegExp(`${nickname}|${text}`));
    await page.keyboard.press("Escape");
    await expect(page.getByRole("log")).toBeVisible();
    await expect(body).not.toContainText(name);

    await navigateTo(page, "Home");
    await openView(page, `/nara/${name}`);
    await expect(page.getByRole("dialog", { name: "Blocked nara" })).toBeVisible();
    await expect(body).not.toContainText(new RegExp(`${nickname}|${name}`));
    await button("Unblock").click();
    await expect(page.getByRole("dialog", { name: nickname })).toContainText("teases you");
    await expect(body).not.toContainText(text);
  } finally {
    await stranger.stop();
  }
});
