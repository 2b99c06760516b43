/**
 * Every half an hour, one or two neighbours with a long memory are asked for their latest hundred
 * events, and for the observations of the last day. Observations are only sent once, in zines that
 * reach some naras, but opinions need all of them. (docs/reference/protocol/presence-and-life.md §3,
 * Background sync; events-and-ledger.md §4)
 */

import { shuffled } from "../../base/shuffled.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { SyncQuestion } from "../../mesh/client.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import { type Neighbours, reachableNeighbours } from "../../neighbours/reachable.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { askAbout } from "./ask-about.ts";

export interface BackgroundSyncParts {
  readonly nara: ServiceContext;
  readonly neighbours: Neighbours;
  /** Whether the memory mode includes background sync. It can change at any time. */
  isWanted(): boolean;
  /** When this nara was first seen, in Unix seconds; 0 if unknown. */
  ownStartS(): number;
}

const minuteMs = 60_000;
/** The first pause begins after 0 to 4 whole minutes. */
const startDelayChoices = 5;
/** Time between two syncs: 25 to 34 whole minutes. */
const pauseMinutes = { min: 25, choices: 10 };
/** Number of latest events that are requested. */
const recentCount = 100;
/** Number of observations that are requested. */
const maxObservations = 500;
/** Older observations and social events are not added. */
const maxAgeNs = 86_400_000_000_000n;

export function createBackgroundSync(parts: BackgroundSyncParts): { start(): void } {
  const { nara, neighbours } = parts;
  const { random, clock, mesh } = nara;

  const hasLongMemory = ({ status }: Neighbour): boolean => status.memoryMode !== "short";

  const syncWith = async (name: string): Promise<void> => {
    const sinceNs = clock.nowNs() - maxAgeNs;
    const observations = { kinds: ["observation"], sinceNs, maxEvents: maxObservations };
    const questions: readonly (readonly [SyncQuestion, number])[] = [
      [{ mode: "recent", limit: recentCount }, recentCount],
      [observations, maxObservations],
    ];
    for (const [question, max] of questions) {
      const answer = await mesh.client.fetchEvents(name, question);
      if (!answer.ok || answer.value.ids.length > max) return;
      const events = answer.value.events.filter((event) => isWorthSyncing(event, sinceNs));
      await nara.take(events, { path: "sync", from: name });
    }
  };

  const syncOnce = async (): Promise<void> => {
    if (!parts.isWanted() || mesh.address() === "") return;
    const neighboursToAsk = shuffled(reachableNeighbours(nara, neighbours), random);
    await askAbout({
      nara,
      names: neighboursToAsk.map(({ name }) => name),
      subject: nara.me.name,
      isEnough: () => parts.ownStartS() > 0,
    });
    const count = random.fraction() < 0.5 ? 1 : 2;
    for (const { name } of neighboursToAsk.filter(hasLongMemory).slice(0, count))
      await syncWith(name);
  };

  return {
    start() {
      nara.after(Math.floor(startDelayChoices * random.fraction()) * minuteMs, () => {
        nara.every(
          () =>
            minuteMs * (pauseMinutes.min + Math.floor(pauseMinutes.choices * random.fraction())),
          () => void syncOnce(),
        );
      });
    },
  };
}

/**
 * Whether an event is added: observations and social events of the last day, and all pings
 * (events-and-ledger.md §4).
 */
export const isWorthSyncing = ({ kind, tsNs }: SyncEvent, sinceNs: bigint): boolean =>
  kind === "ping" || ((kind === "observation" || kind === "social") && tsNs >= sinceNs);
