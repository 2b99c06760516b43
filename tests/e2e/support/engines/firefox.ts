/**
 * Drives Firefox with WebDriver BiDi (https://www.w3.org/TR/webdriver-bidi/), which it supports
 * natively.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { WebSocket } from "ws";
import { startProgram } from "../program.ts";
import { nextSoulScript } from "../seeded-pages.ts";
import { type Engine, laptop, type MotionPreference, requireProgram, type Tab } from "./engine.ts";

export async function startFirefox(motion: MotionPreference = "no-preference"): Promise<Engine> {
  const path = requireProgram("/usr/bin/firefox-esr", "firefox-esr");
  const profile = mkdtempSync(join(tmpdir(), "nara-firefox-"));
  const preferences = {
    "ui.prefersReducedMotion": motion === "reduce" ? 1 : 0,
    // Spare processes only cost time in a browser that runs for seconds.
    "dom.ipc.processPrelaunch.enabled": false,
  };
  const lines = Object.entries(preferences).map(
    ([name, value]) => `user_pref("${name}", ${value});`,
  );
  writeFileSync(join(profile, "user.js"), lines.join("\n"));
  const program = await startProgram(
    path,
    [
      "--headless",
      "--remote-debugging-port",
      "0",
      "--remote-allow-system-access",
      "--profile",
      profile,
    ],
    /WebDriver BiDi listening on (ws:\S+)/,
    { env: environmentWithHome(profile) },
  );
  const { send, disconnect } = await connect(`${program.readyMatch[1]}/session`);
  await send("session.new", { capabilities: {} });

  const evaluate = async (context: unknown, expression: string): Promise<unknown> => {
    const response = await send("script.evaluate", {
      // Transfer the value as JSON, to avoid BiDi's own serialisation format for objects.
      expression: `Promise.resolve(${expression}).then((value) => JSON.stringify(value ?? null))`,
      target: { context },
      awaitPromise: true,
      userActivation: true,
    });
    const { result, exceptionDetails } = response as EvaluateResult;
    if (result === undefined) throw new Error(exceptionDetails?.text);
    return JSON.parse(result.value);
  };
  const treeOf = async (query: object): Promise<ContextTree | undefined> =>
    ((await send("browsingContext.getTree", query)).contexts as ContextTree[])[0];
  // Only scripts in the browser's own interface can change preferences.
  const browserWindow = await treeOf({ "moz:scope": "chrome" });

  const tabOf = (context: unknown): Tab => ({
    evaluate: (expression) => evaluate(context, expression),
    embed: {
      evaluate: async (expression) =>
        evaluate((await treeOf({ root: context }))?.children[0]?.context, expression),
    },
    setScreen: async ({ fontSize, ...viewport }) => {
      await evaluate(browserWindow?.context, setFontSize(fontSize));
      await send("browsingContext.setViewport", { context, viewport });
    },
    screenshot: async () => {
      const { data } = await send("browsingContext.captureScreenshot", { context });
      return Buffer.from(String(data), "base64");
    },
    reload: async () => void (await send("browsingContext.reload", { context, wait: "complete" })),
    close: async () => {
      await send("browsingContext.close", { context, promptUnload: false });
    },
  });

  return {
    openTab: async (url, screen = laptop) => {
      const { context } = await send("browsingContext.create", { type: "window" });
      const tab = tabOf(context);
      await tab.setScreen(screen);
      const functionDeclaration = `() => ${nextSoulScript()}`;
      await send("script.addPreloadScript", { functionDeclaration, contexts: [context] });
      await send("browsingContext.navigate", { context, url, wait: "complete" });
      return tab;
    },
    close: async () => {
      disconnect();
      await program.stop();
      rmSync(profile, { recursive: true, force: true });
    },
  };
}

/**
 * Firefox refuses to run as root if the home or another path of the session belongs to somebody
 * else, as in a container job or under sudo.
 */
function environmentWithHome(home: string): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(XDG_|XAUTHORITY)/.test(name),
  );
  return { ...Object.fromEntries(inherited), HOME: home };
}

/**
 * Returns an expression that sets the default font size. Open pages keep their old `rem` until they
 * are zoomed, so it also zooms them in and out.
 */
const setFontSize = (pixels: number): string => `(() => {
  Services.prefs.setIntPref("font.size.variable.x-western", ${pixels});
  for (const { gBrowser } of Services.wm.getEnumerator("navigator:browser"))
    for (const zoom of [2, 1]) gBrowser.selectedBrowser.textZoom = zoom;
})()`;

interface ContextTree {
  readonly context: string;
  readonly children: readonly ContextTree[];
}

interface EvaluateResult {
  readonly result?: { readonly value: string };
  readonly exceptionDetails?: { readonly text: string };
}

interface BidiResponse {
  readonly id: number | null;
  readonly result?: Readonly<Record<string, unknown>>;
  readonly message?: string;
}

async function connect(url: string) {
  const socket = new WebSocket(url);
  const pending = new Map<number | null, (response: BidiResponse) => void>();
  socket.on("message", (data) => {
    const response = JSON.parse(String(data)) as BidiResponse;
    pending.get(response.id)?.(response);
    pending.delete(response.id);
  });
  await new Promise((resolve, reject) => socket.once("open", resolve).once("error", reject));
  let lastId = 0;
  const send = async (
    method: string,
    params: object,
  ): Promise<Readonly<Record<string, unknown>>> => {
    lastId += 1;
    const id = lastId;
    const response = await new Promise<BidiResponse>((resolve) => {
      pending.set(id, resolve);
      socket.send(JSON.stringify({ id, method, params }));
    });
    if (response.result === undefined) throw new Error(`${method}: ${response.message}`);
    return response.result;
  };
  return { send, disconnect: () => socket.close() };
}
