/** The page and its embeds in Spanish (docs/how-to/translating.md). */
import { expect } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { createArrivalDump, createTeaseDump } from "../support/memory-dump.ts";
import { naraNameOn, openView, shortName, visit, visitAfterBirth } from "../support/nara-page.ts";
import { startServer } from "../support/server.ts";
import { findSociableSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";
import { evaluateAll } from "../support/waiting-reads.ts";
import { startWebsite, type Website } from "../support/website.ts";

const server = serverForEachTest({ residents: 0 });
let website: Website;

test.beforeAll(async () => {
  website = await startWebsite();
});
test.afterAll(() => website.stop());

const withScript = (html: string): string =>
  `${html}<script src="${server.url}/embed.js" async></script>`;

test.describe("in a Spanish browser", () => {
  test.use({ locale: "es-AR" });

  test("in a narrow chart of clout, no day's name runs into the next day", async ({ page }) => {
    // A nara that is alone counts no clout.
    await using village = await startServer("--residents", "1", "--passive-residents");
    await page.setViewportSize({ width: 320, height: 568 });
    await storeSoul(page, village.url, findSociableSoul());
    await visitAfterBirth(page, village.url);
    await openView(page, "/settings?network");
    // The teases begin six days ago in the afternoon, so the first day has a narrow column.
    const dump =
      createTeaseDump(20, new Date().setHours(15 - 48, 0)) + createArrivalDump(Date.now());
    await page
      .getByLabel("Importar eventos")
      .setInputFiles({ name: "teases.jsonl", mimeType: "text/plain", buffer: Buffer.from(dump) });
    await expect(page.getByText("Importados: 22")).toBeVisible();
    await openView(page, "/nara/citizen");
    const overflowsPx = await evaluateAll(page.locator(".chart-day"), (days) =>
      days.slice(0, -1).flatMap((day) => {
        const [label, range] = [day.firstElementChild!, document.createRange()];
        range.selectNodeContents(label);
        const text = range.getBoundingClientRect();
        const isShown = text.width > 0 && text.top < label.getBoundingClientRect().bottom - 2;
        return isShown ? text.right - day.getBoundingClientRect().right : [];
      }),
    );
    expect(overflowsPx.length).toBeGreaterThanOrEqual(5);
    expect(Math.max(...overflowsPx)).toBeLessThanOrEqual(0);
  });

  test("the page is in Spanish until the user chooses English, and the nara stays the same", async ({
    page,
  }) => {
    const name = await visit(page, server.url);
    await expect(page.locator("html")).toHaveAttribute("lang", "es");
    await expect(page.getByText("Este es tu nara:")).toBeVisible();
    await page.goto(`${server.url}/network`);
    await expect(page.getByText(`${shortName(name)} anuncia su llegada`).first()).toBeVisible();
    await visit(page, server.url);
    await page.getByRole("link", { name: "Yo", exact: true }).click();
    await expect(page).toHaveTitle("Yo · nara");

    await page.getByRole("link", { name: /^Ajustes/ }).click();
    await page.getByLabel("Idioma").selectOption("English");
    await expect(page.getByRole("heading", { name: "Settings" })).toBeVisible();
    expect(await naraNameOn(page)).toBe(name);

    expect(await visit(page, server.url)).toBe(name);
    await expect(page.locator("html")).toHaveAttribute("lang", "en");
    await expect(page.getByRole("button", { name: `Pat ${shortName(name)}` })).toBeVisible();
    await page.goto(`${server.url}/network`);
    await expect(page.getByText(`${shortName(name)} says hey there`).first()).toBeVisible();
  });

  test("an embed is in Spanish, unless the website is in English", async ({ page }) => {
    website.html = withScript(
      '<nara-embed nara="fox"></nara-embed><p lang="en"><nara-embed nara="owl"></nara-embed></p>',
    );
    await page.goto(website.url);
    await expect(
      page.frameLocator("[nara=fox] iframe").getByText("Aquí nadie conoce"),
    ).toBeAttached();
    await expect(
      page.frameLocator("[nara=owl] iframe").getByText("No one here has met"),
    ).toBeAttached();
  });
});

test("an embedded village adopts the website's dark mode, even if its translation loads late", async ({
  page,
}) => {
  website.html = withScript('<nara-embed lang="es" style="color-scheme: dark"></nara-embed>');
  const isLoaded = page.waitForEvent("frameattached").then(async (frame) => {
    await frame.waitForURL(/village/);
  });
  let scripts = 0;
  await page.route("**/assets/village-*.js", async (route) => {
    // The first script is the entry point, and the second is the translation.
    if (++scripts > 1) await isLoaded;
    await route.continue();
  });
  await page.goto(website.url);
  await expect(page.frameLocator("iframe").locator("html")).toHaveCSS("color-scheme", "dark");
});

test("embeds on a Spanish website are in Spanish, even in an English browser", async ({ page }) => {
  website.html = withScript(`<html lang="es"><nara-embed nara="fox"></nara-embed>
    <nara-embed village="blog"></nara-embed>`);
  await page.goto(website.url);
  const nara = page.frameLocator("[nara] iframe");
  await expect(nara.getByText("Aquí nadie conoce")).toBeAttached();
  await expect(nara.locator("html")).toHaveAttribute("lang", "es");
  const village = page.locator("[village] iframe");
  await expect(village).toHaveAttribute("title", "Quienes leen esta web, en versión nara");
  await expect(village.contentFrame().getByRole("button", { name: "¿Qué es esto?" })).toBeVisible();
  await expect(village.contentFrame().getByText("1 lector por aquí")).toBeVisible();
});
