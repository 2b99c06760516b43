import { expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { eventKinds } from "../events/event-kinds.ts";
import { observation } from "../events/observation.ts";
import { newSyncEvent } from "../events/sync-event.ts";
import { addEvent } from "../testing/add-event.ts";
import { createMockRuntime } from "../testing/mock-runtime.ts";
import { service } from "./service.ts";

const restart = (observer: string, restart_num: bigint) => ({
  ...eventKinds.observation.payload.zero(),
  observer,
  subject: "bob",
  type: "restart",
  importance: 3n,
  start_time: 1_767_000_000n,
  restart_num,
});

test("a restart that a nara with standing has reported is not reported again", () => {
  let tell = (_: ReturnType<typeof restart>): void => {};
  let trust = (_: string): void => {};
  const watching = service("watching", [], (nara) => {
    tell = (payload) => void nara.emit(observation, payload);
    trust = (publicKey) => nara.standing.setGuides([publicKey]);
    return {};
  });
  const { runtime, me, peer } = createMockRuntime({
    services: [watching],
    crypto: createNobleCrypto(),
  });
  trust(peer("carol").publicKey);
  addEvent(runtime.ledger, newSyncEvent("observation", 5n, restart("carol", 3n)));
  tell(restart(me.name, 3n));
  tell(restart(me.name, 4n));
  const kept = runtime.ledger.targeting("observation", "bob");
  expect(kept.map(({ payload }) => [payload.observer, payload.restart_num])).toEqual([
    ["carol", 3n],
    [me.name, 4n],
  ]);
});
