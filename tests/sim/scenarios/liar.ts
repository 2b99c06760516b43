import type { Plaza } from "../../../src/nara/base/ports.ts";
import { newSyncEvent, signSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { partOf, scenario } from "../scenario.ts";

/**
 * A start time in January 1970. The lie must be far from the truth, because opinions weigh close
 * values equally (docs/reference/protocol/events-and-ledger.md §8).
 */
const earlyBirthS = 1_000_000n;
const victimsPerRound = 3;

export const liar = scenario("liar", {
  about:
    "one nara in ten lies about the restarts, start times and absences of all others, in howdys and zines",
  size: { naras: 10, hours: 12 },
  testSize: { naras: 10, hours: 0.75 },
  minNaras: 4,
  async run(world, size, expect) {
    const honest = world.addNaras(size.naras - 1);
    const chance = world.random.fork("lies");
    const liar = world.addNara("liar", { throughPlaza: withLyingHowdys });
    world.judge.ignoreBeliefsOf(liar.name);
    // Restart each nara once, so that the ledgers contain true reports about it.
    await world.startNaras(honest, { minutes: 4 * honest.length });
    for (const nara of honest) {
      void nara.leave();
      await world.pass({ minutes: 1 });
      nara.start();
      await world.pass({ minutes: 3 });
    }
    // Allow enough time for the true reports to reach all naras.
    await world.pass({ minutes: 45 });
    liar.start();
    await world.pass({ minutes: 4 });
    world.resetCounts();
    const keyPair = world.crypto.keyPair(liar.identity.soul.seed);
    const rounds = Math.max(1, Math.floor(partOf(size, 1).minutes / 5));
    for (let round = 0; round < rounds; round++) {
      const nowNs = world.clock.nowNs();
      const lies = Array.from({ length: victimsPerRound }, (_, n) => {
        const subject = honest[Math.floor(chance.fraction() * honest.length)]?.name ?? "";
        const isAbsence = chance.fraction() < 0.5;
        return signSyncEvent(
          newSyncEvent("observation", nowNs + BigInt(n), {
            observer: liar.name,
            subject,
            importance: isAbsence ? 2n : 3n,
            ...(isAbsence
              ? {
                  type: "status-change",
                  online_state: chance.fraction() < 0.5 ? "MISSING" : "OFFLINE",
                }
              : {
                  type: "restart",
                  start_time: earlyBirthS,
                  restart_num: BigInt(Math.floor(chance.fraction() * 10_000)),
                  last_restart: nowNs / 1_000_000_000n,
                }),
          }),
          liar.name,
          keyPair,
        );
      });
      await liar.instance().restoreEvents(lies);
      await world.pass({ minutes: 5 });
    }
    const deceived = honest.filter((nara) =>
      nara
        .instance()
        .runtime.ledger.events()
        .some(({ emitter, kind }) => emitter === liar.name && kind === "observation"),
    );
    expect(deceived.length > 0, "honest naras received lies");
  },
});

/** Wraps a plaza so that outgoing howdys carry false start times and restart counts. */
const withLyingHowdys = (plaza: Plaza): Plaza => ({
  address: plaza.address,
  connect(attempt) {
    const link = plaza.connect(attempt);
    return {
      ...link,
      publish(topic, payload, qos) {
        if (!topic.endsWith("/howdy")) return link.publish(topic, payload, qos);
        const text = new TextDecoder()
          .decode(payload)
          .replaceAll(/"start_time":\d+/g, '"start_time":1000000000')
          .replaceAll(/"last_seen":/g, '"restarts":9999,"last_seen":');
        return link.publish(topic, new TextEncoder().encode(text), qos);
      },
    };
  },
});
