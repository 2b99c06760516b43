import { expect, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import { navigateTo, openView, visitAfterBirth } from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { startServer } from "../support/server.ts";
import { findSociableSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";

const residents = 5;

/** Starts recording each distinct content of the clout card, in order. */
const recordCard = (page: Page) =>
  page.evaluateHandle(() => {
    const samples: { points: string; note: string }[] = [];
    const textOf = (part: string) => document.querySelector(`.clout-card ${part}`)?.textContent;
    const sample = () => {
      const [points, note] = [textOf("[data-clout]") ?? "", textOf(".clout-cause") ?? ""];
      const last = samples.at(-1);
      const isKnown = /\d/.test(points) || last !== undefined;
      if (isKnown && (last?.points !== points || last.note !== note))
        samples.push({ points, note });
    };
    sample();
    new MutationObserver(sample).observe(document, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    return samples;
  });

test("clout survives closing the page, and the clout sheet ranks only people", async ({
  page,
  browser,
}) => {
  const server = await startServer("--residents", String(residents), "--passive-residents");
  const plaza = await listenToPlaza(server.plazaUrl);
  try {
    const soul = findSociableSoul();
    await storeSoul(page, server.url, soul);
    const name = await visitAfterBirth(page, server.url);
    const card = page.getByRole("link", { name: /^Clout/ });
    await expect(card).toContainText("0 so far");
    await meshIsJoined(server.url, plaza.messages, name);
    await card.click();
    const ladder = page.getByRole("dialog", { name: "Clout" });
    await expect(ladder).toContainText("No one has any clout with your nara yet");
    await expect(ladder.getByRole("link", { name: /^Send a postcard/ })).toBeVisible();
    await ladder.getByRole("link", { name: "See who thinks what of you" }).click();
    await expect(page.getByText("Once a person sends a postcard or a tease")).toBeVisible();
    await expect(page.getByRole("grid")).toHaveCount(0);

    await openView(page, "/post?text=hello");
    const earnsNothing = page.getByText("further ones earn no clout");
    await expect(page.getByRole("button", { name: "Send" })).toBeEnabled();
    await expect(earnsNothing).toBeHidden();
    await page.getByRole("button", { name: "Send" }).click();
    await expect(earnsNothing).toBeVisible();
    await navigateTo(page, "Home");
    await expect(card).toContainText("thanks to postcards");
    const before = (await card.locator("[data-clout]").textContent()) ?? "";

    await page.reload();
    await expect(card.locator("[data-clout]")).toHaveText(before);
    // In Chromium, the worker survives a quick reload. Leave the page until the nara has sent its
    // chau, so that it restarts with an empty ledger.
    await page.goto("about:blank");
    await expect
      .poll(() => plaza.messages().some(({ topic }) => topic.endsWith("/chau")))
      .toBe(true);
    await page.goto(server.url);
    const samples = await recordCard(page);
    // The card is busy while it shows the cached value.
    await expect(card.locator("[aria-busy=false]")).toBeVisible({ timeout: 90_000 });
    expect(await samples.jsonValue()).toEqual([
      { points: before, note: expect.stringContaining("thanks to postcards") },
    ]);

    await navigateTo(page, "Post");
    await expect(earnsNothing).toBeVisible();
    await navigateTo(page, "Home");
    await card.click();
    await expect(ladder).toContainText("You're the only person here so far");
    const other = await browser.newPage();
    await visitAfterBirth(other, server.url);
    await expect(ladder).toContainText("You're 1st of 2 people");
    await other.close();
    // No resident has any clout.
    await expect(ladder.locator(".ladder")).toHaveCount(1);
    const myStep = ladder.locator(".step").filter({ hasText: "(you)" });
    await expect(myStep.locator("summary strong")).toHaveText(before);
    await myStep.locator("summary").click();
    await expect(myStep).toContainText(/thanks to postcards.*1 postcard/);

    const chart = ladder.getByRole("slider", { name: "Clout over time" });
    await expect(chart).toHaveAttribute("aria-valuetext", `Now: Clout ${before}. You lead.`);
    await ladder.locator(".chart-mark").first().click({ force: true });
    await expect(chart).toHaveAttribute("aria-valuetext", /You led\.$/);
    await chart.press("End");
    await expect(chart).toHaveAttribute("aria-valuetext", /^Now/);
    await ladder.getByText("Show as a table").click();
    await expect(ladder.getByRole("table")).toContainText("sent a postcard round (+");
    expect(await axeViolationsOf(page)).toEqual([]);
  } finally {
    await plaza.close();
    await server.stop();
  }
});
