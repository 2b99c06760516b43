/**
 * Models how a Go nara (the reference implementation) proposes checkpoints and votes on them
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
import { formatAttestation, naraObservation } from "../../../src/nara/events/checkpoint.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { type Behaviour, onlyInRuntimeMessages } from "../../../src/nara/runtime/behaviour.ts";
import {
  type Attestation,
  type CheckpointVote,
  type Proposal,
  proposal,
  toCheckpoint,
  vote,
} from "../../../src/nara/services/checkpoints/messages.ts";
import { type GoLedger, trimmedMean } from "./ledger.ts";
import type { GoNeighbourhood } from "./neighbourhood.ts";
import type { GoProcess } from "./process.ts";

export type GoStats = ReturnType<GoLedger["statsOf"]>;
interface Claim {
  readonly observation: GoStats;
  readonly last_seen_checkpoint_id: string;
}

const tolerances = { restarts: 5n, total_uptime: 60n, start_time: 60n };
const fields = ["restarts", "total_uptime", "start_time"] as const;
const votesNeeded = 5;
const finalTopic = "nara/checkpoint/final";

export const approves = (proposed: GoStats, own: GoStats): boolean =>
  fields.every((field) => Math.abs(Number(proposed[field] - own[field])) <= tolerances[field]);

const keyOf = ({ observation, last_seen_checkpoint_id }: Claim): string =>
  [...fields.map((field) => observation[field]), last_seen_checkpoint_id].join();

/**
 * Returns the winning claim with its votes, or undefined if there is none. A claim wins with five
 * identical votes. The proposal also wins with five approvals, even if they name different previous
 * checkpoints.
 */
export function findConsensus<Vote extends Claim & { readonly approved: boolean }>(
  proposed: Claim,
  votes: readonly Vote[],
): { readonly claim: Claim; readonly votes: readonly Vote[] } | undefined {
  const groups = votes.map((claim) => ({
    claim,
    votes: votes.filter((other) => keyOf(other) === keyOf(claim)),
  }));
  return [...groups, { claim: proposed, votes: votes.filter(({ approved }) => approved) }]
    .sort((a, b) => b.votes.length - a.votes.length)
    .find((group) => group.votes.length >= votesNeeded);
}

export function createGoCheckpoints(
  go: GoProcess,
  neighbourhood: GoNeighbourhood,
  hasRecovered: () => boolean,
) {
  const { me, ledger } = go;
  let onVote = (_vote: CheckpointVote): void => {};

  const attest = (
    about: Pick<Attestation, "subject" | "subject_id" | "as_of_time">,
    stats: GoStats,
  ): Attestation => {
    const attestation = {
      ...about,
      version: 2n,
      observation: { ...naraObservation.zero(), ...stats },
      attester: me.name,
      attester_id: me.id,
      last_seen_checkpoint_id: ledger.latestCheckpoint(about.subject)?.id ?? "",
    };
    return { ...attestation, signature: go.signText(formatAttestation(attestation)) };
  };

  const topicOf = ({ kind }: { readonly kind: string }): string => `nara/${kind.replace(":", "/")}`;
  const publish = <Payload extends Attestation>(
    type: Behaviour<Payload>,
    payload: Payload,
  ): void => {
    const header = {
      kind: type.kind,
      id: "",
      from: me.name,
      tsNs: 0n,
      signature: payload.signature,
    };
    go.publish(
      topicOf(type),
      type.envelope.encode({ ...onlyInRuntimeMessages, ...header, payload }),
    );
  };
  /**
   * Subscribes to a message kind. Drops messages whose author's id is unknown, because the
   * reference looks up the verification key by id.
   */
  const subscribe = <Payload extends Attestation>(
    type: Behaviour<Payload>,
    handler: (payload: Payload) => void,
  ): void =>
    go.subscribe(topicOf(type), (text, topic) => {
      const decoded = type.envelope.decode(text, { topic, atNs: go.nowNs() });
      if (!decoded.ok) return;
      const { payload } = decoded.value.message;
      if (neighbourhood.get(payload.attester)?.id === payload.attester_id) handler(payload);
    });

  subscribe(proposal, (proposed) => {
    if (!hasRecovered()) return;
    const own = ledger.statsOf(proposed.subject, go.nowNs());
    const approved = approves(proposed.observation, own);
    const attestation = attest(proposed, approved ? proposed.observation : own);
    const { as_of_time: proposal_ts, round } = proposed;
    go.after(go.below(3000), () => publish(vote, { ...attestation, proposal_ts, round, approved }));
  });
  subscribe(vote, (received) => received.subject === me.name && onVote(received));
  go.subscribe(finalTopic, (text) => {
    const event = decodeSyncEvent(text);
    if (event.ok) ledger.add(event.value);
  });

  /**
   * Publishes a proposal, and collects votes until the fifth arrives, approving or not, or for at
   * most a minute.
   */
  const collectVotes = (proposed: Proposal) =>
    new Promise<readonly CheckpointVote[]>((resolve) => {
      const votes: CheckpointVote[] = [];
      onVote = (received) => {
        if (received.proposal_ts !== proposed.as_of_time || received.round !== proposed.round)
          return;
        if (votes.length < votesNeeded && votes.push(received) === votesNeeded) resolve(votes);
      };
      go.after(60_000, () => resolve(votes));
      publish(proposal, proposed);
    });

  const runRound = async (round: bigint, stats: GoStats): Promise<void> => {
    const about = { subject: me.name, subject_id: me.id, as_of_time: BigInt(go.nowS()) };
    const proposed = { ...attest(about, stats), round };
    const votes = await collectVotes(proposed);
    const consensus = findConsensus(proposed, votes);
    if (consensus === undefined) {
      if (round === 2n || votes.length === 0) return;
      const mean = (field: keyof GoStats) =>
        trimmedMean(votes.map(({ observation }) => observation[field]));
      return runRound(2n, {
        restarts: mean("restarts"),
        total_uptime: mean("total_uptime"),
        start_time: mean("start_time"),
      });
    }
    const { observation, last_seen_checkpoint_id } = consensus.claim;
    const isAgreed = (claim: Claim): boolean => keyOf(claim) === keyOf(consensus.claim);
    const signers = [...[proposed].filter(isAgreed), ...consensus.votes];
    // An approval that names a different previous checkpoint has an invalid signature for this one.
    if (signers.filter(isAgreed).length < 2) return;
    const event = newSyncEvent("checkpoint", go.nowNs(), {
      ...toCheckpoint({
        ...proposed,
        last_seen_checkpoint_id,
        observation: { ...naraObservation.zero(), ...observation },
      }),
      round,
      voter_ids: signers.map(({ attester_id }) => attester_id),
      signatures: signers.map(({ signature }) => signature),
    });
    ledger.add(event);
    go.publish(finalTopic, encodeSyncEvent(event));
  };

  return { propose: () => void runRound(1n, ledger.statsOf(me.name, go.nowNs())) };
}
