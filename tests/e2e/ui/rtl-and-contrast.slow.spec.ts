/** Right-to-left layout, forced colours and high contrast. */
import { expect, type Locator } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { allOf, evaluateAll } from "../support/waiting-reads.ts";

const server = serverForEachTest({ residents: 1 });

const styleOf = (element: Locator, property: string): Promise<string> =>
  element.evaluate((node, name) => getComputedStyle(node).getPropertyValue(name), property);

test("in right-to-left layout, the navigation is mirrored, and nothing scrolls horizontally", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await visitAfterBirth(page, server.url);
  await page.evaluate(() => document.documentElement.setAttribute("dir", "rtl"));
  const links = page.getByRole("navigation").getByRole("link");
  await expect(links).toHaveCount(5);
  for (const width of [360, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    for (const link of await allOf(links)) {
      await link.click();
      await expect(link).toHaveAttribute("aria-current");
      await expect(page.locator("main :is(h1, h2):not(.hidden)").first()).toBeInViewport();
      const pageWidth = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(pageWidth).toBeLessThanOrEqual(width);
    }
    const edges = await evaluateAll(links, (all) =>
      all.map((link) => link.getBoundingClientRect().x),
    );
    expect(edges).toEqual([...edges].sort((a, b) => b - a));
    expect(edges.at(-1)).toBeLessThan(width / 4);
  }
});

for (const [mode, media] of [
  ["forced colours", { forcedColors: "active" }],
  ["more contrast", { contrast: "more" }],
] as const) {
  test(`with ${mode}, speech bubbles have a border and the selected tab is filled`, async ({
    page,
  }) => {
    await page.emulateMedia(media);
    await visitAfterBirth(page, server.url);
    await expect(page.locator(".latest")).toBeVisible();
    await page.getByRole("button", { name: /^Pat / }).click();
    await expect(page.locator(".pat-feedback span")).toHaveCSS("border-top-style", "solid");
    await openView(page, "/network");
    const chosen = page.getByRole("button", { name: "Map", pressed: true });
    const other = page
      .locator("[data-panel=map]")
      .getByRole("button", { name: "Table", pressed: false });
    await expect(chosen).toHaveCSS("background-color", /^rgba?\((?!0, 0, 0, 0\))/);
    await expect(chosen).not.toHaveCSS("color", await styleOf(other, "color"));
    await expect(other).toHaveCSS("border-top-color", await styleOf(other, "color"));
  });
}
