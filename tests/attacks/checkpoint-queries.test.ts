/**
 * Tests that queries ignore an unproven checkpoint, even if the ledger stores it as hearsay (an
 * unsigned event that a peer vouches for).
 */
import { expect, test } from "vitest";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { newSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { latestCheckpointOf, provenOnly } from "../../src/nara/ledger/queries.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createMeshNara, textOf } from "../../src/nara/testing/mesh-nara.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";
import { alice, bob, carol, checkpointOf, dave, mallory, nowNs, nowS } from "./attacked-nara.ts";

const eventOf = (payload: ReturnType<typeof checkpointOf>): SyncEvent =>
  newSyncEvent("checkpoint", nowNs, payload);

function createScene() {
  const nara = createMeshNara({
    me: alice,
    keyPair: alice.keyPair,
    clock: createVirtualClock({ startNs: nowNs }),
    known: [bob, carol, dave, mallory],
  });
  const fetchCheckpoints = async (): Promise<{ total: number; text: string }> => {
    const target = "/api/checkpoints/all";
    const response = await nara.handle({
      method: "GET",
      target,
      headers: new Map(),
      body: utf8(""),
    });
    const text = textOf(response);
    return { total: Number(/"total":(\d+)/.exec(text)?.[1]), text };
  };
  return { nara, fetchCheckpoints };
}

test("a later checkpoint that is only hearsay is neither used as the latest nor served", async () => {
  const { nara, fetchCheckpoints } = createScene();
  const proven = eventOf(checkpointOf(bob, [carol, dave], { as_of_time: nowS - 500n }));
  const { added } = await nara.ingestion.ingest([proven], { path: "sync", from: "mallory" });
  expect(added).toBe(1);
  const { observation } = checkpointOf(bob, []);
  const hearsay = eventOf(
    checkpointOf(bob, [], { observation: { ...observation, restarts: 900n } }),
  );
  expect(addEvent(nara.ledger, hearsay, { proof: "vouched", voucher: "mallory" }).ok).toBe(true);
  expect(latestCheckpointOf(provenOnly(nara.ledger), "bob")?.id).toBe(proven.id);
  const { total, text } = await fetchCheckpoints();
  expect(total).toBe(1);
  expect(text).toContain(proven.id);
  expect(text).not.toContain(hearsay.id);
});

test("no path accepts a checkpoint as hearsay, whoever vouches for it", async () => {
  for (const path of ["zine", "sync", "import"] as const) {
    const { nara, fetchCheckpoints } = createScene();
    const alone = eventOf(checkpointOf(bob, [mallory]));
    const { dropped } = await nara.ingestion.ingest([alone], { path, from: "mallory" });
    expect(Object.fromEntries(dropped)).toEqual({ too_few_voters: 1 });
    expect((await fetchCheckpoints()).total).toBe(0);
    expect(nara.ledger.ofKind("checkpoint")).toEqual([]);
  }
});
