/** The layout of Home, and the creature on it. */

import { expect, type Locator } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { openView, passIntroduction, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { boxOf, evaluateAll } from "../support/waiting-reads.ts";

const server = serverForEachTest({ residents: 3 });

const edgesOf = async (element: Locator) => {
  const { x, y, width, height } = await boxOf(element);
  return { left: x, top: y, right: x + width, bottom: y + height };
};

for (const viewport of [
  { width: 390, height: 844 },
  { width: 1280, height: 800 },
]) {
  test(`at ${viewport.width} px, Home shows the scene, aura, clout, three events and the offer to install`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.addInitScript(() => {
      // Dispatch the event manually, because Chromium does not offer installation in incognito
      // contexts.
      addEventListener("load", () => dispatchEvent(new Event("beforeinstallprompt")));
    });
    await visitAfterBirth(page, server.url);
    await passIntroduction(page);
    await page.reload();
    await expect(page.locator(".install-offer")).toBeAttached();
    const events = page.locator(".diary").getByRole("listitem");
    await expect(events.nth(2)).toBeVisible({ timeout: 60_000 });
    await expect(page.locator(".diary")).toHaveText(/^Today/);
    const elements = [
      page.getByRole("button", { name: /^Pat / }),
      page.getByRole("heading", { level: 1 }),
      page.getByRole("link", { name: /^Aura \w+/ }),
      page.getByRole("link", { name: /^Clout/ }),
      page.locator(".install-offer"),
      events.first(),
      events.nth(2),
      page.getByRole("navigation"),
    ];
    for (const element of elements) await expect(element).toBeInViewport({ ratio: 0.99 });
    const findOverlaps = async () => {
      const boxes = await Promise.all(elements.map(edgesOf));
      return boxes.flatMap((box, index) =>
        boxes
          .slice(index + 1)
          .filter(({ left, right }) => left < box.right && box.left < right)
          .filter(({ top, bottom }) => top < box.bottom && box.top < bottom),
      );
    };
    // Poll, because a new event can move the rows between two measurements.
    await expect.poll(findOverlaps).toEqual([]);
    const tags = await evaluateAll(page.locator(".name-tag"), (all) =>
      all.map((tag) => tag.getBoundingClientRect().toJSON()),
    );
    expect(tags.filter(({ left, right }) => left < 0 || right > viewport.width)).toEqual([]);

    await page.getByRole("link", { name: /^Aura/ }).click();
    await expect(page.getByRole("dialog")).toContainText(/soul and name.*tint/);
    expect(await axeViolationsOf(page)).toEqual([]);
  });
}

test("Help says what nara is, and credits the original", async ({ page }) => {
  await visitAfterBirth(page, server.url);
  await page.getByRole("link", { name: "What is this?" }).click();
  await expect(page.getByRole("dialog")).toContainText("A distributed system with a hazy memory");
  await expect(page.getByRole("link", { name: "eljojo/nara" })).toHaveAttribute(
    "href",
    "https://github.com/eljojo/nara",
  );
  expect(await axeViolationsOf(page)).toEqual([]);
});

test.describe("with animations", () => {
  test.use({ reducedMotion: "no-preference" });

  test("the user's nara blinks, follows the pointer, reacts to a pat, and can be drawn without eyes", async ({
    page,
  }) => {
    await visitAfterBirth(page, server.url);
    // Use the "Me" page, where no scene changes the creature's mood.
    await page.getByRole("link", { name: "Me", exact: true }).click();
    const creature = page.locator("main .creature").first();
    const gaze = creature.locator(".gaze");
    await page.waitForFunction(() => document.querySelector("main .eye[transform^=scale]"));
    await page.mouse.move(1, 300);
    await expect(gaze).toHaveAttribute("transform", /^translate\(-[1-9]/);
    await page.mouse.move(1279, 300);
    await expect(gaze).toHaveAttribute("transform", /^translate\([1-9]/);
    await creature.click();
    await expect(creature).toHaveAttribute("data-mood", /happy|laughing/);

    await openView(page, "/settings");
    await page.getByLabel("No eyes").check();
    await expect(gaze).toBeHidden();
    await page.reload();
    await expect(page.locator(".creature .body").first()).toBeVisible();
    await expect(page.locator(".gaze:visible")).toHaveCount(0);
  });
});
