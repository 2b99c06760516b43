/**
 * The worker that all tabs use where there is no SharedWorker. It belongs to the leading tab, which holds a
 * lock. When this tab closes, the next one gets the lock and opens another worker
 * (docs/explanation/hosts.md).
 */
import type { Cancel } from "../nara/base/ports.ts";
import type { WorkerPort } from "./host-link.ts";
import type { Locks } from "./locks.ts";
import type { ToHost, ToLink } from "./protocol.ts";

export interface LeadingTabParts {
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
export function openLeadingTabWorker(parts: LeadingTabParts): WorkerPort {
  const leadLock = `${parts.workerName}: leading tab`;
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
    use(parts.openWorker());
  };

  const follow = (steals: boolean): void => {
    use(parts.connectToOtherTab());
    resign = parts.locks.take(leadLock, lead, { steals, onStolen: () => follow(false) });
  };

  follow(parts.takesLead);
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
