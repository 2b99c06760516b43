/**
 * Delivers the same valid and forged events on every path: over the plaza, in a zine, in a sync
 * response, as a direct message and by import. The result must not depend on the path
 * (docs/reference/protocol/events-and-ledger.md §4).
 */

import { expect, test } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import type { DropReason } from "../../src/nara/base/drops.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { chau, heyThere } from "../../src/nara/events/presence.ts";
import { social } from "../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import type { Ledger } from "../../src/nara/ledger/ledger.ts";
import { signRequest } from "../../src/nara/mesh/wire/auth.ts";
import { builtInService } from "../../src/nara/runtime/service.ts";
import { readSyncResponse, writeSyncResponse } from "../../src/nara/sync/sync-response.ts";
import { runAtOnce, writeImportRequest, zineText } from "../../src/nara/testing/event-lists.ts";
import { createMeshNara } from "../../src/nara/testing/mesh-nara.ts";
import { createMockRuntime } from "../../src/nara/testing/mock-runtime.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";
import {
  alice,
  bob,
  carol,
  dave,
  mallory,
  nowNs as meshNowNs,
  type SigningNara,
  secondsNs,
  teasePayload,
  unknownNara,
  withoutSignature,
} from "./attacked-nara.ts";

const known = [bob, carol, dave, mallory];
const chilledPersonality = { agreeableness: 50, sociability: 50, chill: 90 };

interface Delivery {
  readonly ledger: Ledger;
  /** "accepted", or the drop reason. */
  readonly verdict: string;
}

/** A path on which an event reaches alice. `by` is the sender, on paths that have one. */
interface DeliveryPath {
  readonly name: "plaza" | "zine" | "sync" | "dm" | "import";
  readonly nowNs: bigint;
  deliver(event: SyncEvent, by: SigningNara): Promise<Delivery>;
}

const topics: Partial<Record<SyncEvent["kind"], string>> = {
  social: "nara/plaza/social",
  "hey-there": "nara/plaza/hey_there",
  chau: "nara/plaza/chau",
};

const plazaClock = createMockRuntime({ services: [], crypto: createNobleCrypto() }).clock;

const plaza: DeliveryPath = {
  name: "plaza",
  nowNs: plazaClock.nowNs(),
  async deliver(event) {
    const listener = builtInService({
      name: "ears",
      setup(context) {
        context.on(heyThere, () => {});
        context.on(chau, () => {});
        context.on(social, () => {});
        return {};
      },
    });
    const { id, name, publicKey, keyPair } = alice;
    const mock = createMockRuntime({
      services: [listener],
      crypto: createNobleCrypto(),
      me: { id, name, publicKey },
      keyPair,
      personality: chilledPersonality,
    });
    const { runtime } = mock;
    for (const peer of known) runtime.directory.pin(peer.name, peer.id, peer.publicKey);
    await runtime.start();
    await mock.clock.advance(1);
    mock.plaza.inject(topics[event.kind] ?? "", utf8(encodeSyncEvent(event)));
    await mock.clock.advance(1);
    await runtime.settled();
    const verdict = runtime.ledger.has(event.id) ? "accepted" : runtime.drops.all()[0]?.reason;
    return { ledger: runtime.ledger, verdict: verdict ?? "lost" };
  },
};

function createScene() {
  const clock = createVirtualClock({ startNs: meshNowNs });
  const nara = createMeshNara({
    me: alice,
    keyPair: alice.keyPair,
    clock,
    known,
    personality: chilledPersonality,
  });
  const post = async (path: string, body: string, by?: SigningNara): Promise<void> => {
    const headers =
      by === undefined ? [] : signRequest(by, clock.nowNs(), { method: "POST", path });
    await nara.handle({
      method: "POST",
      target: path,
      headers: new Map(headers),
      body: utf8(body),
    });
  };
  const resultOf = (event: SyncEvent): Delivery => ({
    ledger: nara.ledger,
    verdict: nara.ledger.has(event.id) ? "accepted" : (nara.drops[0] ?? "lost"),
  });
  return { nara, post, resultOf };
}

const zine: DeliveryPath = {
  name: "zine",
  nowNs: meshNowNs,
  async deliver(event) {
    const { post, resultOf } = createScene();
    await post("/gossip/zine", zineText([event], mallory, meshNowNs), mallory);
    return resultOf(event);
  },
};

const sync: DeliveryPath = {
  name: "sync",
  nowNs: meshNowNs,
  async deliver(event) {
    const { nara, resultOf } = createScene();
    const text = writeSyncResponse(
      { events: [event], nextCursor: undefined },
      mallory,
      meshNowNs,
    ).json;
    const parsed = runAtOnce(readSyncResponse(text));
    if (!parsed.ok) throw new Error(parsed.error);
    await nara.ingestion.ingest(parsed.value.events, { path: "sync", from: mallory.name });
    return resultOf(event);
  },
};

const dm: DeliveryPath = {
  name: "dm",
  nowNs: meshNowNs,
  async deliver(event, by) {
    const { post, resultOf } = createScene();
    await post("/dm", encodeSyncEvent(event), by);
    return resultOf(event);
  },
};

const byImport: DeliveryPath = {
  name: "import",
  nowNs: meshNowNs,
  async deliver(event) {
    const { post, resultOf } = createScene();
    await post("/api/events/import", writeImportRequest([event], alice.keyPair, meshNowNs));
    return resultOf(event);
  },
};

const paths = [plaza, zine, sync, dm, byImport];

const heyTherePayload = (nara: SigningNara, key: SigningNara = nara) => ({
  From: nara.name,
  PublicKey: key.publicKey,
});

const signedBy = (by: Pick<SigningNara, "name" | "keyPair">, event: SyncEvent): SyncEvent =>
  signSyncEvent(event, by.name, by.keyPair);

interface EventOnPaths {
  readonly name: string;
  event(nowNs: bigint): SyncEvent;
  readonly verdict: "accepted" | DropReason;
  /** Defaults to mallory. */
  readonly sender?: SigningNara;
  /** The drop reason on each path whose result differs from `verdict`. */
  readonly exceptions?: Partial<Record<DeliveryPath["name"], DropReason>>;
}

const cases: readonly EventOnPaths[] = [
  {
    name: "a valid event",
    event: (nowNs) => bob.signEvent("social", { ...teasePayload, actor: "bob" }, nowNs),
    sender: bob,
    verdict: "accepted",
  },
  {
    name: "a valid event with changed unsigned fields",
    event: (nowNs) => ({
      ...bob.signEvent("social", { ...teasePayload, actor: "bob", actor_id: mallory.id }, nowNs),
      emitterId: mallory.id,
    }),
    sender: bob,
    verdict: "accepted",
  },
  {
    name: "a hey-there of a known nara with an id",
    event: (nowNs) => bob.signEvent("hey-there", { ...heyTherePayload(bob), ID: bob.id }, nowNs),
    sender: bob,
    verdict: "accepted",
  },
  {
    name: "an unsigned tease",
    event: (nowNs) =>
      withoutSignature(bob.signEvent("social", { ...teasePayload, actor: "bob" }, nowNs)),
    verdict: "unsigned",
  },
  {
    name: "an unsigned hey-there",
    event: (nowNs) => withoutSignature(bob.signEvent("hey-there", heyTherePayload(bob), nowNs)),
    verdict: "unsigned",
  },
  {
    name: "an event in another nara's name",
    event: (nowNs) => mallory.signEvent("social", { ...teasePayload, actor: "bob" }, nowNs),
    verdict: "not_its_author",
  },
  {
    name: "an event signed with another key",
    event: (nowNs) => ({
      ...bob.signEvent("social", { ...teasePayload, actor: "bob" }, nowNs),
      sig: mallory.signEvent("social", { ...teasePayload, actor: "mallory" }, nowNs).sig,
    }),
    verdict: "invalid_signature",
  },
  {
    name: "an event with the id of another event",
    event: (nowNs) => ({
      ...mallory.signEvent("social", { ...teasePayload, actor: "mallory" }, nowNs),
      id: bob.signEvent("social", { ...teasePayload, actor: "bob" }, nowNs).id,
    }),
    verdict: "id_mismatch",
  },
  {
    name: "an event from tomorrow",
    event: (nowNs) =>
      mallory.signEvent("social", { ...teasePayload, actor: "mallory" }, nowNs + secondsNs(86_400)),
    verdict: "future",
  },
  {
    name: "an event from before 1970",
    event: () => mallory.signEvent("social", { ...teasePayload, actor: "mallory" }, -1n),
    verdict: "out_of_range",
  },
  {
    name: "a colon in a reason",
    event: (nowNs) =>
      mallory.signEvent(
        "social",
        { ...teasePayload, type: "observation", actor: "mallory", reason: "a:b" },
        nowNs,
      ),
    verdict: "invalid",
  },
  {
    name: "an invalid name",
    event: (nowNs) =>
      mallory.signEvent("social", { ...teasePayload, actor: "mallory", target: "a/b" }, nowNs),
    verdict: "bad_name",
  },
  {
    name: "an unknown type of social event",
    event: (nowNs) =>
      mallory.signEvent("social", { ...teasePayload, type: "shout", actor: "mallory" }, nowNs),
    verdict: "invalid",
  },
  {
    name: "an event that alice's personality ignores",
    event: (nowNs) =>
      bob.signEvent("social", { ...teasePayload, actor: "bob", reason: "random" }, nowNs),
    sender: bob,
    verdict: "filtered",
  },
  {
    name: "an event of an unknown nara",
    event: (nowNs) =>
      unknownNara.signEvent("social", { ...teasePayload, actor: "stranger" }, nowNs),
    verdict: "unknown_sender",
  },
  {
    name: "a hey-there of a new nara",
    event: (nowNs) => unknownNara.signEvent("hey-there", heyTherePayload(unknownNara), nowNs),
    sender: unknownNara,
    verdict: "accepted",
    exceptions: { dm: "unknown_sender" },
  },
  {
    name: "a hey-there in another nara's name",
    event: (nowNs) => mallory.signEvent("hey-there", heyTherePayload(bob, mallory), nowNs),
    verdict: "not_its_author",
  },
  {
    name: "a hey-there with a known name and another key",
    event: (nowNs) => {
      const impostor = { ...mallory, name: "bob" };
      return signedBy(impostor, newSyncEvent("hey-there", nowNs, heyTherePayload(bob, mallory)));
    },
    verdict: "key_conflict",
    exceptions: { dm: "not_its_author" },
  },
  {
    name: "a chau with a known name and another key",
    event: (nowNs) => {
      const impostor = { ...mallory, name: "bob" };
      return signedBy(impostor, newSyncEvent("chau", nowNs, heyTherePayload(bob, mallory)));
    },
    verdict: "key_conflict",
    exceptions: { dm: "not_its_author" },
  },
  {
    name: "a hey-there with a key that did not sign it",
    event: (nowNs) =>
      signedBy(
        { ...mallory, name: "stranger" },
        newSyncEvent("hey-there", nowNs, heyTherePayload(unknownNara)),
      ),
    verdict: "invalid_signature",
    exceptions: { dm: "unknown_sender" },
  },
];

for (const { name, event, sender = mallory, verdict, exceptions = {} } of cases) {
  for (const path of paths) {
    const expected = exceptions[path.name] ?? verdict;
    test(`${name}: ${expected} by ${path.name}`, async () => {
      const sent = event(path.nowNs);
      const result = await path.deliver(sent, sender);
      expect(result.verdict).toBe(expected);
      expect(result.ledger.count()).toBe(expected === "accepted" ? 1 : 0);
      const stored = result.ledger.get(sent.id);
      if (stored === undefined) return;
      // The ledger stores the signed fields and strips all others.
      const written = { ...sent, emitterId: "", payload: stored.payload };
      expect(stored).toEqual(written);
      for (const key of ["actor_id", "ID", "Signature"]) {
        expect((stored.payload as Record<string, unknown>)[key] ?? "").toBe("");
      }
    });
  }
}
