import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { accept } from "../../base/outcome.ts";
import { heyThere, heyTherePayload } from "../../events/presence.ts";
import { builtInService } from "../../runtime/service.ts";
import { createMockRuntime, mockAddressOf } from "../../testing/mock-runtime.ts";
import { createDiscovery } from "./discovery.ts";

const addressed = {
  send: async () => accept({ status: 200, headers: new Map(), body: new Uint8Array() }),
  serve: () => () => {},
  address: () => "10.0.0.1",
  trouble: () => "",
  onChange: () => () => {},
};

/** A nara that finds bob, who answers its zine. @param saysHeyThere bob has just said hey_there */
async function findBob(saysHeyThere: boolean) {
  const gossip = builtInService({
    name: "gossip",
    setup: (nara) => createDiscovery(nara, async () => accept(undefined)),
  });
  const hints = async () => [
    { name: "bob", publicKey: mock.peer("bob").publicKey, meshIp: mockAddressOf("bob") },
  ];
  const mock = createMockRuntime({
    settings: { transport: "gossip" },
    services: [gossip],
    crypto: createNobleCrypto(),
    transport: { ...addressed, hints },
  });
  const bob = mock.peer("bob");
  await mock.runtime.start();
  if (saysHeyThere) {
    mock.plaza.inject(
      "nara/plaza/hey_there",
      Buffer.from(bob.say(heyThere, heyTherePayload({ ...bob, meshIp: "" }))),
    );
  }
  await mock.clock.advance(10_000);
  return mock.runtime.ledger.ofKind("seen").map(({ payload }) => payload);
}

test("a nara vouches for a quiet nara that answers over the mesh", async () => {
  expect(await findBob(false)).toMatchObject([{ observer: "alice", subject: "bob", via: "mesh" }]);
});

test("a nara that shows itself needs nobody to vouch for it", async () => {
  expect(await findBob(true)).toEqual([]);
});
