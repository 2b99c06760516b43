/** Formats a time since the start of the run, such as "0:12:55". A run lasts under ten hours. */
export const formatRunTime = (ms: number): string => new Date(ms).toISOString().slice(12, 19);
