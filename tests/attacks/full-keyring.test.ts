/** Keys can be pinned without becoming neighbours, for example by an old chau. */
import { expect, test } from "vitest";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork } from "../support/network.ts";

test("keys that never became neighbours make room in a full keyring", async () => {
  const { clock, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const alice = join("alice");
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
  expect(keyring.pinnedAtMs("bob")).toBeLessThan(30_000);
});
