/** Pages lack some reports, and still count the same as their guides (docs/explanation/uptime-summaries.md). */
import { assert, expect, test, vi } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import type { Uptimes } from "../../src/nara/projections/uptime.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork } from "../support/network.ts";

const crypto = createSimulatedCrypto();
const guides = ["ana", "bob", "cleo"].map((name) => {
  const { publicKey } = createNetwork({ crypto }).join(name).runtime.me;
  return { name, publicKey };
});

test("after 25 visits, the visitor and a new page count the same uptime as the residents", async () => {
  const { clock, join } = createNetwork({ crypto, plazaLatencyMs: 20 });
  const residents = guides.map(({ name }, at) =>
    join(name, { meshIp: `100.64.0.${at + 1}`, guides }),
  );
  await clock.pass({ minutes: 12 });
  const openAlice = (visit: number) => join("alice", { meshIp: `100.64.1.${visit}`, guides });
  for (let visit = 1; visit < 25; visit++) {
    const alice = openAlice(visit);
    await clock.pass({ minutes: 2 });
    void alice.stop();
    await clock.pass({ minutes: 2 });
  }
  const pages = [openAlice(25), join("judy", { meshIp: "100.64.2.1", guides })];
  await clock.pass({ minutes: 2 });
  const uptimesS = [...residents, ...pages].map(({ runtime }) =>
    runtime.projections.uptimes.uptimeOf("alice", secondsOf(clock.nowNs())),
  );
  // Each visit begins with a hey_there, up to five seconds after the start.
  expect(Math.min(...uptimesS)).toBeGreaterThanOrEqual(25 * 115);
  expect(Math.max(...uptimesS)).toBeLessThanOrEqual(25 * 120);
});

test.for([0, 1, 2])("one guide (number %i) cannot outvote the two others", async (wrongAt) => {
  const { clock, join } = createNetwork({ crypto, plazaLatencyMs: 20 });
  const residents = guides.map(({ name }, at) =>
    join(name, { meshIp: `100.64.0.${at + 1}`, guides }),
  );
  await clock.pass({ minutes: 6 });
  const alice = join("alice", { meshIp: "100.64.1.1", guides });
  await clock.pass({ minutes: 4 });
  await Promise.all([alice.stop(), clock.pass({ minutes: 1 })]);
  const wrong = { untilNs: clock.nowNs(), uptimeS: 10, isUp: false };
  residents[wrongAt]?.runtime.projections.uptimes.adoptSummary("alice", wrong);
  const { uptimes } = join("judy", { meshIp: "100.64.2.1", guides }).runtime.projections;
  await clock.pass({ minutes: 2 });
  expect(uptimes.uptimeOf("alice", secondsOf(clock.nowNs())) / 60).toBeCloseTo(4, 0);
});

const lies = [0, 1, 2].flatMap((wrongAt) => [
  { wrongAt, lie: "an earlier arrival", untilS: -360n, uptimeS: 0 },
  { wrongAt, lie: "a change in the future", untilS: 86_400n, uptimeS: 86_399 },
]);

test.for(lies)("guide $wrongAt cannot invent $lie", async ({ wrongAt, untilS, uptimeS }) => {
  const { clock, join } = createNetwork({ crypto, plazaLatencyMs: 20 });
  const residents = guides.map(({ name }, at) =>
    join(name, { meshIp: `100.64.0.${at + 1}`, guides }),
  );
  await clock.pass({ minutes: 6 });
  join("alice", { meshIp: "100.64.1.1", guides });
  await clock.pass({ minutes: 4 });
  const liar = residents[wrongAt];
  assert(liar);
  const arrivedNs = liar.runtime.projections.uptimes.lastChangeNs("alice") ?? 0n;
  const wrong = { untilNs: arrivedNs + nsOfS(untilS), uptimeS, isUp: true };
  vi.spyOn(liar.runtime.projections.uptimes, "summaryOf").mockReturnValue(wrong);
  const { uptimes } = join("judy", { meshIp: "100.64.2.1", guides }).runtime.projections;
  await clock.pass({ minutes: 2 });
  expect(uptimes.uptimeOf("alice", secondsOf(clock.nowNs())) / 60).toBeCloseTo(6, 0);
});

test("a page that lacks the report of a first arrival counts the whole visit", async () => {
  const { clock, join } = createNetwork({ crypto, plazaLatencyMs: 20 });
  for (const [at, { name }] of guides.entries())
    join(name, { meshIp: `100.64.0.${at + 1}`, guides });
  join("alice", { meshIp: "100.64.1.1", guides });
  await clock.pass({ minutes: 20 });
  const { ledger, projections } = join("judy", { meshIp: "100.64.2.1", guides }).runtime;
  await clock.pass({ minutes: 2 });
  // In a large network, the samples that a new page fetches can miss these reports.
  const uptimes = projections.uptimes as Uptimes;
  for (const event of ledger.about("alice")) uptimes.remove(event);
  expect(uptimes.uptimeOf("alice", secondsOf(clock.nowNs())) / 60).toBeCloseTo(22, 0);
});

test("the time in which a single resident was alone counts as its uptime", async () => {
  const { clock, join } = createNetwork({ crypto, plazaLatencyMs: 20 });
  const onlyAna = guides.slice(0, 1);
  const ana = join("ana", { meshIp: "100.64.0.1", guides: onlyAna });
  await clock.pass({ minutes: 20 });
  const judy = join("judy", { meshIp: "100.64.2.1", guides: onlyAna });
  await clock.pass({ minutes: 1 });
  for (const { uptimes } of [ana.runtime.projections, judy.runtime.projections])
    expect(uptimes.uptimeOf("ana", secondsOf(clock.nowNs())) / 60).toBeCloseTo(21, 0);
});

test("a new page learns of a restart that its guides have counted in their first minutes", async () => {
  const { clock, join } = createNetwork({ crypto, plazaLatencyMs: 20 });
  const [ana] = guides.map(({ name }, at) => join(name, { meshIp: `100.64.0.${at + 1}`, guides }));
  const alice = join("alice", { meshIp: "100.64.1.1", guides });
  await clock.pass({ minutes: 1 });
  await Promise.all([alice.stop(), clock.pass({ seconds: 30 })]);
  join("alice", { meshIp: "100.64.1.2", guides });
  await clock.pass({ minutes: 3 });
  const judy = join("judy", { meshIp: "100.64.2.1", guides });
  await clock.pass({ seconds: 70 });
  expect([ana, judy].map((nara) => nara?.neighbour("alice")?.life.restarts)).toEqual([1, 1]);
});
