/**
 * Restarts, uptime and start time of a nara, signed by several others.
 * (docs/reference/protocol/events-and-ledger.md §1–§3)
 */

import { maxFutureNs, maxRestarts, maxVoters } from "../base/limits.ts";
import { nsPerS } from "../base/nanoseconds.ts";
import { float64, int64, list, omitEmpty, struct, text, type ValueOf } from "../codec/go-types.ts";
import { storedEvent } from "./event-kind.ts";

/**
 * What is known about a nara. All fields are optional (docs/reference/protocol/identity.md §8). Times are
 * Unix seconds.
 */
export const naraObservation = struct({
  restarts: omitEmpty(int64),
  /** Seconds. */
  total_uptime: omitEmpty(int64),
  start_time: omitEmpty(int64),
  online: omitEmpty(text),
  last_seen: omitEmpty(int64),
  last_restart: omitEmpty(int64),
  cluster_name: omitEmpty(text),
  cluster_emoji: omitEmpty(text),
  /** ms */
  last_ping_rtt: omitEmpty(float64),
  /** ms */
  avg_ping_rtt: omitEmpty(float64),
  last_ping_time: omitEmpty(int64),
});

const payload = struct({
  version: int64,
  subject: text,
  subject_id: text,
  previous_checkpoint_id: omitEmpty(text),
  observation: naraObservation,
  /** Unix seconds. */
  as_of_time: int64,
  round: int64,
  voter_ids: omitEmpty(list(text, maxVoters)),
  /** Base64, one per voter. */
  signatures: omitEmpty(list(text, maxVoters)),
});

export type CheckpointPayload = ValueOf<typeof payload>;

/**
 * How much a proposal may differ from a voter's figures, inclusive
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
export const voterTolerance = { restarts: 5n, totalUptimeS: 60n, startTimeS: 60n };

/** Allowed difference between clocks, seconds (base/limits.ts). */
const toleranceS = maxFutureNs / nsPerS;
/**
 * Longest accepted time between `as_of_time` and the event, seconds. A vote takes 60 s at most
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5). No voter signs the time of the event.
 */
const maxDelayS = 600n;

/**
 * Checkpoints of r2d2 until this time are wrong (docs/reference/protocol/events-and-ledger.md §5, Add). Unix
 * seconds.
 */
const wrongUntilS = 1_768_774_453n;
const wrongSubject = "r2d2";

/**
 * Smallest number of signatures with which a checkpoint is accepted from the plaza
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Accept final).
 */
const minSignatures = 5;

/** An id has up to 44 characters, and a signature has 88. */
const shortPrintableAscii = /^[ -~]{0,160}$/;

export const checkpoint = storedEvent("checkpoint", {
  /**
   * Nobody signs a checkpoint as a whole. The gate verifies the signatures of all voters. If the id
   * of one voter is unknown, the checkpoint waits until it is known.
   */
  plaza: {
    filter: "nara/checkpoint/final",
    qos: 1,
    perMinute: 6,
    whyRefused: ({ signatures }) =>
      (signatures?.length ?? 0) < minSignatures ? "too_few_voters" : undefined,
  },
  payloadKey: "checkpoint",
  payload,
  content: (p) => {
    const { start_time, restarts, total_uptime } = p.observation;
    const subject = p.subject_id || p.subject;
    const facts = `${subject}:${p.as_of_time}:${start_time}:${restarts}:${total_uptime}`;
    if (p.version === 0n || p.version === 1n) return `checkpoint:${facts}`;
    return `checkpoint:v2:${facts}:${p.previous_checkpoint_id}`;
  },
  whyInvalid: (p) => {
    if (p.subject === "") return "subject must not be empty";
    if (p.as_of_time <= 0n) return "as_of_time must be after 1970";
    if (p.observation.restarts < 0n) return "restarts must not be negative";
    if (p.observation.total_uptime < 0n) return "total_uptime must not be negative";
    return (p.voter_ids?.length ?? 0) === (p.signatures?.length ?? 0)
      ? undefined
      : "there must be one signature per voter";
  },
  // With colons in an id, a vote about one nara could be read as a vote about another one.
  freeTexts: (p) => [p.subject_id, p.previous_checkpoint_id, ...(p.voter_ids ?? [])],
  isPossible: (p, eventNs) => {
    const { restarts, total_uptime, start_time } = p.observation;
    const delayS = eventNs / nsPerS - p.as_of_time;
    return (
      p.version >= 0n &&
      delayS >= -toleranceS &&
      delayS <= maxDelayS &&
      restarts <= maxRestarts &&
      start_time >= 0n &&
      start_time <= p.as_of_time &&
      total_uptime <= p.as_of_time &&
      (p.voter_ids?.length ?? 0) <= maxVoters
    );
  },
  withoutUnsignedFields: (p) => {
    const { restarts, total_uptime, start_time } = p.observation;
    const observation = { ...naraObservation.zero(), restarts, total_uptime, start_time };
    const previous_checkpoint_id = p.version >= 2n ? p.previous_checkpoint_id : "";
    // Only shown to people, so it does not matter if somebody has changed it.
    const round = p.round === 2n ? 2n : 1n;
    // Whoever passes a checkpoint on can add invented votes, to make it large.
    const isUsualVote = (_: string, at: number): boolean =>
      shortPrintableAscii.test(`${p.voter_ids?.[at]}${p.signatures?.[at]}`);
    const voter_ids = p.voter_ids?.filter(isUsualVote) ?? null;
    const signatures = p.signatures?.filter(isUsualVote) ?? null;
    return { ...p, observation, previous_checkpoint_id, round, voter_ids, signatures };
  },
  isKnownWrong: (p) => p.subject === wrongSubject && p.as_of_time <= wrongUntilS,
  actor: () => "",
  target: (p) => p.subject,
  priority: () => 0,
  alwaysSampled: () => true,
  isFetchedAfterSleep: true,
  describe: (p, { events }) => ({
    icon: "📸",
    ...events.checkpoint(
      p.subject,
      p.voter_ids?.length ?? 0,
      p.observation.restarts,
      p.observation.total_uptime / 3600n,
    ),
  }),
});

/** What a nara signs to confirm the restarts and uptime of another nara, or of itself. */
type AttestedFields = Pick<
  CheckpointPayload,
  "version" | "subject_id" | "as_of_time" | "observation"
> & { readonly attester_id: string; readonly last_seen_checkpoint_id: string };

/** The text that is signed, before hashing (docs/reference/protocol/identity.md §9). */
export function formatAttestation(fields: AttestedFields): string {
  const { attester_id, subject_id, as_of_time, last_seen_checkpoint_id } = fields;
  const { restarts, total_uptime, start_time } = fields.observation;
  // Version 0 means version 1: it was used before versions were sent.
  const version = fields.version === 0n ? 1n : fields.version;
  const figures = `${restarts}:${total_uptime}:${start_time}`;
  const text = `attestation:v${version}:${attester_id}:${subject_id}:${as_of_time}:${figures}`;
  return version === 1n ? text : `${text}:${last_seen_checkpoint_id}`;
}

/** The text that a voter of this checkpoint has signed (docs/reference/protocol/events-and-ledger.md §3). */
export const attestationText = (p: CheckpointPayload, voterId: string): string =>
  formatAttestation({
    ...p,
    attester_id: voterId,
    last_seen_checkpoint_id: p.version >= 2n ? p.previous_checkpoint_id : "",
  });
