/** Dreams and linked devices in Firefox and WebKit, which take too long for journeys.spec.ts. */
import { expect } from "@playwright/test";
import { startChromium } from "./support/engines/chromium.ts";
import type { Tab } from "./support/engines/engine.ts";
import { startFirefox } from "./support/engines/firefox.ts";
import {
  click,
  expectInDialog,
  invitationIn,
  nameOfNara,
  openLetter,
  openView,
  read,
  saveScreenshot,
  sendLetter,
  textOf,
} from "./support/engines/tab-actions.ts";
import { startWebKit } from "./support/engines/webkit.ts";
import { startServer } from "./support/server.ts";
import { test } from "./support/test.ts";

for (const [engineName, startEngine] of Object.entries({
  Firefox: startFirefox,
  WebKit: startWebKit,
})) {
  test(`letters, dreams, linking and sync work in ${engineName}`, async ({ launchOptions }) => {
    const server = await startServer("--residents", "1", "--passive-residents");
    const engine = await startEngine("reduce");
    const chromium = await startChromium(launchOptions, "reduce");
    try {
      const friend = await chromium.openTab(`${server.url}/invite`);
      const ben = await nameOfNara(friend);
      const laptop = await engine.openTab(await invitationIn(friend));
      const ana = await nameOfNara(laptop);

      await test.step("the user exchanges letters with a friend who uses Chromium", async () => {
        await click(laptop, "dialog button", "Accept");
        await sendLetter(laptop, "Dear Ben 🌱");
        await openView(friend, `/letters/${ana}`);
        await openLetter(friend, "Dear Ben 🌱");
        await sendLetter(friend, "Dear Ana");
        await openLetter(laptop, "Dear Ana");
        await expectInDialog(laptop, "Delivered");
        const field = `document.querySelector("dialog textarea")`;
        const scrollbarAndBorders = await read(
          laptop,
          `${field}.offsetWidth - ${field}.clientWidth`,
        );
        expect(scrollbarAndBorders).toBe(4);
        await saveScreenshot(laptop, "letters");
      });

      const caption = await test.step("the next day brings a dream to send and share", async () => {
        // The user has seen only the conversation so far, which must count as the first visit.
        await returnTomorrow(laptop);
        await click(laptop, "nav a", "Home");
        await expectDreamPicture(laptop, ".todays-dream");
        const text = await textOf(laptop, ".dream-caption");
        await saveScreenshot(laptop, "dream");
        await click(laptop, ".todays-dream button", "Send to");
        await openLetter(friend, text);
        expect(await shareDream(laptop)).toBe("image/png");
        return text;
      });

      const phone = await test.step("a linked device takes the nara over", async () => {
        await openView(laptop, "/settings");
        await click(laptop, "summary", "Add a device");
        const code = async () => (await textOf(laptop, ".link-code code")).replaceAll(" ", "");
        await expect.poll(code).not.toBe("");
        await scrollIntoView(laptop, ".link-code");
        await saveScreenshot(laptop, "add-device");
        // Origins share no storage, so a second host name acts as a second device.
        const otherOrigin = server.url.replace("127.0.0.1", "localhost");
        const tab = await engine.openTab(`${otherOrigin}/sign-in#${await code()}`);
        await click(tab, "button", "Add this device");
        await click(tab, "button", "Continue as");
        await expect.poll(() => nameOfNara(tab)).toBe(ana);
        await expect.poll(() => textOf(laptop, "body")).toContain("Use here");
        return tab;
      });

      await test.step("sync brings the letters and the dream to the linked device", async () => {
        await openView(phone, "/album");
        await expectDreamPicture(phone, "dialog");
        await saveScreenshot(phone, "album");
        await openView(phone, `/letters/${ben}`);
        for (const text of ["Dear Ben 🌱", "Dear Ana", caption]) await expectInDialog(phone, text);
      });

      await test.step("sync brings a new letter back to the first device", async () => {
        await sendLetter(phone, "Written on the phone");
        await openLetter(friend, "Written on the phone");
        await click(laptop, "button", "Use here");
        await expect.poll(() => textOf(phone, "body")).toContain("Use here");
        await openView(laptop, `/letters/${ben}`);
        await expectInDialog(laptop, "Written on the phone");
        await saveScreenshot(laptop, "synced");
      });
    } finally {
      await chromium.close();
      await engine.close();
      await server.stop();
    }
  });
}

/**
 * Hides the page, and shows it again on the next day of the user's calendar. Only the time zone
 * offset is shifted, because naras reject messages from a skewed clock.
 */
const returnTomorrow = (tab: Tab): Promise<unknown> =>
  tab.evaluate(`(() => {
    const offset = new Date().getTimezoneOffset() - 1440;
    Date.prototype.getTimezoneOffset = () => offset;
    for (const value of [true, false]) {
      Object.defineProperty(document, "hidden", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }
  })()`);

/** Waits until the browser has decoded the picture of a dream inside `container`. */
const expectDreamPicture = (tab: Tab, container: string): Promise<void> =>
  expect
    .poll(() => read(tab, `document.querySelector("${container} .dream-image").naturalWidth`))
    .toBeGreaterThan(0);

/** Shares today's dream with a stub of the Web Share API, and returns the file's media type. */
async function shareDream(tab: Tab): Promise<unknown> {
  await tab.evaluate(`void Object.assign(navigator, {
    canShare: () => true,
    share: async ({ files }) => { window.sharedFile = files[0]; },
  })`);
  await click(tab, ".todays-dream button", "Share");
  await expect.poll(() => read(tab, "sharedFile.size")).toBeGreaterThan(0);
  return read(tab, "sharedFile.type");
}

/** Scrolls to an element, and expects it to be in the viewport once the page has been painted. */
async function scrollIntoView(tab: Tab, selector: string): Promise<void> {
  const expression = `new Promise((resolve) => {
    const element = document.querySelector("${selector}");
    element.scrollIntoView({ block: "center" });
    new IntersectionObserver(([entry]) => resolve(entry.isIntersecting)).observe(element);
  })`;
  await expect.poll(() => read(tab, expression)).toBe(true);
}
