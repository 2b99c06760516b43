/** Tests how a page learns the opinions of its residents. */
import { expect, test } from "vitest";
import { ownCloutService } from "../../../src/app/services/own-clout/own-clout.ts";
import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import type { MeshTransport } from "../../../src/nara/base/ports.ts";
import { social } from "../../../src/nara/events/social.ts";
import { newSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { residentEndpoints } from "../../../src/nara/mesh/endpoints/resident-endpoints.ts";
import { addEvent } from "../../../src/nara/testing/add-event.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";

/** Wraps a mesh, so that each request for `path` goes to the path that `choose` returns. */
const redirect =
  (path: string, choose: (path: string) => string) =>
  (mesh: MeshTransport): MeshTransport => ({
    ...mesh,
    send: (address, request, ...rest) =>
      mesh.send(
        address,
        request.target === path ? { ...request, target: choose(path) } : request,
        ...rest,
      ),
  });

async function openVillage() {
  const { clock, join } = createAppNetwork({ meshLatencyMs: 5, crypto: createSimulatedCrypto() });
  const lumi = join("lumi", { meshIp: "100.64.0.1", extraEndpoints: residentEndpoints });
  const link = { requests: 0, path: "/clout" };
  const page = join("page", {
    meshIp: "100.64.0.2",
    bootstrapPeers: [lumi.runtime.me],
    wrapMesh: redirect("/clout", () => {
      link.requests += 1;
      return link.path;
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

test("the user's nara is shown below zero like any other, with the reason", async () => {
  const { clock, lumi, page } = await openVillage();
  page.runtime.apiOf(ownCloutService).follow(undefined);
  for (const target of ["page", "bob"]) {
    const lost = { type: "observation", actor: "lumi", target, reason: "journey-timeout" };
    for (const { runtime } of [lumi, page])
      addEvent(runtime.ledger, newSyncEvent("social", clock.nowNs(), lost));
  }
  await clock.pass({ seconds: 20 });
  const table = unwrap(page.compareOpinions(["lumi", "page"], ["page", "bob"]));
  await clock.pass({ seconds: 2 });
  const signs = (await table).rows.map(({ points }) =>
    points.map((value = NaN) => Math.sign(value)),
  );
  expect(signs).toEqual([
    [-1, -1],
    [-1, -1],
  ]);
  expect(page.view().clout).toMatchObject({ cause: "lost-postcard" });
});

/** Opens a page in a village where bob has earned clout before the page's window. */
async function openOldVillage() {
  const { clock, join } = createAppNetwork({ meshLatencyMs: 5, crypto: createSimulatedCrypto() });
  const lumi = join("lumi", { meshIp: "100.64.0.1", extraEndpoints: residentEndpoints });
  const report = (target: string, reason: string) =>
    lumi.runtime.emit(social, { type: "observation", actor: "lumi", target, reason });
  for (let count = 0; count < 600; count++) {
    await clock.pass({ seconds: 5 });
    if (count < 20) report("bob", "online");
    else report("carol", count < 590 ? "wave" : "online");
  }
  const link = { allowedPages: Infinity, requests: 0 };
  const page = join("page", {
    meshIp: "100.64.0.2",
    bootstrapPeers: [lumi.runtime.me],
    wrapMesh: (mesh) => ({
      ...redirect("/events/feed", (path) =>
        ++link.requests > link.allowedPages ? "/broken" : path,
      )(mesh),
      // On an external broker, being seen online earns clout.
      relayStatus: () => ({ mesh: "public", broker: "ok", outbound: "ok", inbound: "ok" }),
    }),
  });
  await clock.pass({ minutes: 1 });
  const readLadder = async () =>
    (await Promise.all([page.listClout(), clock.pass({ seconds: 15 })]))[0];
  const readProfile = async (name: string) =>
    (await Promise.all([unwrap(page.describeLife(name)), clock.pass({ seconds: 15 })]))[0];
  return { clock, link, readLadder, readProfile };
}

test("a profile has a nara's whole clout, and the scores to rank it by", async () => {
  const { readLadder, readProfile } = await openOldVillage();
  const { points, scores } = await readProfile("bob");
  const all = (await unwrap(readLadder())).toSorted((a, b) => b.points - a.points);
  expect(all.slice(0, 2)).toMatchObject([{ name: "bob" }, { name: "carol" }]);
  expect(points).toBeCloseTo(all[0]!.points, 2);
  expect(scores).toHaveLength(all.length);
});

test("a feed that breaks off yields no ladder and no clout of others, until it has resumed by itself", async () => {
  const { clock, link, readLadder, readProfile } = await openOldVillage();
  Object.assign(link, { requests: 0, allowedPages: 0 });
  expect(await readLadder()).toMatchObject({ ok: false });
  expect(await readProfile("bob")).toMatchObject({ points: undefined, scores: undefined });
  expect(link.requests).toBeLessThan(15);
  link.allowedPages = Infinity;
  await clock.pass({ minutes: 1 });
  link.allowedPages = 0;
  expect(await unwrap(readLadder())).toContainEqual(expect.objectContaining({ name: "bob" }));
});
