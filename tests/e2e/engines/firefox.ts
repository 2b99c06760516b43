/**
 * Drives Firefox with WebDriver BiDi (https://www.w3.org/TR/webdriver-bidi/), which it supports
 * natively.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { WebSocket } from "ws";
import { startProgram } from "../support/program.ts";
import { type Engine, requireProgram, type Tab } from "./engine.ts";

export async function startFirefox(): Promise<Engine> {
  const path = requireProgram("/usr/bin/firefox-esr", "firefox-esr");
  const profile = mkdtempSync(join(tmpdir(), "nara-firefox-"));
  const program = await startProgram(
    path,
    ["--headless", "--remote-debugging-port", "0", "--profile", profile],
    /WebDriver BiDi listening on (ws:\S+)/,
  );
  const { send, disconnect } = await connect(`${program.readyMatch[1]}/session`);
  await send("session.new", { capabilities: {} });

  const tabOf = (context: unknown): Tab => ({
    evaluate: async (expression) => {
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
    openTab: async (url) => {
      const { context } = await send("browsingContext.create", { type: "window" });
      await send("browsingContext.navigate", { context, url, wait: "complete" });
      return tabOf(context);
    },
    close: async () => {
      disconnect();
      await program.stop();
      rmSync(profile, { recursive: true, force: true });
    },
  };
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
