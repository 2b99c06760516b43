/**
 * Checks that the page, the belief explanation, the checkpoint vote and the web API of a nara
 * report the same values for a neighbour's life (online state, start, restarts and uptime).
 */

import fc from "fast-check";
import { expect, test } from "vitest";
import type { AppNara } from "../../src/app/app-nara.ts";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { createNaraWebApi } from "../../src/nara/nara-web-api.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../support/app-network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";

/** Starts alice, a complete nara. Bob is only a key pair, whose messages the test publishes. */
async function startAlice() {
  const crypto = createSimulatedCrypto();
  const network = createAppNetwork({ crypto });
  const { clock, broker } = network;
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  alice.setWebApi(createNaraWebApi);
  const bob = createScriptedNara("bob", crypto);
  await clock.pass({ minutes: 3 });
  alice.runtime.directory.pin("bob", "id-of-bob", bob.publicKey);

  const publish = async (topic: string, message: Uint8Array): Promise<void> => {
    broker.inject(topic, message);
    await clock.pass({ ms: 0 });
  };
  /** Makes bob propose a checkpoint with wrong values, so that alice votes with her own values. */
  const requestVote = async () => {
    await publish("nara/checkpoint/propose", bob.proposal("id-of-bob", clock.nowNs()));
    return async () => {
      await clock.pass({ seconds: 4 });
      return network.published("nara/checkpoint/vote", "alice").at(-1)?.observation;
    };
  };
  return { alice, bob, clock, crypto, errors: network.errors, publish, requestVote };
}

async function webJson(nara: AppNara, target: string) {
  const response = await nara.webApi?.handle({
    method: "GET",
    target,
    headers: new Map(),
    body: utf8(""),
  });
  return JSON.parse(fromUtf8(response?.body ?? utf8("null")));
}

/** Expects all four sources to agree about bob, and returns his life. */
async function expectAgreement({
  alice,
  errors,
  requestVote,
}: Awaited<ReturnType<typeof startAlice>>) {
  const voted = await requestVote();
  const life = alice.runtime.lives.lifeOf("bob");
  const { online, startTimeS, restarts, lastRestartS, totalUptimeS } = life;

  const shown = alice.view().neighbours.find(({ name }) => name === "bob");
  expect(shown, "page").toMatchObject({
    online,
    restarts,
    firstSeenAtMs: startTimeS * 1000,
    lastRestartAtMs: lastRestartS * 1000,
  });
  const beliefs = await unwrap(alice.explainBeliefs("bob"));
  const explained = Object.fromEntries(
    beliefs.map((entry) => [entry.belief, entry.online || entry.value]),
  );
  expect(explained, "explanation").toMatchObject({
    online,
    restarts,
    uptime: totalUptimeS,
    "start-time": startTimeS,
    "last-restart": lastRestartS,
  });
  const { naras } = await webJson(alice, "/narae.json");
  expect(naras[0], "list of the web API").toMatchObject({
    Online: online,
    Restarts: restarts,
    StartTime: startTimeS,
    LastRestart: lastRestartS,
  });
  // The wire format omits zero values.
  const stats = { start_time: startTimeS, restarts, total_uptime: totalUptimeS };
  const zeros = { restarts: 0, total_uptime: 0 };
  const { observations } = await webJson(alice, "/profile/alice.json");
  expect({ ...zeros, ...observations.bob }, "profile of the web API").toMatchObject(stats);
  expect({ ...zeros, ...Object(await voted()) }, "vote").toMatchObject(stats);
  expect(errors).toEqual([]);
  return life;
}

const anyMinutes = fc.integer({ min: 1, max: 15 });
/**
 * Bob runs for some minutes. Then he leaves, crashes or is suspended, or both naras are suspended.
 */
const anyRun = fc.record({
  minutes: anyMinutes,
  end: fc.constantFrom("chau", "crash", "sleep", "both sleep"),
  awayMinutes: anyMinutes,
});

test("page, explanation, vote and web API agree after any history", async () => {
  const anyHistory = fc.array(anyRun, { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(anyHistory, fc.integer({ min: 0, max: 10 }), async (history, lastMinutes) => {
      const scene = await startAlice();
      const { bob, clock, publish } = scene;
      const bornS = secondsOf(clock.nowNs());
      const run = async (minutes: number, isNewProcess: boolean): Promise<void> => {
        if (isNewProcess) await publish("nara/plaza/hey_there", bob.heyThere(clock.nowNs()));
        for (let minute = 0; minute < minutes; minute++) {
          await clock.pass({ minutes: 1 });
          await publish("nara/plaza/social", bob.heartbeat(clock.nowNs()));
        }
      };
      let hasStopped = true;
      for (const { minutes, end, awayMinutes } of history) {
        await run(minutes, hasStopped);
        await clock.pass({ seconds: 1 });
        if (end === "chau") await publish("nara/plaza/chau", bob.chau(clock.nowNs()));
        await (end === "both sleep" ? clock.sleep : clock.pass)({ minutes: awayMinutes });
        hasStopped = end === "chau" || end === "crash";
      }
      if (lastMinutes > 0) await run(lastMinutes, hasStopped);
      // A nara does not vote for five minutes after a suspension. The page notices a timeout within
      // five seconds.
      await clock.pass({ seconds: history.at(-1)?.end === "both sleep" ? 330 : 30 });

      const life = await expectAgreement(scene);
      expect(life.startTimeS).toBe(bornS);
      const stops = history.filter(({ end }) => end === "chau" || end === "crash");
      expect(life.restarts).toBeLessThanOrEqual(stops.length);
    }),
    { numRuns: 15 },
  );
});

test("five restart reports numbered 1 to 5, each from a different observer, give one consistent count", async () => {
  const scene = await startAlice();
  const { alice, bob, clock, crypto, publish } = scene;
  const nowNs = clock.nowNs();
  await publish("nara/plaza/social", bob.heartbeat(nowNs));
  for (const number of [1n, 2n, 3n, 4n, 5n]) {
    const name = `observer-${number}`;
    const observer = createScriptedNara(name, crypto);
    alice.runtime.directory.pin(name, undefined, observer.publicKey);
    const atNs = nowNs - (10n - number) * 600_000_000_000n;
    const restart = { type: "restart", subject: "bob", importance: 3n, restart_num: number };
    const start_time = BigInt(secondsOf(nowNs) - 86_400);
    const report = observer.observation({ ...restart, start_time }, atNs);
    await Promise.all([alice.restoreEvents([report]), clock.pass({ ms: 10 })]);
  }
  await clock.pass({ seconds: 6 });
  expect((await expectAgreement(scene)).restarts).toBe(5);
});
