/**
 * Sends commands directly to a page's nara, bypassing the UI, for setup steps that are not under
 * test.
 */
import type { Browser, BrowserContext, Page } from "@playwright/test";
import type { CommandInputs, CommandName, CommandResults } from "../../../src/worker/protocol.ts";

/**
 * Exposes the page's port to its worker as `window.workerPort`. Call it before opening a page for
 * `sendCommand`.
 */
export const exposeWorkerPort = (context: BrowserContext) =>
  context.addInitScript(() => {
    const post = MessagePort.prototype.postMessage;
    MessagePort.prototype.postMessage = function (...args: unknown[]) {
      if (Object(args[0]).type === "hello") Object.assign(window, { workerPort: this });
      Reflect.apply(post, this, args);
    };
  });

/** Sends a command to the page's nara, and resolves to its result. Rejects if the command fails. */
export const sendCommand = <Name extends CommandName>(
  page: Page,
  name: Name,
  input: CommandInputs[Name],
) =>
  page.evaluate(
    (command) =>
      new Promise((resolve, reject) => {
        const port: MessagePort = Reflect.get(window, "workerPort");
        const id = Date.now();
        port.addEventListener("message", ({ data }) => {
          if (data.id !== id) return;
          if (data.result.ok) resolve(data.result.value);
          else reject(new Error(data.result.error));
        });
        port.postMessage({ type: "command", id, ...JSON.parse(command) });
      }),
    JSON.stringify({ name, input }),
  ) as Promise<CommandResults[Name]>;

/**
 * Opens a phone-sized page that supports `sendCommand`, and mirrors the app badge in `<html
 * data-badge>`.
 */
export async function newPhone(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } });
  await exposeWorkerPort(context);
  await context.addInitScript(() => {
    navigator.setAppBadge = async (count) => {
      document.documentElement.dataset.badge = String(count);
    };
  });
  return context.newPage();
}
