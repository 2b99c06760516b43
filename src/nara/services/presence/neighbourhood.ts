/**
 * The neighbours: each nara that has a life and is not long gone, together with what it has said about itself.
 * The lives decide who is a neighbour, so this needs no limit of its own.
 */

import { createListeners } from "../../base/listeners.ts";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { isForgettable, isLongGone, maxLives } from "../../life/lives.ts";
import { averageRtt } from "../../neighbours/life-record.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import { zeroStatus } from "../../neighbours/status.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface NeighbourChange {
  /** Undefined if the nara was no neighbour before. */
  readonly before: Neighbour | undefined;
  readonly after: Neighbour;
}

type NeighbourPatch = (known: Neighbour) => Partial<Omit<Neighbour, "life">>;

export const forgetPeriodMs = 300_000;

export type Neighbourhood = ReturnType<typeof createNeighbourhood>;

export function createNeighbourhood(nara: ServiceContext) {
  const { me, clock, keyring, ledger, listening, lives, log, neighbourStore: neighbours } = nara;
  const changes = createListeners<NeighbourChange>(log);
  const sightings = createListeners<NeighbourChange>(log);
  const forgotten = createListeners<string>(log);
  const retentionRules = [(name: string) => name === me.name];

  const current = (name: string): Neighbour | undefined => {
    const publicKey = keyring.keyOf(name);
    if (name === me.name || publicKey === undefined || !lives.has(name)) return undefined;
    const { totalUptimeS: _, ...life } = lives.lifeOf(name);
    if (isLongGone(life, secondsOf(clock.nowNs()))) return undefined;
    const known = neighbours.get(name);
    // A name that only newspapers have shown can get another owner.
    if (known?.status.publicKey === publicKey) return { ...known, life };
    const status = { ...zeroStatus, observations: null, publicKey, id: keyring.idOf(name) };
    return { name, status, life, greetedMe: false };
  };

  /** Takes over the life of a nara, and changes what it has said about itself. */
  const update = (name: string, patch?: NeighbourPatch): void => {
    const [before, known] = [neighbours.get(name), current(name)];
    if (before === undefined && known === undefined) return;
    const after = known && { ...known, ...patch?.(known) };
    neighbours.set(name, after);
    if (after === undefined) {
      forgotten.notify(name);
      return;
    }
    changes.notify({ before, after });
    if (isOnline(after) && !(before && isOnline(before))) sightings.notify({ before, after });
    // The lives have forgotten others to make room for this one.
    if (neighbours.size() > maxLives) refresh();
  };

  /** Takes over the changes of all lives. */
  const refresh = (): void => {
    for (const name of lives.takeChanged()) update(name);
  };

  return {
    get: neighbours.get,
    all: neighbours.all,
    refresh,
    update,
    /** Updates a neighbour that has just addressed this nara or everybody. */
    updateAsSeen(name: string, patch?: NeighbourPatch): void {
      const before = neighbours.get(name);
      update(name, patch);
      const after = neighbours.get(name);
      // `update` has reported a nara that arrives or returns.
      if (before && after && isOnline(before) && isOnline(after))
        sightings.notify({ before, after });
    },
    /** Records how long a request to a neighbour and its response took. */
    noteRoundTrip(name: string, lastMs: number): void {
      lives.takeContact(name, msOf(clock.nowNs()));
      update(name, ({ roundTrip }) => ({
        roundTrip: {
          lastMs,
          averageMs: averageRtt(roundTrip?.averageMs ?? 0, lastMs),
          measuredAtS: secondsOf(clock.nowNs()),
        },
      }));
    },
    /** Naras that match the rule are not forgotten, however long they are absent. */
    retain(rule: (name: string) => boolean): void {
      retentionRules.push(rule);
    },
    /** Forgets the keys and events of naras that have been absent for long. */
    forgetLongAbsent(): void {
      // After a long gap, everybody seems to be long gone.
      if (listening.listenedForMs() < forgetPeriodMs) return;
      const nowS = secondsOf(clock.nowNs());
      for (const neighbour of neighbours.all()) if (!isOnline(neighbour)) update(neighbour.name);
      const names = lives.names().filter((name) => {
        const isNeeded = retentionRules.some((rule) => rule(name));
        return !isNeeded && isForgettable(lives.lifeOf(name), nowS);
      });
      names.forEach(keyring.forget);
      ledger.removeNaras(names);
    },
    onChange: changes.add,
    /** A neighbour has shown that it is online. This is an occasion to tease it (presence-and-life.md §7). */
    onSighting: sightings.add,
    onForgotten: forgotten.add,
  };
}
