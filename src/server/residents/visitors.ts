/**
 * Remembers the visitors of the last week in a file beside the souls of the residents. Otherwise
 * anybody could take their names when the server restarts, and the residents would not know who has
 * left. Each line contains for how many minutes a visitor was online, and its latest hey_there or
 * chau, which it has signed together with its key.
 */
import type { MemoryOwner } from "../../nara/backup/restore.ts";
import type { Clock, Log } from "../../nara/base/ports.ts";
import { decodeSyncEvent, encodeSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import type { AskedResident } from "./embedded-naras.ts";
import { createLineFile } from "./line-file.ts";

export interface Visitors {
  /** Tells a resident about the visitors. To be called before it joins. Never rejects. */
  introduceTo(
    resident: Pick<MemoryOwner, "remember"> & Pick<AskedResident, "runtime">,
  ): Promise<void>;
  /** Writes what the residents know about their visitors into the file. Never rejects. */
  write(residents: readonly Pick<AskedResident, "runtime" | "neighbour">[]): Promise<void>;
}

export interface VisitorsParts {
  readonly file: string;
  readonly clock: Pick<Clock, "nowNs">;
  readonly log: Log;
  /** How many residents will join. Nothing is written before, so that nobody is left out. */
  readonly residentCount: number;
}

interface Visitor {
  readonly onlineMinutes: number;
  /** The latest one. */
  readonly event: SyncEvent;
}

const weekNs = 7n * 86_400_000_000_000n;
/** As many as a nara has places for neighbours. */
const maxVisitors = 2000;

export function createVisitors({ file, clock, log, residentCount }: VisitorsParts): Visitors {
  const lineFile = createLineFile(file, log);
  const visitors = new Map(lineFile.read(readVisitor));

  const meet = (event: SyncEvent, onlineMinutes: number): void => {
    const known = visitors.get(event.emitter);
    visitors.set(event.emitter, {
      onlineMinutes: Math.max(onlineMinutes, known?.onlineMinutes ?? 0),
      event: known === undefined || event.tsNs > known.event.tsNs ? event : known.event,
    });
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
      runtime.standing.setEarlierAcquaintances(
        [...visitors].map(([name, { onlineMinutes }]) => ({
          publicKey: runtime.keyring.keyOf(name) ?? "",
          onlineMinutes,
        })),
      );
    },
    async write(residents) {
      if (residents.length < residentCount) return;
      for (const { runtime } of residents) {
        for (const kind of ["hey-there", "chau"] as const) {
          for (const event of runtime.ledger.ofKind(kind)) {
            meet(event, runtime.standing.acquaintanceWith(event.emitter).onlineMinutes);
          }
        }
      }
      const oldestNs = clock.nowNs() - weekNs;
      for (const [name, { event }] of visitors) {
        const isHere = residents.some((resident) => resident.neighbour(name) !== undefined);
        if (event.tsNs < oldestNs && !isHere) visitors.delete(name);
      }
      forgetLeastImportant();
      await lineFile.write([...visitors.values()].map(lineOf));
    },
  };
}

const lineOf = ({ onlineMinutes, event }: Visitor): string =>
  `${onlineMinutes} ${encodeSyncEvent(event)}`;

/** @returns undefined if the line is damaged. Files of earlier versions contain no minutes */
function readVisitor(line: string): [string, Visitor] | undefined {
  const [, minutes = "0", text = ""] = /^(?:(\d+) )?(.*)$/.exec(line) ?? [];
  const event = decodeSyncEvent(text);
  if (!event.ok) return undefined;
  return [event.value.emitter, { onlineMinutes: Number(minutes), event: event.value }];
}
