/**
 * The page keeps working when browser translation or extensions modify its DOM
 * (src/ui/base/dom-guard.ts).
 */
import { expect, type Page } from "@playwright/test";
import { addressOf } from "../../../src/shared/addresses.ts";
import { naraSnippet, villageSnippet } from "../../../src/ui/navigation/embedding.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { firstNeighbourName, openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { textsOf } from "../support/waiting-reads.ts";
import { startWebsite } from "../support/website.ts";

const server = serverForEachTest({ residents: 2, passiveResidents: true });

/**
 * Runs in the page and imitates Chrome's translation: it merges adjacent text nodes and replaces
 * them with `<font>` elements, including nodes that are added later. The "translation" is upper
 * case.
 */
function translateAlways(): void {
  const translate = (): void => {
    document.body?.normalize();
    const walker = document.createTreeWalker(document.body ?? document, NodeFilter.SHOW_TEXT);
    const texts: Text[] = [];
    while (walker.nextNode()) texts.push(walker.currentNode as Text);
    for (const text of texts) {
      const isExcluded = text.parentElement?.closest("font, script, style, title, [translate=no]");
      if (isExcluded || text.data.trim() === "") continue;
      const font = document.createElement("font");
      font.appendChild(document.createElement("font")).append(text.data.toUpperCase());
      text.replaceWith(font);
    }
    observer.takeRecords();
  };
  const observer = new MutationObserver(() => requestAnimationFrame(translate));
  observer.observe(document, { subtree: true, childList: true, characterData: true });
}

let errors: Error[];
test.beforeEach(async ({ page }) => {
  errors = [];
  page.on("pageerror", (error) => errors.push(error));
  await page.addInitScript(translateAlways);
});
test.afterEach(() => expect(errors).toEqual([]));

const translatedNames = async (page: Pick<Page, "locator">): Promise<string[]> =>
  (await textsOf(page.locator("font font"))).filter((text) =>
    /[A-Z]+-[A-Z]+-\d{3}|[A-Z\d]{30}|:\/\/\w/.test(text.replace("LIKE NOISY-BEAR-189", "")),
  );

test("translated text stays reactive", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  await openView(page, "/post");
  const [field, counter] = [page.getByLabel("Message"), page.locator(".postcard-length")];
  await expect(counter).toHaveText("0 OF /280");
  await field.fill("x".repeat(281));
  await expect(counter).toHaveText("281 OF /280");
  await expect(page.locator("#postcard-help")).toHaveText("YOUR MESSAGE IS 1 CHARACTER TOO LONG.");

  // Imitate an extension that adds its own node, wraps an element, and replaces another element
  // with a copy.
  await page.locator(".postcard-actions").evaluate((actions) => {
    const [help, length] = actions.children;
    help?.prepend(document.createElement("extension-icon"));
    length?.appendChild(document.createElement("mark")).append(...length.querySelectorAll("span"));
    length?.replaceWith(length.cloneNode(true));
  });
  await field.fill("x".repeat(282));
  await expect(counter).toHaveText("282 OF /280");
  await expect(page.locator("#postcard-help")).toHaveText("YOUR MESSAGE IS 2 CHARACTERS TOO LONG.");
  await expect(page.locator("extension-icon")).toBeAttached();
});

test("no view throws when translated, and names, keys and URLs are excluded from translation", async ({
  page,
}) => {
  await visitAfterBirth(page, server.url);
  const neighbour = await firstNeighbourName(page);
  for (const address of [
    "/",
    "/neighbours",
    "/post",
    "/me",
    ...(
      [
        "nara",
        "game",
        "clout",
        "settings",
        "album",
        "notebook",
        "about",
        "signIn",
        "recovery",
      ] as const
    ).map((view) => addressOf(view, neighbour)),
    `/network?nara=${neighbour}`,
  ]) {
    await openView(page, address);
    const isSheet = !/^\/(neighbours|post|me|network)?$/.test(address);
    await expect(page.locator(isSheet ? "dialog font" : "main font").first()).toBeAttached();
    await page.evaluate(async () => {
      for (const details of document.querySelectorAll("details")) details.open = true;
      for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
    });
    expect.soft(await translatedNames(page), address).toEqual([]);
    if (isSheet) await page.keyboard.press("Escape");
    await expect(page.locator("dialog")).toHaveCount(0);
  }
});

test("the village embed and the single-nara embed work when translated", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  const neighbour = await firstNeighbourName(page);
  const website = await startWebsite();
  const iframe = page.frameLocator("nara-embed iframe");
  website.html = naraSnippet({ name: neighbour }, server.url);
  await page.goto(website.url);
  await expect(iframe.locator("#mood font font")).toBeVisible();
  await expect(iframe.locator("h1")).toHaveText(/^(Pim|Oda|Bram|Fen|Ivo|Lumi|Zuzu)$/);

  website.html = villageSnippet(server.url, "naras");
  await page.goto(website.url);
  await iframe.getByRole("button", { name: "Say hello" }).click();
  await expect(iframe.getByRole("status")).toContainText(/WAVE/);
  expect(await translatedNames(iframe)).toEqual([]);
  website.stop();
});
