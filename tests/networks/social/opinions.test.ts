/** Tests how a page learns the opinions of its residents. */
import { expect, test } from "vitest";
import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { newSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { residentEndpoints } from "../../../src/nara/mesh/endpoints/resident-endpoints.ts";
import { addEvent } from "../../../src/nara/testing/add-event.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";

async function openVillage() {
  const { clock, join } = createAppNetwork({ meshLatencyMs: 5, crypto: createSimulatedCrypto() });
  const lumi = join("lumi", { meshIp: "100.64.0.1", extraEndpoints: residentEndpoints });
  const link = { requests: 0, path: "/clout" };
  const page = join("page", {
    meshIp: "100.64.0.2",
    bootstrapPeers: [lumi.runtime.me],
    wrapMesh: (mesh) => ({
      ...mesh,
      send(address, request, ...rest) {
        if (request.target !== "/clout") return mesh.send(address, request, ...rest);
        link.requests += 1;
        return mesh.send(address, { ...request, target: link.path }, ...rest);
      },
    }),
  });
  await clock.pass({ minutes: 1 });
  const readRow = async () => {
    const table = unwrap(page.compareOpinions(["lumi"], ["bob", "nobody"]));
    await clock.pass({ seconds: 2 });
    return (await table).rows[0];
  };
  return { clock, lumi, page, link, readRow };
}

test("a resident's row is its real opinion, and all queries share one request", async () => {
  const { clock, lumi, page, link, readRow } = await openVillage();
  const lost = { type: "observation", actor: "lumi", target: "bob", reason: "journey-timeout" };
  addEvent(lumi.runtime.ledger, newSyncEvent("social", clock.nowNs(), lost));
  const points = lumi.runtime.projections.clout.scoreOf("bob", secondsOf(clock.nowNs()));
  void page.listOpinionsOfMe();
  expect(await readRow()).toEqual({ name: "lumi", basis: "reported", points: [points, 0] });
  await readRow();
  await clock.pass({ minutes: 5 });
  expect(link.requests).toBe(1);
});

test("a resident that stops responding has an empty row, and is not asked again at once", async () => {
  const { clock, link, readRow } = await openVillage();
  await readRow();
  link.path = "/broken";
  await clock.pass({ seconds: 10 });
  expect(await readRow()).toMatchObject({ basis: "silent", points: [undefined, undefined] });
  await readRow();
  expect(link.requests).toBe(2);
});
