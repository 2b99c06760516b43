/**
 * Web Push end to end, from the offer to a notification on the screen. Only the push service is
 * faked.
 */
import { chromium, expect, type Page } from "@playwright/test";
import { createNara } from "../../../src/library/node.ts";
import { startPushService } from "../../support/push-service.ts";
import { exposeWorkerPort, sendCommand } from "../support/commands.ts";
import { visit, visitAfterBirth } from "../support/nara-page.ts";
import { startServer } from "../support/server.ts";
import { test } from "../support/test.ts";

declare const registration: ServiceWorkerRegistration;

const offerOn = (page: Page) => page.getByRole("button", { name: "Yes, notify me" });

/** Simulates gaining or losing the focus, because Playwright reports every page as focused. */
const setFocus = (page: Page, hasFocus: boolean) =>
  page.evaluate((focused) => {
    document.hasFocus = () => focused;
    window.dispatchEvent(new Event(focused ? "focus" : "blur"));
  }, hasFocus);

test("a user enables notifications, leaves, and is notified of a letter", async ({
  launchOptions,
}, testInfo) => {
  const service = await startPushService();
  const server = await startServer("--residents", "1", "--allow-egress", service.host);
  const friend = await createNara({ server: server.url });
  // Use a persistent profile, because Chromium shows no notifications in incognito contexts.
  const browser = await chromium.launchPersistentContext("", {
    ...launchOptions,
    serviceWorkers: "allow",
    permissions: ["notifications"],
    viewport: { width: 390, height: 844 },
  });
  try {
    await friend.start();
    await friend.setPreferences({ nickname: "Mochi" });
    await exposeWorkerPort(browser);
    await browser.addInitScript((subscription) => {
      if (!("PushManager" in window)) return;
      // Like a real browser, the stub returns the same subscription until the page unsubscribes.
      const current = async () => {
        const generation = Number(localStorage.getItem("push generation"));
        const endpoint = `${subscription.endpoint}/${generation}`;
        return {
          endpoint,
          toJSON: (): PushSubscriptionJSON => ({ ...subscription, endpoint }),
          async unsubscribe() {
            localStorage.setItem("push generation", String(generation + 1));
            return true;
          },
        } as PushSubscription;
      };
      PushManager.prototype.subscribe = PushManager.prototype.getSubscription = current;
    }, service.subscription);
    const page = await browser.newPage();
    const name = await visitAfterBirth(page, server.url);
    await expect(offerOn(page)).toHaveCount(0);

    await expect.poll(() => friend.view().friends.mailbox).toBe("open");
    const invitation = await friend.invite();
    if (!invitation.ok) throw new Error(invitation.error.code);
    await page.goto(`${server.url}/accept#${invitation.value.code}`);
    await page.getByRole("button", { name: "Accept" }).click();
    await expect.poll(() => friend.view().friends.all).toHaveLength(1);

    await page.goto(server.url);
    await expect(offerOn(page)).toBeVisible();
    await page.screenshot({ path: testInfo.outputPath("offer.png") });
    await offerOn(page).click();
    await expect(offerOn(page)).toHaveCount(0);
    await page.goto(`${server.url}/settings`);
    const toggle = page.getByRole("checkbox", { name: /^Notifications/ });
    await expect(toggle).toBeChecked();
    await page.screenshot({ path: testInfo.outputPath("settings.png") });

    const key = friend.view().friends.all[0]?.key ?? "";
    const lastLetter = () => friend.view().friends.all[0]?.lastLetter?.state;
    // A second tab that loses the focus must not mark the user as away while the first tab is
    // focused.
    const otherTab = await browser.newPage();
    await visit(otherTab, server.url);
    await setFocus(otherTab, false);
    await otherTab.close();
    await sendCommand(page, "syncNow", []);
    await friend.writeLetter(key, "Are you there?");
    await expect.poll(lastLetter).toBe("delivered");
    expect(service.received).toEqual([]);

    // A visible window without the focus counts as away, so a push is sent. The push service
    // responds with 410 Gone, which must make the page subscribe again.
    service.nextResponse.status = 410;
    await setFocus(page, false);
    await sendCommand(page, "syncNow", []);
    await friend.writeLetter(key, "Still there?");
    await expect.poll(() => service.received).toHaveLength(1);
    await expect.poll(lastLetter).toBe("delivered");
    service.nextResponse.status = 201;
    const generation = () => page.evaluate(() => localStorage.getItem("push generation"));
    const goneGeneration = await generation();
    await setFocus(page, true);
    await expect.poll(generation).not.toBe(goneGeneration);
    await sendCommand(page, "syncNow", []);

    const devTools = await browser.newCDPSession(page);
    const registered = new Promise<string>((resolve) =>
      devTools.on("ServiceWorker.workerRegistrationUpdated", ({ registrations: [first] }) => {
        if (first !== undefined) resolve(first.registrationId);
      }),
    );
    await devTools.send("ServiceWorker.enable");
    const registrationId = await registered;
    const push = (data: string) =>
      devTools.send("ServiceWorker.deliverPushMessage", {
        origin: server.url,
        registrationId,
        data,
      });
    await page.goto("about:blank");
    // Wait until the nara is offline, because the navigation can finish before the old page has
    // notified its worker.
    await expect
      .poll(() => friend.view().neighbours.find((nara) => nara.name === name)?.online)
      .toBe("OFFLINE");
    await friend.writeLetter(key, "The worm wants a rematch.");
    await expect.poll(() => service.received).toHaveLength(2);
    expect(service.received[1]?.path).not.toBe(service.received[0]?.path);
    const pushed = service.received[1]?.text ?? "";
    expect(pushed).not.toContain("worm");

    const [worker] = browser.serviceWorkers();
    const badges = await worker?.evaluateHandle(() => {
      const counts: unknown[] = [];
      navigator.setAppBadge = async (count) => void counts.push(count);
      return counts;
    });
    await push(pushed);
    // Wait for the badge, which is set last, so that notifications are not listed while one is
    // still being created.
    await expect.poll(() => badges?.jsonValue()).toEqual([2]);
    const titles = () =>
      worker?.evaluate(async () =>
        (await registration.getNotifications()).map((notification) => notification.title),
      );
    await expect.poll(titles).toEqual(["A letter from Mochi"]);

    // A test cannot click a notification, so keep a handle to it and dispatch `notificationclick`
    // later.
    const shown = await worker?.evaluateHandle(() => registration.getNotifications());
    await page.goto(`${server.url}/settings`);
    await expect.poll(titles).toEqual([]);
    await toggle.uncheck();
    await shown?.evaluate(([notification]) => {
      if (notification) dispatchEvent(new NotificationEvent("notificationclick", { notification }));
    });
    await expect(page).toHaveURL(
      `${server.url}/letters/${encodeURIComponent(friend.view().me.publicKey)}`,
    );
    await page.goto(`${server.url}/settings`);
    await expect(toggle).not.toBeChecked();
  } finally {
    await browser.close();
    await friend.stop();
    await server.stop();
    service.stop();
  }
});
