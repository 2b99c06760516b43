/** Keys can be pinned without becoming neighbours, for example by an old chau. */
import { expect, test } from "vitest";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";

test("keys that never became neighbours make room in a full keyring", async () => {
  const { clock, crypto, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const alice = join("alice", { startsLater: true });
  // Erin is no neighbour, but alice knows her from her memories.
  const erin = inventedNara("erin", crypto);
  const chau = decodeSyncEvent(fromUtf8(erin.chau(clock.nowNs() - 86_400_000_000_000n * 3n)));
  if (!chau.ok) throw new Error(chau.refusal);
  await Promise.all([alice.remember([chau.value]), clock.pass({ seconds: 1 })]);
  alice.start();
  const bob = join("bob");
  await clock.pass({ seconds: 30 });
  const { keyring } = alice.runtime;
  keyring.pinIntroduced("dave", "the key of dave", "bob");
  for (let index = 0; index < 10_000; index++) keyring.pin(`key-${index}`, "", `key ${index}`);
  expect(keyring.judge("carol", "", "the key of carol")).toBe("too_many_neighbours");
  await clock.pass({ seconds: 2 });
  join("carol");
  await clock.pass({ seconds: 30 });
  expect(alice.neighbour("carol")?.life.online).toBe("ONLINE");
  expect(["bob", "dave"].map(keyring.keyOf)).toEqual([bob.me().publicKey, "the key of dave"]);
  expect([alice.neighbour("erin"), keyring.keyOf("erin")]).toEqual([undefined, erin.publicKey]);
  expect(keyring.pinnedAtMs("bob")).toBeLessThan(30_000);
});
