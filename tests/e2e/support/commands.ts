/** Sends commands straight to the nara of a page, for steps that are not under test. */
import type { Browser, BrowserContext, Page } from "@playwright/test";
import type { CommandInputs, CommandName, CommandResults } from "../../../src/worker/protocol.ts";

/** Call it before opening a page that `ask` will use. */
export const exposeWorkerPort = (context: BrowserContext) =>
  context.addInitScript(() => {
    const post = MessagePort.prototype.postMessage;
    MessagePort.prototype.postMessage = function (...args: unknown[]) {
      if (Object(args[0]).type === "hello") Object.assign(window, { workerPort: this });
      Reflect.apply(post, this, args);
    };
  });

/** Rejects if the command fails. */
export const ask = <Name extends CommandName>(page: Page, name: Name, input: CommandInputs[Name]) =>
  page.evaluate(
    (call) =>
      new Promise((resolve, reject) => {
        const port: MessagePort = Reflect.get(window, "workerPort");
        const id = Date.now();
        port.addEventListener("message", ({ data }) => {
          if (data.id !== id) return;
          if (data.result.ok) resolve(data.result.value);
          else reject(new Error(data.result.refusal));
        });
        port.postMessage({ type: "command", id, ...JSON.parse(call) });
      }),
    JSON.stringify({ name, input }),
  ) as Promise<CommandResults[Name]>;

/** A phone whose page keeps its port to the worker, and the number on the icon of the app. */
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
