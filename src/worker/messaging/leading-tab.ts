/**
 * Emulates a SharedWorker by leader election, for browsers that have none
 * (docs/explanation/browser.md).
 *
 * The tab that holds a Web Lock is the leader, and runs the dedicated worker that all tabs use.
 * When the leader closes, the next tab acquires the lock and starts a new worker.
 *
 * Each follower talks to the worker over its own BroadcastChannel. It announces the name of that
 * channel on a discovery channel, which all tabs and the worker share.
 */
import type { Cancel } from "../../nara/base/ports.ts";
import type { Locks } from "../base/locks.ts";
import type { PagePort, ToHost, ToLink, WorkerPort } from "./messages.ts";

export interface LeadingTabDeps {
  /** Namespaces the lock and the channels (worker-names.ts). */
  readonly workerName: string;
  readonly locks: Locks;
  /**
   * Steals the leader lock instead of waiting, because the current leader's worker is unresponsive.
   */
  readonly takesLead: boolean;
  /** Starts a dedicated worker in this tab. */
  openWorker(): WorkerPort;
  connectToOtherTab(): WorkerPort;
}

/**
 * Returns a port to the current leader's worker, which survives changes of leader. The tab takes
 * part in the election until it posts `leaving`.
 */
export function openLeadingTabWorker(deps: LeadingTabDeps): WorkerPort {
  const leadLock = `${deps.workerName}: leading tab`;
  let worker: WorkerPort | undefined;
  /** True once the current worker has sent `started`. */
  let isConnected = false;
  /** Messages that are buffered until a worker has started. */
  const unsent: ToHost[] = [];
  /** Releases the leader lock, or stops waiting for it. */
  let resign: Cancel;
  let onMessage: (message: ToLink) => void = () => {};
  let reportError = (): void => {};

  const use = (next: WorkerPort): void => {
    worker?.close();
    worker = next;
    isConnected = false;
    next.onMessage((message) => {
      if (next !== worker) return;
      if (message.type === "started") {
        isConnected = true;
        for (const waiting of unsent.splice(0)) next.post(waiting);
      }
      onMessage(message);
    });
    next.onError(() => {
      if (next === worker) reportError();
    });
  };

  const lead = (release: Cancel): void => {
    resign = release;
    use(deps.openWorker());
  };

  const follow = (steals: boolean): void => {
    use(deps.connectToOtherTab());
    resign = deps.locks.acquire(leadLock, lead, { steals, onStolen: () => follow(false) });
  };

  follow(deps.takesLead);
  return {
    outlivesPages: false,
    post: (message) => {
      if (isConnected) worker?.post(message);
      else unsent.push(message);
      if (message.type !== "leaving") return;
      resign();
      unsent.length = 0;
    },
    onMessage: (listener) => {
      onMessage = listener;
    },
    onError: (listener) => {
      reportError = listener;
    },
    close: () => worker?.close(),
  };
}

/** A BroadcastChannel: a posted message reaches all other channels with the same name. */
export interface Channel {
  post(message: unknown): void;
  onMessage(listener: (message: unknown) => void): void;
  close(): void;
}

export type OpenChannel = (name: string) => Channel;

const discoveryChannelName = (workerName: string): string => `${workerName}: tabs`;
/**
 * The sentinel that a starting worker posts on the discovery channel. Every other message there is
 * the name of a tab's channel.
 */
const workerStarted = "";

export const openBroadcastChannel: OpenChannel = (name) => {
  const channel = new BroadcastChannel(name);
  return {
    post: (message) => channel.postMessage(message),
    onMessage: (listener) => {
      channel.onmessage = ({ data }) => listener(data);
    },
    close: () => channel.close(),
  };
};

/**
 * Connects a follower to the leader's worker.
 *
 * @param name the name of the follower's channel, which must be unique in the browser profile
 */
export function connectToOtherTab(
  openChannel: OpenChannel,
  workerName: string,
  name: string,
): WorkerPort {
  const discovery = openChannel(discoveryChannelName(workerName));
  const own = openChannel(name);
  discovery.onMessage((message) => {
    if (message === workerStarted) discovery.post(name);
  });
  discovery.post(name);
  return {
    outlivesPages: false,
    post: own.post,
    onMessage: (listener) => own.onMessage((message) => listener(message as ToLink)),
    onError: () => {},
    close: () => {
      discovery.close();
      own.close();
    },
  };
}

/** Accepts followers in the leader's worker. Calls `connect` once for each tab. */
export function acceptOtherTabs(
  openChannel: OpenChannel,
  workerName: string,
  connect: (port: PagePort) => void,
): void {
  const discovery = openChannel(discoveryChannelName(workerName));
  const names = new Set<unknown>([workerStarted]);
  discovery.onMessage((name) => {
    if (typeof name !== "string" || names.has(name)) return;
    names.add(name);
    connect(openChannel(name));
  });
  discovery.post(workerStarted);
}
