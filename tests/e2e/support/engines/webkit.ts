/** Drives WebKitGTK with WebDriver (https://www.w3.org/TR/webdriver2/). */
import { spawn } from "node:child_process";
import { setTimeout as wait } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { freePort } from "../../../support/free-ports.ts";
import { startProgram } from "../program.ts";
import { nextSoulScript } from "../seeded-pages.ts";
import {
  type Engine,
  embedFrame,
  laptop,
  type MotionPreference,
  requireProgram,
  type Tab,
} from "./engine.ts";

const browserScript = fileURLToPath(new URL("webkit-browser.js", import.meta.url));

export async function startWebKit(motion: MotionPreference = "no-preference"): Promise<Engine> {
  const gjsPath = requireProgram("/usr/bin/gjs", "gjs gir1.2-webkit2-4.1");
  const driverPath = requireProgram("/usr/bin/WebKitWebDriver", "webkit2gtk-driver");
  const displayPath = requireProgram("/usr/bin/Xvfb", "xvfb");
  const display = await startProgram(
    displayPath,
    ["-displayfd", "1", "-screen", "0", "1280x800x24"],
    // Warnings about displays that are in use may precede the number.
    /^(\d+)\n/m,
  );
  const port = await freePort();
  const driver = spawn(driverPath, [`--port=${port}`], {
    stdio: "ignore",
    env: { ...process.env, DISPLAY: `:${display.readyMatch[1]}` },
  });
  const send = createSender(`http://127.0.0.1:${port}`);
  await send.untilReady();
  const { sessionId } = (await send("POST", "/session", {
    capabilities: {
      alwaysMatch: {
        "webkitgtk:browserOptions": { binary: gjsPath, args: ["--module", browserScript, motion] },
      },
    },
  })) as { readonly sessionId: string };
  const command = (method: string, path: string, body?: object): Promise<unknown> =>
    send(method, `/session/${sessionId}${path}`, body);
  const evaluate = (expression: string): Promise<unknown> =>
    command("POST", "/execute/sync", { script: `return ${expression}`, args: [] });
  /** Stays open, because WebDriver can only open a window while the current one exists. */
  const firstWindow = String(await command("GET", "/window"));

  /**
   * The tail of a serial queue. WebDriver has only one current tab, so commands for different tabs
   * must not interleave.
   */
  let queueTail: Promise<unknown> = Promise.resolve();
  const inTab = (handle: string, action: () => Promise<unknown>): Promise<unknown> => {
    const result = queueTail.then(() => command("POST", "/window", { handle })).then(action);
    queueTail = result.catch(() => {});
    return result;
  };

  const tabOf = (handle: string): Tab => ({
    evaluate: (expression) => inTab(handle, () => evaluate(expression)),
    embed: {
      evaluate: (expression) =>
        inTab(handle, async () => {
          const id = await evaluate(embedFrame);
          if (id === null) throw new Error("The page has no iframe.");
          await command("POST", "/frame", { id });
          return evaluate(expression);
        }),
    },
    setScreen: async ({ fontSize, ...size }) => {
      await inTab(handle, async () => {
        await command("POST", "/window/rect", size);
        await evaluate(`void webkit.messageHandlers.fontSize.postMessage(${fontSize})`);
      });
    },
    screenshot: async () =>
      Buffer.from(String(await inTab(handle, () => command("GET", "/screenshot"))), "base64"),
    reload: async () => void (await inTab(handle, () => command("POST", "/refresh", {}))),
    close: async () => void (await inTab(handle, () => command("DELETE", "/window"))),
  });

  return {
    openTab: async (url, screen = laptop) => {
      const { handle } = (await inTab(firstWindow, () =>
        command("POST", "/window/new", { type: "window" }),
      )) as { readonly handle: string };
      const tab = tabOf(handle);
      await tab.setScreen(screen);
      const script = JSON.stringify(nextSoulScript());
      await tab.evaluate(`void webkit.messageHandlers.preload.postMessage(${script})`);
      await inTab(handle, () => command("POST", "/url", { url }));
      return tab;
    },
    close: async () => {
      try {
        await command("DELETE", "");
      } finally {
        driver.kill();
        // The browser exits when it loses its display.
        await display.stop();
      }
    },
  };
}

function createSender(address: string) {
  const send = async (method: string, path: string, body?: object): Promise<unknown> => {
    const response = await fetch(`${address}${path}`, {
      method,
      // A command that hangs would block the queue, and with it the teardown.
      signal: AbortSignal.timeout(60_000),
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    const { value } = (await response.json()) as { readonly value: unknown };
    if (!response.ok) throw new Error(`${method} ${path}: ${JSON.stringify(value)}`);
    return value;
  };
  const untilReady = async (): Promise<void> => {
    while (!(await send("GET", "/status").catch(() => false))) await wait(100);
  };
  return Object.assign(send, { untilReady });
}
