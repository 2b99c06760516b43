/**
 * Defines the names of the workers that host naras.
 * A website can embed a village, in which each visitor gets a separate nara, called a guest
 * (docs/explanation/embedding.md). A worker's name namespaces its database, locks and channels,
 * which isolates guests from the user's own nara.
 */

/** The name of the worker that hosts the user's own nara. */
export const mainWorkerName = "nara";

/** The BroadcastChannel on which a worker asks all pages to check for an update. */
export const updateChannel = "nara: check for update";

const guestPrefix = "guest in ";

export const guestWorkerName = (village: string): string => guestPrefix + village;

/** Returns the village of a guest's worker, or undefined for any other worker. */
export const villageOf = (workerName: string): string | undefined =>
  workerName.startsWith(guestPrefix) ? workerName.slice(guestPrefix.length) : undefined;
