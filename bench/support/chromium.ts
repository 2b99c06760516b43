/** Launches Chromium without GPU acceleration, for all benchmarks that use real pages. */
import { type Browser, chromium } from "@playwright/test";
import { ensureChromium } from "../../tests/e2e/support/chromium.ts";
import { chromiumArgs } from "../../tests/e2e/support/chromium-args.ts";

/** Chromium does not start with its sandbox when it runs as root. */
export const sandboxFlags = process.getuid?.() === 0 ? ["--no-sandbox"] : [];

/** Starts Chromium, and closes it after `work`. */
export async function withChromium<Output>(
  work: (browser: Browser) => Promise<Output>,
): Promise<Output> {
  const args = [...chromiumArgs("partitioned"), ...sandboxFlags];
  const browser = await chromium.launch({ executablePath: ensureChromium(), args });
  return work(browser).finally(() => browser.close());
}

/** Returns the JavaScript heap of the only page or worker of a type, after a garbage collection. */
export async function heapMegabytes(
  browser: Browser,
  type: "page" | "worker" | "shared_worker",
): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { targetInfos } = await session.send("Target.getTargets");
  const target = targetInfos.find((info) => info.type === type && info.url.startsWith("http"));
  if (target === undefined) throw new Error(`there is no ${type}`);
  // Playwright has no sessions for shared workers, so the commands pass through the browser's.
  const { sessionId } = await session.send("Target.attachToTarget", { targetId: target.targetId });
  const send = (id: number, method: string) =>
    new Promise<{ usedSize: number }>((resolve, reject) => {
      session.on("Target.receivedMessageFromTarget", ({ message }) => {
        const response = JSON.parse(message);
        if (response.id !== id) return;
        if (response.error) reject(new Error(response.error.message));
        else resolve(response.result);
      });
      session
        .send("Target.sendMessageToTarget", { sessionId, message: JSON.stringify({ id, method }) })
        .catch(reject);
    });
  await send(1, "HeapProfiler.collectGarbage");
  const { usedSize } = await send(2, "Runtime.getHeapUsage");
  await session.detach();
  return usedSize / 2 ** 20;
}

/** Measures the frame rate of a page. Pass it to `page.evaluate`. */
export async function framesPerSecond(spanMs: number): Promise<number> {
  const startMs = await new Promise(requestAnimationFrame);
  for (let frames = 1; ; frames++) {
    const elapsedMs = (await new Promise(requestAnimationFrame)) - startMs;
    if (elapsedMs >= spanMs) return (1000 * frames) / elapsedMs;
  }
}
