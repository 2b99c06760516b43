/** The rows of what other websites show of a week-old village. Each reader is a first-time visitor. */
import type { Browser } from "@playwright/test";
import { embedPathOf } from "../../src/shared/embed-paths.ts";
import { startWebsite, type Website } from "../../tests/e2e/support/website.ts";
import { loadSnippets, type Snippets } from "../page/embeds.ts";
import { withChromium } from "../support/chromium.ts";
import { waitUntil } from "../support/wait-until.ts";
import { type ServedVillage, withVillage } from "./inputs.ts";
import { type Content, type Interface, type Row, timeOf, timeOfRequest } from "./table.ts";

interface Session extends ServedVillage {
  readonly browser: Browser;
  readonly website: Website;
  readonly snippets: Snippets;
}

/** Returns the milliseconds until the snippet's iframe has this element. */
async function show({ browser, website }: Session, snippet: string, selector: string) {
  website.html = snippet;
  const page = await browser.newPage();
  return timeOf(async () => {
    await page.goto(website.url, { waitUntil: "commit" });
    const element = page.frameLocator("nara-embed iframe").locator(selector).first();
    // Playwright's `waitFor` backs off to one look in 500 ms.
    await waitUntil(`the embed shows ${selector}`, () => element.isVisible());
  }).finally(() => page.close());
}

/** The server caches images, so only the first request counts. */
const image = (
  feature: string,
  part: "badge" | "svg" | "png",
  maxRatio: number,
  content: Content,
): Row<Session> => ({
  feature,
  maxRatio,
  growth: "none",
  isOnce: true,
  measure: ({ server, regular: { name } }) =>
    timeOfRequest(server.url + embedPathOf(part, { name }), content),
});

export const embed: Interface<Session> = {
  withSession: (checkout, input, work) =>
    withVillage(checkout, input, [], async (village) => {
      const snippets = await loadSnippets(checkout);
      const website = await startWebsite();
      await withChromium((browser) => work({ ...village, browser, website, snippets })).finally(
        website.stop,
      );
    }),
  rows: [
    image("a badge", "badge", 1, ["has clout"]),
    image("a card as SVG", "svg", 1, [": asleep"]),
    image("a card as PNG", "png", 10, ["IEND"]),
    {
      feature: "a nara, until it is live",
      maxRatio: 10,
      growth: "none",
      measure(session) {
        const { snippets, regular, server } = session;
        const snippet = snippets.naraSnippet({ name: regular.name }, server.url);
        return show(session, snippet, "#visit:not(:empty)");
      },
    },
    {
      feature: "a village, until it has a neighbour",
      maxRatio: 40,
      growth: "none",
      isOnce: true,
      measure(session) {
        const snippet = session.snippets.villageSnippet(session.server.url, "nara");
        return show(session, snippet, "[data-nara]:not(.me)");
      },
    },
  ],
};
