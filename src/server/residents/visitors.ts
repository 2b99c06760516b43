/**
 * Remembers the visitors of the last week in a file beside the souls of the residents. Otherwise
 * anybody could take their names when the server restarts, and the residents would not know who has
 * left. Each line contains for how many minutes a visitor was online, its life, and its latest hey_there or
 * chau, which it has signed together with its key. The residents have such lines, too.
 */

import type { MemoryOwner } from "../../nara/backup/restore.ts";
import { newForMs } from "../../nara/base/limits.ts";
import { secondsOf } from "../../nara/base/nanoseconds.ts";
import type { Clock, Log } from "../../nara/base/ports.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { oldestFirst } from "../../nara/events/time-order.ts";
import { missingAfterNs } from "../../nara/projections/online-status.ts";
import type { LifeFacts } from "../../nara/projections/opinion.ts";
import { isBackdated } from "../../nara/services/presence/backdated.ts";
import type { EarlierAcquaintance } from "../../nara/trust/standing.ts";
import type { AskedResident } from "./embedded-naras.ts";
import { createLineFile } from "./line-file.ts";
import { lineOf, readVisitor, type Visitor } from "./visitor-line.ts";

type WatchingResident = Pick<AskedResident, "runtime" | "neighbour">;

export interface Visitors {
  /** Tells a resident about the visitors. To be called before it joins. Never rejects. */
  introduceTo(
    resident: Pick<MemoryOwner, "remember"> & Pick<AskedResident, "runtime">,
  ): Promise<void>;
  /** Writes what the residents know about their visitors into the file. Never rejects. */
  write(residents: readonly WatchingResident[]): Promise<void>;
}

export interface VisitorsParts {
  readonly file: string;
  readonly clock: Clock;
  readonly log: Log;
  /**
   * True unless `--plaza` is given. If true, the residents are the oldest naras of the network, and nobody
   * can tell them more about a visitor. So lives are stored at once, and are valid after any downtime.
   */
  readonly hasOwnPlaza: boolean;
  /** `write` does nothing until all of them have joined, so that nobody is left out. */
  readonly residents: readonly { readonly name: string; readonly isNewborn?: boolean }[];
}

const weekNs = 7n * 86_400_000_000_000n;
/** As many as a nara has places for neighbours. */
export const maxVisitors = 2000;

export function createVisitors(parts: VisitorsParts): Visitors {
  const { file, clock, log, hasOwnPlaza } = parts;
  const nowS = (): number => secondsOf(clock.nowNs());
  const startedS = nowS();
  const residentNames = parts.residents.map(({ name }) => name);
  const lineFile = createLineFile(file, log);
  // Residents do not run without their server, and neither do the visitors of its own plaza.
  const isValidAfterAnyDowntime = (name: string): boolean =>
    hasOwnPlaza || residentNames.includes(name);
  /** A crashed resident has sent no chau. Count a restart if the file is more than five minutes old. */
  const withCrashCounted = (name: string, visitor: Visitor): Visitor => {
    const { event, life, savedAtS = startedS } = visitor;
    const hasCrashed = residentNames.includes(name) && event.kind !== "chau";
    if (!hasCrashed || life === undefined || startedS - savedAtS <= secondsOf(missingAfterNs))
      return visitor;
    return { ...visitor, life: { ...life, restarts: life.restarts + 1, lastRestartS: startedS } };
  };
  const stored: ReadonlyMap<string, Visitor> = new Map(
    lineFile
      .read((line) => readVisitor(line, startedS, isValidAfterAnyDowntime))
      .map(([name, visitor]) => [name, withCrashCounted(name, visitor)]),
  );
  const visitors = new Map(stored);

  const meet = (event: SyncEvent, onlineMinutes: number): void => {
    const known = visitors.get(event.emitter);
    visitors.set(event.emitter, {
      onlineMinutes: Math.max(onlineMinutes, known?.onlineMinutes ?? 0),
      event: known === undefined || event.tsNs > known.event.tsNs ? event : known.event,
      life: known?.life,
    });
  };

  /** The server may stop again before the residents have counted each other's restarts. */
  const countOwnRestart = (name: string): void => {
    const [before, visitor] = [stored.get(name), visitors.get(name)];
    const hasRestarted = before?.event.kind === "chau" && visitor?.event !== before.event;
    if (!hasRestarted || before.life === undefined || visitor === undefined) return;
    const life = { ...before.life, restarts: before.life.restarts + 1, lastRestartS: startedS };
    if (life.restarts > (visitor.life?.restarts ?? 0)) visitors.set(name, { ...visitor, life });
  };

  /** The life of a resident whose soul was minted in this run is certain, so it is stored at once. */
  const lifeOfNewborn = (name: string): LifeFacts | undefined =>
    parts.residents.some((resident) => resident.name === name && resident.isNewborn)
      ? { startTimeS: startedS, restarts: 0, lastRestartS: startedS }
      : undefined;

  /** Undefined if the resident does not know the life, or has not watched it for long enough. */
  const lifeWatchedBy = (
    { runtime, neighbour }: WatchingResident,
    { event: { emitter: name }, life: earlier }: Visitor,
  ): LifeFacts | undefined => {
    const life = neighbour(name)?.life;
    if (life === undefined) return undefined;
    if (life.startTimeS === 0) {
      // No resident has reported a start time yet, and the server may stop before one does.
      // So use the time of the first hey_there.
      const first = oldestFirst(runtime.ledger.targeting("hey-there", name)).find(
        (event) => !isBackdated({ clock, keyring: runtime.keyring }, event),
      );
      const isNew = hasOwnPlaza && first !== undefined && !stored.has(name);
      return isNew
        ? { ...life, startTimeS: earlier?.startTimeS ?? secondsOf(first.tsNs) }
        : undefined;
    }
    // `knownMinutes` includes earlier runs, so this run must have lasted ten minutes, too.
    const { knownMinutes } = runtime.standing.acquaintanceWith(name);
    const watchedMs = Math.min(knownMinutes * 60_000, (nowS() - startedS) * 1000);
    return hasOwnPlaza || earlier !== undefined || watchedMs >= newForMs ? life : undefined;
  };

  /**
   * Keeps the visitors that were online for longest. If they are equal, keeps those that came first.
   */
  const forgetLeastImportant = (): void => {
    const ranked = [...visitors].sort(
      ([, one], [, other]) => other.onlineMinutes - one.onlineMinutes,
    );
    for (const [name] of ranked.slice(maxVisitors)) visitors.delete(name);
  };

  return {
    async introduceTo({ remember, runtime }) {
      await remember([...visitors.values()].map(({ event }) => event));
      const byKey = new Map<string, EarlierAcquaintance>();
      for (const [name, { onlineMinutes, life }] of visitors) {
        // The key is unknown if the resident has refused the event of this line.
        const publicKey = runtime.keyring.keyOf(name);
        if (publicKey === undefined) continue;
        // The file stores only the minutes online. The visitor was known for at least as long.
        byKey.set(publicKey, { knownMinutes: onlineMinutes, onlineMinutes, life });
      }
      runtime.standing.setEarlierAcquaintances(byKey);
    },
    async write(residents) {
      if (residents.length < residentNames.length) return;
      for (const { runtime } of residents) {
        for (const kind of ["hey-there", "chau"] as const) {
          for (const event of runtime.ledger.ofKind(kind)) {
            meet(event, runtime.standing.acquaintanceWith(event.emitter).onlineMinutes);
          }
        }
      }
      for (const { runtime } of residents) countOwnRestart(runtime.me.name);
      const oldestNs = clock.nowNs() - weekNs;
      for (const [name, visitor] of visitors) {
        const { event } = visitor;
        const lives = residents.flatMap((resident) => lifeWatchedBy(resident, visitor) ?? []);
        const chaus = residents.flatMap(({ runtime }) => runtime.ledger.targeting("chau", name));
        visitors.set(name, {
          ...visitor,
          life: lifeWithMostRestarts(visitor, lives, chaus) ?? visitor.life,
        });
        const isHere = residents.some((resident) => resident.neighbour(name) !== undefined);
        if (event.tsNs < oldestNs && !isHere) visitors.delete(name);
      }
      forgetLeastImportant();
      const lines = [...visitors].map(([name, visitor]) =>
        lineOf({ ...visitor, life: visitor.life ?? lifeOfNewborn(name) }, nowS()),
      );
      await lineFile.write(lines);
    },
  };
}

/** The life with most restarts; undefined if it has fewer than the stored one. */
function lifeWithMostRestarts(
  { event, life: earlier }: Visitor,
  lives: readonly LifeFacts[],
  chaus: readonly SyncEvent[],
): LifeFacts | undefined {
  const [life] = lives.toSorted((one, other) => other.restarts - one.restarts);
  if (life === undefined || life.restarts < (earlier?.restarts ?? 0)) return undefined;
  const { startTimeS, restarts } = life;
  const lastRestartS = Math.max(life.lastRestartS, earlier?.lastRestartS ?? 0);
  // After a chau, `lastRestartS` moves to the latest hey_there, so that this chau is not counted again.
  const hasReturned =
    event.kind === "hey-there" &&
    chaus.some(({ tsNs }) => secondsOf(tsNs) >= lastRestartS && tsNs < event.tsNs);
  return { startTimeS, restarts, lastRestartS: hasReturned ? secondsOf(event.tsNs) : lastRestartS };
}
