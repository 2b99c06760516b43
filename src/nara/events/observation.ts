/**
 * The observation event: one nara reports another's restart, first sighting or change of online
 * state (docs/reference/protocol/events-and-ledger.md §1, §2).
 */

import { maxFutureNs, maxRestarts } from "../base/limits.ts";
import { nsPerS } from "../base/nanoseconds.ts";
import { bool, int64, omitEmpty, struct, text, uint64, type ValueOf } from "../codec/go-types.ts";
import { eventKind, type Priority } from "./event-kind.ts";

const payload = struct({
  observer: omitEmpty(text),
  observer_id: omitEmpty(text),
  subject: omitEmpty(text),
  subject_id: omitEmpty(text),
  /** "restart", "first-seen" or "status-change". */
  type: text,
  /** 1 is casual, 2 is normal and 3 is critical. */
  importance: int64,
  is_backfill: omitEmpty(bool),
  /** When the subject was first seen, Unix seconds. */
  start_time: omitEmpty(int64),
  restart_num: omitEmpty(int64),
  /** Unix seconds. */
  last_restart: omitEmpty(int64),
  /** "ONLINE", "OFFLINE" or "MISSING". */
  online_state: omitEmpty(text),
  cluster_name: omitEmpty(text),
  /** Seconds. */
  observer_uptime: omitEmpty(uint64),
});

export type ObservationPayload = ValueOf<typeof payload>;

/** Tolerated clock skew between an event's timestamp and the times in its payload, in seconds. */
const toleranceS = maxFutureNs / nsPerS;

/** Importance of events that every nara should know (docs/reference/protocol/events-and-ledger.md §2). */
export const criticalImportance = 3n;

/** The number of observations of each type that are retained per observer and subject (§5). */
export const maxObservationsPerPair = 20;
/**
 * Go naras count restarts from their unsigned reports, so up to this many stay until a checkpoint
 * covers them. A nara that restarts daily reaches the limit after almost three years.
 */
const maxRestartsPerPair = 1000;

export const observation = eventKind("observation", {
  payloadKey: "observation",
  payload,
  content: (p) =>
    p.type === "restart"
      ? `${p.subject}:restart:${p.restart_num}:${p.start_time}`
      : `${p.observer}:${p.subject}:${p.type}:${p.online_state}:${p.start_time}:${p.restart_num}`,
  validate,
  isPossible: (p, eventNs) => {
    const latestS = eventNs / nsPerS + toleranceS;
    return (
      p.restart_num <= maxRestarts &&
      p.start_time >= 0n &&
      p.start_time <= latestS &&
      p.last_restart >= 0n &&
      p.last_restart <= latestS &&
      p.observer_uptime <= latestS
    );
  },
  withoutUnsignedFields,
  actor: (p) => p.observer,
  target: (p) => p.subject,
  freeTexts: (p) => [p.online_state],
  priority,
  retention: (p) => ({
    class: "replaceable",
    series: `${p.type} ${p.observer}`,
    limit: maxObservationsPerPair,
    keepsEarliest: p.type === "first-seen",
    unsignedLimit: p.type === "restart" ? maxRestartsPerPair : maxObservationsPerPair,
  }),
  alwaysSampled: (p) => p.importance === criticalImportance,
  determinesLives: true,
});

function validate(p: ObservationPayload): string | undefined {
  if (p.observer === "" || p.subject === "") return "observer and subject must not be empty";
  if (p.importance < 1n || p.importance > criticalImportance) return "importance must be 1, 2 or 3";
  switch (p.type) {
    case "restart":
      if (p.restart_num < 0n) return "restart_num must not be negative";
      return p.start_time > 0n ? undefined : "start_time must be after 1970";
    case "first-seen":
      return p.start_time > 0n ? undefined : "start_time must be after 1970";
    case "status-change":
      return ["ONLINE", "OFFLINE", "MISSING"].includes(p.online_state)
        ? undefined
        : `"${p.online_state}" is not an online state`;
    default:
      return `"${p.type}" is not a type of observation`;
  }
}

/** Returns whether a report is a nara's own statement that it is online, and says nothing else. */
export const isOwnOnlineReport = (p: ObservationPayload): boolean =>
  p.observer === p.subject &&
  p.type === "status-change" &&
  p.online_state === "ONLINE" &&
  p.start_time === 0n &&
  p.restart_num === 0n;

/**
 * The unsigned fields of such a report. After each start, a Go nara signs a backfill for every nara
 * that has none, and all Go naras take that as evidence that the subject is online, even if it has
 * left. This mark prevents that, and without a start time, it changes no figure. The report is
 * critical, so that it is in every sample for a booting Go nara.
 */
export const backfillMark = { is_backfill: true, importance: criticalImportance };

/**
 * Resets the unsigned fields to the values that naras normally emit
 * (docs/reference/protocol/events-and-ledger.md §2, "Actually emitted"). The importance is derived
 * from the type, only `backfillMark` sets `is_backfill`, and a restart's `last_restart` is close to
 * the event's timestamp.
 */
function withoutUnsignedFields(p: ObservationPayload, eventNs: bigint): ObservationPayload {
  const { is_backfill, importance } = isOwnOnlineReport(p)
    ? backfillMark
    : { is_backfill: false, importance: p.type === "status-change" ? 2n : criticalImportance };
  const restartS = p.type === "restart" ? eventNs / nsPerS : 0n;
  const isRestartTime = p.last_restart >= restartS - toleranceS && p.last_restart <= restartS;
  const last_restart = isRestartTime ? p.last_restart : restartS;
  const online_state = p.type === "restart" ? "" : p.online_state;
  const isUnchanged =
    p.online_state === online_state &&
    p.importance === importance &&
    p.last_restart === last_restart &&
    p.is_backfill === is_backfill &&
    p.observer_uptime === 0n &&
    p.observer_id + p.subject_id + p.cluster_name === "";
  if (isUnchanged) return p;
  const unsignedDefaults = {
    observer_id: "",
    subject_id: "",
    cluster_name: "",
    is_backfill,
  };
  return { ...p, ...unsignedDefaults, online_state, importance, last_restart, observer_uptime: 0n };
}

function priority(p: ObservationPayload): Priority {
  if (p.type === "restart" || p.type === "first-seen") return 0;
  return p.type === "status-change" ? 1 : 2;
}
