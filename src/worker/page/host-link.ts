/**
 * Keeps a page connected to its host, the worker that runs the nara. Opens the worker, performs the
 * hello/welcome handshake, and replaces a worker that dies or does not respond.
 */

import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import { buildId } from "../../shared/build-id.ts";
import type { Locks } from "../base/locks.ts";
import {
  hostIsEnding,
  type NaraCopy,
  type ToHost,
  type ToPage,
  type WorkerPort,
} from "../messaging/messages.ts";
import { createPageLock } from "./page-lock.ts";
import { openWorkerSession, type WorkerEvent, type WorkerSession } from "./worker-session.ts";

/**
 * Why the host is unavailable: a script failed to load (`unreachable`), it did not respond in time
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
  /**
   * Opens a worker.
   *
   * @param wasUnresponsive true if the previous worker did not respond, and may be frozen
   * @param mayBeStalled true if several workers have neither responded nor failed, so the download of
   *   their script may have stalled
   */
  openWorker(wasUnresponsive: boolean, mayBeStalled: boolean): WorkerPort;
  isVisible(): boolean;
  /** Called when the host has another build and the page is outdated. */
  reload(): void;
}

/** The timeout for the response to a hello or a ping. It doubles after each failure. */
const responseTimeout = { firstMs: 5000, maxMs: 40_000 };
const pingIntervalMs = 2000;
/** The delay before a host that could not load its script or its runtime is replaced. */
const abortBackoff = { firstMs: 2000, maxMs: 40_000 };
/** How long to wait for a terminating host to release its locks and its name. */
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

/**
 * | state | waits for | when its timer fires |
 * |---|---|---|
 * | `closed` | a call of `hello` | |
 * | `handshaking` | the page's lock, and then a welcome | reports the host as silent, and replaces it |
 * | `connected` | the worker's death | pings a worker whose death would go unnoticed |
 * | `pinging` | a pong | reports the host as silent, and replaces it |
 * | `replacing` | its timer | opens another worker |
 * | `outdated` | the page's reload, or another hello | |
 */
type HostLinkState =
  /** The last worker stays open, because it may still have to say chau. */
  { readonly type: "closed"; readonly worker?: WorkerSession } | OpenLinkState;

interface OpenLinkState {
  readonly type: "handshaking" | "connected" | "pinging" | "replacing" | "outdated";
  readonly worker: WorkerSession;
  readonly cancelTimer?: Cancel;
}

export function createHostLink(deps: HostLinkDeps): HostLink {
  const listeners = createListeners<ToPage>();
  const errorListeners = createListeners<HostError | undefined>();
  const pageLock = deps.locks && createPageLock(deps.locks, deps.pageLock);
  /** The counters of the two backoffs. A welcome resets only `timeouts`, because aborts follow it. */
  const failures = { timeouts: 0, aborts: 0 };
  let state: HostLinkState = { type: "closed" };
  let hostError: HostError["type"] | undefined;
  let copy: NaraCopy | undefined;

  const timeoutMs = (): number => backoffMs(responseTimeout, failures.timeouts);

  const enter = (next: HostLinkState): void => {
    if (state.type !== "closed") state.cancelTimer?.();
    state = next;
  };

  const setHostError = (type: HostError["type"] | undefined): void => {
    if (type === hostError) return;
    hostError = type;
    errorListeners.notify(type && { type });
  };

  const openWorker = (wasUnresponsive: boolean): void => {
    if (state.type !== "closed") state.worker.leave();
    state.worker?.close();
    const mayBeStalled = hostError === "silent" && timeoutMs() === responseTimeout.maxMs;
    const port = deps.openWorker(wasUnresponsive, mayBeStalled);
    const worker = openWorkerSession(port, deps.locks, (event) => receive(worker, event));
    greet(worker);
  };

  const greet = (worker: WorkerSession): void => {
    enter({ type: "handshaking", worker, cancelTimer: deps.clock.after(timeoutMs(), onTimeout) });
    // Acquire the lock first. Otherwise the host could get it, and conclude that the page is gone.
    if (pageLock === undefined) sendHello();
    else pageLock.hold(sendHello);
  };

  const sendHello = (): void => {
    const { origin, loadedAtMs, bringsNara, invitation } = deps;
    state.worker?.post({
      type: "hello",
      protocol: buildId,
      loadedAtMs,
      pageLock: pageLock && deps.pageLock,
      outlivesPages: state.worker.outlivesPages,
      origin,
      bringsNara,
      invitation,
      copy,
    });
  };

  const enterConnected = (worker: WorkerSession): void => {
    const cancelTimer = deps.clock.after(pingIntervalMs, () => ping(worker));
    enter({ type: "connected", worker, cancelTimer });
  };

  const ping = (worker: WorkerSession): void => {
    // A hidden page says hello when it becomes visible, which resumes the pings.
    if (worker.canDetectDeath() || !deps.isVisible()) return;
    enter({ type: "pinging", worker, cancelTimer: deps.clock.after(timeoutMs(), onTimeout) });
    worker.post({ type: "ping" });
  };

  const onTimeout = (): void => {
    if (hostError !== "unreachable") setHostError("silent");
    failures.timeouts += 1;
    // Only a visible page may blame the worker, because timers in hidden pages are unreliable.
    openWorker(deps.isVisible());
  };

  const replaceAfter = (delayMs: number, worker: WorkerSession): void => {
    const cancelTimer = deps.clock.after(delayMs, () => openWorker(false));
    enter({ type: "replacing", worker, cancelTimer });
  };

  const receiveWelcome = (worker: WorkerSession, welcome: ToPage & { type: "welcome" }): void => {
    if (welcome.protocol === buildId) {
      // A worker's last messages can arrive after the news of its death.
      if (state.type === "replacing") return;
      failures.timeouts = 0;
      enterConnected(worker);
      setHostError(undefined);
      listeners.notify(welcome);
    } else if (welcome.protocol === hostIsEnding) {
      setHostError("outdated");
      replaceAfter(oldHostStopMs, worker);
    } else {
      setHostError("outdated");
      enter({ type: "outdated", worker });
      deps.reload();
    }
  };

  const receive = (worker: WorkerSession, event: WorkerEvent): void => {
    switch (event.type) {
      case "welcome":
        receiveWelcome(worker, event);
        break;
      case "pong":
        if (state.type === "pinging") enterConnected(worker);
        break;
      case "restarted":
        greet(worker);
        break;
      case "died":
        if (state.type !== "replacing" && state.type !== "outdated")
          replaceAfter(oldHostStopMs, worker);
        break;
      case "aborted":
      case "failed":
        setHostError("unreachable");
        replaceAfter(backoffMs(abortBackoff, failures.aborts), worker);
        failures.aborts += 1;
        break;
      case "copy":
        copy = event.copy;
        break;
      default:
        listeners.notify(event);
    }
  };

  return {
    post: (message) => state.worker?.post(message),
    onMessage: listeners.add,
    onError: errorListeners.add,
    hello() {
      // The last worker may have terminated while the page was in the back/forward cache.
      if (state.type === "closed") openWorker(false);
      else if (state.type !== "handshaking" && state.type !== "replacing") greet(state.worker);
    },
    leave() {
      if (state.type === "closed") return;
      state.worker.leave();
      enter({ type: "closed", worker: state.worker });
      pageLock?.release();
    },
  };
}
