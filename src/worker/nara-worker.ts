/** Hosts the nara (docs/explanation/hosts.md). All kinds of workers run this script, so it is built only once. */
import { createBrowserHost } from "./browser-host.ts";
import { chooseLocks, createOpenLocks } from "./locks.ts";
import { acceptOtherTabs, openBroadcastChannel } from "./tab-channels.ts";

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
