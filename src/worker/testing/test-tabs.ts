/**
 * Simulates the tabs of a browser without SharedWorker, in virtual time. Each leading tab runs a
 * test host as its worker.
 */

import { createNoopLocks } from "../base/locks.ts";
import { mainWorkerName } from "../base/worker-names.ts";
import {
  acceptOtherTabs,
  connectToOtherTab,
  openLeadingTabWorker,
} from "../messaging/leading-tab.ts";
import type { ToHost, ToLink, ToPage, WorkerPort } from "../messaging/messages.ts";
import { createFakeNaras } from "./fake-naras.ts";
import { type Agent, createMemoryChannels } from "./memory-channels.ts";
import { createProfile, createTestHost, isForPage, type TestHost } from "./test-host.ts";

export interface TestTabs extends TestHost {
  /** Opens a tab's connection to the worker. */
  openPort(takesLead: boolean): WorkerPort;
  /** The workers that leading tabs have opened, oldest first. */
  readonly workers: readonly Agent[];
}

export function createTestTabs(
  profile = createProfile(),
  { hasWebLocks } = { hasWebLocks: true },
): TestTabs {
  const createAgent = createMemoryChannels();
  const naras = createFakeNaras();
  const workers: Agent[] = [];
  const pages = createAgent();
  let closed = 0;
  let names = 0;
  const nextName = (): string => {
    names += 1;
    return `channel ${names}`;
  };

  /** The workers skip the nara's own lock, as dedicated workers do in browser-host.ts. */
  const workerLocks = { ...profile.locks, tryAcquire: createNoopLocks().tryAcquire };
  const openWorker = (): WorkerPort => {
    const agent = createAgent();
    workers.push(agent);
    const host = createTestHost({ ...profile, locks: workerLocks }, naras, () => {
      closed += 1;
      agent.end();
    });
    const name = nextName();
    const port = pages.openChannel(name);
    host.connect({ ...agent.openChannel(name), ownsWorker: true });
    acceptOtherTabs(agent.openChannel, mainWorkerName, host.connect);
    return {
      outlivesPages: false,
      post: port.post,
      onMessage: (listener) => port.onMessage((message) => listener(message as ToLink)),
      onError: () => {},
      close: agent.end,
    };
  };

  /** Mirrors the choice of worker in connect.ts. */
  const openPort: TestTabs["openPort"] = (takesLead) =>
    hasWebLocks
      ? openLeadingTabWorker({
          workerName: mainWorkerName,
          takesLead,
          locks: profile.locks,
          openWorker,
          connectToOtherTab: () => connectToOtherTab(pages.openChannel, mainWorkerName, nextName()),
        })
      : openWorker();

  return {
    naras,
    workers,
    openPort,
    values: profile.values,
    locks: profile.locks,
    closed: () => closed,
    pass: profile.clock.advance,
    open: () => {
      const received: ToPage[] = [];
      let port: WorkerPort | undefined;
      const openPage = (): WorkerPort => {
        const opened = openPort(false);
        opened.onMessage((message) => {
          if (isForPage(message)) received.push(message);
        });
        return opened;
      };
      return {
        received,
        send: (message) => {
          port ??= openPage();
          port.post(message as ToHost);
          if ((message as ToHost).type === "leaving") port = undefined;
        },
      };
    },
  };
}
