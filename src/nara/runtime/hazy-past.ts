/**
 * Makes a nara forget when people came and went (promise 13). events/presence-traces.ts says what
 * is forgotten, and this module where and when.
 *
 * That is in a village on its server's own plaza, while no Go nara is running there. Go naras need
 * the history, and keep it themselves. Any client can pose as one, but only until an hour after it
 * has listened, and a listener can keep notes anyway.
 */

import { msOf, nsOfMs } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import {
  type KindOf,
  type TraceContext,
  traceSweepMs,
  traceTtlMs,
  withoutTraces,
} from "../events/presence-traces.ts";
import { embedsKey, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { mayHaveUser } from "../identity/nara-kind.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { provenOnly } from "../ledger/queries.ts";
import type { Lives } from "../life/lives.ts";
import type { Directory } from "../trust/directory.ts";
import type { IgnoredEvents } from "../trust/ignored-events.ts";
import type { KindEvidence } from "../trust/kind-evidence.ts";

export interface HazyPast {
  /** Returns the naras' kinds while traces are being forgotten, and otherwise undefined. */
  forgetting(): KindOf | undefined;
  /** Returns whether it is time to forget a trace from `atMs`. */
  hasExpired(atMs: number): boolean;
  /** Returns whether it is time to forget that any of these naras was online at `atMs`. */
  hasForgotten(names: readonly string[], atMs: number): boolean;
  /** Returns what this nara may still hold of an event. */
  remainsOf(event: SyncEvent): SyncEvent | undefined;
  /** Removes the expired traces, and returns whether a periodic sweep was due. Call it every few seconds. */
  sweep(): boolean;
}

interface HazyPastDeps {
  readonly clock: Pick<Clock, "nowNs">;
  readonly hasOwnPlaza: KindEvidence["hasOwnPlaza"];
  readonly ledger: Ledger;
  readonly ignoredEvents: Pick<IgnoredEvents, "removeWhere">;
  readonly directory: Pick<Directory, "kindOf" | "nameOfId">;
  readonly lives: Pick<Lives, "isAmongGoNaras">;
}

export function createHazyPast(deps: HazyPastDeps): HazyPast {
  const { clock, ledger, directory, lives } = deps;
  const { kindOf } = directory;
  const nowMs = (): number => msOf(clock.nowNs());
  let sweptAtMs = Number.NEGATIVE_INFINITY;
  /** Earlier events have been swept, or were checked as they arrived. */
  let cleanUntilNs = 0n;
  /** The naras with a new greeting or checkpoint, which supersedes an expired one at once. */
  const renewed = new Set<string>();

  const isForgetful = (): boolean => deps.hasOwnPlaza() && !lives.isAmongGoNaras();
  const context: TraceContext = {
    kindOf,
    isProgramId(id) {
      const name = directory.nameOfId(id);
      return name !== undefined && !mayHaveUser(kindOf(name));
    },
    storedAbout: (kind, name) => provenOnly(ledger).targeting(kind, name) as readonly SyncEvent[],
  };

  const hasExpired = (atMs: number): boolean => nowMs() - atMs >= traceTtlMs && isForgetful();
  const remainsOf: HazyPast["remainsOf"] = (event) =>
    hasExpired(msOf(event.tsNs)) ? withoutTraces(event, context) : event;

  ledger.onAdd(({ event }) => {
    // Until something has been swept, the next sweep reads the whole ledger anyway.
    if (cleanUntilNs === 0n) return;
    if (embedsKey(event) || event.kind === "checkpoint") renewed.add(targetOf(event));
  });

  return {
    forgetting: () => (isForgetful() ? kindOf : undefined),
    hasExpired,
    hasForgotten: (names, atMs) =>
      hasExpired(atMs) && names.some((name) => mayHaveUser(kindOf(name))),
    remainsOf,
    sweep() {
      const names = [...renewed];
      renewed.clear();
      if (!isForgetful()) {
        cleanUntilNs = 0n;
        return false;
      }
      ledger.expire(names.flatMap(ledger.about));
      // The wall clock decides, because it also runs while a device sleeps.
      if (Math.abs(nowMs() - sweptAtMs) < traceSweepMs) return false;
      sweptAtMs = nowMs();
      ledger.expire(ledger.since(cleanUntilNs));
      cleanUntilNs = nsOfMs(sweptAtMs - traceTtlMs);
      deps.ignoredEvents.removeWhere((event) => remainsOf(event) === undefined);
      return true;
    },
  };
}
