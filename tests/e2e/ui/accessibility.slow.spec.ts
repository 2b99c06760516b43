import { expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import {
  firstNeighbourName,
  historyIsSettled,
  navigateTo,
  neighbourLink,
  neighbours,
  openView,
  shortName,
  visit,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { allOf } from "../support/waiting-reads.ts";

/** Accessibility: axe checks, reflow, keyboard navigation, focus and reduced motion. */
test.describe.configure({ mode: "default" });

const server = serverForEachTest({ passiveResidents: true });

test.use({ reducedMotion: "no-preference" });

/** Opens the page and waits for a neighbour. */
async function openWithNeighbours(page: Page): Promise<void> {
  await visitAfterBirth(page, server.url);
  await expect(neighbours(page).first()).toBeVisible();
}

/** Returns the current step of the birth animation. */
async function stepOf(page: Page): Promise<string> {
  return (await page.locator("html").getAttribute("data-step")) ?? "";
}

/** Advances the page's paused clock one millisecond at a time until `work` settles. */
async function inPausedTime<Output>(page: Page, work: Promise<Output>): Promise<Output> {
  let done = false;
  const end = (): void => {
    done = true;
  };
  work.then(end, end);
  while (!done) {
    await page.clock.runFor(1);
  }
  return work;
}

/** Returns the HTML of the visible controls that have not had the focus yet. */
function unreachedControls(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const all = document.querySelectorAll<HTMLElement>(
      "a[href], button:not(:disabled), input, select, textarea, [tabindex='0']",
    );
    return [...all]
      .filter((control) => control.checkVisibility() && control.dataset.reached === undefined)
      .map((control) => control.outerHTML);
  });
}

for (const colorScheme of ["light", "dark"] as const) {
  test.describe(`in ${colorScheme} mode`, () => {
    test.use({ colorScheme });

    test("axe finds no violation in any step of the birth animation", async ({ page }) => {
      await page.clock.install({ time: 0 });
      await page.clock.pauseAt(1000);
      await inPausedTime(page, visit(page, server.url));
      const steps = new Set<string>();
      for (let step = await stepOf(page); step !== "home"; step = await stepOf(page)) {
        if (!steps.has(step)) {
          expect.soft(await inPausedTime(page, axeViolationsOf(page)), step).toEqual([]);
          steps.add(step);
        }
        await page.clock.runFor(500);
      }
      expect([...steps]).toEqual(["stirring", "condensing", "waking", "in-character"]);
    });
  });
}

test("no page scrolls horizontally at any width, even at 200 % text size", async ({ page }) => {
  await openWithNeighbours(page);
  const devTools = await page.context().newCDPSession(page);
  for (const standard of [16, 32]) {
    await devTools.send("Page.setFontSizes", { fontSizes: { standard } });
    for (const name of ["Neighbours", "Post", "Me", "Home"]) {
      await navigateTo(page, name);
      for (const width of [360, 390, 820, 1280, 3840]) {
        await page.setViewportSize({ width, height: 800 });
        const overflow = await page.evaluate(
          () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
        );
        expect.soft(overflow, `${name} at ${width} px, text of ${standard} px`).toBe(0);
      }
    }
  }
});

test("at 200 % text size, the details of a neighbour fit on a phone", async ({ page }) => {
  await openWithNeighbours(page);
  await openView(page, `/network?nara=${await firstNeighbourName(page)}`);
  await page.setViewportSize({ width: 390, height: 800 });
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Page.setFontSizes", { fontSizes: { standard: 32 } });
  const values = page.locator(".belief");
  await expect(values).toHaveCount(6);
  for (const value of await allOf(values)) {
    expect(await value.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  }
  expect(
    await page
      .getByRole("tabpanel")
      .evaluate((element) => element.scrollWidth - element.clientWidth),
  ).toBe(0);
});

test("the keyboard reaches every control, and closing a dialog restores the focus", async ({
  page,
}) => {
  await openWithNeighbours(page);
  await page.evaluate(() => {
    (document.activeElement as HTMLElement | null)?.blur();
    document.addEventListener("focusin", ({ target }) => {
      (target as HTMLElement).dataset.reached = "";
    });
  });
  // Incoming events add controls, so keep tabbing until no unreached control is left.
  let unreached = await unreachedControls(page);
  expect(unreached).not.toEqual([]);
  const maxSteps = 20 * unreached.length;
  for (let step = 0; step < maxSteps && unreached.length > 0; step++) {
    await page.keyboard.press("Tab");
    unreached = await unreachedControls(page);
  }
  expect(unreached).toEqual([]);

  // Use the list, because a nara can leave the hill at any moment.
  await navigateTo(page, "Neighbours");
  await expect(page.locator(".hill")).toHaveCount(0);
  const link = neighbourLink(page, await firstNeighbourName(page));
  await link.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(link).toBeFocused();
  await historyIsSettled(page);

  // The hill renders a link anew when its nara moves.
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog")).toBeVisible();
  await link.evaluate((element) => element.replaceWith(element.cloneNode(true)));
  await page.keyboard.press("Escape");
  await expect(link).toBeFocused();
});

test.describe("with one resident", () => {
  const small = serverForEachTest({ residents: 1, passiveResidents: true });
  test.use({ reducedMotion: "reduce" });

  test("a neighbour keeps the focus when the list is reordered", async ({ browser, page }) => {
    await visit(page, small.url);
    await openView(page, "/neighbours");
    const visitors = new Map<string, Page>();
    for (const visitorPage of [await browser.newPage(), await browser.newPage()]) {
      visitors.set(await visit(visitorPage, small.url), visitorPage);
    }
    const people = page.getByRole("region", { name: "People" }).getByRole("listitem");
    await expect(people).toHaveCount(2, { timeout: 60_000 });
    // A visitor who leaves this soon moves to another section.
    const leaver = await firstNeighbourName(page);
    await neighbourLink(page, leaver).focus();
    await visitors.get(leaver)?.goto("about:blank");
    const passersBy = page.getByRole("region", { name: "Passers-by" });
    await expect(passersBy).toContainText(shortName(leaver), { timeout: 90_000 });
    await expect(neighbourLink(page, leaver)).toBeFocused();
  });
});

test.describe("with reduced motion", () => {
  test.use({ reducedMotion: "reduce" });

  test("there is no birth animation, and nothing moves", async ({ page }) => {
    await visit(page, server.url);
    await expect(page.getByRole("button", { name: "Skip the animation" })).toHaveCount(0);
    const running = await page.evaluate(
      () => document.getAnimations().filter(({ playState }) => playState === "running").length,
    );
    expect(running).toBe(0);
    await expect(page.locator(".pat .creature")).toBeVisible();
    const countDistinctFrames = () =>
      page.evaluate(async () => {
        const creature = document.querySelector(".pat .creature")!;
        const seen = new Set<string>();
        for (let frame = 0; frame < 30; frame++) {
          await new Promise(requestAnimationFrame);
          seen.add(creature.innerHTML);
        }
        return seen.size;
      });
    // Poll, because a new nara changes its appearance once when it joins the plaza.
    await expect.poll(countDistinctFrames).toBe(1);
  });
});
