/**
 * Tests Sybil identities that propose checkpoints about themselves to exhaust the CPU time and
 * memory of voters.
 */
import { expect, test } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { attestationText } from "../../src/nara/events/checkpoint.ts";
import { factsOf } from "../../src/nara/events/event-facts.ts";
import { encodeSyncEvent, newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createLedger } from "../../src/nara/ledger/ledger.ts";
import { maxCheckpointsAboutUntrusted } from "../../src/nara/ledger/untrusted-limits.ts";
import { votesPerMinutePerTier } from "../../src/nara/services/checkpoints/checkpoints.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import {
  bob,
  carol,
  checkpointOf,
  createAttackedNara,
  dave,
  nowNs,
  repeat,
  signingNara,
  trusting,
} from "./attacked-nara.ts";
import { createVotingNara, proposalBy } from "./voting-nara.ts";

test("new keys share one rate limit for votes, which does not affect trusted naras", async () => {
  const sybils = repeat(votesPerMinutePerTier + 20, (index) => signingNara(`key-${index}`));
  const nara = await createVotingNara([bob], sybils);
  for (const subject of [...sybils, bob]) await nara.receive("propose", proposalBy(subject));
  await nara.pass(5);
  const subjects = nara.published("vote").map((wire) => JSON.parse(wire).subject);
  expect(subjects).toHaveLength(votesPerMinutePerTier + 1);
  expect(subjects).toContain(bob.name);
});

test("a ledger stores only the most recent checkpoints about untrusted naras", () => {
  const trusted = new Set(["bob"]);
  const ledger = createLedger({ capacity: 20_000, tierOf: (name) => trusting(...trusted)(name) });
  const payload = checkpointOf(bob, [carol, dave]);
  const add = (subject: string, ageNs: number): void => {
    addEvent(ledger, newSyncEvent("checkpoint", nowNs - BigInt(ageNs), { ...payload, subject }));
  };
  add("bob", 1e9);
  add("steady", 1e9 + 1);
  trusted.add("steady");
  add("latest", 0);
  const count = maxCheckpointsAboutUntrusted + 100;
  for (let index = count; index > 0; index--) add(`key-${index}`, index);
  expect(ledger.count()).toBe(maxCheckpointsAboutUntrusted + 2);
  const isStored = (name: string): boolean => ledger.targeting("checkpoint", name).length > 0;
  const names = ["bob", "steady", "latest", "key-1", `key-${count}`];
  expect(names.map(isStored)).toEqual([true, true, true, true, false]);
});

test("votes with oversized fields are stripped from a checkpoint", async () => {
  const honest = checkpointOf(bob, [bob, carol, dave]);
  const padded = {
    ...honest,
    voter_ids: ["a".repeat(250), "ā".repeat(40), ...(honest.voter_ids ?? [])],
    signatures: ["b".repeat(250), "b".repeat(88), ...(honest.signatures ?? [])],
  };
  const nara = createAttackedNara();
  await nara.ingest([newSyncEvent("checkpoint", nowNs, padded)], { path: "sync", from: "mallory" });
  expect(nara.ledger.ofKind("checkpoint").map(({ payload }) => payload)).toMatchObject([
    { voter_ids: honest.voter_ids, signatures: honest.signatures },
  ]);
});

test("line breaks in signatures cannot make a nara store a checkpoint without its votes", async () => {
  const honest = checkpointOf(bob, [bob, carol, dave]);
  const signatures = honest.signatures?.map((signature) => `${signature}\n`) ?? [];
  const nara = createAttackedNara();
  for (const payload of [{ ...honest, signatures }, honest]) {
    await nara.ingest([newSyncEvent("checkpoint", nowNs, payload)], {
      path: "sync",
      from: "mallory",
    });
  }
  expect(nara.ledger.ofKind("checkpoint").map(({ payload }) => payload.voter_ids)).toEqual([
    honest.voter_ids,
  ]);
});

test("looking up the checkpoints about a nara does not scan its other events", () => {
  const ledger = createLedger({ capacity: 100 });
  const report = { observer: "mallory", subject: "bob", type: "first-seen", importance: 3n };
  let reads = 0;
  const watched = new Proxy(newSyncEvent("observation", nowNs, { ...report, start_time: 1n }), {
    get(event, field) {
      reads += 1;
      return Reflect.get(event, field);
    },
  });
  const checkpoint = newSyncEvent("checkpoint", nowNs, checkpointOf(bob, [carol, dave]));
  for (const event of [watched, checkpoint]) expect(addEvent(ledger, event).ok).toBe(true);
  const readsBefore = reads;
  expect(readsBefore).toBeGreaterThan(0);
  expect(ledger.targeting("checkpoint", "bob")).toEqual([checkpoint]);
  expect(reads).toBe(readsBefore);
});

test("only verified votes count as signers, once for each key", async () => {
  const [erin, frank, grace] = [signingNara("erin"), signingNara("frank"), signingNara("grace")];
  const nara = createAttackedNara({ tierOf: trusting("bob", "carol") });
  for (const { name, id, publicKey } of [erin, frank]) nara.keyring.pin(name, id, publicKey);
  nara.keyring.pin("dave-too", "dave-too-id", dave.publicKey);
  nara.keyring.pin(grace.name, undefined, grace.publicKey);
  nara.keyring.pin(grace.name, frank.id, nara.keyring.keyOf(grace.name)!, "duplicate");
  const honest = checkpointOf(bob, [bob, carol, dave]);
  const voteAs = (id: string, { keyPair } = grace) => ({
    id,
    signature: encodeBase64(keyPair.sign(utf8(attestationText(honest, id)))),
  });
  const votes = [
    ...[dave.id, erin.id, frank.id, "unknown-id"].map((id) => voteAs(id)),
    ...[bob, carol, dave, dave].map((voter) => voteAs(voter.id, voter)),
    voteAs("dave-too-id", dave),
  ];
  const voter_ids = votes.map(({ id }) => id);
  const signatures = votes.map(({ signature }) => signature);
  await nara.ingest([newSyncEvent("checkpoint", nowNs, { ...honest, voter_ids, signatures })]);
  expect(nara.ledger.events().map(factsOf)).toMatchObject([{ signers: 3 }]);
  // A vote that cannot be checked here is still forwarded.
  const forwarded = nara.ledger
    .events()
    .map((event) => JSON.parse(encodeSyncEvent(event)).checkpoint);
  expect(forwarded).toMatchObject([
    { signatures: [voteAs("unknown-id").signature, ...honest.signatures!] },
  ]);
  expect(forwarded[0]).not.toHaveProperty("unknownVoterIds");
});
