/**
 * Tests that attackers gain nothing from postponed messages. The inbox postpones a message that
 * names an unknown id until that id is known (src/nara/runtime/inbox.ts).
 */
import { expect, test } from "vitest";
import { maxPostponed } from "../../src/nara/base/limits.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import {
  bob,
  carol,
  checkpointOf,
  dave,
  mallory,
  nowNs,
  repeat,
  secondsNs,
  signingNara,
} from "./attacked-nara.ts";
import { createVotingNara, proposalBy, type VotingNara } from "./voting-nara.ts";

const erin = signingNara("erin");
const knownNaras = [bob, carol, dave, mallory];

/**
 * Delivers an irrelevant message, because the nara retries postponed messages after each message
 * that it receives.
 */
const receiveAnyMessage = (nara: VotingNara): Promise<void> =>
  nara.receive("propose", { ...proposalBy(mallory), round: 77n });

const votesAbout = (nara: VotingNara, name: string): number =>
  nara.published("vote").filter((wire) => JSON.parse(wire).subject === name).length;

const proposalOfErin = proposalBy(erin);

test("a proposal is postponed until the id of its author is known", async () => {
  const nara = await createVotingNara(knownNaras);
  await nara.receive("propose", proposalOfErin);
  await nara.pass(10);
  expect(nara.dropped("unknown_sender")).toBe(0);
  expect(votesAbout(nara, "erin")).toBe(0);
  nara.learnKeyOf(erin);
  await receiveAnyMessage(nara);
  await nara.pass(5);
  expect(votesAbout(nara, "erin")).toBe(1);
});

test("a checkpoint is postponed until the ids of its subject and of two voters are known", async () => {
  const nara = await createVotingNara([bob]);
  const voters = [bob, mallory, carol, dave, signingNara("frank")];
  await nara.receiveFinal(newSyncEvent("checkpoint", nowNs, checkpointOf(erin, voters)));
  for (const peer of [erin, mallory]) {
    expect(nara.chain("erin")).toHaveLength(0);
    nara.learnKeyOf(peer);
    await receiveAnyMessage(nara);
  }
  expect(nara.chain("erin")).toHaveLength(1);
  expect(nara.dropped("unknown_subject") + nara.dropped("unknown_voter")).toBe(0);
});

test("a postponed message is fully validated once the id is known", async () => {
  const nara = await createVotingNara(knownNaras);
  const forged = { ...proposalOfErin, signature: proposalBy(mallory).signature };
  await nara.receive("propose", forged);
  nara.learnKeyOf(erin);
  await receiveAnyMessage(nara);
  expect(nara.dropped("invalid_signature")).toBe(1);

  const frank = signingNara("frank");
  await nara.receive("propose", proposalBy(frank));
  await nara.pass(130);
  nara.learnKeyOf(frank);
  const staleBefore = nara.dropped("stale");
  await nara.receive("propose", proposalBy(mallory, { as_of_time: nara.nowS() }));
  await nara.pass(5);
  expect(nara.dropped("stale")).toBe(staleBefore + 1);
  expect(votesAbout(nara, "erin") + votesAbout(nara, "frank")).toBe(0);
});

test("the event id of a postponed checkpoint is validated only when the checkpoint is retried", async () => {
  const nara = await createVotingNara(knownNaras);
  const event = newSyncEvent("checkpoint", nowNs, checkpointOf(erin, knownNaras.concat(erin)));
  await nara.receiveFinal({ ...event, tsNs: nowNs - 1n });
  expect(nara.dropped("id_mismatch")).toBe(0);
  nara.learnKeyOf(erin);
  await receiveAnyMessage(nara);
  expect(nara.dropped("id_mismatch")).toBe(1);
  expect(nara.chain("erin")).toHaveLength(0);
});

test("a checkpoint from the future is dropped instead of postponed", async () => {
  const nara = await createVotingNara(knownNaras);
  const checkpoint = checkpointOf(erin, knownNaras.concat(erin));
  await nara.receiveFinal(newSyncEvent("checkpoint", nowNs + secondsNs(100), checkpoint));
  expect(nara.dropped("future")).toBe(1);
  await nara.pass(100);
  nara.learnKeyOf(erin);
  await receiveAnyMessage(nara);
  expect(nara.chain("erin")).toHaveLength(0);
});

test("a flood of messages with unknown ids does not evict the postponed messages of known naras", async () => {
  const nara = await createVotingNara(knownNaras);
  // Erin's key is known from her hey_there, but her id only arrives later in a newspaper.
  nara.learnKeyOf({ ...erin, id: "" });
  await nara.receive("propose", proposalOfErin);
  const flood = repeat(3 * maxPostponed, (index) => proposalBy(signingNara(`sybil-${index}`)));
  for (const proposal of flood) await nara.receive("propose", proposal);
  expect(nara.dropped("unknown_sender")).toBe(flood.length + 1 - maxPostponed);
  nara.learnKeyOf(erin);
  await receiveAnyMessage(nara);
  await nara.pass(5);
  expect(votesAbout(nara, "erin")).toBe(1);
});

test("a postponed message is dropped after five minutes, or immediately if it is long or a duplicate", async () => {
  const nara = await createVotingNara(knownNaras);
  await nara.receive("propose", proposalOfErin);
  await nara.receive("propose", proposalOfErin);
  expect(nara.dropped("unknown_sender")).toBe(1);
  const long = checkpointOf(erin, knownNaras.concat(erin));
  const padding = { ...long.observation, cluster_name: "x".repeat(4000) };
  await nara.receiveFinal(newSyncEvent("checkpoint", nowNs, { ...long, observation: padding }));
  expect(nara.dropped("unknown_subject")).toBe(1);
  await nara.pass(311);
  await receiveAnyMessage(nara);
  expect(nara.dropped("unknown_sender")).toBe(2);
});
