/**
 * Learns which naras the server has removed, and records that in the nara cache. It hides nothing:
 * that is the job of the gate.
 *
 * 1. Every nara that this one knows or holds anything of is checked once per connection, and again
 *    when the server reports a change of its name or key.
 * 2. A block of the name or of the key counts, and wins over a deletion. A deletion counts by key if
 *    the key is known, because the name may have passed to another nara before it was deleted.
 * 3. Only a response changes a removal. A notification is merely a reason to ask.
 * 4. Without a server, nothing is hashed or sent.
 */

import { BoundedMap } from "../../nara/base/bounded-map.ts";
import type { Result } from "../../nara/base/result.ts";
import { namesIn, type SyncEvent } from "../../nara/events/sync-event.ts";
import { createBackgroundTask } from "../../nara/runtime/background-task.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { postcardsService } from "../../nara/services/postcards/postcards.ts";
import { appPorts } from "../base/app-ports.ts";
import {
  type ChangedFingerprints,
  fingerprintOf,
  maxFingerprints,
  type RemovedFingerprints,
} from "../base/removals.ts";
import type { ApiError } from "../base/server-api.ts";
import type { KnownNara, RemovalReason } from "./cached-naras.ts";
import { naraCacheService } from "./nara-cache.ts";

/** Where a nara asks: the server API, or HTTP in a website village. */
export interface RemovalsServer {
  isConnected(): boolean;
  find(fingerprints: string[]): Promise<Result<RemovedFingerprints, ApiError>>;
  /** The minimum time between two checks, so that a busy village causes few requests. */
  readonly minIntervalMs: number;
}

/** Collects the names from one list of events or of acquaintances into a single request. */
const batchDelayMs = 50;
/** A notification can be lost. */
const recheckIntervalMs = 3_600_000;
/** Bounded, because an event can mention any name. */
const maxMentioned = 2000;

const idOf = ({ name, key = "" }: KnownNara): string => `${name} ${key}`;
const fingerprintsOf = ({ name, key }: KnownNara): string[] =>
  (key === undefined ? [name] : [name, key]).map(fingerprintOf);

export const removalsService = builtInService({
  name: "removals",
  needs: { ports: appPorts, cache: naraCacheService, postcards: postcardsService },
  setup(nara, { ports, cache, postcards }) {
    const { clock, keyring } = nara;
    let server: RemovalsServer = {
      isConnected: () => ports.server.state() === "connected",
      find: (fingerprints) => ports.server.request("directory.removals", { fingerprints }),
      minIntervalMs: 1000,
    };
    /** The fingerprints of each nara whose check is current or under way, by `idOf`. */
    const checked = new Map<string, readonly string[]>();
    const mentioned = new BoundedMap<string, true>(maxMentioned);
    const withKey = (name: string): KnownNara => ({ name, key: keyring.keyOf(name) });
    const sources: (() => Iterable<KnownNara>)[] = [
      () => [...cache.records.values()].map(({ name, publicKey }) => ({ name, key: publicKey })),
      // Blocked naras are checked even if nothing else is left of them, so that an unblock is noticed.
      () => [...cache.removals.values()].filter(({ reason }) => reason === "blocked"),
      () => [...keyring.names(), ...mentioned.keys()].map(withKey),
      () =>
        postcards.views
          .postcards()
          .carriedCards.map(({ claimedAuthor = "" }) => withKey(claimedAuthor)),
    ];
    let nextCheckAtMs = 0;

    const listKnown = (): ReadonlyMap<string, KnownNara> => {
      const all = sources.flatMap((source) => [...source()]);
      const keyed = new Set(all.flatMap(({ name, key }) => (key === undefined ? [] : name)));
      const isResident = ({ name, key }: KnownNara): boolean =>
        nara.mesh.bootstrapPeers().some((peer) => peer.name === name && peer.publicKey === key);
      const known = all
        .filter(({ name, key }) => key !== undefined || !keyed.has(name))
        .filter((it) => it.name !== "" && it.name !== nara.me.name && !isResident(it));
      return new Map(known.map((it) => [idOf(it), it]));
    };

    const checkBatch = async (batch: readonly KnownNara[]): Promise<boolean> => {
      const asked = batch.map((known) => ({ known, fingerprints: fingerprintsOf(known) }));
      // Mark the batch first, so that a notification that overtakes the response unmarks it.
      for (const { known, fingerprints } of asked) checked.set(idOf(known), fingerprints);
      const found = await server.find(asked.flatMap(({ fingerprints }) => fingerprints));
      if (found.ok)
        for (const { known, fingerprints } of asked)
          cache.setRemoval(known, reasonIn(found.value, fingerprints));
      if (found.ok || found.error === "unsupported") return true;
      for (const known of batch) checked.delete(idOf(known));
      return false;
    };

    const task = createBackgroundTask(nara, async () => {
      await cache.load();
      if (!server.isConnected()) return true;
      nextCheckAtMs = clock.monotonicMs() + server.minIntervalMs;
      const known = listKnown();
      for (const id of checked.keys()) if (!known.has(id)) checked.delete(id);
      const due = [...known].flatMap(([id, it]) => (checked.has(id) ? [] : it));
      while (due.length > 0)
        if (!(await checkBatch(due.splice(0, maxFingerprints / 2)))) return false;
      return true;
    });

    const check = (): void => {
      if (server.isConnected())
        task.runSoon(Math.max(batchDelayMs, nextCheckAtMs - clock.monotonicMs()));
    };

    const recheck = (changed: ChangedFingerprints): void => {
      const stale = changed === "all" ? undefined : new Set(changed);
      for (const [id, fingerprints] of checked)
        if (stale === undefined || fingerprints.some((it) => stale.has(it))) checked.delete(id);
      check();
    };

    const noteMentions = (event: SyncEvent): void => {
      for (const name of namesIn(event)) {
        if (mentioned.has(name)) continue;
        mentioned.set(name, true);
        check();
      }
    };

    cache.onChange(check);
    postcards.onChange(check);
    keyring.onKeyPinned(check);
    nara.ledger.onAdd(({ event }) => noteMentions(event));
    nara.onEvent(noteMentions);

    let subscriptions: readonly (() => void)[] = [];
    return {
      recheck,
      /** Asks about the naras that are due, and resolves when that attempt has ended. */
      flush: task.run,
      /**
       * Adds the naras that a service holds something of. Call it in `setup`.
       *
       * @returns a function to call when the list has changed
       */
      addSource(list: () => Iterable<KnownNara>): () => void {
        sources.push(list);
        return check;
      },
      /** Replaces the server API, for a nara that has no tunnel. Call it in `setup`. */
      useServer(replacement: RemovalsServer): void {
        server = replacement;
      },
      start() {
        subscriptions = [
          ports.server.onStateChange(() => recheck("all")),
          ports.server.onRemovals(recheck),
        ];
        nara.every(
          () => recheckIntervalMs,
          () => recheck("all"),
        );
        // Stored events may already be on display, so the first check does not wait.
        void task.run();
      },
      stop() {
        for (const cancel of subscriptions) cancel();
        task.stop();
      },
    };
  },
});

/** @param fingerprints of a nara's name, and then of its key, if that is known */
function reasonIn(
  { blocked, deleted }: RemovedFingerprints,
  fingerprints: readonly string[],
): RemovalReason | undefined {
  if (fingerprints.some((it) => blocked.includes(it))) return "blocked";
  return deleted.some((it) => it === fingerprints.at(-1)) ? "deleted" : undefined;
}
