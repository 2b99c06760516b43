/** A key can put any date into its own events. No date may turn a long silence into uptime. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { startOwnServer } from "./own-server.ts";

const topics = { heyThere: "hey_there", chau: "chau", signOfLife: "social" };

async function startResidents() {
  const { clock, broker, crypto, residents } = await startOwnServer({ residents: 2 });
  const nowS = () => secondsOf(clock.nowNs());
  const say = (kind: keyof typeof topics, atS = nowS()) =>
    broker.inject(
      `nara/plaza/${topics[kind]}`,
      inventedNara("mallory", crypto)[kind](nsOfS(BigInt(atS))),
    );
  const uptimeS = () => residents[0]!.runtime.lives.lifeOf("mallory").totalUptimeS;
  return { clock, nowS, say, uptimeS };
}

const burst = fc.array(
  fc.record({
    kind: fc.constantFrom("heyThere", "chau", "signOfLife"),
    /** Seconds from now, or from the date of an earlier message. */
    offsetS: fc.constantFrom(0, 0, 0, 1, -1, 30, 55, -30, -200, -540),
    earlier: fc.option(fc.nat(9), { freq: 2 }),
    pauseS: fc.constantFrom(1, 12, 28, 45),
  }),
  { minLength: 1, maxLength: 5 },
);

const chauWithDateOfHeyThere = [
  { kind: "heyThere", offsetS: 0, earlier: null, pauseS: 12 } as const,
  { kind: "chau", offsetS: 0, earlier: 0, pauseS: 1 } as const,
];

test("whatever dates a key puts into two short visits, the silence after them is no uptime", async () => {
  const property = fc.asyncProperty(fc.tuple(burst, burst), async (bursts) => {
    const { clock, nowS, say, uptimeS } = await startResidents();
    const datesS: number[] = [];
    for (const messages of bursts) {
      const beforeS = uptimeS();
      for (const { kind, offsetS, earlier, pauseS } of messages) {
        const dateS = (datesS[earlier ?? -1] ?? nowS()) + offsetS;
        datesS.push(dateS);
        say(kind, dateS);
        await clock.pass({ seconds: pauseS });
      }
      await clock.pass({ minutes: 40 });
      // Five minutes of backdating, four of messages, and five that the last one proves.
      expect(uptimeS() - beforeS).toBeLessThan(14 * 60);
    }
  });
  await fc.assert(property, { numRuns: 8, seed: 1, examples: [[[chauWithDateOfHeyThere, []]]] });
});

test("a hey_there with the exact date of a chau does not turn the absence into uptime", async () => {
  const { clock, nowS, say, uptimeS } = await startResidents();
  say("heyThere");
  await clock.pass({ minutes: 2 });
  const leftS = nowS();
  say("chau");
  await clock.pass({ minutes: 40 });
  say("heyThere", leftS);
  say("heyThere");
  await clock.pass({ minutes: 2 });
  expect(uptimeS() / 60).toBeCloseTo(4, 0);
});

test.for([20, 90])("a visit of %i s counts as such, also with a fast clock", async (seconds) => {
  const { clock, nowS, say, uptimeS } = await startResidents();
  say("heyThere", nowS() + 45);
  await clock.pass({ seconds });
  say("chau", nowS() + 45);
  await clock.pass({ minutes: 15 });
  expect(uptimeS()).toBe(seconds);
});
