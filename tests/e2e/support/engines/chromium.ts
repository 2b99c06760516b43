/** Drives Chromium with Playwright. */
import { type CDPSession, chromium, type Frame, type LaunchOptions } from "@playwright/test";
import { type Engine, laptop, type MotionPreference, type ScreenSettings } from "./engine.ts";

export async function startChromium(
  options: LaunchOptions,
  reducedMotion: MotionPreference = "no-preference",
): Promise<Engine> {
  const browser = await chromium.launch(options);
  const context = await browser.newContext({ reducedMotion, serviceWorkers: "allow" });
  return {
    openTab: async (url, screen = laptop) => {
      const page = await context.newPage();
      const findEmbeds = async (): Promise<Frame[]> =>
        // biome-ignore lint/plugin: Most pages have no embed, and the callers poll for one.
        (await page.locator("nara-embed").count()) > 0 ? page.mainFrame().childFrames() : [];
      // An iframe of another site runs in its own process, which has its own font settings.
      const sessions = new Map<Frame, CDPSession>();
      const setScreen = async ({ width, height, fontSize }: ScreenSettings): Promise<void> => {
        await page.setViewportSize({ width, height });
        const embeds = await findEmbeds();
        // Until its document arrives, an iframe is blank, and still in the process of its page.
        for (const embed of embeds) await embed.waitForURL(/^http/, { waitUntil: "commit" });
        for (const frame of [page.mainFrame(), ...embeds]) {
          const session = sessions.get(frame) ?? (await context.newCDPSession(frame));
          sessions.set(frame, session);
          await session.send("Page.setFontSizes", { fontSizes: { standard: fontSize } });
        }
      };
      await setScreen(screen);
      await page.goto(url);
      return {
        evaluate: (expression) => page.evaluate(expression),
        embed: {
          evaluate: async (expression) => {
            const [frame] = await findEmbeds();
            if (frame === undefined) throw new Error("The page has no iframe.");
            return frame.evaluate(expression);
          },
        },
        setScreen,
        screenshot: () => page.screenshot(),
        reload: async () => void (await page.reload()),
        close: () => page.close({ runBeforeUnload: true }),
      };
    },
    close: () => browser.close(),
  };
}
