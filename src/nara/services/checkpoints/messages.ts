/**
 * The messages of a vote, which are published with QoS 1 like in the reference
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 *
 * | kind | topic | verified with |
 * |---|---|---|
 * | checkpoint:propose | `nara/checkpoint/propose` | the key pinned for the subject's id |
 * | checkpoint:vote | `nara/checkpoint/vote` | the key pinned for the voter's id |
 * | checkpoint | `nara/checkpoint/final` | the keys of its voters, by the gate (trust/gate.ts) |
 *
 * The signature covers the ids, the figures, the time and the previous checkpoint. So the names
 * must be the known names of these ids, and all other fields are only used as far as they can be
 * checked.
 */

import type { DropReason } from "../../base/drops.ts";
import { maxFieldBytes } from "../../base/limits.ts";
import { nsOfS, nsPerS } from "../../base/nanoseconds.ts";
import { accept } from "../../base/outcome.ts";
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
  type StageResult,
  type StageTools,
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

/** What a checkpoint says about a life. */
export interface Figures {
  readonly restarts: bigint;
  readonly totalUptimeS: bigint;
  /** When the nara was first seen, Unix seconds. */
  readonly startTimeS: bigint;
}

export type Attestation = ValueOf<typeof attestation>;
export type Proposal = ValueOf<typeof proposalWire>;
export type CheckpointVote = ValueOf<typeof voteWire>;

/**
 * The version that this program signs (§5). Version 3 and later have the same format. Versions 0
 * and 1 get no answer.
 */
export const attestationVersion = 2n;
/** How long a nara can vote on a proposal (§5). */
export const voteWindowS = 60n;
/** How much clocks may differ (docs/reference/differences.md, Trust). */
const clockToleranceS = 60n;
/**
 * Messages of one author that are accepted in a minute. A nara proposes at most twice, and votes
 * once on each proposal. Copies do not count, because anybody can send them.
 */
const perMinute = { proposals: 6, votes: 12 };

/** The checkpoint that results from an attestation. */
export const toCheckpoint = (payload: Attestation): CheckpointPayload => ({
  ...checkpoint.payload.zero(),
  version: payload.version,
  subject: payload.subject,
  subject_id: payload.subject_id,
  previous_checkpoint_id: payload.last_seen_checkpoint_id,
  observation: payload.observation,
  as_of_time: payload.as_of_time,
});

export const toFigures = ({ observation }: Pick<Attestation, "observation">): Figures => ({
  restarts: observation.restarts,
  totalUptimeS: observation.total_uptime,
  startTimeS: observation.start_time,
});

export const toObservation = (figures: Figures): Attestation["observation"] => ({
  ...naraObservation.zero(),
  restarts: figures.restarts,
  total_uptime: figures.totalUptimeS,
  start_time: figures.startTimeS,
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
      const read = decodeGo(type, source);
      if (!read.ok) return read;
      const payload = read.value;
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
      return accept({ message, signedBytes: utf8(formatAttestation(payload)) });
    },
  };
};

/** A stage that needs no keys. It runs before any signature of the batch is verified. */
const refuseIf = (
  name: string,
  rule: (payload: never, tools: StageTools) => DropReason | undefined,
): ReceiveStage => {
  // Stages see messages of their own behaviour only, so the payload is the one declared here.
  const check = rule as (payload: unknown, tools: StageTools) => DropReason | undefined;
  const run = ({ message, tools }: ReceiveContext): StageResult => {
    const reason = check(message.payload, tools);
    return reason === undefined ? proceed : drop(reason);
  };
  return { name, prepare: run, run };
};

const hasPossibleValues = refuseIf("possible", (payload: Proposal | CheckpointVote, { clock }) => {
  const nowS = clock.nowNs() / nsPerS;
  if (payload.version < attestationVersion) return "unsupported_version";
  if (payload.round !== 1n && payload.round !== 2n) return "out_of_range";
  if (payload.as_of_time - nowS > clockToleranceS) return "future";
  if (nowS - payload.as_of_time > voteWindowS + clockToleranceS) return "stale";
  if (payload.last_seen_checkpoint_id.length > maxFieldBytes) return "too_long";
  const checkpointPayload = toCheckpoint(payload);
  const hasColon = checkpoint.freeTexts(checkpointPayload).join().includes(":");
  if (hasColon || checkpoint.whyInvalid(checkpointPayload) !== undefined) return "invalid";
  return checkpoint.isPossible?.(checkpointPayload, nsOfS(payload.as_of_time)) === false
    ? "out_of_range"
    : undefined;
});

/** A nara may only propose a checkpoint about itself. */
const isAboutItself = refuseIf(
  "of itself",
  ({ subject, subject_id, attester, attester_id }: Proposal) =>
    subject === attester && subject_id === attester_id ? undefined : "not_its_author",
);

/** Accepts only votes about this nara, with its name and its id. */
const isAboutMe = refuseIf("about me", ({ subject, subject_id }: CheckpointVote, { me }) => {
  if (subject !== me.name) return "not_for_me";
  return subject_id === me.id ? undefined : "id_conflict";
});

/**
 * Checks that the name and the id belong to the same known nara. The message waits if the id is
 * unknown. This runs late, because an earlier message of the batch may contain the id.
 */
const nameMatchesId: ReceiveStage = {
  name: "named",
  run({ message, tools }) {
    const { from, fromId } = message;
    const reason = checkNameAndId(from, fromId, tools.keyring);
    if (reason === undefined) return proceed;
    return reason === "unknown_sender" ? drop(reason, fromId) : drop(reason);
  },
};

function checkNameAndId(name: string, id: string, keyring: Keyring): DropReason | undefined {
  const known = keyring.nameOfId(id);
  if (known === undefined) return keyring.idOf(name) === "" ? "unknown_sender" : "id_conflict";
  return known === name && keyring.idOf(name) === id ? undefined : "id_conflict";
}

const plazaTopic = <Payload>(topic: string): NonNullable<Behaviour<Payload>["plaza"]> => ({
  filter: topic,
  topic: () => topic,
  qos: 1,
});

export const proposal = behaviour<Proposal>("checkpoint:propose", {
  // Anybody can change the round. Such a copy has the same id, so that it gets no second vote.
  envelope: envelopeOf("checkpoint:propose", proposalWire, () => ""),
  plaza: plazaTopic("nara/checkpoint/propose"),
  emit: [signed, toPlaza],
  receive: [
    ...[notRetained, notMyOwn, isAboutItself, hasPossibleValues, nameMatchesId],
    ...[verified(byId), once, rateLimited(perMinute.proposals)],
  ],
});

export const vote = behaviour<CheckpointVote>("checkpoint:vote", {
  // A copy with another round has another id, so that it cannot hide the original.
  envelope: envelopeOf("checkpoint:vote", voteWire, ({ round }) => round),
  plaza: plazaTopic("nara/checkpoint/vote"),
  emit: [signed, toPlaza],
  receive: [
    ...[notRetained, notMyOwn, isAboutMe, hasPossibleValues, nameMatchesId],
    ...[verified(byId), once, rateLimited(perMinute.votes)],
  ],
});
