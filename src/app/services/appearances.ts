/**
 * Asks the residents how the neighbours look whose Status has not arrived. A nara describes itself
 * only while it is online, so this is the only way to learn the face of a sleeper that this nara has
 * never met. The answers complete the neighbours' records, from which all views are built.
 *
 * A neighbour is asked about when it becomes known, and again if it is still faceless when it leaves.
 */
import { detach } from "../../nara/base/listeners.ts";
import { retry, sleep } from "../../nara/base/retry.ts";
import { maxAppearances } from "../../nara/mesh/wire/appearances.ts";
import { isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { historyService } from "../../nara/services/history/history.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";

/** Collects the names from one list of events or of acquaintances into a single request. */
const batchDelayMs = 100;
/** A nara that has just arrived publishes its own Status within this time. */
const firstStatusMs = 2000;
const backoff = { firstMs: 500, maxMs: 5000 };

export const appearancesService = builtInService({
  name: "appearances",
  needs: { presence: presenceService, history: historyService },
  setup(nara, { presence, history }) {
    /** The names to ask about, in order. Each belongs to a neighbour, which bounds their number. */
    const queue = new Set<string>();
    let isDraining = false;
    let requestCount = 0;
    const lacksAppearance = (neighbour: Neighbour | undefined): boolean =>
      neighbour?.status.aura.primary === "";

    /** Asks about the first names, and resolves with whether a resident has responded. */
    const fetchBatch = async (): Promise<boolean> => {
      const residents = history
        .rankPeers()
        .filter((name) => nara.trust.tierOf(name) === "bootstrap");
      // The residents take turns, so that one that is down does not fail every attempt.
      const resident = residents[requestCount++ % residents.length];
      if (resident === undefined) return false;
      const names = [...queue].slice(0, maxAppearances);
      const response = await nara.mesh.client.fetchAppearances(resident, names);
      if (!response.ok) return false;
      for (const name of names) queue.delete(name);
      for (const found of response.value) nara.directory.offerAppearance(found, "server");
      return true;
    };

    const drain = async (): Promise<void> => {
      isDraining = true;
      await sleep(nara, batchDelayMs);
      while (queue.size > 0) await retry(fetchBatch, { ...backoff, clock: nara });
      isDraining = false;
    };

    const enqueue = (name: string): void => {
      if (!lacksAppearance(presence.neighbour(name))) return;
      queue.add(name);
      if (!isDraining) detach(drain(), nara.log);
    };

    presence.onNeighbourForgotten((name) => queue.delete(name));
    presence.onNeighbourChange(({ before, after }) => {
      if (!lacksAppearance(after)) return;
      const isNew = before?.status.publicKey !== after.status.publicKey;
      if (!isOnline(after) && (isNew || (before && isOnline(before)))) enqueue(after.name);
      else if (isNew) nara.after(firstStatusMs, () => enqueue(after.name));
    });
    return {};
  },
});
