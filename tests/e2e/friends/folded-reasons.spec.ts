/** A stranger's own text in a tease waits for a tap, and a block or a deletion reaches open pages. */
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
import { runServer } from "../../server/support/server.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { newPhone, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import {
  importDump,
  navigateTo,
  neighbourNamed,
  openView,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 1, passiveResidents: true });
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
    await expect(page.getByRole("dialog", { name: "Blocked nara" })).toBeVisible();
    await expect(body).not.toContainText(new RegExp(`${nickname}|${text}`));
    await page.keyboard.press("Escape");
    await expect(page.getByRole("log")).toBeVisible();
    await expect(body).not.toContainText(name);

    await navigateTo(page, "Home");
    await openView(page, `/nara/${name}/game`);
    await expect(page.getByRole("dialog", { name: "Blocked nara" })).toBeVisible();
    await expect(page).toHaveTitle("Blocked nara · nara");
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

test("the operator's block and a deletion reach an open conversation, the diary and an embed", async ({
  browser,
}) => {
  const administer = (...args: string[]) => runServer([...args, "--data-dir", server.dataDir]);
  const named = (name: string, byte: number) =>
    createNara({ server: server.url, name, soul: formatSoul(bindSoul(seed.with(0, byte), name)) });
  const [carla, dora] = [await named("carla", 1), await named("dora", 2)];
  try {
    const [page, embed] = [await newPhone(browser), await browser.newPage()];
    const dialog = page.getByRole("dialog");
    await visitAfterBirth(page, server.url);
    await Promise.all([carla.start(), dora.start()]);
    await navigateTo(page, "Neighbours");
    for (const { name } of [carla, dora]) await expect(neighbourNamed(page, name)).toBeVisible();
    await carla.acceptInvitation((await sendCommand(page, "invite", [])).code);
    await openView(page, "/letters/carla");
    await page.getByLabel("Your letter").fill("Dear Carla");
    await page.getByRole("button", { name: "Send" }).click();
    await expect(page.getByLabel("Your letter")).toHaveValue("");
    await embed.goto(`${server.url}/embed/carla`);
    await expect(embed.getByRole("link")).toContainText("Visit");

    await administer("block", "carla");
    await expect(dialog).toContainText("The operator of this server has blocked this nara.");
    await expect(page.getByRole("button", { name: "Unblock" })).toBeHidden();
    await expect(embed.getByText("No one here has met this nara yet.")).toBeVisible();
    await administer("unblock", "carla");
    await expect(dialog).toContainText("Dear Carla");

    await openView(page, "/nara/dora");
    await dialog.getByRole("link", { name: /^Play/ }).click();
    await dialog.getByRole("button", { name: /rock/i }).click();
    await expect(page.locator(".game-score")).toBeVisible();
    await dora.stop();
    await administer("erase", "dora", "--yes");
    await openView(page, "/nara/dora");
    await expect(dialog).toContainText("This nara isn't here.");
    await openView(page, "/");
    const story = page.getByRole("listitem").filter({ hasText: "a game with somebody" });
    await expect(story).toBeVisible();
    await expect(story.getByRole("link")).toHaveCount(0);
  } finally {
    await Promise.all([carla.stop(), dora.stop()]);
  }
});
