/** An unproven checkpoint would have no effect, even if it were in the ledger as hearsay. */
import { expect, test } from "vitest";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { newSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { latestCheckpointOf, provenOnly } from "../../src/nara/ledger/queries.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createMeshNara, textOf } from "../../src/nara/testing/mesh-nara.ts";
import { createVirtualClock } from "../../src/nara/testing/virtual-clock.ts";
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
    const answer = await nara.ask({ method: "GET", target, headers: new Map(), body: utf8("") });
    const text = textOf(answer);
    return { total: Number(/"total":(\d+)/.exec(text)?.[1]), text };
  };
  return { nara, served: fetchCheckpoints };
}

test("a later checkpoint that is only hearsay is neither used as the latest nor served", async () => {
  const { nara, served } = createScene();
  const proven = eventOf(checkpointOf(bob, [carol, dave], { as_of_time: nowS - 500n }));
  const { added } = await nara.intake.take([proven], { path: "sync", from: "mallory" });
  expect(added).toBe(1);
  const { observation } = checkpointOf(bob, []);
  const hearsay = eventOf(
    checkpointOf(bob, [], { observation: { ...observation, restarts: 900n } }),
  );
  expect(addEvent(nara.ledger, hearsay, { proof: "vouched", voucher: "mallory" }).ok).toBe(true);
  expect(latestCheckpointOf(provenOnly(nara.ledger), "bob")?.id).toBe(proven.id);
  const { total, text } = await served();
  expect(total).toBe(1);
  expect(text).toContain(proven.id);
  expect(text).not.toContain(hearsay.id);
});

test("no path accepts a checkpoint as hearsay, whoever vouches for it", async () => {
  for (const path of ["zine", "sync", "import"] as const) {
    const { nara, served } = createScene();
    const alone = eventOf(checkpointOf(bob, [mallory]));
    const { dropped } = await nara.intake.take([alone], { path, from: "mallory" });
    expect(Object.fromEntries(dropped)).toEqual({ too_few_voters: 1 });
    expect((await served()).total).toBe(0);
    expect(nara.ledger.ofKind("checkpoint")).toEqual([]);
  }
});
