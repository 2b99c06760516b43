/** Phrases that several panels share. */
import type { CheckpointStatsView } from "../../../app/view/view.ts";
import { common, dates } from "../common.ts";

export const counted = (count: number, noun: string): string =>
  `${common.count(count)} ${noun}${count === 1 ? "" : "s"}`;

export const events = (count: number): string => counted(count, "event");

export const statuses = {
  ONLINE: "online",
  OFFLINE: "offline",
  MISSING: "missing",
  UNKNOWN: "was online",
  NOT_SEEN: "not seen yet",
};

export const checkpointDefinition =
  "A checkpoint records a nara's restarts and uptime, signed by at least five others.";

/** For example, "7 restarts, 21 days of uptime, first seen on 4 March 2026". */
export const checkpointStats = ({
  restarts,
  uptimeS,
  firstSeenAtMs,
}: CheckpointStatsView): string =>
  [
    counted(restarts, "restart"),
    uptimeS === 0 ? "uptime unknown" : `${common.duration(uptimeS * 1000)} of uptime`,
    firstSeenAtMs === 0 ? "first-seen date unknown" : `first seen on ${dates.date(firstSeenAtMs)}`,
  ].join(", ");
