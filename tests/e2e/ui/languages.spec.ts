/** The page and its embeds in Spanish (docs/how-to/translating.md). */
import { expect } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { naraNameOn, shortName, visit } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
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
