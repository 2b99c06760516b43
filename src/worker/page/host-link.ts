/**
 * Keeps a page connected to its host, the worker that runs the nara. Opens the worker, performs the
 * hello/welcome handshake, and reopens the worker with exponential backoff if the host does not
 * respond.
 *
 * The page holds a Web Lock for its whole lifetime, so that the host can detect when the page
 * closes or crashes.
 */

import type { Language } from "../../locales/languages.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import { buildId } from "../../shared/build-id.ts";
import type { Locks } from "../base/locks.ts";
import {
  hostIsEnding,
  type NaraCopy,
  type ToHost,
  type ToLink,
  type ToPage,
  type WorkerPort,
} from "../messaging/messages.ts";

/**
 * Why the host is unavailable: a script failed to load (`unreachable`), the handshake timed out
 * (`silent`), or it has another build (`outdated`).
 */
export interface HostError {
  readonly type: "unreachable" | "silent" | "outdated";
}

export interface HostLinkDeps {
  readonly clock: Pick<Clock, "after">;
  /** Undefined if Web Locks are unavailable. */
  readonly locks: Locks | undefined;
  readonly origin: string;
  readonly loadedAtMs: number;
  /** The name of the page's lock, which must be unique for each page. */
  readonly pageLock: string;
  readonly bringsNara: boolean;
  readonly invitation?: string | undefined;
  readonly language: Language;
  /**
   * Opens a worker.
   *
   * @param wasUnresponsive true if the previous worker did not respond, and may be frozen
   * @param mayBeStalled true if several workers have neither responded nor failed, so the download of
   *   their script may have stalled
   */
  openWorker(wasUnresponsive: boolean, mayBeStalled: boolean): WorkerPort;
  /** Called when the host has another build and the page is outdated. */
  reload(): void;
}

/** The timeout for the response to a hello. It doubles after each failure. */
const helloTimeout = { firstMs: 5000, maxMs: 40_000 };
/** The delay before a host that could not load its runtime is replaced. */
const abortBackoff = { firstMs: 2000, maxMs: 40_000 };
/** How long to wait for an outdated host to say chau and terminate. */
const oldHostStopMs = 500;

/** A page's connection to its host, which outlasts individual workers. */
export interface HostLink {
  /** Sends a message to the current worker. It is dropped if there is none. */
  post(message: ToHost): void;
  onMessage(listener: (message: ToPage) => void): Cancel;
  /** Adds a listener for host errors. It is called with undefined when the host recovers. */
  onError(listener: (error: HostError | undefined) => void): Cancel;
  /**
   * Says hello, unless a hello is already pending. The host responds with a welcome and a
   * snapshot.
   */
  hello(): void;
  /**
   * Disconnects when the page closes. A page that is restored from the back/forward cache calls
   * `hello` again.
   */
  leave(): void;
}

export function createHostLink(deps: HostLinkDeps): HostLink {
  const listeners = createListeners<ToPage>();
  const errorListeners = createListeners<HostError | undefined>();
  let worker: WorkerPort | undefined;
  let hostError: HostError | undefined;
  /** The page's lock, which is either held or requested. */
  let lock: { readonly held: boolean; readonly cancel: Cancel } | undefined;
  let isPageOpen = false;
  /**
   * True once the worker has sent `started`. A second `started` comes from a new worker instance,
   * which needs a new hello.
   */
  let hasStarted = false;
  let copy: NaraCopy | undefined;
  /** Defined while the page is waiting for its lock or for a welcome. */
  let cancelTimeout: Cancel | undefined;
  /** The number of timeouts since the last welcome. */
  let timeouts = 0;
  let aborts = 0;
  let isSilent = false;
  const timeoutMs = (): number => backoffMs(helloTimeout, timeouts);

  const setHostError = (next: HostError | undefined): void => {
    if (next?.type === hostError?.type) return;
    hostError = next;
    errorListeners.notify(next);
  };

  const openWorker = (): WorkerPort => {
    const port = deps.openWorker(
      isSilent,
      hostError?.type === "silent" && timeoutMs() === helloTimeout.maxMs,
    );
    isSilent = false;
    hasStarted = false;
    port.onMessage((message) => {
      if (port === worker) receive(message);
    });
    port.onError(() => {
      if (port !== worker) return;
      setHostError({ type: "unreachable" });
    });
    return port;
  };

  const receive = (message: ToLink): void => {
    if (message.type === "started") {
      if (hasStarted && isPageOpen) helloToNextWorker();
      hasStarted = true;
      return;
    }
    if (message.type === "aborted") {
      setHostError({ type: "unreachable" });
      cancelTimeout?.();
      cancelTimeout = deps.clock.after(backoffMs(abortBackoff, aborts), reopenWorker);
      aborts += 1;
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
        setHostError({ type: "outdated" });
        if (message.protocol !== hostIsEnding) deps.reload();
        else cancelTimeout = deps.clock.after(oldHostStopMs, reopenWorker);
        return;
      }
      timeouts = 0;
      setHostError(undefined);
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
    if (hostError?.type !== "unreachable") {
      setHostError({ type: "silent" });
    }
    timeouts += 1;
    isSilent = true;
    reopenWorker();
  };

  const hello = (): void => {
    if (cancelTimeout !== undefined) return;
    // Open a new worker, because the old one may have terminated while the page was in the
    // back/forward cache.
    if (!isPageOpen) closeWorker();
    isPageOpen = true;
    worker ??= openWorker();
    cancelTimeout = deps.clock.after(timeoutMs(), onTimeout);
    if (deps.locks === undefined) sendHello();
    else if (lock === undefined) acquirePageLock(deps.locks);
    else if (lock.held) sendHello(deps.pageLock);
  };

  /**
   * Acquires the page's lock, and then says hello. In the opposite order, the host could acquire
   * the lock first, and conclude that the page is gone.
   */
  const acquirePageLock = (locks: Locks): void => {
    const onAcquired = (release: Cancel): void => {
      if (lock !== waiting) {
        release();
        return;
      }
      lock = { held: true, cancel: release };
      sendHello(deps.pageLock);
    };
    const waiting = { held: false, cancel: locks.acquire(deps.pageLock, onAcquired) };
    lock = waiting;
  };

  const sendHello = (pageLock?: string): void => {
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
    onError: errorListeners.add,
    hello,
    leave: () => {
      isPageOpen = false;
      cancelTimeout?.();
      cancelTimeout = undefined;
      worker?.post({ type: "leaving" });
      lock?.cancel();
      lock = undefined;
    },
  };
}
