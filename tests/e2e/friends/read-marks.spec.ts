/** News is marked as read only once it has been shown. */
import { expect, type Page } from "@playwright/test";
import { createNara } from "../../../src/library/node.ts";
import { newPhone, sendCommand } from "../support/commands.ts";
import { continueAs, openSetting, shownCode } from "../support/devices.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { closeLastPage, openView, visit, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 1, passiveResidents: true });

const setHidden = (page: Page, isHidden: boolean) =>
  page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, isHidden);

test("news stays unread behind the sign-in notice, a sheet and a hidden tab", async ({
  browser,
}) => {
  const [friend, stranger] = [
    await createNara({ server: server.url }),
    await createNara({ server: server.url }),
  ];
  try {
    await Promise.all([friend.start(), stranger.start()]);
    const first = await newPhone(browser);
    const name = await visitAfterBirth(first, server.url);
    await friend.acceptInvitation((await sendCommand(first, "invite", [])).code);
    await expect.poll(() => friend.view().friends.all[0]?.standing).toBe("friend");
    await openSetting(first, "Recovery");
    await first.getByRole("button", { name: "Show recovery link" }).click();
    const link = await shownCode(first);
    // Friendship needs only the mailbox, but a tease needs the hey_there, which has a random delay.
    await expect
      .poll(() => stranger.view().neighbours.find((nara) => nara.name === name)?.online)
      .toBe("ONLINE");
    await closeLastPage(first);
    const key = friend.view().friends.all[0]?.key ?? "";
    await friend.greetFriend(key, "wave");
    expect(await stranger.tease(name)).toMatchObject({ ok: true });

    const page = await newPhone(browser);
    await page.clock.install();
    await page.goto(link);
    await continueAs(page, name);
    /** Lets the time pass in which news counts as read, and returns the states of the waves. */
    const waveStates = async () => {
      await page.clock.fastForward(11_000);
      const history = await sendCommand(page, "historyWith", [friend.view().me.publicKey]);
      return history.filter(({ type }) => type === "wave").map(({ state }) => state);
    };
    const card = page.getByRole("region", { name: "While you were away" });
    const signInNotice = page.locator(".notice", { has: page.getByRole("alert") });
    await expect(signInNotice).toBeVisible();
    await expect.poll(() => friend.view().friends.all[0]?.lastSentState).toBe("delivered");
    await expect(page.locator("[data-clout]")).toHaveAttribute("aria-busy", "false");
    await expect(card).toHaveCount(0);
    expect(await waveStates()).toEqual(["unread"]);

    await page.getByRole("button", { name: "No", exact: true }).click();
    await setHidden(page, true);
    await signInNotice.getByRole("button", { name: "Dismiss" }).click();
    await expect(card.getByRole("listitem")).toHaveCount(2);
    expect(await waveStates()).toEqual(["unread"]);
    await openView(page, `/nara/${friend.view().me.name}/game`);
    await expect(page.getByRole("button", { name: "Rock" })).toBeVisible();
    await setHidden(page, false);
    expect(await waveStates()).toEqual(["unread"]);

    await visit(page, server.url);
    await expect(card.getByRole("listitem")).toHaveText([/waved/, /teased/]);
    await expect.poll(waveStates).toEqual(["read"]);
  } finally {
    await Promise.all([friend.stop(), stranger.stop()]);
  }
});
