/** Drives Firefox with WebDriver BiDi (https://www.w3.org/TR/webdriver-bidi/), which it speaks itself. */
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
      const answer = await send("script.evaluate", {
        // BiDi has its own format for objects.
        expression: `Promise.resolve(${expression}).then((value) => JSON.stringify(value ?? null))`,
        target: { context },
        awaitPromise: true,
        userActivation: true,
      });
      const { result, exceptionDetails } = answer as EvaluateResult;
      if (result === undefined) throw new Error(exceptionDetails?.text);
      return JSON.parse(result.value);
    },
    reload: async () => void (await send("browsingContext.reload", { context, wait: "complete" })),
    close: async () => {
      await send("browsingContext.close", { context, promptUnload: false });
    },
  });

  return {
    openTab: async (url) => {
      const { context } = await send("browsingContext.create", { type: "tab" });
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

interface Answer {
  readonly id: number | null;
  readonly result?: Readonly<Record<string, unknown>>;
  readonly message?: string;
}

async function connect(url: string) {
  const socket = new WebSocket(url);
  const waiting = new Map<number | null, (answer: Answer) => void>();
  socket.on("message", (data) => {
    const answer = JSON.parse(String(data)) as Answer;
    waiting.get(answer.id)?.(answer);
    waiting.delete(answer.id);
  });
  await new Promise((resolve, reject) => socket.once("open", resolve).once("error", reject));
  let lastId = 0;
  const send = async (
    method: string,
    params: object,
  ): Promise<Readonly<Record<string, unknown>>> => {
    lastId += 1;
    const id = lastId;
    const answer = await new Promise<Answer>((resolve) => {
      waiting.set(id, resolve);
      socket.send(JSON.stringify({ id, method, params }));
    });
    if (answer.result === undefined) throw new Error(`${method}: ${answer.message}`);
    return answer.result;
  };
  return { send, disconnect: () => socket.close() };
}
