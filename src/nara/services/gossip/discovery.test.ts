import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { ok } from "../../base/result.ts";
import { heyThere, heyTherePayload } from "../../events/presence.ts";
import { builtInService } from "../../runtime/service.ts";
import { createMockRuntime, mockAddressOf } from "../../testing/mock-runtime.ts";
import { createDiscovery } from "./discovery.ts";

const transportWithAddress = {
  send: async () => ok({ status: 200, headers: new Map(), body: new Uint8Array() }),
  serve: () => () => {},
  address: () => "10.0.0.1",
  unreachableReason: () => undefined,
  onChange: () => () => {},
};

/**
 * Lets a nara discover bob and exchange a zine with him. Returns the payloads of its `seen` events.
 *
 * @param saysHeyThere Whether bob has just published a hey_there.
 */
async function findBob(saysHeyThere: boolean) {
  const gossip = builtInService({
    name: "gossip",
    setup: (nara) => createDiscovery(nara, async () => ok(undefined)),
  });
  const hints = async () => [
    { name: "bob", publicKey: mock.peer("bob").publicKey, meshIp: mockAddressOf("bob") },
  ];
  const mock = createMockRuntime({
    settings: { transport: "gossip" },
    services: [gossip],
    crypto: createNobleCrypto(),
    transport: { ...transportWithAddress, hints },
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

test("a nara emits a seen event for a quiet peer that responds over the mesh", async () => {
  expect(await findBob(false)).toMatchObject([{ observer: "alice", subject: "bob", via: "mesh" }]);
});

test("a nara emits no seen event for a peer that has recently signed an event", async () => {
  expect(await findBob(true)).toEqual([]);
});
