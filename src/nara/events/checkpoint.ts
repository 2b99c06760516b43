/**
 * The checkpoint event: the restart count, uptime and start time of a nara, as attested by the
 * signatures of several voters (docs/reference/protocol/events-and-ledger.md §1–§3).
 */

import { maxFutureNs, maxRestarts, maxVoters } from "../base/limits.ts";
import { nsPerS } from "../base/nanoseconds.ts";
import { float64, int64, list, omitEmpty, struct, text, type ValueOf } from "../codec/go-types.ts";
import { eventKind } from "./event-kind.ts";

/**
 * The wire format of what one nara has observed about another (docs/reference/protocol/identity.md
 * §8). All fields are optional, and times are Unix seconds.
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
  /** Milliseconds. */
  last_ping_rtt: omitEmpty(float64),
  /** Milliseconds. */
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

export type CheckpointPayload = ValueOf<typeof payload> & {
  /**
   * The voters whose keys were unknown when the checkpoint was verified. Their votes count for
   * nothing here, but are forwarded, because other naras may need them. This field is never sent.
   */
  readonly unknownVoterIds?: readonly string[];
};

/**
 * The largest difference, inclusive, between a proposal and a voter's own values at which the voter
 * still approves (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
export const voterTolerance = { restarts: 5n, totalUptimeS: 60n, startTimeS: 60n };

/** Tolerated clock skew, in seconds. */
const toleranceS = maxFutureNs / nsPerS;
/**
 * Maximum delay between `as_of_time` and the event's timestamp. The voters do not sign the
 * timestamp, so it needs a bound. The bound is generous: voting takes at most 60 s
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
const maxDelayS = 600n;

/**
 * The protocol hard-codes one exception: checkpoints about the nara named "r2d2" up to this Unix
 * time must be rejected (docs/reference/protocol/events-and-ledger.md §5, Add).
 */
const wrongUntilS = 1_768_774_453n;
const wrongSubject = "r2d2";

/**
 * Minimum number of signatures on a checkpoint that arrives from the plaza
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Accept final).
 */
const minSignatures = 5;

/** Matches a plausible concatenation of a voter id (up to 44 characters) and its signature (88). */
const shortPrintableAscii = /^[ -~]{0,160}$/;

export const checkpoint = eventKind("checkpoint", {
  /**
   * A checkpoint event has no signature of its own; instead, the signature of each voter is
   * verified. If a voter's id is unknown, verification is postponed until the id is known.
   */
  plaza: {
    filter: "nara/checkpoint/final",
    qos: 1,
    perMinute: 6,
    dropReason: ({ signatures }) =>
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
  validate: (p) => {
    if (p.subject === "") return "subject must not be empty";
    if (p.as_of_time <= 0n) return "as_of_time must be after 1970";
    if (p.observation.restarts < 0n) return "restarts must not be negative";
    if (p.observation.total_uptime < 0n) return "total_uptime must not be negative";
    return (p.voter_ids?.length ?? 0) === (p.signatures?.length ?? 0)
      ? undefined
      : "there must be one signature per voter";
  },
  // The signed text joins its fields with colons. A colon inside an id would let a vote about one
  // nara pass as a vote about another.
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
    // No signature covers the number of the voting round. It is only displayed, so normalising it
    // to 1 or 2 is enough.
    const round = p.round === 2n ? 2n : 1n;
    // Strip oversized votes, which a forwarding peer could add to inflate the checkpoint.
    const isPlausibleVote = (_: string, index: number): boolean =>
      shortPrintableAscii.test(`${p.voter_ids?.[index]}${p.signatures?.[index]}`);
    const voter_ids = p.voter_ids?.filter(isPlausibleVote) ?? null;
    const signatures = p.signatures?.filter(isPlausibleVote) ?? null;
    return { ...p, observation, previous_checkpoint_id, round, voter_ids, signatures };
  },
  isKnownWrong: (p) => p.subject === wrongSubject && p.as_of_time <= wrongUntilS,
  actor: () => "",
  target: (p) => p.subject,
  priority: () => 0,
  alwaysSampled: () => true,
  determinesLives: true,
});

/** Returns the ids of those whose votes in a stored checkpoint are verified, including its subject. */
export const signersOf = ({
  voter_ids,
  unknownVoterIds = [],
}: CheckpointPayload): ReadonlySet<string> =>
  new Set(voter_ids?.filter((id) => !unknownVoterIds.includes(id)));

/** What a nara signs to confirm the restarts and uptime of another nara, or of itself. */
type AttestedFields = Pick<
  CheckpointPayload,
  "version" | "subject_id" | "as_of_time" | "observation"
> & { readonly attester_id: string; readonly last_seen_checkpoint_id: string };

/** Returns the text whose hash an attester signs (docs/reference/protocol/identity.md §9). */
export function formatAttestation(fields: AttestedFields): string {
  const { attester_id, subject_id, as_of_time, last_seen_checkpoint_id } = fields;
  const { restarts, total_uptime, start_time } = fields.observation;
  // Old naras send no version, which decodes as 0 and means version 1.
  const version = fields.version === 0n ? 1n : fields.version;
  const values = `${restarts}:${total_uptime}:${start_time}`;
  const text = `attestation:v${version}:${attester_id}:${subject_id}:${as_of_time}:${values}`;
  return version === 1n ? text : `${text}:${last_seen_checkpoint_id}`;
}

/**
 * Returns the text that the given voter signed for this checkpoint
 * (docs/reference/protocol/events-and-ledger.md §3).
 */
export const attestationText = (p: CheckpointPayload, voterId: string): string =>
  formatAttestation({
    ...p,
    attester_id: voterId,
    last_seen_checkpoint_id: p.version >= 2n ? p.previous_checkpoint_id : "",
  });
