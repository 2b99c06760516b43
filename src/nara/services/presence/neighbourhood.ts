/**
 * Maintains the neighbour records. A record combines a nara's life (online state, start time and
 * restarts, from life/lives.ts) with the Status that the nara has published, and with its appearance
 * from the directory. Every tracked nara is a neighbour for as long as its events are retained. The
 * number of lives is bounded, so the records need no limit of their own.
 */

import { appearanceIn } from "../../base/appearance.ts";
import { createListeners } from "../../base/listeners.ts";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import type { Cancel, KnownAppearance } from "../../base/ports.ts";
import { isForgettable, maxLives } from "../../life/lives.ts";
import { averageRtt } from "../../neighbours/life-record.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import { zeroStatus } from "../../neighbours/status.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface NeighbourChange {
  /** The previous record, or undefined for a new neighbour. */
  readonly before: Neighbour | undefined;
  readonly after: Neighbour;
}

type NeighbourPatch = (known: Neighbour) => Partial<Omit<Neighbour, "life">>;

export const forgetPeriodMs = 300_000;

/** Maintains the neighbours' records, and reports their changes. */
export interface Neighbourhood {
  get(name: string): Neighbour | undefined;
  all(): readonly Neighbour[];
  /** Refreshes the records of all naras whose lives have changed. */
  refresh(): void;
  /**
   * Refreshes a neighbour's record from its life, and applies an optional patch. Removes the record
   * if the nara is no longer a neighbour.
   */
  update(name: string, patch?: NeighbourPatch): void;
  /**
   * Updates a neighbour from which a message has just arrived, and notifies the `onSighting`
   * listeners.
   */
  updateAsSeen(name: string, patch?: NeighbourPatch): void;
  /**
   * Records the round-trip time of a request to a neighbour, which also shows that the neighbour
   * is online.
   */
  noteRoundTrip(name: string, lastMs: number): void;
  /** Deletes the round trips whose time would show an earlier visit of a person. */
  forgetOldRoundTrips(): void;
  /** Exempts the naras that match `rule` from `forgetLongAbsent`. */
  retain(rule: (name: string) => boolean): void;
  /** Deletes the keys and events of naras whose retention period has expired, but no service event. */
  forgetLongAbsent(): void;
  onChange(listener: (change: NeighbourChange) => void): Cancel;
  /**
   * Subscribes to messages that show a neighbour online, each of which may trigger a tease
   * (presence-and-life.md §7).
   */
  onSighting(listener: (change: NeighbourChange) => void): Cancel;
  onForgotten(listener: (name: string) => void): Cancel;
}

export function createNeighbourhood(nara: ServiceContext): Neighbourhood {
  const {
    me,
    clock,
    directory,
    keyring,
    ledger,
    offlineTracker,
    lives,
    log,
    neighbourStore: neighbours,
  } = nara;
  const changes = createListeners<NeighbourChange>(log);
  const sightings = createListeners<NeighbourChange>(log);
  const forgotten = createListeners<string>(log);
  const retentionRules = [(name: string) => name === me.name];

  const current = (name: string): Neighbour | undefined => {
    const publicKey = keyring.keyOf(name);
    if (name === me.name || publicKey === undefined || !lives.has(name)) return undefined;
    const { totalUptimeS: _, ...life } = lives.lifeOf(name);
    if (isForgettable(life, secondsOf(clock.nowNs()))) return undefined;
    const known = neighbours.get(name);
    // Reuse the record only if the key is unchanged. A newspaper's signature does not cover the
    // author's name, so a name known only from newspapers can later be assigned to another key.
    if (known?.status.publicKey === publicKey) return { ...known, life };
    const status = { ...zeroStatus, observations: null, publicKey, id: keyring.idOf(name) ?? "" };
    return { name, status, life, greetedMe: false };
  };

  const update = (name: string, patch?: NeighbourPatch): void => {
    const [before, known] = [neighbours.get(name), current(name)];
    if (before === undefined && known === undefined) return;
    const after =
      known && withAppearance({ ...known, ...patch?.(known) }, directory.appearanceOf(name));
    neighbours.set(name, after);
    if (after === undefined) {
      forgotten.notify(name);
      return;
    }
    changes.notify({ before, after });
    if (isOnline(after) && !(before && isOnline(before))) sightings.notify({ before, after });
    // Other lives were evicted to make room for this one, so remove their records too.
    if (neighbours.size() > maxLives) refresh();
  };

  const refresh = (): void => {
    for (const name of lives.drainChanged()) update(name);
  };

  // The handler of a Status updates the record itself, together with the Status's other fields.
  directory.onAppearanceChange(({ name, source }) => {
    if (source !== "status" && neighbours.get(name) !== undefined) update(name);
  });

  return {
    get: neighbours.get,
    all: neighbours.all,
    refresh,
    update,
    updateAsSeen(name, patch) {
      const before = neighbours.get(name);
      update(name, patch);
      const after = neighbours.get(name);
      // `update` has already notified them if the neighbour has just come online.
      if (before && after && isOnline(before) && isOnline(after))
        sightings.notify({ before, after });
    },
    noteRoundTrip(name, lastMs) {
      lives.recordContact(name, msOf(clock.nowNs()));
      update(name, ({ roundTrip }) => ({
        roundTrip: {
          lastMs,
          averageMs: averageRtt(roundTrip?.averageMs ?? 0, lastMs),
          measuredAtS: secondsOf(clock.nowNs()),
        },
      }));
    },
    forgetOldRoundTrips() {
      for (const { roundTrip, ...rest } of neighbours.all()) {
        if (!roundTrip || !nara.hazyPast.hasForgotten([rest.name], roundTrip.measuredAtS * 1000))
          continue;
        neighbours.set(rest.name, rest);
        update(rest.name);
      }
    },
    retain(rule) {
      retentionRules.push(rule);
    },
    forgetLongAbsent() {
      // Wait after an offline interval, because until new messages arrive, every nara appears long
      // absent.
      if (offlineTracker.connectedForMs() < forgetPeriodMs) return;
      for (const neighbour of neighbours.all()) if (!isOnline(neighbour)) update(neighbour.name);
      const names = lives.names().filter((name) => {
        const isNeeded = retentionRules.some((rule) => rule(name));
        return !isNeeded && lives.hasExpired(name);
      });
      names.forEach(directory.forget);
      ledger.removeNaras(names, ({ kind }) => kind === "service");
    },
    onChange: changes.add,
    onSighting: sightings.add,
    onForgotten: forgotten.add,
  };
}

/** Returns a record that shows an appearance. Views compare by identity, so it copies only on a change. */
function withAppearance(neighbour: Neighbour, appearance: KnownAppearance | undefined): Neighbour {
  if (appearance === undefined) return neighbour;
  const { flair, nickname } = appearance;
  const id = appearance.id || neighbour.status.id;
  const shown = { ...appearanceIn(appearance), id, flair, nickname };
  const fields = Object.keys(shown) as (keyof typeof shown)[];
  return fields.every((field) => shown[field] === neighbour.status[field])
    ? neighbour
    : { ...neighbour, status: { ...neighbour.status, ...shown } };
}
