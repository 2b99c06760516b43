/**
 * A nara starts only once, and its name and start time are fixed. So it must be created again after
 * a failed start, if its name is taken, or if its clock was wrong. This facade hides that from the
 * program, which keeps one object and its listeners.
 */

import type { Cancel } from "../nara/base/ports.ts";
import { withCleanup } from "../nara/runtime/follow.ts";
import type { Service } from "../nara/runtime/service.ts";
import { asyncDispose } from "./library-nara.ts";
import type { Nara, NaraControls } from "./nara-controls.ts";
import type { Listener } from "./nara-events.ts";
import { type StartOptions, validateStartOptions } from "./options.ts";

export interface Replacements<Custom extends Service> {
  /** Returns another nara to try at once after a failed start, or undefined to give up. */
  next?(error: unknown, options: StartOptions): Promise<Nara<Custom> | undefined>;
  /** Returns the nara with which the program tries again. It follows a call of `close`. */
  reopen(): Promise<Nara<Custom>>;
  /** Releases what the naras share. */
  close?(): Promise<void>;
}

/** `failed` is like `new`, except that the current nara is used up. */
type Phase = "new" | "failed" | "started" | "stopped";

export function createReplaceableNara<Custom extends Service>(
  first: Nara<Custom>,
  replacements: Replacements<Custom>,
): Nara<Custom> {
  let current = first as NaraControls;
  let phase: Phase = "new";
  let starting: Promise<void> | undefined;
  /** The active subscriptions, as functions that repeat them on a replacement. */
  const renewals = new Set<() => void>();
  const listeners = new Set<{ name: unknown; listener: Listener; remove: Cancel }>();
  /** Aborts when the current nara is known to be the last one. */
  const lastNara = new AbortController();

  const replaceWith = async (next: Nara<Custom>): Promise<void> => {
    current = next as NaraControls;
    Object.assign(facade, { name: next.name });
    for (const renew of renewals) renew();
    if (phase === "stopped") await current.stop();
  };

  const startOrReplace = async (options: StartOptions): Promise<void> => {
    try {
      await current.start(options);
    } catch (error) {
      const next = phase === "stopped" ? undefined : await replacements.next?.(error, options);
      if (next === undefined) throw error;
      await replaceWith(next);
      await startOrReplace(options);
    }
  };

  const attemptStart = async (options: StartOptions): Promise<void> => {
    let outcome: Phase = "started";
    try {
      if (phase === "failed") await replaceWith(await replacements.reopen());
      await startOrReplace(options);
      lastNara.abort();
    } catch (error) {
      outcome = "failed";
      await replacements.close?.();
      throw error;
    } finally {
      if (phase !== "stopped") phase = outcome;
      starting = undefined;
    }
  };

  const stop = async (): Promise<void> => {
    phase = "stopped";
    lastNara.abort();
    await current.stop();
    await starting?.catch(() => {});
    await replacements.close?.();
  };

  /** Subscribes to the current nara and to each replacement, until the result is called. */
  const keepSubscribed = (subscribe: () => Cancel): Cancel => {
    let cancel = subscribe();
    const renew = (): void => {
      cancel = subscribe();
    };
    renewals.add(renew);
    return () => {
      renewals.delete(renew);
      cancel();
    };
  };

  const addListener = (name: unknown, listener: Listener, isOnce: boolean): NaraControls => {
    if (typeof listener !== "function") throw new TypeError("The listener must be a function.");
    const call: Listener = (event) => {
      if (isOnce) entry.remove();
      return listener(event);
    };
    const cancel = keepSubscribed(() => {
      current.on(name as never, call);
      return () => void current.off(name as never, call);
    });
    const entry = { name, listener, remove: () => void (listeners.delete(entry) && cancel()) };
    listeners.add(entry);
    return facade;
  };

  const removeListener = (name: unknown, listener: Listener): NaraControls => {
    // The nara does not know this listener, but it validates the name.
    current.off(name as never, listener);
    for (const entry of listeners)
      if (entry.name === name && entry.listener === listener) entry.remove();
    return facade;
  };

  /** A stream ends with its nara, so the stream of the replacement continues it. */
  const keepStreaming = <Item>(
    open: () => AsyncIterableIterator<Item>,
    signal: AbortSignal | undefined,
  ) => {
    const streams: AsyncIterableIterator<Item>[] = [];
    const reader = new AbortController();
    let wakeReader = (): void => {};
    const cancel = keepSubscribed(() => {
      const stream = open();
      streams.push(stream);
      wakeReader();
      return () => void stream.return?.();
    });
    const noMoreStreams = AbortSignal.any([lastNara.signal, reader.signal, signal ?? []].flat());
    noMoreStreams.addEventListener("abort", () => wakeReader(), { once: true });
    const close = (): void => {
      reader.abort();
      cancel();
    };
    async function* readAll() {
      while (streams.length > 0 || !noMoreStreams.aborted) {
        const stream = streams.shift();
        if (stream !== undefined) yield* stream;
        else
          await new Promise<void>((resolve) => {
            wakeReader = resolve;
          });
      }
      close();
    }
    return withCleanup(readAll(), close);
  };

  const facade: NaraControls = {
    ...forwardMethods(() => current),
    name: first.name,
    key: first.key,
    get soul() {
      return current.soul;
    },
    async start(options = {}) {
      validateStartOptions(options);
      if (phase === "started" || phase === "stopped") return current.start(options);
      starting ??= attemptStart(options);
      return starting;
    },
    stop,
    [asyncDispose]: stop,
    view: () => current.view(),
    events: (query) => current.events(query),
    waitForDelivery: (event) => current.waitForDelivery(event),
    emit: (kind, payload) => current.emit(kind, payload),
    async waitForHistory(options) {
      // A start in progress may still replace the nara.
      await starting?.catch(() => {});
      return current.waitForHistory(options);
    },
    explainClout: (name) => current.explainClout(name),
    cloutHistory: (name) => current.cloutHistory(name),
    cloutAt: (atMs) => current.cloutAt(atMs),
    follow: (filter, options) =>
      keepStreaming(() => current.follow(filter, options), options?.signal),
    on: (name: unknown, listener: Listener) => addListener(name, listener, false),
    once: (name: unknown, listener: Listener) => addListener(name, listener, true),
    off: removeListener,
    watch: (part, listener, onError) =>
      keepSubscribed(() => current.watch(part, listener, onError)),
    trace: (listener) => keepSubscribed(() => current.trace(listener)),
  };
  // Hide the secret from `console.log(nara)` and `JSON.stringify(nara)`.
  return Object.defineProperty(facade, "soul", { enumerable: false }) as Nara<Custom>;
}

/** Returns the methods of an object, each of which calls the current target. */
const forwardMethods = (target: () => object): object =>
  Object.fromEntries(
    Object.entries(target())
      .filter(([, member]) => typeof member === "function")
      .map(([name]) => [name, (...args: unknown[]) => Reflect.get(target(), name)(...args)]),
  );
