/** The rows of the page, for a regular who has returned to a week-old village on a slow phone. */
import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { devicePrefixOf } from "../../src/app/user-data/user-data.ts";
import { addressOf, isPage, type ViewName } from "../../src/shared/addresses.ts";
import { historyIsSettled, visitAfterBirth } from "../../tests/e2e/support/nara-page.ts";
import { storeSoul } from "../../tests/e2e/support/souls.ts";
import { type GeneratedUserData, generateUserData } from "../../tests/support/large-user-data.ts";
import { endWorkers, markStages, timeOfStage } from "../page/stages.ts";
import { checkLadder } from "../page/village-checks.ts";
import { withChromium } from "../support/chromium.ts";
import { type Size, withVillage } from "./inputs.ts";
import { countContent, type Interface, type Row, timeOf } from "./table.ts";

const cpuSlowdown = 4;
/** The page's start has a row of its own, so the screens wait for the caching and preloading that follow it. */
const settleMs = 8000;
const phone = { viewport: { width: 390, height: 844 }, isMobile: true };

interface Session {
  readonly page: Page;
  /** The friend with the longest conversation. */
  readonly friend: string;
  readonly url: string;
  readonly size: Size;
}

interface Opening {
  readonly address: string;
  readonly isSheet: boolean;
  readonly selector: string;
}

/** Runs in the page. Returns the milliseconds until a frame with the selector has been drawn. */
async function timeOpening({ address, isSheet, selector }: Opening): Promise<number> {
  const startMs = performance.now();
  const { page } = document.documentElement.dataset;
  history.pushState({ sheets: isSheet ? 1 : 0, page }, "", address);
  dispatchEvent(new PopStateEvent("popstate"));
  do {
    if (performance.now() > startMs + 120_000) throw new Error(`${address} has no ${selector}`);
    await new Promise(requestAnimationFrame);
  } while (document.querySelector(selector) === null);
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - startMs;
}

const open = ({ page, friend }: Session, view: ViewName, selector: string): Promise<number> =>
  page.evaluate(timeOpening, {
    address: addressOf(view, friend),
    isSheet: !isPage(view),
    selector,
  });

/**
 * Opens a view from Home, and returns to Home.
 * @param use returns a time that counts in place of the opening
 */
async function openFromHome(
  session: Session,
  view: ViewName,
  selector: string,
  use?: (session: Session) => Promise<number | undefined>,
) {
  const { page } = session;
  const openingMs = await open(session, view, selector);
  const timeMs = (await use?.(session)) ?? openingMs;
  await page.goBack();
  await page.locator(selector).first().waitFor({ state: "detached" });
  await historyIsSettled(page);
  return timeMs;
}

async function sendLetter({ page }: Session): Promise<number> {
  const text = randomUUID();
  await page.locator(".conversation textarea").fill(text);
  return page.evaluate(async (sent) => {
    const startMs = performance.now();
    document.querySelector<HTMLFormElement>(".conversation form")?.requestSubmit();
    while (!document.querySelector(".conversation [role=log]")?.textContent?.includes(sent)) {
      if (performance.now() > startMs + 120_000) throw new Error("The letter is not shown.");
      await new Promise(requestAnimationFrame);
    }
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now() - startMs;
  }, text);
}

const saveBackup = ({ page, size }: Session): Promise<number> =>
  timeOf(
    () =>
      Promise.all([
        page.waitForEvent("download"),
        page.locator(".settings .buttons > .primary").dispatchEvent("click"),
      ]),
    async ([download]) => {
      const [, data = ""] =
        /Data:([^:]*)Check:/.exec(await readFile(await download.path(), "utf8")) ?? [];
      const json = Buffer.from(data, "base64").toString();
      return countContent("the backup", json, ['"type":"letter"', size.letters]);
    },
  );

/** Returns the time until Home shows its diary, with a worker that has to load the user data. */
async function startPage({ page, url }: Session): Promise<number> {
  const browser = page.context().browser();
  await page.goto(`${url}/healthz`);
  if (browser) await endWorkers(browser, page);
  await page.addInitScript(markStages, { diary: ".diary li" });
  await page.goto(url, { waitUntil: "commit" });
  return 1000 * (await timeOfStage(page, "diary"));
}

function storeUserData(page: Page, { owner, records }: GeneratedUserData): Promise<void> {
  const keyOf = (key: string) => `${devicePrefixOf(owner)}record ${key}`;
  const entries = records.map((record) => [keyOf(record.key), JSON.stringify(record)]);
  return page.evaluate(
    (json) =>
      new Promise<void>((resolve) => {
        const opening = indexedDB.open("nara");
        opening.onsuccess = () => {
          const storing = opening.result.transaction("keep", "readwrite");
          for (const [key, value] of JSON.parse(json)) storing.objectStore("keep").put(value, key);
          storing.oncomplete = () => resolve(opening.result.close());
        };
      }),
    JSON.stringify(entries),
  );
}

/** A screen shows a screenful, however much there is. */
const screen = (feature: string, view: ViewName, selector: string): Row<Session> => ({
  feature: `opening ${feature}`,
  maxRatio: 4,
  growth: "none",
  isOnce: true,
  measure: (session) => openFromHome(session, view, selector),
});

export const page: Interface<Session> = {
  withSession: (checkout, input, work) =>
    withVillage(checkout, input, [], ({ server, regular }) =>
      withChromium(async (browser) => {
        const profile = await browser.newContext(phone);
        const tab = await profile.newPage();
        tab.setDefaultTimeout(120_000);
        const userData = generateUserData(regular, input.size);
        const session = {
          page: tab,
          url: server.url,
          friend: userData.friends[0]?.name ?? "",
          size: input.size,
        };
        await storeSoul(tab, server.url, { soul: regular.soulText, name: regular.name });
        await storeUserData(tab, userData);
        await visitAfterBirth(tab, server.url);
        // The ladder waits for the village's history. After a reload, no screen has been open yet.
        await openFromHome(
          session,
          "clout",
          ".clout .ladder",
          async () => void (await checkLadder(tab, input.size.regulars)),
        );
        await visitAfterBirth(tab, server.url);
        await tab.locator(".hill > [data-nara]").first().waitFor();
        await sleep(settleMs);
        const devTools = await profile.newCDPSession(tab);
        await devTools.send("Emulation.setCPUThrottlingRate", { rate: cpuSlowdown });
        await work(session);
      }),
    ),
  rows: [
    screen("Settings", "settings", ".settings .group"),
    screen("Network", "network", ".log-list li"),
    screen("Neighbours", "neighbours", ".neighbour-cards > li"),
    screen("Post", "post", ".pen-friends > li"),
    screen("Me", "me", ".view.me .places"),
    screen("a conversation", "letters", ".letter-paper"),
    screen("the album", "album", ".album .postcard-thumbnail"),
    screen("the clout sheet", "clout", ".clout .ladder"),
    {
      feature: "returning to Home",
      maxRatio: 4,
      growth: "none",
      measure: (session) =>
        open(session, "me", ".view.me").then(() => open(session, "home", ".diary li")),
    },
    {
      feature: "sending a letter",
      maxRatio: 4,
      growth: "none",
      measure: (session) => openFromHome(session, "letters", ".letter-paper", sendLetter),
    },
    {
      feature: "saving a backup",
      maxRatio: 10,
      growth: "linear",
      isOnce: true,
      measure: (session) => openFromHome(session, "settings", ".settings .group", saveBackup),
    },
    {
      feature: "starting the page",
      maxRatio: 30,
      growth: "linear",
      isOnce: true,
      measure: startPage,
    },
  ],
};
