/**
 * One short journey for every entry point, in every browser engine. A journey calls
 * `expectNoOverflow` on each of its views.
 */

import { createCanvas, loadImage } from "@napi-rs/canvas";
import { expect } from "@playwright/test";
import { naraSnippet, villageSnippet } from "../../src/ui/navigation/embedding.ts";
import { embedFrame, type Tab } from "./support/engines/engine.ts";
import { engineNames, test } from "./support/engines/journey.ts";
import { expectNoOverflow } from "./support/engines/overflow.ts";
import {
  click,
  expectInDialog,
  expectText,
  fill,
  invitationIn,
  nameOfNara,
  openLetter,
  openView,
  read,
  saveScreenshot,
  sendLetter,
  textOf,
  valueIn,
  waitForServiceWorker,
} from "./support/engines/tab-actions.ts";
import { readyStepButton } from "./support/lab-page.ts";
import { findSociableSoul, putInStore } from "./support/souls.ts";

for (const engineName of engineNames) {
  test.describe(engineName, () => {
    test.use({ engineName });

    test.describe(() => {
      test.use({ reducedMotion: "no-preference" });

      test("first visit: a nara is born, and teases a resident", async ({ server, open }) => {
        const tab = await open(server.url);
        await expectText(tab, "main", "This is your nara.");
        await expectText(tab, ".diary", "Pim");
        await expectText(tab, ".skip", /^$/);
        await expectNoOverflow(tab, "home");

        await click(tab, "nav a", "Neighbours");
        await expectText(tab, `main a[href$="/nara/${server.resident}"]`, "Pim");
        await expectNoOverflow(tab, "neighbours");

        await click(tab, `main a[href$="/nara/${server.resident}"]`, "");
        await click(tab, "dialog button", "Tease");
        await expectText(tab, "dialog [role=status]", /^“.+”/);
        await expectNoOverflow(tab, "profile");
      });
    });

    test("two tabs: they share one nara, which outlives the first tab", async ({
      server,
      open,
    }) => {
      const first = await open(`${server.url}/settings?network`);
      const name = await nameOfNara(first);
      const second = await open(`${server.url}/settings?network`);
      expect(await nameOfNara(second)).toBe(name);

      // The worker imports the web API on demand, which must not start a second nara.
      await click(first, "dialog label", "Public web API");
      await expectText(second, ".web-api code", /^http/);
      await expectNoOverflow(second, "settings");

      await first.close();
      await openView(second, `/nara/${server.resident}`);
      await click(second, "dialog button", "Tease");
      await expectText(second, "dialog [role=status]", /^“.+”/);
    });

    test("offline: the app opens with the same nara", async ({ server, open }) => {
      const online = await open(server.url);
      const name = await nameOfNara(online);
      await waitForServiceWorker(online);
      await online.close();
      await server.stop();

      const tab = await open(server.url);
      expect(await nameOfNara(tab)).toBe(name);
      await expectText(tab, "body", "No connection.");
      await expectNoOverflow(tab, "offline");
      await click(tab, "nav a", "Me");
      await expectText(tab, "main", "Settings");
      await expectNoOverflow(tab, "me");
      await click(tab, "main a", "Settings");
      await expectInDialog(tab, "Quiet hours");
    });

    test("invitation: a newcomer accepts it, and sends a letter", async ({ server, open }) => {
      const inviter = await open(`${server.url}/invite`);
      const link = await invitationIn(inviter);
      await expectNoOverflow(inviter, "invite");

      // Origins share no storage, so a second host name acts as a second user.
      const newcomer = await open(link.replace("127.0.0.1", "localhost"));
      await expectInDialog(newcomer, "Accept");
      await expectNoOverflow(newcomer, "accept");
      await click(newcomer, "dialog button", "Accept");
      await sendLetter(newcomer, "Dear Ben 🌱");

      await openView(inviter, `/letters/${await nameOfNara(newcomer)}`);
      await openLetter(inviter, "Dear Ben 🌱");
      await expectInDialog(newcomer, "Delivered");
      await expectNoOverflow(newcomer, "letters");
    });

    test("embedded nara: it comes alive on another site, and reacts to a pat", async ({
      server,
      website,
      open,
    }) => {
      website.html = belowTheFold(naraSnippet({ name: server.resident }, server.url));
      const tab = await open(website.url);
      await scrollToEmbed(tab);
      await expectText(tab.embed, "h1", "Pim");
      await click(tab.embed, "button", "");
      await expectText(tab.embed, "[role=status]", /./);
      await expectNoOverflow(tab, "nara", tab.embed);

      // The iframe learns that the server has gone only if it still follows the nara.
      await server.stop();
      await expectText(tab.embed, "#mood", /no connection/i);
    });

    test("own website: a reader greets the owner's nara in a corner, and Home says where", async ({
      server,
      website,
      open,
    }) => {
      const owner = await open(server.url);
      await click(owner, "nav a", "Me");
      await click(owner, "main a", "Embed");
      await fill(owner, "#embed-site", website.url);
      await click(owner, "dialog button", "Add site");
      await expectInDialog(owner, "The server has this list.");
      await click(owner, "dialog button", "Corner");
      await expect.poll(() => read(owner, `${inEmbed("#card b")}.textContent`)).toBeTruthy();
      await expectNoOverflow(owner, "embed");
      const snippet = await valueIn(owner, "dialog input[readonly]");
      expect(snippet).toContain("nara-key=");
      await owner.close();

      const reader = await open(website.url);
      const card = () => read(reader, `${inEmbed("#card:popover-open")}.textContent`);
      for (const [scheme, background] of [
        ["color: black", [255, 250, 240]],
        ["color: white", [16, 18, 22]],
        ["color-scheme: dark", [24, 8, 40]],
      ] as const) {
        website.html = `<style>html { ${scheme}; background: rgb(${background}) }</style>${snippet}`;
        await reader.reload();
        await scrollToEmbed(reader);
        // WebKit's screenshot waits for a repaint, and a nara at home may stand still.
        await reader.evaluate(
          `void document.body.animate({ color: ["red", "blue"] }, { duration: 500, iterations: Infinity })`,
        );
        await expect
          .poll(() => coloursOfEmbed(reader), `${scheme} ${background}`)
          .toEqual({ corner: background, middle: expect.not.arrayContaining([...background]) });
      }
      await reader.evaluate(`${inEmbed("#open")}.click()`);
      await expect.poll(card).toContain("lives here");
      await reader.evaluate(`${inEmbed("#card button")}.click()`);
      await expect.poll(card).toContain("You said hello.");
      await saveScreenshot(reader, "corner");
      await reader.close();

      const home = await open(server.url);
      await expectText(home, "main", /While you were away.*A reader of localhost said hello/s);
    });

    test("embedded village: a reader of another site says hello", async ({
      server,
      website,
      open,
    }) => {
      website.html = belowTheFold(villageSnippet(server.url, "Meet the naras"));
      const tab = await open(website.url);
      await scrollToEmbed(tab);
      await expectText(tab.embed, "li:not(.me)", /./);
      await expectNoOverflow(tab, "village", tab.embed);
      await click(tab.embed, "button", "Say hello");
      await expectText(tab.embed, "[role=status]", /^you wave at/i);
      await click(tab.embed, "li:not(.me) button", "");
      await expectNoOverflow(tab, "actions", tab.embed);
    });

    test("Network: it shows the map, events, opinions and memory", async ({ server, open }) => {
      // The grid of opinions appears once somebody has clout, which this soul gives for a postcard.
      const { soul, name } = findSociableSoul();
      const entry = JSON.stringify({ key: "soul", value: { soul, name } });
      await (await open(`${server.url}/healthz`)).evaluate(
        `(${putInStore})(${entry}).then(() => true)`,
      );
      const tab = await open(`${server.url}/network`);
      await click(tab, "[role=tab]", "Map");
      await click(tab, "button", "Send a postcard");
      for (const [panel, selector, text] of [
        ["Map", ".sky-naras", "Pim"],
        ["Events", "[role=log]", /\d\d:\d\d/],
        ["Opinions", "[data-panel=opinions]", "Pim"],
        ["Memory", ".memory-panel", "remembered"],
      ] as const) {
        await click(tab, "[role=tab]", panel);
        await expectText(tab, selector, text);
        await expectNoOverflow(tab, panel);
      }
    });

    test("lab: it runs an experiment, and replays its link", async ({ server, open }) => {
      const tab = await open(`${server.url}/lab`);
      await expectText(tab, "body", "Start the first experiment");
      await expectNoOverflow(tab, "welcome");
      await click(tab, "button", "Start the first experiment");
      await expect
        .poll(() => advanceExperiment(tab), { timeout: 120_000 })
        .toContain("Next experiment");
      await expectNoOverflow(tab, "experiment");

      await click(tab, "button", "Copy link");
      await expect.poll(() => read(tab, "location.hash")).toMatch(/^#./);
      await tab.reload();
      await expectText(tab, ".lab-notice", "reproduced exactly");
    });
  });
}

const belowTheFold = (html: string): string => `<div style="margin-block: 2000px">${html}</div>`;

/** Scrolls to the embed, and waits until its iframe has replaced the fallback content. */
async function scrollToEmbed(tab: Tab): Promise<void> {
  await tab.evaluate(`document.querySelector("nara-embed").scrollIntoView()`);
  const isRevealed = `${embedFrame}.checkVisibility({ opacityProperty: true })`;
  await expect.poll(() => read(tab, isRevealed), "the iframe is revealed").toBe(true);
}

const inEmbed = (selector: string): string =>
  `document.querySelector("nara-embed").shadowRoot.querySelector("${selector}")`;

/** Returns the red, green and blue that the screen shows at two points of the embed. */
async function coloursOfEmbed(tab: Tab) {
  const { x, y, width, height } = (await tab.evaluate(
    `${embedFrame}.getBoundingClientRect().toJSON()`,
  )) as DOMRect;
  const image = await loadImage(await tab.screenshot());
  const context = createCanvas(image.width, image.height).getContext("2d");
  context.drawImage(image, 0, 0);
  const colourAt = (part: number) =>
    [...context.getImageData(x + width * part, y + height * part, 1, 1).data].slice(0, 3);
  return { corner: colourAt(0.06), middle: colourAt(0.5) };
}

/** Starts the next step at full speed if it is ready, and returns the text of the experiment. */
async function advanceExperiment(tab: Tab): Promise<string> {
  await tab.evaluate(`(() => {
    document.querySelector("${readyStepButton}")?.click();
    const speed = document.querySelector("select[aria-label=Speed]");
    speed.value = "Infinity";
    speed.dispatchEvent(new Event("change"));
  })()`);
  return textOf(tab, ".experiment");
}
