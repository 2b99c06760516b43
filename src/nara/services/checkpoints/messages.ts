/**
 * The proposal and vote messages of the checkpoint protocol. Both are published with QoS 1, as in
 * the Go reference implementation (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 *
 * | kind | topic | verified with |
 * |---|---|---|
 * | checkpoint:propose | `nara/checkpoint/propose` | the key pinned for the subject's id |
 * | checkpoint:vote | `nara/checkpoint/vote` | the key pinned for the voter's id |
 * | checkpoint | `nara/checkpoint/final` | the keys of its voters, in the event verifier |
 *
 * The signature covers only the ids, the statistics, the time and the id of the previous
 * checkpoint. Names must therefore match the names known for these ids, and the other unsigned
 * fields are used only where they can be validated.
 */

import type { DropReason } from "../../base/drops.ts";
import { maxFieldBytes } from "../../base/limits.ts";
import { nsOfS, nsPerS } from "../../base/nanoseconds.ts";
import { ok } from "../../base/result.ts";
import {
  bool,
  decodeGo,
  encodeGo,
  type GoType,
  int64,
  omitEmpty,
  struct,
  text,
  type ValueOf,
} from "../../codec/go-types.ts";
import { hashId } from "../../codec/hash-id.ts";
import { utf8 } from "../../codec/utf8.ts";
import {
  type CheckpointPayload,
  checkpoint,
  formatAttestation,
  naraObservation,
} from "../../events/checkpoint.ts";
import {
  type Behaviour,
  behaviour,
  drop,
  type Envelope,
  type Message,
  onlyInRuntimeMessages,
  proceed,
  type ReceiveContext,
  type ReceiveStage,
  type ReceiveStageDeps,
  type StageResult,
} from "../../runtime/behaviour.ts";
import {
  byId,
  notMyOwn,
  notRetained,
  once,
  rateLimited,
  signed,
  toPlaza,
  verified,
} from "../../runtime/stages.ts";
import type { Keyring } from "../../trust/keyring.ts";

const attestationFields = {
  version: int64,
  subject: text,
  subject_id: text,
  observation: naraObservation,
  attester: text,
  attester_id: text,
  last_seen_checkpoint_id: omitEmpty(text),
  /** Unix seconds. */
  as_of_time: int64,
  /** Base64. */
  signature: text,
};
const attestation = struct(attestationFields);
const proposalWire = struct({ ...attestationFields, round: int64 });
const voteWire = struct({
  ...attestationFields,
  /** The proposal's `as_of_time`. */
  proposal_ts: int64,
  round: int64,
  approved: bool,
});

/** The statistics that a checkpoint records about a nara. */
export interface CheckpointStats {
  readonly restarts: bigint;
  readonly totalUptimeS: bigint;
  /** When the nara was first seen, in Unix seconds. */
  readonly startTimeS: bigint;
}

export type Attestation = ValueOf<typeof attestation>;
export type Proposal = ValueOf<typeof proposalWire>;
export type CheckpointVote = ValueOf<typeof voteWire>;

/**
 * The version of the attestation (the signed part of a proposal or vote) that this implementation
 * signs (§5). Later versions have the same format and are accepted. Versions 0 and 1 are dropped.
 */
export const attestationVersion = 2n;
/** How long a nara can vote on a proposal (§5). */
export const voteWindowS = 60n;
/** The tolerated clock skew (docs/reference/differences.md, Trust). */
const clockToleranceS = 60n;
/**
 * Rate limits per author. An honest nara proposes at most twice a minute, and votes once per
 * proposal. Duplicates do not count, so that an attacker cannot use up an author's limit by
 * replaying messages.
 */
const perMinute = { proposals: 6, votes: 12 };

/** Builds the checkpoint payload that an attestation signs, without voters and signatures. */
export const toCheckpoint = (payload: Attestation): CheckpointPayload => ({
  ...checkpoint.payload.zero(),
  version: payload.version,
  subject: payload.subject,
  subject_id: payload.subject_id,
  previous_checkpoint_id: payload.last_seen_checkpoint_id,
  observation: payload.observation,
  as_of_time: payload.as_of_time,
});

export const toStats = ({ observation }: Pick<Attestation, "observation">): CheckpointStats => ({
  restarts: observation.restarts,
  totalUptimeS: observation.total_uptime,
  startTimeS: observation.start_time,
});

export const toObservation = (stats: CheckpointStats): Attestation["observation"] => ({
  ...naraObservation.zero(),
  restarts: stats.restarts,
  total_uptime: stats.totalUptimeS,
  start_time: stats.startTimeS,
});

const envelopeOf = <Payload extends Attestation & { readonly round: bigint }>(
  kind: string,
  type: GoType<Payload>,
  idPrefixOf: (payload: Payload) => string | bigint,
): Envelope<Payload> => {
  const idOf = (payload: Payload): string =>
    hashId(`${idPrefixOf(payload)}:${formatAttestation(payload)}`);
  return {
    id: ({ payload }) => idOf(payload),
    signedBytes: ({ payload }) => utf8(formatAttestation(payload)),
    encode: ({ payload, signature }) => encodeGo(type, { ...payload, signature }),
    decode(source) {
      const decoded = decodeGo(type, source);
      if (!decoded.ok) return decoded;
      const payload = decoded.value;
      const message: Message<Payload> = {
        ...onlyInRuntimeMessages,
        kind,
        id: idOf(payload),
        payload,
        from: payload.attester,
        fromId: payload.attester_id,
        tsNs: nsOfS(payload.as_of_time),
        signature: payload.signature,
      };
      return ok({ message, signedBytes: utf8(formatAttestation(payload)) });
    },
  };
};

/**
 * Creates a receive stage that drops a message if `rule` returns a reason. Messages are processed
 * in batches, and the rule also runs in the `prepare` step, before any signature of the batch is
 * verified. The rule must therefore not depend on known keys.
 */
const dropIf = (
  name: string,
  rule: (payload: never, tools: ReceiveStageDeps) => DropReason | undefined,
): ReceiveStage => {
  // The cast is safe: a stage only receives messages of the behaviour that lists it.
  const check = rule as (payload: unknown, tools: ReceiveStageDeps) => DropReason | undefined;
  const run = ({ message, tools }: ReceiveContext): StageResult => {
    const reason = check(message.payload, tools);
    return reason === undefined ? proceed : drop(reason);
  };
  return { name, prepare: run, run };
};

const hasPlausibleValues = dropIf("possible", (payload: Proposal | CheckpointVote, { clock }) => {
  const nowS = clock.nowNs() / nsPerS;
  if (payload.version < attestationVersion) return "unsupported_version";
  if (payload.round !== 1n && payload.round !== 2n) return "out_of_range";
  if (payload.as_of_time - nowS > clockToleranceS) return "future";
  if (nowS - payload.as_of_time > voteWindowS + clockToleranceS) return "stale";
  if (payload.last_seen_checkpoint_id.length > maxFieldBytes) return "too_long";
  const checkpointPayload = toCheckpoint(payload);
  const hasColon = checkpoint.freeTexts(checkpointPayload).join().includes(":");
  if (hasColon || checkpoint.validate(checkpointPayload) !== undefined) return "invalid";
  return checkpoint.isPossible?.(checkpointPayload, nsOfS(payload.as_of_time)) === false
    ? "out_of_range"
    : undefined;
});

/** A nara may only propose a checkpoint about itself. */
const isAboutItself = dropIf(
  "of itself",
  ({ subject, subject_id, attester, attester_id }: Proposal) =>
    subject === attester && subject_id === attester_id ? undefined : "not_its_author",
);

/** Accepts only votes about this nara, with its name and its id. */
const isAboutMe = dropIf("about me", ({ subject, subject_id }: CheckpointVote, { me }) => {
  if (subject !== me.name) return "not_for_me";
  return subject_id === me.id ? undefined : "id_conflict";
});

/**
 * Checks that the sender's name and id belong to the same known nara. If the id is unknown, the
 * message is deferred until the id is learned. The stage has no `prepare` step, because an earlier
 * message of the same batch may introduce the id.
 */
const nameMatchesId: ReceiveStage = {
  name: "named",
  run({ message, tools }) {
    const { from, fromId } = message;
    const reason = checkNameAndId(from, fromId, tools.directory);
    if (reason === undefined) return proceed;
    return reason === "unknown_sender" ? drop(reason, fromId) : drop(reason);
  },
};

function checkNameAndId(name: string, id: string, keyring: Keyring): DropReason | undefined {
  const known = keyring.nameOfId(id);
  if (known === undefined)
    return keyring.idOf(name) === undefined ? "unknown_sender" : "id_conflict";
  return known === name && keyring.idOf(name) === id ? undefined : "id_conflict";
}

const plazaTopic = <Payload>(topic: string): NonNullable<Behaviour<Payload>["plaza"]> => ({
  filter: topic,
  topic: () => topic,
  qos: 1,
});

export const proposal = behaviour<Proposal>("checkpoint:propose", {
  // The round is unsigned, so anyone can replay a proposal with another round. The message id omits
  // the round, so such a copy is deduplicated and gets no second vote.
  envelope: envelopeOf("checkpoint:propose", proposalWire, () => ""),
  plaza: plazaTopic("nara/checkpoint/propose"),
  emit: [signed, toPlaza],
  receive: [
    notRetained,
    notMyOwn,
    isAboutItself,
    hasPlausibleValues,
    nameMatchesId,
    verified(byId),
    once,
    rateLimited(perMinute.proposals),
  ],
});

export const vote = behaviour<CheckpointVote>("checkpoint:vote", {
  // The message id includes the unsigned round, so that a forged copy with another round cannot
  // make the original look like a duplicate.
  envelope: envelopeOf("checkpoint:vote", voteWire, ({ round }) => round),
  plaza: plazaTopic("nara/checkpoint/vote"),
  emit: [signed, toPlaza],
  receive: [
    notRetained,
    notMyOwn,
    isAboutMe,
    hasPlausibleValues,
    nameMatchesId,
    verified(byId),
    once,
    rateLimited(perMinute.votes),
  ],
});
