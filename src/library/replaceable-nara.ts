/**
 * The name of a running nara is fixed, so a nara whose name is taken must be created again. This
 * facade hides that from the program, which keeps one object and its listeners.
 */

import type { Cancel } from "../nara/base/ports.ts";
import type { Service } from "../nara/runtime/service.ts";
import { withCleanup } from "./follow.ts";
import { asyncDispose, type LibraryNara, type NaraControls } from "./library-nara.ts";
import { type StartOptions, validateStartOptions } from "./options.ts";

export interface Replacements<Custom extends Service> {
  /** Returns the nara to try after a failed start, or undefined to give up. */
  next(error: unknown, options: StartOptions): Promise<LibraryNara<Custom> | undefined>;
  /** Releases what the naras share. */
  close(): Promise<void>;
}

export function createReplaceableNara<Custom extends Service>(
  first: LibraryNara<Custom>,
  replacements: Replacements<Custom>,
): LibraryNara<Custom> {
  let current = first as NaraControls;
  /** The calls to repeat on a replacement. Undefined once there can be none. */
  let subscriptions: (() => unknown)[] | undefined = [];
  let starting: Promise<void> | undefined;
  let isStopped = false;

  const startOrReplace = async (options: StartOptions): Promise<void> => {
    try {
      await current.start(options);
      subscriptions = undefined;
    } catch (error) {
      const next = isStopped ? undefined : await replacements.next(error, options);
      if (next === undefined) throw error;
      current = next as NaraControls;
      Object.assign(facade, { name: next.name });
      for (const subscribe of subscriptions ?? []) subscribe();
      if (isStopped) await current.stop();
      await startOrReplace(options);
    }
  };

  const stop = async (): Promise<void> => {
    isStopped = true;
    await current.stop();
    await starting?.catch(() => {});
    await replacements.close();
  };

  const record = (subscribe: () => unknown): NaraControls => {
    subscribe();
    subscriptions?.push(subscribe);
    return facade;
  };

  const recordUntilCancelled = (subscribe: () => Cancel): Cancel => {
    let cancel: Cancel;
    record(() => {
      cancel = subscribe();
    });
    return () => void record(() => cancel());
  };

  /** A stream ends with its nara, so the stream of the replacement continues it. */
  const recordStream = <Item>(
    open: () => AsyncIterableIterator<Item>,
    signal: AbortSignal | undefined,
  ) => {
    const streams: AsyncIterableIterator<Item>[] = [];
    record(() => streams.push(open()));
    async function* readAll() {
      for (const stream of streams) {
        yield* stream;
        if (!signal?.aborted) await starting?.catch(() => {});
      }
    }
    return withCleanup(readAll(), () => record(() => streams.at(-1)?.return?.()));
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
      if (isStopped || subscriptions === undefined) return current.start(options);
      starting ??= startOrReplace(options);
      await starting.catch(async (error: unknown) => {
        await stop();
        throw error;
      });
    },
    stop,
    [asyncDispose]: stop,
    view: () => current.view(),
    events: (filter) => current.events(filter),
    explainClout: (name) => current.explainClout(name),
    follow: (filter, options) =>
      recordStream(() => current.follow(filter, options), options?.signal),
    on: (name, listener) => record(() => current.on(name, listener)),
    once: (name, listener) => record(() => current.once(name, listener)),
    off: (name, listener) => record(() => current.off(name, listener)),
    watch: (part, listener, onError) =>
      recordUntilCancelled(() => current.watch(part, listener, onError)),
    trace: (listener) => recordUntilCancelled(() => current.trace(listener)),
  };
  // Hide the secret from `console.log(nara)` and `JSON.stringify(nara)`.
  return Object.defineProperty(facade, "soul", { enumerable: false }) as LibraryNara<Custom>;
}

/** Returns the methods of an object, each of which calls the current target. */
const forwardMethods = (target: () => object): object =>
  Object.fromEntries(
    Object.entries(target())
      .filter(([, member]) => typeof member === "function")
      .map(([name]) => [name, (...args: unknown[]) => Reflect.get(target(), name)(...args)]),
  );
