import { expect, test } from "vitest";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent, newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { signRequest } from "../../src/nara/mesh/wire/auth.ts";
import { createMeshNara } from "../../src/nara/testing/mesh-nara.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";
import { alice, bob, carol, checkpointOf, dave, nowNs } from "./attacked-nara.ts";

test("a checkpoint in a direct message is not liveness evidence for its emitter", async () => {
  const clock = createVirtualClock({ startNs: nowNs });
  const nara = createMeshNara({
    me: alice,
    keyPair: alice.keyPair,
    clock,
    known: [bob, carol, dave],
  });
  const checkpoint = newSyncEvent("checkpoint", nowNs, checkpointOf(carol, [carol, dave]));
  const body = utf8(encodeSyncEvent({ ...checkpoint, emitter: bob.name, sig: "invented" }));
  // Mallory replays the headers of a request that bob sent to her. This works because the request
  // signature does not cover the body.
  const headers = new Map(signRequest(bob, nowNs, { method: "POST", path: "/dm" }));
  await nara.handle({ method: "POST", target: "/dm", headers, body });
  expect(nara.ledger.has(checkpoint.id)).toBe(true);
  expect(nara.heardFrom).toEqual([]);
});
