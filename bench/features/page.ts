/** The rows of the page, for a regular who has returned to a week-old village on a slow phone. */
import type { Page } from "@playwright/test";
import { addressOf, isPage, type ViewName } from "../../src/shared/addresses.ts";
import { historyIsSettled, visitAfterBirth } from "../../tests/e2e/support/nara-page.ts";
import { storeSoul } from "../../tests/e2e/support/souls.ts";
import { withChromium } from "../support/chromium.ts";
import { withVillage } from "./inputs.ts";
import type { Interface, Row } from "./table.ts";

const cpuSlowdown = 4;

interface Session {
  readonly page: Page;
  /** The nara whose conversation is opened. */
  readonly friend: string;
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

/** Opens a view from Home, and returns to Home. */
async function openFromHome({ page, friend }: Session, view: ViewName, selector: string) {
  const opening = { address: addressOf(view, friend), isSheet: !isPage(view), selector };
  const timeMs = await page.evaluate(timeOpening, opening);
  await page.goBack();
  await page.locator(selector).first().waitFor({ state: "detached" });
  await historyIsSettled(page);
  return timeMs;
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
    withVillage(checkout, input, [], ({ server, regular, residents }) =>
      withChromium(async (browser) => {
        const profile = await browser.newContext({ viewport: { width: 390, height: 844 } });
        const tab = await profile.newPage();
        tab.setDefaultTimeout(120_000);
        const session = { page: tab, friend: residents[0]?.name ?? "" };
        await storeSoul(tab, server.url, { soul: regular.soulText, name: regular.name });
        await visitAfterBirth(tab, server.url);
        // The ladder waits for the village's history. After a reload, no screen has been open yet.
        await openFromHome(session, "clout", ".clout .ladder");
        await visitAfterBirth(tab, server.url);
        await tab.locator(".hill > [data-nara]").first().waitFor();
        const devTools = await profile.newCDPSession(tab);
        await devTools.send("Emulation.setCPUThrottlingRate", { rate: cpuSlowdown });
        await work(session);
      }),
    ),
  rows: [
    screen("Settings", "settings", ".settings .group"),
    screen("Network", "network", ".dashboard"),
    screen("Neighbours", "neighbours", ".neighbour-cards > li"),
    screen("Post", "post", ".view.postcards section"),
    screen("Me", "me", ".view.me .places"),
    screen("a conversation", "letters", ".conversation"),
    screen("the album", "album", ".album :is(.slots, .story-line)"),
    screen("the clout sheet", "clout", ".clout .ladder"),
  ],
};
