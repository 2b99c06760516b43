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
    const whenPlazaOpens = (port: MessagePort) =>
      new Promise<void>((resolve) => {
        const isOpen = (value: unknown): boolean =>
          typeof value === "object" &&
          value !== null &&
          (Object(value).plaza?.state === "open" || Object.values(value).some(isOpen));
        const listener = ({ data }: MessageEvent): void => {
          if (!isOpen(data)) return;
          port.removeEventListener("message", listener);
          resolve();
        };
        port.addEventListener("message", listener);
      });
    const post = MessagePort.prototype.postMessage;
    MessagePort.prototype.postMessage = function (...args: unknown[]) {
      if (Object(args[0]).type === "hello")
        Object.assign(window, { workerPort: this, plazaOpened: whenPlazaOpens(this) });
      Reflect.apply(post, this, args);
    };
  });

/** These fail at once without the server, so they wait for the nara's first connection. */
const needsServer: readonly CommandName[] = ["invite", "acceptInvitation", "syncNow"];

/** Sends a command to the page's nara, and resolves to its result. Rejects if the command fails. */
export const sendCommand = async <Name extends CommandName>(
  page: Page,
  name: Name,
  input: CommandInputs[Name],
) => {
  if (needsServer.includes(name)) await page.evaluate(() => Reflect.get(window, "plazaOpened"));
  return page.evaluate(
    (command) =>
      new Promise((resolve, reject) => {
        const port: MessagePort = Reflect.get(window, "workerPort");
        const id = Date.now();
        port.addEventListener("message", ({ data }) => {
          if (data.id !== id) return;
          if (data.result.ok) resolve(data.result.value);
          else reject(new Error(JSON.stringify(data.result.error)));
        });
        port.postMessage({ type: "command", id, ...JSON.parse(command) });
      }),
    JSON.stringify({ name, input }),
  ) as Promise<CommandResults[Name]>;
};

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
