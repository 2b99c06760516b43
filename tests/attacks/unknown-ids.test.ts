/**
 * Messages that name an unknown id wait until the id is known (src/nara/runtime/inbox.ts).
 * Attackers must not gain anything from this.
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

/** After each message the nara checks whether ids have become known. */
const receiveAnyMessage = (nara: VotingNara): Promise<void> =>
  nara.receive("propose", { ...proposalBy(mallory), round: 77n });

const votesAbout = (nara: VotingNara, name: string): number =>
  nara.published("vote").filter((wire) => JSON.parse(wire).subject === name).length;

const proposalOfErin = proposalBy(erin);

test("a proposal waits until the id of its author is known", async () => {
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

test("a checkpoint waits until the ids of its subject and of two of its voters are known", async () => {
  const nara = await createVotingNara([bob]);
  const voters = [bob, mallory, carol, dave, signingNara("frank")];
  await nara.receiveFinal(newSyncEvent("checkpoint", nowNs, checkpointOf(erin, voters)));
  for (const somebody of [erin, mallory]) {
    expect(nara.chain("erin")).toHaveLength(0);
    nara.learnKeyOf(somebody);
    await receiveAnyMessage(nara);
  }
  expect(nara.chain("erin")).toHaveLength(1);
  expect(nara.dropped("unknown_subject") + nara.dropped("unknown_voter")).toBe(0);
});

test("a message that waited for an id is checked by all rules when the id is known", async () => {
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

test("the id of a checkpoint that has to wait is checked only after the wait", async () => {
  const nara = await createVotingNara(knownNaras);
  const event = newSyncEvent("checkpoint", nowNs, checkpointOf(erin, knownNaras.concat(erin)));
  await nara.receiveFinal({ ...event, tsNs: nowNs - 1n });
  expect(nara.dropped("id_mismatch")).toBe(0);
  nara.learnKeyOf(erin);
  await receiveAnyMessage(nara);
  expect(nara.dropped("id_mismatch")).toBe(1);
  expect(nara.chain("erin")).toHaveLength(0);
});

test("a checkpoint from the future does not wait until its time has come", async () => {
  const nara = await createVotingNara(knownNaras);
  const told = checkpointOf(erin, knownNaras.concat(erin));
  await nara.receiveFinal(newSyncEvent("checkpoint", nowNs + secondsNs(100), told));
  expect(nara.dropped("future")).toBe(1);
  await nara.pass(100);
  nara.learnKeyOf(erin);
  await receiveAnyMessage(nara);
  expect(nara.chain("erin")).toHaveLength(0);
});

test("a flood of messages with unknown ids does not push out those of known naras", async () => {
  const nara = await createVotingNara(knownNaras);
  // Erin's key is known from her hey_there. Her id will be known from a newspaper.
  nara.learnKeyOf({ ...erin, id: "" });
  await nara.receive("propose", proposalOfErin);
  const flood = repeat(3 * maxPostponed, (index) => proposalBy(signingNara(`sybil-${index}`)));
  for (const said of flood) await nara.receive("propose", said);
  expect(nara.dropped("unknown_sender")).toBe(flood.length + 1 - maxPostponed);
  nara.learnKeyOf(erin);
  await receiveAnyMessage(nara);
  await nara.pass(5);
  expect(votesAbout(nara, "erin")).toBe(1);
});

test("a message that waits for an id is dropped after five minutes, or immediately if it is long or repeated", async () => {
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
