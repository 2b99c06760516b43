/**
 * The name of a worker says whose nara it hosts. The worker's database, locks and channels have the same
 * name. So a guest on another website never meets the nara of this browser, even if both websites belong
 * to the same server (docs/explanation/embedding.md).
 */

/** The worker of the page, for the nara of this browser. */
export const ownWorker = "nara";

/** The BroadcastChannel on which a worker asks all pages to check for an update. */
export const updateChannel = "nara: check for update";

const guestPrefix = "guest in ";

export const guestWorker = (village: string): string => guestPrefix + village;

/** The village in which the nara of this worker is a guest; "" for the nara of this browser. */
export const villageOf = (workerName: string): string =>
  workerName.startsWith(guestPrefix) ? workerName.slice(guestPrefix.length) : "";
