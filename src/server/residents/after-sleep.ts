/**
 * After a sleep, a nara asks two neighbours what it has missed. On a plaza elsewhere, these may be other
 * residents, which have slept too. So each resident also asks two naras outside of its server.
 */

import { maxSyncEvents } from "../../nara/base/limits.ts";
import { eventKinds } from "../../nara/events/event-kinds.ts";
import type { Nara } from "../../nara/nara.ts";
import { reachableNeighbours } from "../../nara/neighbours/reachable.ts";

type SleepingResident = Pick<Nara, "name" | "runtime" | "neighbours">;

/** By then the connections are back, and the residents have heard who is still online. */
export const askAfterSleepMs = 45_000;
const sourceCount = 2;
const kinds = Object.values(eventKinds)
  .filter(({ isFetchedAfterSleep }) => isFetchedAfterSleep)
  .map(({ kind }) => kind);

/** Never rejects. @param sinceNs when the sleep began */
export async function askOthersAfterSleep(
  residents: readonly SleepingResident[],
  sinceNs: bigint,
): Promise<void> {
  const residentNames = new Set(residents.map(({ name }) => name));
  for (const resident of residents) {
    const { mesh, intake } = resident.runtime;
    const sources = reachableNeighbours(resident.runtime, resident)
      .filter(({ name }) => !residentNames.has(name))
      .sort((one, other) => other.life.lastSeenS - one.life.lastSeenS)
      .slice(0, sourceCount);
    for (const { name } of sources) {
      const answer = await mesh.client.fetchEvents(name, {
        kinds,
        sinceNs,
        maxEvents: maxSyncEvents,
      });
      if (answer.ok) await intake.take(answer.value.events, { path: "sync", from: name });
    }
  }
}
