/** Tests keys that try to gain trust with checkpoints about themselves (promise 5). */
import { expect, test } from "vitest";
import { decodeGo, encodeGo } from "../../src/nara/codec/go-types.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { acquaintanceType, listAcquaintances } from "../../src/nara/trust/acquaintances.ts";
import { bob, carol, checkpointOf, mallory, nowNs, nowS } from "./attacked-nara.ts";
import {
  createSybil,
  publishCheckpoint,
  startResidents,
  statsOf,
  stayOnline,
  votesOn,
} from "./attacked-village.ts";
import { createVotingNara, proposalBy } from "./voting-nara.ts";

/** Returns the tier that a stored summary gives to a nara which is not otherwise trusted. */
async function tierAfterRestoring(line: string) {
  const { lives, trust } = (await createVotingNara([bob], [mallory])).runtime;
  const entry = decodeGo(acquaintanceType, line);
  if (!entry.ok) throw new Error(`cannot decode ${line}`);
  lives.restore("mallory", entry.value.life);
  return trust.tierOf("mallory");
}

test("uptime from a checkpoint raises no tier at a resident, at a later page or after a restart", async () => {
  const { network, clock, ana, openPage } = await startResidents();
  const visitor = createSybil(network, "visitor");
  visitor.greet();
  visitor.claimId();
  await clock.pass({ seconds: 15 });
  await stayOnline(network, [visitor], 7);
  const stats = statsOf(ana, "visitor");
  const earlierVotes = votesOn(network).length;
  const proposed = visitor.propose({ ...stats, totalUptimeS: stats.totalUptimeS + 55n });
  await clock.pass({ seconds: 4 });
  publishCheckpoint(network, proposed, [proposed, ...votesOn(network).slice(earlierVotes)]);
  await stayOnline(network, [visitor], 1);
  const page = openPage("judy");
  await stayOnline(network, [visitor], 2);

  const tiers = () => [ana, page].map(({ runtime }) => runtime.trust.tierOf("visitor"));
  const entry = listAcquaintances(ana.runtime).find(({ name }) => name === "visitor")!;
  expect(entry.life.uptimeMs).toBeGreaterThan(600_000);
  expect(tiers()).toEqual(["new", "new"]);
  expect(await tierAfterRestoring(encodeGo(acquaintanceType, entry))).toBe("new");
  await stayOnline(network, [visitor], 1);
  expect(tiers()).toEqual(["stayed", "stayed"]);
});

test("a summary that was stored without its claimed uptime keeps its tier", async () => {
  expect(await tierAfterRestoring('{"name":"mallory","uptime_ms":86400000}')).toBe("trusted");
});

test("the interval between checkpoints applies after the ledger has lost the last one", async () => {
  const nara = await createVotingNara([bob, carol], [mallory]);
  const { observation } = proposalBy(mallory);
  const payload = checkpointOf(mallory, [mallory, bob, carol], { observation, as_of_time: nowS });
  await nara.ingestFromSync(newSyncEvent("checkpoint", nowNs, payload));
  nara.runtime.ledger.removeNaras(["mallory"]);
  expect(nara.chain("mallory")).toEqual([]);
  for (const votes of [0, 1]) {
    await nara.pass(300);
    await nara.receive("propose", proposalBy(mallory, { as_of_time: nara.nowS() }));
    await nara.pass(5);
    expect(nara.published("vote")).toHaveLength(votes);
  }
});
