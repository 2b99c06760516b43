/**
 * The worker that all tabs use where there is no SharedWorker. It belongs to the leading tab, which holds a
 * lock. When this tab closes, the next one gets the lock and opens another worker
 * (docs/explanation/hosts.md).
 *
 * Each other tab has its own BroadcastChannel to that worker. It announces the name of this channel on one
 * that all tabs and the worker share.
 */
import type { Cancel } from "../../nara/base/ports.ts";
import type { Locks } from "../base/locks.ts";
import type { PagePort, ToHost, ToLink, WorkerPort } from "./messages.ts";

export interface LeadingTabDeps {
  /** See worker-names.ts. */
  readonly workerName: string;
  readonly locks: Locks;
  /** Takes the lead at once, because the worker of the leading tab does not answer. */
  readonly takesLead: boolean;
  /** Opens a worker that belongs to this tab. */
  openWorker(): WorkerPort;
  connectToOtherTab(): WorkerPort;
}

/** This tab leads or waits for the lead until it posts `leaving`. */
export function openLeadingTabWorker(deps: LeadingTabDeps): WorkerPort {
  const leadLock = `${deps.workerName}: leading tab`;
  let worker: WorkerPort | undefined;
  /** The worker has said `started`. */
  let isConnected = false;
  /** For the next worker that starts. */
  const unsent: ToHost[] = [];
  /** Gives up the lead, or stops waiting for it. */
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
    resign = deps.locks.take(leadLock, lead, { steals, onStolen: () => follow(false) });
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

/** A BroadcastChannel: all others that opened the same name get what is posted. */
export interface Channel {
  post(message: unknown): void;
  onMessage(listener: (message: unknown) => void): void;
  close(): void;
}

export type OpenChannel = (name: string) => Channel;

const sharedNameOf = (workerName: string): string => `${workerName}: tabs`;
/** The worker posts it on the shared channel when it starts. Everything else there is a name. */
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
 * The tab's end.
 *
 * @param name different for each call in a browser profile.
 */
export function connectToOtherTab(
  openChannel: OpenChannel,
  workerName: string,
  name: string,
): WorkerPort {
  const shared = openChannel(sharedNameOf(workerName));
  const own = openChannel(name);
  shared.onMessage((message) => {
    if (message === workerStarted) shared.post(name);
  });
  shared.post(name);
  return {
    outlivesPages: false,
    post: own.post,
    onMessage: (listener) => own.onMessage((message) => listener(message as ToLink)),
    onError: () => {},
    close: () => {
      shared.close();
      own.close();
    },
  };
}

/** The worker's end. `connect` is called once for each tab. */
export function acceptOtherTabs(
  openChannel: OpenChannel,
  workerName: string,
  connect: (port: PagePort) => void,
): void {
  const shared = openChannel(sharedNameOf(workerName));
  const names = new Set<unknown>([workerStarted]);
  shared.onMessage((name) => {
    if (typeof name !== "string" || names.has(name)) return;
    names.add(name);
    connect(openChannel(name));
  });
  shared.post(workerStarted);
}
