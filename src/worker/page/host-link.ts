/**
 * Keeps a page connected to its host: opens the worker, says hello, and opens another worker when
 * the host does not answer. The page holds a lock while it is open, so the host notices its end.
 */

import type { Language } from "../../locales/languages.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import type { Locks } from "../base/locks.ts";
import {
  buildId,
  hostIsEnding,
  type NaraCopy,
  type ToHost,
  type ToLink,
  type ToPage,
  type WorkerPort,
} from "../messaging/messages.ts";

/** Why the nara does not answer. */
export interface HostTrouble {
  readonly type: "unreachable" | "silent" | "outdated";
}

export interface HostLinkDeps {
  readonly clock: Pick<Clock, "after">;
  /** Undefined where there are no Web Locks. */
  readonly locks: Locks | undefined;
  readonly origin: string;
  readonly loadedAtMs: number;
  /** Different for every page. */
  readonly pageLock: string;
  readonly bringsNara: boolean;
  readonly invitation?: string | undefined;
  readonly language: Language;
  /**
   * @param isLastSilent the last worker did not answer, so it may be frozen.
   * @param mayHang several workers have neither answered nor failed, so the download of their script may hang.
   */
  openWorker(isLastSilent: boolean, mayHang: boolean): WorkerPort;
  /** Called when the host has another build, and the page is the outdated one. */
  reload(): void;
}

/** How long the host may take to answer a hello. The time doubles after each timeout. */
const helloTimeout = { firstMs: 5000, maxMs: 40_000 };
/** Time for an outdated host to say chau and end. */
const oldHostStopMs = 500;

export type HostLink = ReturnType<typeof createHostLink>;

export function createHostLink(deps: HostLinkDeps) {
  const listeners = createListeners<ToPage>();
  const troubleListeners = createListeners<HostTrouble | undefined>();
  let worker: WorkerPort | undefined;
  let trouble: HostTrouble | undefined;
  /** The lock that this page holds or waits for. */
  let lock: { readonly held: boolean; readonly giveUp: Cancel } | undefined;
  let isPageOpen = false;
  /** The worker has said `started`. If it says so again, it is another one, which does not know us. */
  let hasStarted = false;
  let copy: NaraCopy | undefined;
  /** Defined while the page waits for its lock or for a welcome. */
  let cancelTimeout: Cancel | undefined;
  /** Timeouts since the last welcome. */
  let timeouts = 0;
  let isSilent = false;
  const timeoutMs = (): number => backoffMs(helloTimeout, timeouts);

  const reportTrouble = (next: HostTrouble | undefined): void => {
    if (next?.type === trouble?.type) return;
    trouble = next;
    troubleListeners.notify(next);
  };

  const openWorker = (): WorkerPort => {
    const port = deps.openWorker(
      isSilent,
      trouble?.type === "silent" && timeoutMs() === helloTimeout.maxMs,
    );
    isSilent = false;
    hasStarted = false;
    port.onMessage((message) => {
      if (port === worker) receive(message);
    });
    port.onError(() => {
      if (port !== worker) return;
      reportTrouble({ type: "unreachable" });
    });
    return port;
  };

  const receive = (message: ToLink): void => {
    if (message.type === "started") {
      if (hasStarted && isPageOpen) helloToNextWorker();
      hasStarted = true;
      return;
    }
    if (message.type === "copy") {
      copy = message.copy;
      return;
    }
    if (message.type === "welcome") {
      cancelTimeout?.();
      cancelTimeout = undefined;
      if (message.protocol !== buildId) {
        reportTrouble({ type: "outdated" });
        if (message.protocol !== hostIsEnding) deps.reload();
        else cancelTimeout = deps.clock.after(oldHostStopMs, reopenWorker);
        return;
      }
      timeouts = 0;
      reportTrouble(undefined);
    }
    listeners.notify(message);
  };

  const helloToNextWorker = (): void => {
    cancelTimeout?.();
    cancelTimeout = undefined;
    hello();
  };

  const reopenWorker = (): void => {
    cancelTimeout = undefined;
    worker?.post({ type: "leaving" });
    closeWorker();
    if (isPageOpen) hello();
  };

  const closeWorker = (): void => {
    worker?.close();
    worker = undefined;
  };

  const onTimeout = (): void => {
    if (trouble?.type !== "unreachable") {
      reportTrouble({ type: "silent" });
    }
    timeouts += 1;
    isSilent = true;
    reopenWorker();
  };

  const hello = (): void => {
    if (cancelTimeout !== undefined) return;
    // The worker may have ended while the page was in the back/forward cache.
    if (!isPageOpen) closeWorker();
    isPageOpen = true;
    worker ??= openWorker();
    cancelTimeout = deps.clock.after(timeoutMs(), onTimeout);
    if (deps.locks === undefined) sendHello("");
    else if (lock === undefined) takePageLock(deps.locks);
    else if (lock.held) sendHello(deps.pageLock);
  };

  /** The host waits for this lock, so the page must hold it before it says hello. */
  const takePageLock = (locks: Locks): void => {
    const onTaken = (release: Cancel): void => {
      if (lock !== waiting) {
        release();
        return;
      }
      lock = { held: true, giveUp: release };
      sendHello(deps.pageLock);
    };
    const waiting = { held: false, giveUp: locks.take(deps.pageLock, onTaken) };
    lock = waiting;
  };

  const sendHello = (pageLock: string): void => {
    if (worker === undefined) return;
    const { outlivesPages } = worker;
    const { origin, loadedAtMs, bringsNara, invitation, language } = deps;
    worker.post({
      type: "hello",
      protocol: buildId,
      loadedAtMs,
      pageLock,
      outlivesPages,
      origin,
      bringsNara,
      invitation,
      language,
      copy,
    });
  };

  return {
    post: (message: ToHost) => worker?.post(message),
    onMessage: listeners.add,
    /** The listener gets undefined when the host answers again. */
    onTrouble: troubleListeners.add,
    /** Says hello, unless the host has yet to answer the last one. A welcome and a snapshot follow. */
    hello,
    /** To be called when the page closes. If the page comes back, it calls `hello` again. */
    leave: () => {
      isPageOpen = false;
      cancelTimeout?.();
      cancelTimeout = undefined;
      worker?.post({ type: "leaving" });
      lock?.giveUp();
      lock = undefined;
    },
  };
}
