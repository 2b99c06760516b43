/**
 * Counts the restarts of neighbours that have said chau and hey_there while this nara missed
 * messages. Nobody else may have noticed: if a server restarts with its plaza, all others lose it.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { oldestFirst } from "../../events/time-order.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbourhood.ts";
import type { Reports } from "./reports.ts";
import { changeNeighbour, latestEventNs, type PresenceState } from "./state.ts";

/**
 * Neighbours that are asked at the same time. Those that this nara has known for longest come first,
 * because newer ones may be invented.
 */
const maxAsked = 50;
/** Events that are accepted from one neighbour. */
const maxEvents = 500;

/** @param isWanted which neighbours are checked. Default: all */
export async function countMissedRestarts(
  state: PresenceState,
  reports: Pick<Reports, "schedule">,
  isWanted: (name: string) => boolean = () => true,
): Promise<void> {
  const { neighbourhood } = state;
  const countRestart = async ({ name, life }: Neighbour): Promise<void> => {
    const restart = await restartSince(state, name, latestEventNs(state, "chau", name));
    const current = neighbourhood.get(name);
    // It may have been counted in the meantime.
    if (restart === undefined || current?.life.lastRestartS !== life.lastRestartS) return;
    const { startTimeS, restarts } = current.life;
    const counted = { restarts: restarts + 1, lastRestartS: secondsOf(restart.tsNs) };
    changeNeighbour(state, {
      ...current,
      life: { ...current.life, ...counted },
      noticedRestarts: counted.restarts,
    });
    if (startTimeS === 0) return;
    reports.schedule({ type: "restart", subject: name, startTimeS, restartNum: counted.restarts });
  };
  const mayHaveRestarted = neighbourhood
    .all()
    .filter(({ name }) => isWanted(name))
    .filter((neighbour) => isOnline(neighbour) && hasUncountedChau(state, neighbour));
  await Promise.all(mayHaveRestarted.slice(0, maxAsked).map(countRestart));
}

/** Whether a nara has said chau after its last known restart, and after its checkpoint. */
function hasUncountedChau(state: PresenceState, { name, life }: Neighbour): boolean {
  const checkpoint = state.nara.projections.uptimes.checkpointOf(name)?.payload;
  const countedS = Math.max(life.lastRestartS, Number(checkpoint?.as_of_time ?? 0n));
  return secondsOf(latestEventNs(state, "chau", name)) > countedS;
}

/**
 * Asks a nara for its own events since its chau. If the first one is a hey_there, it has restarted.
 * A nara that was only out of reach sends evidence before its hey_there (announcer.ts).
 */
async function restartSince(
  { nara }: PresenceState,
  name: string,
  chauNs: bigint,
): Promise<SyncEvent | undefined> {
  const answer = await nara.mesh.client.fetchEvents(name, {
    kinds: ["hey-there", "social"],
    subjects: [name],
    sinceNs: chauNs,
    maxEvents,
  });
  if (!answer.ok) return undefined;
  const said = answer.value.events.filter(({ emitter, tsNs }) => emitter === name && tsNs > chauNs);
  const [first] = oldestFirst(said);
  return first?.kind === "hey-there" ? first : undefined;
}
