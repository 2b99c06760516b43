/** Measures the work for each frame while scenes are played among 30 neighbours, on a slow processor. */
import { setTimeout as pause } from "node:timers/promises";
import type { CDPSession } from "@playwright/test";
import type { OpenPage } from "./chromium-pages.ts";
import { printMeasurement } from "./report.ts";

const neighbours = 30;
const slowdown = 4;
const maxFrameMs = 16;
const scenes = ["howdy", "social tease", "postcard-home", "checkpoint"];
/** The longest scene and the pause after it. */
const sceneMs = 11_000;

/** The baseline is the same page while nothing happens. */
export function printSceneFrames(openPage: OpenPage): Promise<void> {
  return openPage(`scenes.html?count=${neighbours}`, async (page) => {
    await page.locator(".hill li").first().waitFor();
    const devTools = await page.context().newCDPSession(page);
    await devTools.send("Performance.enable");
    await devTools.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
    const workPerFrameMs = async (start: () => Promise<void>): Promise<number> => {
      const beforeMs = await workMs(devTools);
      const [frames] = await Promise.all([page.evaluate(countFrames, sceneMs), start()]);
      return ((await workMs(devTools)) - beforeMs) / frames;
    };
    // The page loads its other views first.
    await pause(sceneMs);
    const baseline = await workPerFrameMs(async () => {});
    for (const name of scenes) {
      const button = page.locator("#choice").getByRole("button", { name, exact: true });
      const figure = await workPerFrameMs(async () => {
        await button.click();
        // It fails if the scene is not played.
        await page.locator(".thing").first().waitFor({ state: "attached" });
      });
      printMeasurement({
        name: `${name}: scripts, style and layout of an average frame`,
        figure,
        unit: "ms",
        baseline,
        ratio: figure / baseline,
        budget: `≤ ${maxFrameMs} ms`,
        isWithinBudget: figure <= maxFrameMs,
      });
    }
  });
}

async function workMs(devTools: CDPSession): Promise<number> {
  const counted = ["ScriptDuration", "RecalcStyleDuration", "LayoutDuration"];
  const { metrics } = await devTools.send("Performance.getMetrics");
  return metrics
    .filter(({ name }) => counted.includes(name))
    .reduce((sum, { value }) => sum + 1000 * value, 0);
}

/** Runs in the page. */
async function countFrames(durationMs: number): Promise<number> {
  const endMs = performance.now() + durationMs;
  let frames = 0;
  for (; performance.now() < endMs; frames++) await new Promise(requestAnimationFrame);
  return frames;
}
