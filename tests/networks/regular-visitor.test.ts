/** A page that comes more often than a ledger keeps reports of it. */
import { expect, test } from "vitest";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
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
