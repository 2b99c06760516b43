/** Tests that lives stay right although ledgers replace old heartbeats, greetings and reports. */

import { expect, test } from "vitest";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import { observation } from "../../../src/nara/events/observation.ts";
import { heartbeatPayload, social } from "../../../src/nara/events/social.ts";
import { statusChange } from "../../../src/nara/life/go-accounting.ts";
import { isHeartbeatEvent } from "../../../src/nara/life/go-naras.ts";
import { builtInService } from "../../../src/nara/runtime/service.ts";
import { createNetwork } from "../../support/network.ts";
import {
  expectLife,
  startWatchedNetwork,
  type WatchedNetwork,
} from "../../support/watched-network.ts";

const probe = builtInService({ name: "probe", setup: ({ emit }) => ({ emit }) });

/** Lets a phone make visits of one minute. */
async function visit({ clock, open }: WatchedNetwork, visits: number, minutesAway: number) {
  for (let count = 0; count < visits; count++) {
    const phone = open("phone");
    await clock.pass({ minutes: 1 });
    await phone.close();
    await clock.pass({ minutes: minutesAway });
  }
}

test("among equal peers, a phone with 24 visits and newcomers agree with its witnesses, although one lies", async () => {
  const network = await startWatchedNetwork(false);
  const { clock, open, nowS, residents } = network;
  const [ana, bob, liar] = residents;
  const startS = nowS();
  await visit(network, 24, 6);
  const { lives, directory } = liar.nara.runtime;
  const lie = { ...lives.summaryOf("phone"), restarts: 99, uptimeMs: 9_000_000 };
  directory.pin("invented", undefined, "a2V5");
  for (const name of ["phone", "invented"]) lives.restore(name, lie);
  const uptimeS = ana.nara.runtime.lives.lifeOf("phone").totalUptimeS;
  expect(Math.abs(uptimeS - 24 * 60)).toBeLessThan(24 * 5);

  const early = open("early");
  await clock.pass({ minutes: 3 });
  expectLife([bob, early], "phone", { online: "OFFLINE", startS, restarts: 23, uptimeS });
  expect(early.nara.runtime.lives.has("invented")).toBe(false);
  await liar.close();
  const observers = [ana, bob, early, open("phone"), open("late")];
  await clock.pass({ minutes: 3 });
  expectLife(observers, "phone", {
    online: "ONLINE",
    startS,
    restarts: 24,
    uptimeS: uptimeS + 180,
  });
});

test("a witness does not sign a displaced report again", async () => {
  const { clock, join } = createNetwork();
  const ana = join("ana", { meshIp: "100.64.0.1", services: [probe] });
  join("bob");
  await clock.pass({ minutes: 4 });
  const report = { ...statusChange("ONLINE", 0).fields, observer: "ana", subject: "bob" };
  for (let count = 0n; count < 20n; count++)
    ana.runtime.apiOf(probe).emit(observation, report, { atNs: clock.nowNs() - count });
  await clock.pass({ minutes: 3 });
  expect(ana.runtime.drops.of("outdated")).toBe(0);
});

test("a nara whose clock was set back still publishes its heartbeats", async () => {
  const { clock, join, published } = createNetwork();
  const { runtime } = join("ana", { services: [probe] });
  await clock.pass({ minutes: 1 });
  for (const hours of [1, 2, 3])
    runtime
      .apiOf(probe)
      .emit(social, heartbeatPayload("ana"), { atNs: clock.nowNs() + nsOfMs(hours * 3_600_000) });
  const before = published("nara/plaza/heartbeat").length;
  await clock.pass({ minutes: 3 });
  expect(published("nara/plaza/heartbeat").length).toBeGreaterThan(before);
});

test("a ledger that was persisted full of heartbeats is cleaned on loading", async () => {
  const { clock, join } = createNetwork();
  const ana = join("ana", { services: [probe] });
  await clock.pass({ minutes: 1 });
  const heartbeats = Array.from({ length: 50 }, (_, index) =>
    ana.runtime
      .apiOf(probe)
      .emit(social, heartbeatPayload("ana"), { atNs: clock.nowNs() + BigInt(index) }),
  ).flatMap((emitted) => (emitted.ok ? emitted.value : []));
  expect(heartbeats).toHaveLength(50);
  const bob = join("bob", { startsLater: true });
  await Promise.all([
    bob.restoreEvents([...ana.runtime.ledger.ofKind("hey-there"), ...heartbeats]),
    clock.pass({ seconds: 1 }),
  ]);
  expect(bob.runtime.ledger.events().filter(isHeartbeatEvent)).toEqual(heartbeats.slice(-3));
});
