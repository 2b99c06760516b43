/** Runs a measurement in a SharedWorker of Chromium. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { build } from "vite";
import { withChromium } from "./chromium.ts";

type WorkerAnswer = { readonly figures: unknown } | { readonly error: string };

/**
 * @param entry path of the worker's script from the project's root. The script gets `question` as a
 *   message, and must answer with a `WorkerAnswer`.
 * @throws if no Chromium is installed, or the script fails.
 */
export async function measureInSharedWorker<Figures>(
  entry: string,
  question: unknown,
): Promise<Figures> {
  const script = await bundle(entry);
  const server = createServer((request, response) => {
    const isScript = request.url === "/worker.js";
    response.setHeader("content-type", isScript ? "text/javascript" : "text/html");
    response.end(isScript ? script : "<!doctype html><title>bench</title>");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const answer = await withChromium(async (browser) => {
    const page = await browser.newPage();
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    return page.evaluate(askWorker, question);
  }).finally(() => server.close());
  if ("error" in answer) throw new Error(answer.error);
  return answer.figures as Figures;
}

/** Runs in the page. */
function askWorker(question: unknown): Promise<WorkerAnswer> {
  return new Promise((resolve) => {
    const worker = new SharedWorker("/worker.js", { type: "module" });
    worker.port.onmessage = ({ data }: MessageEvent<WorkerAnswer>) => resolve(data);
    worker.onerror = () => resolve({ error: "the worker did not start" });
    worker.port.postMessage(question);
  });
}

async function bundle(entry: string): Promise<string> {
  const built = await build({
    configFile: false,
    publicDir: false,
    logLevel: "warn",
    build: { write: false, target: "es2022", lib: { entry, formats: ["es"] } },
  });
  const [result] = [built].flat();
  if (result === undefined || !("output" in result)) throw new Error(`${entry} was not built`);
  return result.output[0].code;
}
