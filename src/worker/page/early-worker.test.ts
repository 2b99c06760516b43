import { afterEach, expect, test, vi } from "vitest";
import { mainWorkerName } from "../base/worker-names.ts";
import { openWorker } from "./connect.ts";
import { openWorkerEarly } from "./early-worker.ts";

afterEach(() => vi.unstubAllGlobals());

function openPage({ isCached = true, isFramed = false } = {}) {
  const opened: object[] = [];
  const postMessage = vi.fn();
  class SharedWorker {
    readonly port = { postMessage };
    constructor(url: URL | string, options: object) {
      opened.push({ url: String(url), ...options });
    }
  }
  const controller = isCached ? { scriptURL: "https://a.example/nara/service-worker.js" } : null;
  const self = {};
  const globals = {
    SharedWorker,
    self,
    top: isFramed ? {} : self,
    localStorage: {},
    navigator: { serviceWorker: { controller } },
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  return { opened, postMessage };
}

test("a cached page opens the same worker as the app, and leaves it at once", () => {
  const { opened, postMessage } = openPage();
  openWorkerEarly();
  openWorker({ url: "https://a.example/nara/nara-worker.js", name: mainWorkerName }, false, false);
  expect(opened).toHaveLength(2);
  expect(opened[0]).toEqual(opened[1]);
  expect(postMessage.mock.calls).toEqual([[{ type: "leaving" }]]);
});

test.each([{ isCached: false }, { isFramed: true }])("a page with %o opens no worker", (page) => {
  const { opened } = openPage(page);
  openWorkerEarly();
  expect(opened).toEqual([]);
});

test("a browser without SharedWorker is no error", () => {
  openPage();
  vi.stubGlobal("SharedWorker", undefined);
  expect(openWorkerEarly).not.toThrow();
});
