/** Drives WebKitGTK's MiniBrowser with WebDriver (https://www.w3.org/TR/webdriver2/). */
import { spawn } from "node:child_process";
import { setTimeout as wait } from "node:timers/promises";
import { freePort } from "../support/free-port.ts";
import { startProgram } from "../support/program.ts";
import { type Engine, requireProgram, type Tab } from "./engine.ts";

const architecture = process.arch === "arm64" ? "aarch64" : "x86_64";
const miniBrowser = `/usr/lib/${architecture}-linux-gnu/webkit2gtk-4.1/MiniBrowser`;

export async function startWebKit(): Promise<Engine> {
  const driverPath = requireProgram("/usr/bin/WebKitWebDriver", "webkit2gtk-driver");
  const displayPath = requireProgram("/usr/bin/Xvfb", "xvfb");
  const display = await startProgram(
    displayPath,
    ["-displayfd", "1", "-screen", "0", "1280x800x24"],
    /^(\d+)\n/,
  );
  const port = await freePort();
  const driver = spawn(driverPath, [`--port=${port}`], {
    stdio: "ignore",
    env: {
      ...process.env,
      DISPLAY: `:${display.readyMatch[1]}`,
      // Disable WebKit's sandbox for root, because it does not start as root.
      ...(process.getuid?.() === 0 && { WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: "1" }),
    },
  });
  const send = createSender(`http://127.0.0.1:${port}`);
  await send.untilReady();
  const { sessionId } = (await send("POST", "/session", {
    capabilities: {
      alwaysMatch: {
        "webkitgtk:browserOptions": { binary: miniBrowser, args: ["--automation"] },
      },
    },
  })) as { readonly sessionId: string };
  const session = `/session/${sessionId}`;

  /**
   * The tail of a serial queue. WebDriver has only one current tab, so commands for different tabs
   * must not interleave.
   */
  let queueTail: Promise<unknown> = Promise.resolve();
  const inTab = (handle: string, method: string, path: string, body?: object): Promise<unknown> => {
    const command = queueTail.then(async () => {
      await send("POST", `${session}/window`, { handle });
      return send(method, `${session}${path}`, body);
    });
    queueTail = command.catch(() => {});
    return command;
  };

  const tabOf = (handle: string): Tab => ({
    evaluate: (expression) =>
      inTab(handle, "POST", "/execute/sync", { script: `return ${expression}`, args: [] }),
    screenshot: async () =>
      Buffer.from(String(await inTab(handle, "GET", "/screenshot")), "base64"),
    reload: async () => void (await inTab(handle, "POST", "/refresh", {})),
    close: async () => void (await inTab(handle, "DELETE", "/window")),
  });

  return {
    openTab: async (url) => {
      const { handle } = (await send("POST", `${session}/window/new`, { type: "window" })) as {
        readonly handle: string;
      };
      await inTab(handle, "POST", "/url", { url });
      return tabOf(handle);
    },
    close: async () => {
      await send("DELETE", session);
      driver.kill();
      await display.stop();
    },
  };
}

function createSender(address: string) {
  const send = async (method: string, path: string, body?: object): Promise<unknown> => {
    const response = await fetch(`${address}${path}`, {
      method,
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
