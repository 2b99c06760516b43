/**
 * Tests that forged timestamps cannot turn a long absence into uptime. An attacker can put any
 * timestamp into the events that it signs.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { startSimulatedServer } from "./simulated-server.ts";

const topics = { heyThere: "hey_there", chau: "chau", heartbeat: "social" };

async function startResidents() {
  const { clock, broker, crypto, residents } = await startSimulatedServer({ residents: 2 });
  const nowS = () => secondsOf(clock.nowNs());
  const publish = (kind: keyof typeof topics, atS = nowS()) =>
    broker.inject(
      `nara/plaza/${topics[kind]}`,
      createScriptedNara("mallory", crypto)[kind](nsOfS(BigInt(atS))),
    );
  const uptimeS = () => residents[0]!.runtime.lives.lifeOf("mallory").totalUptimeS;
  return { clock, nowS, publish, uptimeS };
}

const burst = fc.array(
  fc.record({
    kind: fc.constantFrom("heyThere", "chau", "heartbeat"),
    /** Offset in seconds from now, or from the timestamp of the message that `earlier` selects. */
    offsetS: fc.constantFrom(0, 0, 0, 1, -1, 30, 55, -30, -200, -540),
    earlier: fc.option(fc.nat(9), { freq: 2 }),
    delayS: fc.constantFrom(1, 12, 28, 45),
  }),
  { minLength: 1, maxLength: 5 },
);

const chauWithDateOfHeyThere = [
  { kind: "heyThere", offsetS: 0, earlier: null, delayS: 12 } as const,
  { kind: "chau", offsetS: 0, earlier: 0, delayS: 1 } as const,
];

test("no choice of timestamps in two short sessions makes the absence after them count as uptime", async () => {
  const property = fc.asyncProperty(fc.tuple(burst, burst), async (bursts) => {
    const { clock, nowS, publish, uptimeS } = await startResidents();
    const datesS: number[] = [];
    for (const messages of bursts) {
      const beforeS = uptimeS();
      for (const { kind, offsetS, earlier, delayS } of messages) {
        const dateS = (datesS[earlier ?? -1] ?? nowS()) + offsetS;
        datesS.push(dateS);
        publish(kind, dateS);
        await clock.pass({ seconds: delayS });
      }
      await clock.pass({ minutes: 40 });
      // The bound is 5 minutes of backdating, 4 minutes of messages, and the 5 minutes for which
      // the last message counts as liveness evidence.
      expect(uptimeS() - beforeS).toBeLessThan(14 * 60);
    }
  });
  await fc.assert(property, { numRuns: 8, seed: 1, examples: [[[chauWithDateOfHeyThere, []]]] });
});

test("a hey_there with the exact timestamp of a chau does not turn the absence into uptime", async () => {
  const { clock, nowS, publish, uptimeS } = await startResidents();
  publish("heyThere");
  await clock.pass({ minutes: 2 });
  const leftS = nowS();
  publish("chau");
  await clock.pass({ minutes: 40 });
  publish("heyThere", leftS);
  publish("heyThere");
  await clock.pass({ minutes: 2 });
  expect(uptimeS() / 60).toBeCloseTo(4, 0);
});

test.for([20, 90])(
  "a session of %i s counts as exactly that uptime, even if the visitor's clock is ahead",
  async (seconds) => {
    const { clock, nowS, publish, uptimeS } = await startResidents();
    publish("heyThere", nowS() + 45);
    await clock.pass({ seconds });
    publish("chau", nowS() + 45);
    await clock.pass({ minutes: 15 });
    expect(uptimeS()).toBe(seconds);
  },
);
