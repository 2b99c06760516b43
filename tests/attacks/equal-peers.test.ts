/** Tests what a new key can make naras without bootstrap peers believe about a life. */
import { expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";

/** Starts three peers, and lets the time pass in which they trust everybody. */
async function startPeers() {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto });
  const open = (name: string) => network.join(name, { meshIp: `100.64.0.${name.length}` });
  const [ana, boris, cleo] = [open("ana"), open("boris"), open("cleo")];
  await network.clock.pass({ minutes: 12 });
  return { ...network, open, ana, boris, cleo, mallory: createScriptedNara("mallory", crypto) };
}

test("a restarted nara that trusts a liar does not pass its start time on to the witnesses", async () => {
  const { clock, broker, open, ana, boris, cleo, mallory } = await startPeers();
  const { startTimeS } = ana.runtime.lives.lifeOf("boris");
  await Promise.all([cleo.stop(), clock.pass({ minutes: 1 })]);
  const fooled = open("cleo");
  await clock.pass({ seconds: 10 });
  broker.inject("nara/plaza/hey_there", mallory.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 1 });
  const lie = {
    observer: "mallory",
    subject: "boris",
    importance: 3n,
    type: "first-seen",
    start_time: 10n ** 9n,
  };
  await fooled.runtime.ingestion.ingest([mallory.observation(lie, clock.nowNs())], {
    path: "zine",
    from: "mallory",
  });
  await clock.pass({ minutes: 4 });
  await Promise.all([boris.stop(), clock.pass({ minutes: 1 })]);
  open("boris");
  await clock.pass({ minutes: 10 });
  expect(ana.runtime.lives.lifeOf("boris")).toMatchObject({ startTimeS, restarts: 1 });
});

test("a hey_there that is backdated into a short outage does not turn an absence into uptime", async () => {
  const { clock, broker, ana, mallory } = await startPeers();
  broker.inject("nara/plaza/hey_there", mallory.heyThere(clock.nowNs()));
  broker.inject("nara/plaza/social", mallory.heartbeat(clock.nowNs() + 1n));
  await clock.pass({ minutes: 1 });
  broker.inject("nara/plaza/chau", mallory.chau(clock.nowNs()));
  await clock.pass({ minutes: 1 });
  const outageS = secondsOf(clock.nowNs()) + 2;
  broker.cut("ana");
  await clock.pass({ minutes: 30 });
  broker.inject("nara/plaza/hey_there", mallory.heyThere(nsOfS(BigInt(outageS))));
  broker.inject("nara/plaza/social", mallory.heartbeat(clock.nowNs()));
  await clock.pass({ seconds: 10 });
  expect(ana.runtime.lives.lifeOf("mallory").totalUptimeS).toBeLessThan(400);
});
