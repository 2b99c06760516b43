import { expect, test } from "@playwright/test";
import { axeViolationsOf } from "./support/axe.ts";
import { firstOfFreePorts } from "./support/free-port.ts";
import { meshIsJoined } from "./support/joined-mesh.ts";
import { navigateTo, openView, visitAfterBirth } from "./support/nara-page.ts";
import { listenToPlaza } from "./support/plaza-listener.ts";
import { startServer } from "./support/server.ts";
import { findSoul, storeSoul } from "./support/souls.ts";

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
  const apiPort = await firstOfFreePorts(residents);
  const server = await startServer(
    ...`--residents ${residents} --passive-residents --api ${apiPort}`.split(" "),
  );
  const plaza = await listenToPlaza(server.plazaUrl);
  try {
    const soul = findSoul("guest-1", ({ sociability, chill }) => sociability > 50 && chill < 50);
    await storeSoul(page, server.url, soul);
    const me = await visitAfterBirth(page, server.url);
    await meshIsJoined(server.url, plaza.messages, me);
    await openView(page, "/post?text=hello");
    await page.getByRole("button", { name: "Send" }).click();
    await navigateTo(page, "Home");
    await expect(page.getByRole("link", { name: /^Clout/ })).toContainText("for a postcard");

    await test.step("Home's card has the highest and the lowest opinion, with reasons", async () => {
      const card = page.getByRole("link", {
        name: /^Thinks most of you: .+ likes your postcards Thinks least of you: /,
      });
      // Gossip still changes the opinions, and the card does not poll, so it is opened anew.
      await expect(async () => {
        await navigateTo(page, "Me");
        await navigateTo(page, "Home");
        await card.waitFor({ timeout: 3000 });
        const points = (await fetchReports(apiPort)).map(({ clout }) => clout[me] ?? 0);
        expect((await card.locator("b").allTextContents()).map(numberIn)).toEqual(
          [Math.max(...points), Math.min(...points)].map((value) => roundedFrom(value)),
        );
      }).toPass();
      await card.click();
    });

    const panel = page.getByRole("region", { name: "Who thinks what of whom" });
    await test.step("each resident's row equals what its web API says", () =>
      expect(async () => {
        for (const { server: name, clout } of await fetchReports(apiPort)) {
          const cells = await panel
            .locator(`[data-giver="${name}"][data-basis="reported"] td`)
            .evaluateAll((all) =>
              all.map((cell) => [cell.dataset.subject!, cell.textContent!] as const),
            );
          expect(cells).toHaveLength(residents + 1);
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
      await expect(panel).toContainText("Partial.");
      for (const key of ["Escape", "ArrowUp", "Enter"]) await page.keyboard.press(key);
      await expect(panel).toContainText("Exact.");
      const terms = (await panel.locator(".opinion-sum td:last-child").allTextContents()).map(
        numberIn,
      );
      const total = terms.pop()!;
      expect(terms.reduce((sum, term) => sum + term)).toBeCloseTo(total, 9);
      expect(cell).toEqual(roundedFrom(total));
      expect(await axeViolationsOf(page)).toEqual([]);
      await panel
        .getByRole("button", { name: /postcard/ })
        .first()
        .click();
      await expect(page).toHaveURL(/event=/);
    });
  } finally {
    await plaza.close();
    await server.stop();
  }
});
