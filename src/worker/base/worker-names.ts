/**
 * Defines the names of the workers that host naras.
 *
 * A worker's name also namespaces its database, locks and channels. This isolates the user's own
 * nara from guests: the separate naras that run for visitors of a website which embeds a village.
 * The isolation holds even if that website and the app share a server
 * (docs/explanation/embedding.md).
 */

/** The name of the worker that hosts the user's own nara. */
export const mainWorkerName = "nara";

/** The BroadcastChannel on which a worker asks all pages to check for an update. */
export const updateChannel = "nara: check for update";

const guestPrefix = "guest in ";

export const guestWorkerName = (village: string): string => guestPrefix + village;

/** Returns the website village of a guest's worker, or "" for the worker of the user's own nara. */
export const villageOf = (workerName: string): string =>
  workerName.startsWith(guestPrefix) ? workerName.slice(guestPrefix.length) : "";
