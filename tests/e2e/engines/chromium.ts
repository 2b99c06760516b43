/** Drives Chromium with Playwright. */
import { chromium, type LaunchOptions } from "@playwright/test";
import type { Engine } from "./engine.ts";

export async function startChromium(options: LaunchOptions): Promise<Engine> {
  const browser = await chromium.launch(options);
  const context = await browser.newContext();
  return {
    openTab: async (url) => {
      const page = await context.newPage();
      await page.goto(url);
      return {
        evaluate: (expression) => page.evaluate(expression),
        screenshot: () => page.screenshot(),
        reload: async () => void (await page.reload()),
        close: () => page.close({ runBeforeUnload: true }),
      };
    },
    close: () => browser.close(),
  };
}
