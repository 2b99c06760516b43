/** A guide lists the naras that it knows in its answer to `/standing`. Invented naras must not make it too large. */
import { expect, test } from "vitest";
import { newspaperTopic } from "../../src/nara/services/presence/newspaper.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";

test("invented naras with long names neither break the answer of a guide, nor push a visitor out of it", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 12 });
  for (let index = 0; index < 300; index++) {
    const name = `${index}${"𠀀".repeat(60)}`;
    const invented = inventedNara(name, crypto, `seed ${index}`);
    broker.inject("nara/plaza/hey_there", invented.heyThere(clock.nowNs()));
    // JSON needs six bytes for "<".
    broker.inject(newspaperTopic(name), invented.newspaper(`${index}`.padEnd(100, "<")));
    await clock.pass({ ms: 20 });
    broker.inject("nara/plaza/chau", invented.chau(clock.nowNs()));
  }
  join("visitor", { meshIp: "100.64.0.3" });
  await clock.pass({ minutes: 6 });

  const { standing } = join("page", { meshIp: "100.64.0.4", guides: [alice.runtime.me] }).runtime;
  await clock.pass({ seconds: 15 });
  expect(standing.has("bob")).toBe(true);
  expect(standing.reportWithLifeOf("visitor")).toBeDefined();
});
