/**
 * Erasure in a running server (docs/explanation/erasure.md). Each server has all tombstones in memory. When
 * it learns of new ones, it filters its writes, tells its parts to drop what they cache, and purges the store.
 *
 * A purge is idempotent, and covers all tombstones. So it also runs at the start, which completes an erasure
 * that a crash has interrupted. Erasures that arrive during a purge share the next one.
 */
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel, Clock, ErasedNaras, Log } from "../../nara/base/ports.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { purge, withWriteFilter } from "./purge.ts";
import { type NaraSet, narasWith, tombstoneSubject } from "./tombstones.ts";

export interface Erasures extends NaraSet, ErasedNaras {
  /** The store for all other parts of the server. Nothing about an erased nara can be written to it. */
  readonly store: Store;
  stop(): void;
}

export interface ErasuresDeps {
  readonly store: Store;
  readonly bus: Bus;
  readonly clock: Pick<Clock, "after">;
  readonly log: Log;
}

/** Resolves when the tombstones are loaded. The first purge continues in the background. */
export async function openErasures({ store, bus, clock, log }: ErasuresDeps): Promise<Erasures> {
  const tombstones = new Set<string>();
  const erased = narasWith(tombstones);
  const changes = createListeners<void>();
  const stopping = new AbortController();
  let isPurgeDue = false;
  let purging = Promise.resolve();
  let cancelReload: Cancel | undefined;

  const purgeIfDue = async (): Promise<void> => {
    if (!isPurgeDue) return;
    isPurgeDue = false;
    if ((await purge(store, erased, { signal: stopping.signal })) || stopping.signal.aborted)
      return;
    isPurgeDue = true;
    const text = "some data of erased naras could not be deleted; retrying in a few minutes";
    log({ level: "error", service: "erasure", text });
  };

  const add = (keys: readonly string[]): void => {
    const sizeBefore = tombstones.size;
    for (const key of keys) tombstones.add(key);
    if (tombstones.size > sizeBefore) {
      isPurgeDue = true;
      changes.notify();
    }
    purging = purging.then(purgeIfDue);
  };

  /** Drops expired tombstones, and finds those whose message the bus has lost. */
  const reload = async (): Promise<void> => {
    const earlier = [...tombstones];
    const stored = new Set(await store.table(tables.erasures).list(""));
    if (stopping.signal.aborted) return;
    for (const key of earlier) if (!stored.has(key)) tombstones.delete(key);
    add([...stored]);
    cancelReload = clock.after(limits.server.tombstoneReloadMs, () => void reload());
  };

  const subscription = bus.subscribe(
    tombstoneSubject,
    (message) => void add(fromUtf8(message).split("\n")),
  );
  await reload();

  return {
    ...erased,
    has: (name, publicKey) =>
      erased.hasName(name) || (publicKey !== undefined && erased.hasKey(publicKey)),
    onChange: changes.add,
    store: withWriteFilter(store, () => (tombstones.size > 0 ? erased : undefined)),
    stop() {
      stopping.abort();
      subscription.cancel();
      cancelReload?.();
    },
  };
}
