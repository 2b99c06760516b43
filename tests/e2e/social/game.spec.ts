import { expect } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import {
  firstNeighbourName,
  neighbourLink,
  neighbours,
  openView,
  timeline,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { test } from "../support/test.ts";

// The test counts games, so the resident must not start one.
const server = serverForEachTest({ residents: 1, passiveResidents: true });

test("a page plays rock-paper-scissors with a resident, by keyboard alone", async ({ page }) => {
  const plaza = await listenToPlaza(server.plazaUrl);
  await meshIsJoined(server.url, plaza.messages, await visitAfterBirth(page, server.url));
  await plaza.close();
  await expect(neighbours(page)).toHaveCount(1, { timeout: 60_000 });
  await openView(page, "/neighbours");
  await neighbourLink(page, await firstNeighbourName(page)).press("Enter");
  await page.getByRole("link", { name: "Play", exact: true }).press("Enter");
  const game = page.getByRole("dialog", { name: /^Game with/ });

  const outcome = /Your paper wraps .*rock|scissors cut your paper|You both chose paper/;
  await game.getByRole("button", { name: "Paper" }).press("Enter");
  await expect(game.getByRole("status")).toHaveText(outcome);
  await expect(game.getByText(/^This visit: (1 won|0 won, 1 lost|.* 1 drawn)/)).toBeVisible();
  await expect(game.getByRole("button", { name: "Paper" })).toBeFocused();

  expect(await axeViolationsOf(page)).toEqual([]);
  await page.keyboard.press("Escape");
  await openView(page, "/");
  await expect(timeline(page).filter({ hasText: "a game with" })).toHaveCount(1);
  await openView(page, "/album");
  await expect(page.getByRole("dialog", { name: "Album" })).toContainText("Game with");
});
