/**
 * Asks the residents how the neighbours look whose Status has not arrived. A nara describes itself
 * only while it is online, so this is the only way to learn the face of a sleeper that this nara has
 * never met, or the nickname that it has chosen since. The answers go to the directory.
 *
 * A neighbour is asked about when it becomes known, and again if it leaves without a Status.
 */
import { maxAppearances } from "../../nara/mesh/wire/appearances.ts";
import { isOnline } from "../../nara/neighbours/neighbour.ts";
import { createBackgroundTask } from "../../nara/runtime/background-task.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { historyService } from "../../nara/services/history/history.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";

/** Collects the names from one list of events or of acquaintances into a single request. */
const batchDelayMs = 100;
/** A nara that has just arrived publishes its own Status within this time. */
const firstStatusMs = 2000;

export const appearancesService = builtInService({
  name: "appearances",
  needs: { presence: presenceService, history: historyService },
  setup(nara, { presence, history }) {
    const { directory, mesh, trust } = nara;
    /** The names to ask about, in order. Each belongs to a neighbour, which bounds their number. */
    const queue = new Set<string>();
    let requestCount = 0;
    const isResident = (name: string): boolean => trust.tierOf(name) === "bootstrap";
    const lacksStatus = (name: string): boolean =>
      directory.appearanceOf(name)?.source !== "status";

    /** Without a reachable resident, the names stay in the queue until one appears. */
    const task = createBackgroundTask(nara, async () => {
      while (queue.size > 0) {
        const residents = history.rankPeers().filter(isResident);
        // The residents take turns, so that one that is down does not fail every attempt.
        const resident = residents[requestCount++ % residents.length];
        if (resident === undefined) break;
        const names = [...queue].slice(0, maxAppearances);
        const response = await mesh.client.fetchAppearances(resident, names);
        if (!response.ok) return false;
        for (const name of names) queue.delete(name);
        for (const found of response.value) directory.offerAppearance(found, "server");
      }
      return true;
    });

    const schedule = (): void => {
      if (queue.size > 0 && mesh.bootstrapPeers().length > 0) task.runSoon(batchDelayMs);
    };

    const enqueue = (name: string): void => {
      if (presence.neighbour(name) === undefined || !lacksStatus(name)) return;
      queue.add(name);
      schedule();
    };

    mesh.onChange(schedule);
    presence.onNeighbourForgotten((name) => queue.delete(name));
    presence.onNeighbourChange(({ before, after }) => {
      if (isResident(after.name)) schedule();
      if (!lacksStatus(after.name)) return;
      const isNew = before?.status.publicKey !== after.status.publicKey;
      if (!isOnline(after) && (isNew || (before && isOnline(before)))) enqueue(after.name);
      else if (isNew) nara.after(firstStatusMs, () => enqueue(after.name));
    });
    return {
      /** Asks about the queued names now, and resolves when that attempt has ended. */
      flush: task.run,
      stop: task.stop,
    };
  },
});
