/** Hosts the nara (docs/explanation/hosts.md). All kinds of workers run this script, so it is built only once. */

import { after, createSystemClock, systemTime } from "../../adapters/clock.ts";
import { loadMqttJs } from "../../adapters/plaza/mqtt-plaza.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { createServerTime, fetchTime } from "../../adapters/server-time.ts";
import type { Log } from "../../nara/base/ports.ts";
import { recoveryCookiePath } from "../../shared/addresses.ts";
import { strangerPolicyHeader } from "../../shared/server-contract.ts";
import { chooseLocks, createOpenLocks, type Locks } from "../base/locks.ts";
import { fetchText, hasServer } from "../base/own-server.ts";
import { ownWorker } from "../base/worker-names.ts";
import { createNaraMaker } from "../hosted-nara/browser-nara.ts";
import { trackStrangerPolicy } from "../hosted-nara/strangers.ts";
import { acceptOtherTabs, openBroadcastChannel } from "../messaging/leading-tab.ts";
import { createIndexedDbValues } from "../storage/database.ts";
import { createRecoveryCookie, noRecoveryCookie } from "../storage/recovery-cookie.ts";
import { createSoulStore } from "../storage/soul-store.ts";
import { createHostStorage } from "../storage/storage.ts";
import { createHost, createHostLanguage, type Host } from "./host.ts";

if ("SharedWorkerGlobalScope" in self) hostForAllTabs(self as unknown as SharedWorkerGlobalScope);
else hostForOneTab(self as unknown as DedicatedWorkerGlobalScope);

/** It sets `onconnect` synchronously, because a missed connect event is not sent again. */
function hostForAllTabs(scope: SharedWorkerGlobalScope): void {
  const host = createBrowserHost(scope, chooseLocks(scope.navigator));
  scope.onconnect = ({ ports }) => {
    for (const port of ports) {
      host.connect({
        post: (message) => port.postMessage(message),
        onMessage: (listener) => {
          port.onmessage = ({ data }) => listener(data);
        },
      });
    }
  };
}

/** If the tab leads, it also hosts the nara for the other tabs. */
function hostForOneTab(scope: DedicatedWorkerGlobalScope): void {
  const host = createBrowserHost(scope, {
    ...chooseLocks(scope.navigator),
    // The leading tab has a lock already. A frozen worker would keep another one.
    tryTake: createOpenLocks().tryTake,
  });
  host.connect({
    ownsWorker: true,
    post: (message) => scope.postMessage(message),
    onMessage: (listener) => {
      scope.onmessage = ({ data }) => listener(data);
    },
  });
  if (scope.navigator.locks !== undefined)
    acceptOtherTabs(openBroadcastChannel, scope.name, host.connect);
}

/** The scope of a shared or a dedicated worker. */
type WorkerScope = Pick<WorkerGlobalScope, "addEventListener" | "crypto" | "navigator"> & {
  readonly name: string;
  close(): void;
};

function createBrowserHost(scope: WorkerScope, locks: Locks): Host {
  // Starts to load it early. If this fails, the plaza loads it again and reports the error.
  loadMqttJs().catch(() => {});
  const { texts, chooseLanguage } = createHostLanguage((text) =>
    logToConsole({ level: "warn", service: "host", text }),
  );
  const storage = createHostStorage(createIndexedDbValues(scope.name, () => void storage.check()));
  const policy = trackStrangerPolicy(storage);
  const askServer = () =>
    fetchTime("/healthz", (headers) => policy.update(headers.get(strangerPolicyHeader)));
  const time = createServerTime({
    device: systemTime,
    after,
    askServer: async () => (hasServer ? askServer() : Date.now()),
  });
  const shared = {
    clock: createSystemClock(time),
    random: createSystemRandom(),
    log: logToConsole,
  };
  logUncaughtErrors(scope, shared.log);
  return createHost({
    ...shared,
    texts,
    chooseLanguage,
    workerName: scope.name,
    loadedAtMs: Date.now(),
    storage,
    store: createSoulStore(storage, texts),
    locks,
    // An embed on the same site would be sent the cookie too, so its worker never makes these requests.
    cookie:
      hasServer && scope.name === ownWorker
        ? createRecoveryCookie({
            ...shared,
            request: (method, body) => fetchText(recoveryCookiePath(location), method, body),
          })
        : noRecoveryCookie,
    time,
    maker: createNaraMaker(
      { ...shared, values: storage, texts, policy },
      scope.crypto.subtle,
      time,
    ),
    deviceGib: (scope.navigator as { readonly deviceMemory?: number }).deviceMemory,
    close: () => scope.close(),
  });
}

function logToConsole({ level, service, text }: Parameters<Log>[0]): void {
  console[level](`${service}: ${text}`);
}

/** An error in one handler must not end the nara, so it is only logged. */
function logUncaughtErrors(scope: WorkerScope, log: Log): void {
  const logError = (text: string): void => log({ level: "error", service: "host", text });
  scope.addEventListener("error", (event) => {
    event.preventDefault();
    logError(event.message);
  });
  scope.addEventListener("unhandledrejection", (event) => {
    event.preventDefault();
    logError(String(event.reason));
  });
}
