/** Everything that carries information stays visible in forced-colours mode. */
import { expect, type Page } from "@playwright/test";
import { exposeWorkerPort, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { finishFirstExperiment } from "../support/lab-page.ts";
import { firstNeighbourName, openView, visit } from "../support/nara-page.ts";
import { findSociableSoul, storeSoul } from "../support/souls.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ passiveResidents: true });

const decorations = ".landscape, .orb, .fog";

/**
 * Returns the shapes and pictures that lose their background to forced colours, and have neither
 * text nor a border in its place.
 */
async function findLostShapes(page: Page): Promise<readonly string[]> {
  await page.emulateMedia({ forcedColors: "none" });
  const shapes = await page.evaluateHandle(
    (ignored) =>
      [...document.querySelectorAll(`body :empty:not(${ignored})`)].filter((element) => {
        const { backgroundColor, backgroundImage } = getComputedStyle(element);
        const isPainted = backgroundColor !== "rgba(0, 0, 0, 0)" || backgroundImage !== "none";
        return isPainted && element.checkVisibility();
      }),
    decorations,
  );
  await page.emulateMedia({ forcedColors: "active" });
  return shapes.evaluate((elements) =>
    elements
      .filter((element) => {
        const { forcedColorAdjust, borderTopWidth } = getComputedStyle(element);
        return forcedColorAdjust === "auto" && borderTopWidth === "0px";
      })
      .map(({ outerHTML }) => outerHTML.slice(0, 100)),
  );
}

test("no dot, meter or chart disappears with forced colours", async ({ page }) => {
  await exposeWorkerPort(page.context());
  await storeSoul(page, server.url, findSociableSoul());
  await visit(page, server.url);
  const resident = await firstNeighbourName(page);
  await sendCommand(page, "queuePostcard", ["Hello"]);
  for (const [address, content] of [
    ["/", ".swatch"],
    ["/neighbours", ".online-status"],
    ["/network", ".opinion-grid table"],
    [`/network?nara=${resident}`, ".life-bar"],
    [`/nara/${resident}`, "progress"],
  ] as const) {
    await openView(page, address);
    await expect(page.locator(content).first()).toBeVisible();
    expect.soft(await findLostShapes(page), address).toEqual([]);
  }
  await page.goto(`${server.url}/lab/`);
  await finishFirstExperiment(page);
  expect(await findLostShapes(page)).toEqual([]);
});
