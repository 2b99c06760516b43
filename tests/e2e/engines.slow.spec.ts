/** Smoke tests of the core features in Chromium, Firefox and WebKit. */

import { writeFileSync } from "node:fs";
import { expect, type LaunchOptions, test } from "@playwright/test";
import { startChromium } from "./engines/chromium.ts";
import type { Engine, Tab } from "./engines/engine.ts";
import { startFirefox } from "./engines/firefox.ts";
import {
  click,
  expectInDialog,
  invitationIn,
  nameOfNara,
  openView,
  read,
  sendLetter,
  textOf,
} from "./engines/tab-actions.ts";
import { startWebKit } from "./engines/webkit.ts";
import { readyStepButton } from "./support/lab-page.ts";
import { listenToPlaza } from "./support/plaza-listener.ts";
import { startServer } from "./support/server.ts";
import { startWebsite } from "./support/website.ts";

const engines: Readonly<Record<string, (options: LaunchOptions) => Promise<Engine>>> = {
  Chromium: startChromium,
  Firefox: startFirefox,
  WebKit: startWebKit,
};

/**
 * Run the tests serially, because a second WebKit instance does not start while another is running.
 */
test.describe.configure({ mode: "default" });
test.use({ reducedMotion: "no-preference" });

for (const [engineName, startEngine] of Object.entries(engines)) {
  test(`a nara runs in ${engineName}`, async ({ launchOptions }) => {
    const server = await startServer("--residents", "1");
    const plaza = await listenToPlaza(server.plazaUrl);
    const engine = await startEngine(launchOptions);
    try {
      const tab = await engine.openTab(server.url);
      const me = await test.step("the page creates a nara", () => nameOfNara(tab));

      const resident = await test.step("a resident sends a howdy", async () => {
        await expect.poll(() => plaza.greetersOf(me), { timeout: 50_000 }).toHaveLength(1);
        const [greeter = ""] = plaza.greetersOf(me);
        return greeter;
      });

      await test.step("the nara teases the resident", async () => {
        await openPageOf(tab, resident);
        await click(tab, "button", "Tease");
        await expect.poll(() => textOf(tab, "dialog [role=status]")).toMatch(/^“.+”/);
      });

      await test.step("the Network page shows the map, the log and the memory", async () => {
        await tab.evaluate(`history.replaceState(null, "", "/network")`);
        await tab.reload();
        await expect.poll(() => textOf(tab, ".sky-naras")).toContain("you");
        await expect.poll(() => textOf(tab, "[role=log]")).toMatch(/\d\d:\d\d/);
        await expect.poll(() => textOf(tab, ".memory-panel")).toContain("remembered");
      });

      await test.step("the nara is the same after a reload", async () => {
        await tab.evaluate(`history.replaceState(null, "", "/settings?network")`);
        await tab.reload();
        expect(await nameOfNara(tab)).toBe(me);
      });

      await test.step("the worker lazily loads the web API, and still hosts only one nara", async () => {
        await click(tab, "dialog label", "Public web API");
        await expect.poll(() => textOf(tab, ".web-api code")).toMatch(/^http/);
      });

      await test.step("a second tab shows the same nara, even after the first tab closes", async () => {
        const second = await engine.openTab(server.url);
        expect(await nameOfNara(second)).toBe(me);
        await tab.close();
        await openPageOf(second, resident);
        await expect.poll(() => textOf(second, "dialog h2")).toContain(resident);
      });
    } finally {
      await engine.close();
      await plaza.close();
      await server.stop();
    }
  });

  test(`the lab runs an experiment and replays its link in ${engineName}`, async ({
    launchOptions,
  }) => {
    // The experiment is simulated twice.
    test.slow();
    const server = await startServer("--residents", "0");
    const engine = await startEngine(launchOptions);
    try {
      const tab = await engine.openTab(`${server.url}/lab`);
      await click(tab, "button", "Start the first experiment");
      const advance = async (): Promise<string> => {
        await tab.evaluate(`document.querySelector("${readyStepButton}")?.click() ?? null`);
        return textOf(tab, ".experiment");
      };
      await expect.poll(advance, { timeout: 150_000 }).toContain("Next experiment");
      await click(tab, "button", "Copy link");
      await expect.poll(() => read(tab, "location.hash")).toMatch(/^#./);
      await tab.reload();
      await expect
        .poll(() => textOf(tab, ".lab-notice"), { timeout: 150_000 })
        .toContain("reproduced exactly");
    } finally {
      await engine.close();
      await server.stop();
    }
  });
}

for (const [engineName, startEngine] of Object.entries(engines)) {
  test(`a visitor of a website gets a guest nara in ${engineName}`, async ({ launchOptions }) => {
    const server = await startServer("--residents", "0");
    const website = await startWebsite();
    website.html = `<script src="${server.url}/embed.js" async></script>`;
    const village = await listenToPlaza(`${server.plazaUrl}/localhost`);
    const engine = await startEngine(launchOptions);
    try {
      await engine.openTab(website.url);
      const names = new Set<string>();
      await village.waitFor(({ payload }) => {
        for (const [, name = ""] of payload.matchAll(/"(?:emitter|From)":"([^"]+)"/g))
          names.add(name);
        // The village has two residents, so a third name must be the guest.
        return names.size > 2;
      });
    } finally {
      await engine.close();
      await village.close();
      website.stop();
      await server.stop();
    }
  });
}

for (const [engineName, startEngine] of Object.entries({
  Firefox: startFirefox,
  WebKit: startWebKit,
})) {
  test(`letters, dreams, linking and sync work in ${engineName}`, async ({ launchOptions }) => {
    test.setTimeout(360_000);
    const server = await startServer("--residents", "1", "--passive-residents");
    const engine = await startEngine();
    const chromium = await startChromium(launchOptions);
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
        await expect.poll(() => textOf(laptop, ".skip")).toBe("");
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

/** Opens a nara's profile through the list of neighbours, because the hill shows only a few. */
async function openPageOf(tab: Tab, name: string): Promise<void> {
  await click(tab, "nav a", "Neighbours");
  await click(tab, `main a[href$="/nara/${name}"]`, "");
}

/** Opens the envelope that arrives in the open conversation, and expects this text. */
async function openLetter(tab: Tab, text: string): Promise<void> {
  await click(tab, "dialog button", "Tap to open");
  await expectInDialog(tab, text);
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

async function saveScreenshot(tab: Tab, name: string): Promise<void> {
  writeFileSync(test.info().outputPath(`${name}.png`), await tab.screenshot());
}
