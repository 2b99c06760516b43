import { expect } from "@playwright/test";
import { freeRange } from "../../support/free-ports.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import { navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { startServer } from "../support/server.ts";
import { findSociableSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";
import { evaluateAll, textsOf } from "../support/waiting-reads.ts";

const residents = 7;

const numberIn = (text: string): number => Number.parseFloat(text.replace("−", "-"));
/** Matches a value that was rounded to one decimal. */
const roundedFrom = (points = 0) => expect.closeTo(points, 0.99);

/** Returns what each resident's web API says about clout. */
const fetchReports = (firstPort: number) =>
  Promise.all(
    Array.from({ length: residents }, async (_, index) => {
      const response = await fetch(`http://127.0.0.1:${firstPort + index}/social/clout`);
      return (await response.json()) as { server: string; clout: Record<string, number> };
    }),
  );

test("Home and the grid show what the residents really think", async ({ page }) => {
  const apiPort = (await freeRange(residents)).first;
  const server = await startServer(
    ...`--residents ${residents} --passive-residents --api ${apiPort}`.split(" "),
  );
  const plaza = await listenToPlaza(server.plazaUrl);
  try {
    const soul = findSociableSoul();
    await storeSoul(page, server.url, soul);
    const me = await visitAfterBirth(page, server.url);
    await meshIsJoined(server.url, plaza.messages, me);
    await openView(page, "/post?text=hello");
    await page.getByRole("button", { name: "Send" }).click();
    await navigateTo(page, "Home");
    await expect(page.getByRole("link", { name: /^Clout/ })).toContainText("thanks to postcards");

    const details = page.getByRole("dialog");
    await test.step("Home's card has the highest and the lowest opinion, with reasons", async () => {
      const card = page.getByRole("link", { name: /gives you/ });
      // Gossip still changes the opinions, and the card does not poll, so it is opened anew.
      await expect(async () => {
        await navigateTo(page, "Me");
        await navigateTo(page, "Home");
        await card.first().waitFor({ timeout: 3000 });
        const points = (await fetchReports(apiPort)).map(({ clout }) => clout[me] ?? 0);
        expect((await textsOf(card.locator("b"))).map(numberIn)).toEqual(
          [Math.max(...points), Math.min(...points)].map((value) => roundedFrom(value)),
        );
      }).toPass();
      await card.first().click();
      await expect(details).toContainText(/probably thanks to postcards.*1 postcard/);
      await page.keyboard.press("Escape");
      await expect(details).toHaveCount(0);
    });

    const panel = page.getByRole("region", { name: "Who thinks what of whom" });
    await test.step("each resident's row equals what its web API says", () =>
      expect(async () => {
        for (const { server: name, clout } of await fetchReports(apiPort)) {
          const cells = await evaluateAll(
            panel.locator(`[data-giver="${name}"][data-basis="reported"] td`),
            (all) => all.map((cell) => [cell.dataset.subject!, cell.textContent!] as const),
          );
          expect(cells.length).toBeGreaterThan(4);
          for (const [subject, text] of cells)
            expect(numberIn(text)).toEqual(roundedFrom(clout[subject]));
        }
      }).toPass());

    await test.step("the keyboard opens explanations, and our own adds up to its cell", async () => {
      const tabStop = panel.getByRole("grid").locator("button:not([tabindex='-1'])");
      const cell = numberIn((await tabStop.textContent())!);
      expect(await axeViolationsOf(page)).toEqual([]);
      await tabStop.press("ArrowDown");
      await page.keyboard.press("Enter");
      await expect(details).toContainText("told us the figure");
      const reasons = await textsOf(
        details.locator(".opinion-figure, .opinion-reasons").locator("strong"),
      );
      expect(reasons.map(numberIn).reduce((rest, term) => rest - term)).toBeCloseTo(0, 9);
      await page.keyboard.press("Escape");
      await expect(page).toHaveURL(/network\?tab=opinions$/);
      for (const key of ["ArrowUp", "Enter"]) await page.keyboard.press(key);
      await expect(details).toContainText("This is exact");
      await details.getByText("Show the arithmetic").click();
      await expect(details.getByRole("table")).toBeVisible();
      const terms = (await textsOf(details.locator(".opinion-sum td:last-child"))).map(numberIn);
      const total = terms.pop()!;
      expect(terms.reduce((sum, term) => sum + term)).toBeCloseTo(total, 9);
      expect(cell).toEqual(roundedFrom(total));
      expect(await axeViolationsOf(page)).toEqual([]);
      await details
        .getByRole("button", { name: /postcard/ })
        .first()
        .click();
      await expect(page).toHaveURL(/event=/);
      await expect(page.locator("[data-panel=log]")).toBeFocused();
    });

    await test.step("on a phone, a cell opens a sheet, which Back closes", async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      await expect(page.getByRole("link", { name: "Open the lab" })).toBeInViewport();
      await page.getByRole("tab", { name: "Opinions" }).click();
      const cell = panel.getByRole("grid").getByRole("button").first();
      await cell.click();
      await expect(page.locator("dialog[aria-modal=true] .opinion-sentence")).toBeInViewport();
      expect(await axeViolationsOf(page)).toEqual([]);
      await page.goBack();
      await expect(cell).toBeFocused();
      await expect(cell).toBeInViewport();
    });
  } finally {
    await plaza.close();
    await server.stop();
  }
});
