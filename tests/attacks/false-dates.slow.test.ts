/** A key can put any date into its own events. No date may turn a long silence into uptime. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { lossyPlaza } from "../support/lossy-plaza.ts";
import { createNetwork } from "../support/network.ts";

const crypto = createSimulatedCrypto();
const topics = { heyThere: "hey_there", chau: "chau", signOfLife: "social" };
const guides = ["ana", "bob"].map((name) => {
  const { publicKey } = createNetwork({ crypto }).join(name).runtime.me;
  return { name, publicKey };
});

async function startResidents() {
  const { clock, broker, join } = createNetwork({ crypto, plazaLatencyMs: 20 });
  const [ana] = guides.map(({ name }, at) => join(name, { meshIp: `100.64.0.${at + 1}`, guides }));
  await clock.pass({ minutes: 12 });
  const nowS = () => secondsOf(clock.nowNs());
  const say = (kind: keyof typeof topics, atS = nowS(), name = "mallory") =>
    broker.inject(
      `nara/plaza/${topics[kind]}`,
      inventedNara(name, crypto)[kind](nsOfS(BigInt(atS))),
    );
  const uptimeS = (name = "mallory") => ana!.runtime.projections.uptimes.uptimeOf(name, nowS());
  return { clock, broker, join, ana: ana!, nowS, say, uptimeS };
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
      // Ten minutes of backdating, four of messages, and nine until the key is reported as missing.
      expect(uptimeS() - beforeS).toBeLessThan(23 * 60);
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

test("the owner of a name does not inherit a sign of life of an earlier key", async () => {
  const { clock, join, ana, nowS, say } = await startResidents();
  const planted = [
    ["heyThere", 500],
    ["heyThere", 510],
    ["signOfLife", 490],
    ["chau", 480],
  ] as const;
  for (const [kind, ageS] of planted) {
    say(kind, nowS() - ageS, "alice");
    await clock.pass({ seconds: 1 });
  }
  const bornS = nowS();
  join("alice", { meshIp: "100.64.1.1", guides });
  await clock.pass({ minutes: 12 });
  expect(ana.neighbour("alice")?.life.restarts).toBe(0);
  expect(ana.neighbour("alice")?.life.startTimeS).toBeGreaterThanOrEqual(bornS);
});

test("the uptime of a visitor ends with its chau, also if a flood has taken its place", async () => {
  const { clock, ana, nowS, say, uptimeS } = await startResidents();
  const flood = async (kind: keyof typeof topics, prefix: string, count: number) => {
    for (let at = 0; at < count; at++) {
      say(kind, nowS(), `${prefix}-${at}`);
      if (at % 40 === 0) await clock.pass({ seconds: 1 });
    }
  };
  await flood("heyThere", "early", 1600);
  await clock.pass({ minutes: 4 });
  await flood("chau", "early", 1600);
  await clock.pass({ minutes: 8 });
  const cameS = nowS();
  say("heyThere", cameS, "alice");
  await clock.pass({ minutes: 1 });
  await flood("heyThere", "late", 1100);
  expect(ana.neighbour("alice")).toBeUndefined();
  const leftS = nowS();
  say("chau", leftS, "alice");
  await clock.pass({ minutes: 5 });
  expect(uptimeS("alice")).toBe(leftS - cameS);
});

test("a hey_there from the future in an answer about a missed restart is ignored", async () => {
  const { clock, broker, join, ana, nowS, say } = await startResidents();
  // This nara answers for mallory. It must not react to the chau.
  const { runtime } = join("mallory", {
    seed: "mallory",
    meshIp: "100.64.1.1",
    guides,
    plaza: lossyPlaza(broker.plaza, (topic) => topic.endsWith("chau")),
  });
  await clock.pass({ minutes: 12 });
  say("chau");
  await clock.pass({ ms: 1100 });
  say("signOfLife");
  await clock.pass({ ms: 59_990 });
  const future = inventedNara("mallory", crypto).heyThere(2n * clock.nowNs());
  const decoded = decodeSyncEvent(fromUtf8(future));
  if (!decoded.ok) throw new Error("the hey_there is invalid");
  runtime.ledger.removeNaras(["mallory"]);
  addEvent(runtime.ledger, decoded.value);
  await clock.pass({ minutes: 2 });
  expect(ana.neighbour("mallory")?.life.lastRestartS).toBeLessThan(nowS());
});
