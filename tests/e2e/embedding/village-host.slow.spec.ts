/** The host of a website village, and the village at any size (docs/how-to/embedding.md). */

import { expect, type FrameLocator, type Page, type Request } from "@playwright/test";
import { base58 } from "@scure/base";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import * as english from "../../../src/locales/en/village.ts";
import * as spanish from "../../../src/locales/es/village.ts";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import { generateName } from "../../../src/nara/identity/names.ts";
import { zeroStatus } from "../../../src/nara/neighbours/status.ts";
import { newspaperTopic } from "../../../src/nara/runtime/greeting-topics.ts";
import {
  encodeNewspaper,
  newspaperStatusText,
} from "../../../src/nara/services/presence/newspaper.ts";
import { addressOf } from "../../../src/shared/addresses.ts";
import { contrast } from "../../../src/shared/oklch.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { isCompact } from "../../../src/ui/embed/village/places.ts";
import { joinPlaza } from "../../server/support/plaza-client.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";
import { openView, shortName, visit } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { boxOf, evaluateAll } from "../support/waiting-reads.ts";
import { startWebsite, type Website } from "../support/website.ts";

let server: TestServer;
let website: Website;
/** The real name of the resident Pim, who is the host. */
let pim: string;

test.beforeEach(async () => {
  [server, website] = await Promise.all([startServer("--residents", "1"), startWebsite()]);
  pim = /residents +Pim \((\S+)\)/.exec(server.output())?.[1] ?? "";
});
test.afterEach(async () => {
  website.stop();
  await server.stop();
});

async function open(page: Page, attributes: string): Promise<FrameLocator> {
  website.html = `<nara-embed ${attributes}></nara-embed><script src="${server.url}/embed.js" async></script>`;
  await page.goto(website.url);
  await expect(page.locator("iframe")).toHaveCSS("opacity", "1");
  return page.frameLocator("nara-embed iframe");
}

/** A resident lists no sites, but the server gives any nara to a request that names none. */
const treatSiteAsListed = (page: Page) =>
  page.route("**/news?*site=localhost*", (route) =>
    route.continue({ url: route.request().url().replace("site=localhost", "") }),
  );

/** Returns a function that adds readers to the village, until it has this many besides the user. */
async function openCrowd() {
  const ports = { port: Number(new URL(server.url).port), mqttPort: 0 };
  const plaza = await joinPlaza(ports, "crowd", { at: "/mqtt/localhost" });
  const crypto = createNobleCrypto();
  let joined = 0;
  return (count: number): void => {
    for (; joined < count; joined++) {
      const name = generateName(`reader ${joined}`);
      const keyPair = crypto.keyPair(utf8(name.padEnd(32, ".")));
      const statusText = newspaperStatusText({
        ...zeroStatus,
        aura: { primary: ["#E8935A", "#5AB0E8", "#7CCB6B"][joined % 3]!, secondary: "#8E6BB5" },
        version: "1",
        id: base58.encode(keyPair.publicKey),
        publicKey: encodeBase64(keyPair.publicKey),
        extensions: [],
      });
      const signature = encodeBase64(keyPair.sign(utf8(statusText)));
      plaza.publish(heyThereTopic, createScriptedNara(name, crypto).heyThere(nsOfMs(Date.now())));
      plaza.publish(newspaperTopic(name), encodeNewspaper({ from: name, statusText, signature }));
    }
  };
}

test("the host appears before the reader's nara, stays in its place, and replaces the residents", async ({
  page,
}) => {
  await treatSiteAsListed(page);
  let releaseWorker!: () => void;
  const released = new Promise<void>((resolve) => {
    releaseWorker = resolve;
  });
  await page.context().route("**/village-worker*", async (route) => {
    await released;
    await route.continue();
  });
  const village = await open(page, `host="${pim}"`);
  const host = village.getByRole("button", { name: "Pim lives here" });
  await expect(village.getByRole("listitem")).toHaveCount(1);
  const place = await boxOf(host);
  await host.click();
  await expect(village.getByRole("status")).toContainText("Pim is awake");
  await village.getByRole("button", { name: "Back" }).click();
  releaseWorker();
  await expect(village.getByRole("status")).toContainText("You're");
  await expect(village.getByText("1 reader here")).toBeVisible();
  await expect(village.getByRole("listitem")).toHaveCount(2);
  (await openCrowd())(2);
  await expect(village.getByText("3 readers here")).toBeVisible();
  await expect(village.getByRole("listitem")).toHaveCount(4);
  expect(await boxOf(host)).toEqual(place);
});

test("a reader greets the host, is told if that fails, and can visit it", async ({ page }) => {
  await treatSiteAsListed(page);
  const village = await open(page, `host="${pim}"`);
  await village.getByRole("button", { name: "Pim lives here" }).click();
  await expect(village.getByRole("status")).toContainText(/^Pim is awake Aura/);
  await expect(village.getByRole("link", { name: "Visit" })).toHaveAttribute(
    "href",
    `/nara/${pim}`,
  );
  await page.route("**/pat?*", (route) => route.fulfill({ status: 429 }), { times: 1 });
  await village.getByRole("button", { name: "Say hello" }).click();
  await expect(village.getByRole("status")).toContainText("Your hello didn't arrive");
  const pat = page.waitForResponse(`**/embed/${pim}/pat?site=localhost`);
  await village.getByRole("button", { name: "Say hello" }).click();
  expect((await pat).status()).toBe(204);
  await expect(village.getByRole("status")).toHaveText("You said hello to Pim");
  await expect(village.locator(".host.greeted")).toBeVisible();
});

test("an owner's nara hosts a listed site, is drawn once when it is brought there, and stays awake when its owner leaves", async ({
  browser,
  page,
}) => {
  const owner = await browser.newPage();
  const name = await visit(owner, server.url);
  await openView(owner, addressOf("embed", name));
  await owner.getByLabel("Your sites").fill("localhost");
  await owner.getByRole("button", { name: "Add site" }).click();
  await expect(owner.getByText("The server has this list.")).toBeVisible();
  const village = await open(page, `host="${name}"`);
  await village.getByRole("button", { name: `${shortName(name)} lives here` }).click();
  await expect(village.getByRole("status")).toContainText(`${shortName(name)} is awake`);
  await village.getByRole("button", { name: "Back" }).click();

  const reader = (await village.locator("li.me").getAttribute("data-nara")) ?? "";
  await owner.goto(`${server.url}/readers/localhost`);
  await owner.getByRole("button", { name: "Let's go" }).click();
  await owner.getByRole("button", { name: shortName(reader) }).click();
  await owner.getByRole("button", { name: "Wave" }).click();
  await expect(village.getByRole("status")).toContainText(`${shortName(name)} waves at you`);
  await expect(village.getByRole("listitem")).toHaveCount(2);
  await expect(village.locator(".host:not(.asleep)")).toBeVisible();
  await expect(village.getByText("1 reader here")).toBeVisible();

  await owner.goto("about:blank");
  await expect(village.getByRole("button", { name: "Say hello" })).toBeVisible();
  await expect(village.locator(".host:not(.asleep)")).toBeVisible();
  await village.getByRole("button", { name: "Say hello" }).click();
  await expect(village.getByRole("status")).toHaveText(`You said hello to ${shortName(name)}`);
});

test("the host's stream is open only while the village is in view", async ({ page }) => {
  await treatSiteAsListed(page);
  const village = await open(page, `host="${pim}" style="margin-bottom:300vh"`);
  await expect(village.locator(".host")).toBeVisible();
  const isStream = (request: Request): boolean => request.url().includes(`${pim}/news`);
  await Promise.all([
    page.waitForEvent("requestfailed", isStream),
    page.evaluate(() => scrollTo(0, 2000)),
  ]);
  await Promise.all([page.waitForRequest(isStream), page.evaluate(() => scrollTo(0, 0))]);
});

test("a village whose host cannot be shown has residents, and the console says why", async ({
  page,
}) => {
  for (const [attributes, reason] of [
    [`host="${pim}"`, "its owner has not listed localhost"],
    [`host="${pim}" village="example.com"`, "its owner has not listed localhost"],
    [`host="${pim}" nara-key="AAAAAAAAAAAAAAAA"`, "nara-key is not the key"],
    ['host="nobody"', "the server does not know it"],
  ] as const) {
    const warning = page.waitForEvent("console", (line) => line.text().includes("the host"));
    const village = await open(page, attributes);
    expect((await warning).text()).toContain(reason);
    await expect(village.locator("li:not(.me, .asleep)")).toHaveCount(2);
    await expect(village.locator(".host")).toHaveCount(0);
  }
});

for (const [pageStyle, theme, background] of [
  ["", "", "rgba(0, 0, 0, 0)"],
  ["background:#111", "", "rgba(0, 0, 0, 0)"],
  ["background:#111", "--nara-color:#eee;--nara-accent:#fd0", "rgba(0, 0, 0, 0)"],
  ["color-scheme:dark", "--nara-background:#ffd;--nara-radius:48px", "rgb(255, 255, 221)"],
] as const) {
  test(`a bare village is legible on a page with "${pageStyle}" and the theme "${theme}"`, async ({
    page,
  }) => {
    await treatSiteAsListed(page);
    const village = await open(page, `host="${pim}" look="bare" style="width:360px;${theme}"`);
    await page.addStyleTag({ content: `html{${pageStyle}}` });
    await expect(village.getByText("1 reader here")).toBeVisible();
    await expect(village.locator("html")).toHaveCSS("background-color", background);
    await expect(village.locator(".scenery")).toHaveCount(0);
    const pageColour = pageStyle === "" ? "#fff" : "#111";
    await expect.poll(() => listFaintTexts(village, pageColour)).toEqual([]);
    await village.getByRole("button", { name: "What is this?" }).click();
    expect(await listFaintTexts(village, pageColour)).toEqual([]);
  });
}

/** Lists the texts whose contrast with whatever is behind them is below 4.5. */
async function listFaintTexts(village: FrameLocator, pageColour: string): Promise<string[]> {
  const texts = await evaluateAll(
    village.locator(
      ".how-many, .name, .news > span, footer > *, header > *, dialog :is(p, a, button)",
    ),
    (parts, pageColour) => {
      const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true })!;
      const paint = (colours: string[]): string => {
        for (const colour of colours) {
          canvas.fillStyle = colour;
          canvas.fillRect(0, 0, 1, 1);
        }
        const channels = [...canvas.getImageData(0, 0, 1, 1).data.slice(0, 3)];
        return `#${channels.map((value) => value.toString(16).padStart(2, "0")).join("")}`;
      };
      const behind = (part: HTMLElement | null): string[] =>
        part
          ? [...behind(part.parentElement), getComputedStyle(part).backgroundColor]
          : [pageColour];
      return parts.map((part) => ({
        text: part.textContent,
        background: paint(behind(part)),
        colour: paint([getComputedStyle(part).color]),
      }));
    },
    pageColour,
  );
  return texts
    .filter(({ colour, background }) => contrast(colour, background) < 4.5)
    .map(({ text }) => text);
}

/** Lists what is cut off, or cannot be scrolled to, or is too small to tap. */
const listFaults = (village: FrameLocator): Promise<string[]> =>
  village.locator("main").evaluate((main) => {
    const dialog = main.querySelector<HTMLElement>("dialog[open]");
    const area = dialog ?? main.querySelector<HTMLElement>(".readers")!;
    const mayScroll = dialog !== null || area.matches(".compact.open");
    const height = mayScroll ? area.scrollHeight : innerHeight;
    return [...area.querySelectorAll<HTMLElement>("button, a, p, .creature, .name")]
      .filter((part) => part.checkVisibility({ opacityProperty: true }))
      .filter((part) => {
        const box = part.getBoundingClientRect();
        const top = box.top + area.scrollTop;
        const overhang = Math.max(
          -box.left,
          box.right - innerWidth,
          -top,
          top + box.height - height,
        );
        const isSmall = part.matches("button, a") && Math.min(box.width, box.height) < 24;
        const isCut = part.matches("p, footer > *") && part.scrollWidth > part.clientWidth + 1;
        return overhang > 1 || isSmall || isCut;
      })
      .map((part) => `${part.localName}.${part.className} ${part.textContent}`);
  });

for (const [language, { village: texts, common }, hasHost] of [
  ["en", english, false],
  ["es", spanish, true],
  ["es", spanish, false],
  ["en", english, true],
] as const) {
  test(`at any size, nothing is cropped and every action is in reach (${language}, host: ${hasHost})`, async ({
    page,
  }) => {
    await treatSiteAsListed(page);
    const village = await open(page, `lang="${language}" ${hasHost ? `host="${pim}"` : ""}`);
    await expect(village.locator("li.me")).toBeVisible();
    const fillUpTo = await openCrowd();
    const random = createSeededRandom(language.charCodeAt(1) + Number(hasHost));
    const length = (): number => Math.round(64 * 11 ** (random.bytes(1)[0]! / 255));
    const edges = [
      [64, 64],
      [240, 200],
      [140, 360],
      [728, 64],
      [64, 600],
    ] as const;
    const sizes = [...edges, ...Array.from({ length: 7 }, () => [length(), length()] as const)];
    const button = (name: string) => village.getByRole("button", { name, exact: true });
    for (const [at, [width, height]] of sizes.entries()) {
      const expectNoFaults = async (state: string) => {
        await expect.poll(() => listFaults(village), `${width} × ${height}, ${state}`).toEqual([]);
      };
      const others = Math.round((29 * at) / (sizes.length - 1));
      fillUpTo(others);
      await expect(village.locator(".how-many")).toHaveText(texts.guestsHere(others + 1));
      await page
        .locator("nara-embed")
        .evaluate(
          (element, css) => element.setAttribute("style", css),
          `width:${width}px;height:${height}px`,
        );
      await expect(village.locator("main")).toHaveCSS("height", `${height}px`);
      await expect(village.locator("main")).toHaveCSS("width", `${width}px`);
      const isSmall = isCompact({ width, height });
      await expect(village.locator(".compact")).toHaveCount(Number(isSmall));
      await expectNoFaults("resting");

      await village.locator(hasHost ? ".host button" : ".me button").press("Enter");
      await expectNoFaults("tapped");
      if (hasHost) {
        await button(texts.sayHello).click();
        await expect(village.getByRole("status")).toContainText("Pim");
        await village.getByRole("link", { name: texts.visit }).click({ trial: true });
        await button(texts.back).click();
      }
      if (others > 0) {
        if (isSmall) await button(texts.nextNara).click();
        else await village.locator("li:not(.me, .host) button").first().press("Enter");
        for (const name of [texts.wave, texts.tease]) await button(name).click({ trial: true });
        await expectNoFaults("chosen");
        await button(texts.back).click();
      }
      await button(texts.keep).click({ trial: true });
      await button(texts.whatIsThis).click();
      await expectNoFaults("explained");
      await button(texts.hideOthers).click({ trial: true });
      await village.getByRole("dialog").getByRole("button", { name: common.close }).click();
      await expect(village.getByRole("dialog")).toBeHidden();
      if (isSmall) await page.keyboard.press("Escape");
      await expect(village.locator(".compact.open")).toHaveCount(0);
    }
  });
}
