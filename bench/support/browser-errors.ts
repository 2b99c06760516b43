/**
 * Forwards the errors of all pages, frames and workers of a browser. It uses the DevTools protocol,
 * because Playwright has no events for a SharedWorker, which is where a nara runs.
 */
import type { Browser } from "@playwright/test";
import { isCaughtError } from "./checks.ts";

const scriptTargets = ["page", "iframe", "worker", "shared_worker", "service_worker"];

interface RemoteObject {
  readonly value?: unknown;
  readonly description?: string;
}

/** The messages of a target that matter here. Others have another `method`, or none. */
type TargetMessage =
  | {
      readonly method: "Runtime.consoleAPICalled";
      readonly params: { readonly type: string; readonly args: readonly RemoteObject[] };
    }
  | {
      readonly method: "Runtime.exceptionThrown";
      readonly params: {
        readonly exceptionDetails: { readonly text: string; readonly exception?: RemoteObject };
      };
    }
  | { readonly method: "Inspector.targetCrashed" };

/** Passes each logged or uncaught error to `console.error`, until the browser closes. */
export async function forwardErrors(browser: Browser): Promise<void> {
  const cdp = await browser.newBrowserCDPSession();
  const typesBySession = new Map<string, string>();
  /** A target may end at any time, also between two commands. */
  const unlessEnded = (error: Error): void => {
    if (!/No (target|session) with given id|has been closed/.test(error.message))
      console.error(error);
  };
  const attach = async (targetId: string, type: string): Promise<void> => {
    const { sessionId } = await cdp.send("Target.attachToTarget", { targetId, flatten: false });
    typesBySession.set(sessionId, type);
    // `Runtime.enable` also replays the messages from before it.
    const message = JSON.stringify({ id: 1, method: "Runtime.enable" });
    await cdp.send("Target.sendMessageToTarget", { sessionId, message });
  };
  cdp.on("Target.targetCreated", ({ targetInfo: { targetId, type } }) => {
    if (scriptTargets.includes(type)) attach(targetId, type).catch(unlessEnded);
  });
  cdp.on("Target.receivedMessageFromTarget", ({ sessionId, message: json }) => {
    const message: TargetMessage = JSON.parse(json);
    const [type, error] = [typesBySession.get(sessionId), errorIn(message)];
    if (error !== undefined) console.error(`An error in a ${type}: ${error}`);
    // While a debugger is attached to a worker that has ended, its successor would start paused.
    if (message.method === "Inspector.targetCrashed" && type === "shared_worker")
      cdp.send("Target.detachFromTarget", { sessionId }).catch(unlessEnded);
  });
  await cdp.send("Target.setDiscoverTargets", { discover: true });
}

function errorIn(message: TargetMessage): string | undefined {
  if (message.method === "Runtime.exceptionThrown") {
    const { text, exception } = message.params.exceptionDetails;
    return exception === undefined ? text : textOf(exception);
  }
  if (message.method !== "Runtime.consoleAPICalled") return undefined;
  const { type, args } = message.params;
  const text = args.map(textOf).join(" ");
  return type === "error" || (type === "warning" && isCaughtError(text)) ? text : undefined;
}

const textOf = ({ value, description }: RemoteObject): string => description ?? String(value);
