/** Runs a measurement in a SharedWorker of Chromium. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { build } from "vite";
import { withChromium } from "./chromium.ts";

type WorkerResponse = { readonly results: unknown } | { readonly error: string };

/**
 * Bundles a script, runs it as a SharedWorker, and returns its results.
 * @param entry the path of the script, relative to the project root. It must call `serveMeasurement`.
 * @throws if Chromium is not installed, or if the script fails.
 */
export async function measureInSharedWorker<Results>(
  entry: string,
  input: unknown,
): Promise<Results> {
  const script = await bundle(entry);
  const server = createServer((request, response) => {
    const isScript = request.url === "/worker.js";
    response.setHeader("content-type", isScript ? "text/javascript" : "text/html");
    response.end(isScript ? script : "<!doctype html><title>bench</title>");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const workerResponse = await withChromium(async (browser) => {
    const page = await browser.newPage();
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    return page.evaluate(runWorker, input);
  }).finally(() => server.close());
  if ("error" in workerResponse) throw new Error(workerResponse.error);
  return workerResponse.results as Results;
}

/** Runs in the page: starts the worker, posts the input, and resolves to the worker's response. */
function runWorker(input: unknown): Promise<WorkerResponse> {
  return new Promise((resolve) => {
    const worker = new SharedWorker("/worker.js", { type: "module" });
    worker.port.onmessage = ({ data }: MessageEvent<WorkerResponse>) => resolve(data);
    worker.onerror = () => resolve({ error: "the worker did not start" });
    worker.port.postMessage(input);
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
