/**
 * Counts the restarts of neighbours that have left or crashed while this nara missed messages, and have sent
 * a hey_there since. Nobody else may have noticed: if a server restarts with its plaza, all others lose it.
 */
import { maxFutureNs } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { oldestFirst } from "../../events/time-order.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbourhood.ts";
import type { Listening } from "./listening.ts";
import type { Reports } from "./reports.ts";
import { changeNeighbour, lastChangeBefore, latestEventNs, type PresenceState } from "./state.ts";

/**
 * Neighbours that are asked at the same time. Those that this nara has known for longest come first,
 * because newer ones may be invented.
 */
const maxAsked = 50;
/** Events that are accepted from one neighbour. */
const maxEvents = 500;

export interface MissedRestartsParts {
  readonly reports: Pick<Reports, "schedule">;
  readonly listening: Pick<Listening, "missedSinceNs">;
}

/** @param isWanted which neighbours are checked. Default: all */
export async function countMissedRestarts(
  state: PresenceState,
  { reports, listening }: MissedRestartsParts,
  isWanted: (name: string) => boolean = () => true,
): Promise<void> {
  const { neighbourhood } = state;
  const countRestart = async ({ name, life }: Neighbour, leftNs: bigint): Promise<void> => {
    const restart = await restartSince(state, name, leftNs);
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
  const counting: Promise<void>[] = [];
  for (const neighbour of neighbourhood.all()) {
    if (counting.length === maxAsked) break;
    if (!isWanted(neighbour.name) || !isOnline(neighbour)) continue;
    const leftNs = lastAbsenceNs(state, neighbour.name, listening.missedSinceNs());
    if (isUncounted(state, neighbour, leftNs)) counting.push(countRestart(neighbour, leftNs));
  }
  await Promise.all(counting);
}

/**
 * When a neighbour left for the last time: the time of its chau, or of a later report that it is missing. 0 if unknown.
 * The report counts only after missed messages. Otherwise this nara has counted the restart already.
 *
 * @param missedSinceNs see `Listening`
 */
function lastAbsenceNs(
  state: PresenceState,
  name: string,
  missedSinceNs: bigint | undefined,
): bigint {
  const chauNs = latestEventNs(state, "chau", name);
  const returnedNs = latestEventNs(state, "hey-there", name);
  if (missedSinceNs === undefined || returnedNs < missedSinceNs) return chauNs;
  const change = lastChangeBefore(state, name, returnedNs);
  return change?.payload.online_state === "MISSING" && change.tsNs > chauNs ? change.tsNs : chauNs;
}

/** Whether a nara has left after its last known restart, and after its checkpoint. */
function isUncounted(state: PresenceState, { name, life }: Neighbour, leftNs: bigint): boolean {
  const checkpoint = state.nara.projections.uptimes.checkpointOf(name)?.payload;
  const countedS = Math.max(life.lastRestartS, Number(checkpoint?.as_of_time ?? 0n));
  return secondsOf(leftNs) > countedS;
}

/**
 * Asks a nara for its own events since it left. If the first one is a hey_there, it has restarted.
 * A nara that was only out of reach sends evidence before its hey_there (announcer.ts).
 */
async function restartSince(
  { nara }: PresenceState,
  name: string,
  leftNs: bigint,
): Promise<SyncEvent | undefined> {
  const answer = await nara.mesh.client.fetchEvents(name, {
    kinds: ["hey-there", "social"],
    subjects: [name],
    sinceNs: leftNs,
    maxEvents,
  });
  if (!answer.ok) return undefined;
  const said = answer.value.events.filter(({ emitter, tsNs }) => emitter === name && tsNs > leftNs);
  const [first] = oldestFirst(said);
  return first?.kind === "hey-there" && first.tsNs <= nara.clock.nowNs() + maxFutureNs
    ? first
    : undefined;
}
