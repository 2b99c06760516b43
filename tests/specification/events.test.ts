/**
 * The specification's chapter "Events". Each name starts with the line that it covers. A name with
 * "(differs)" tests a deviation that docs/reference/differences.md explains.
 */

import { createHash } from "node:crypto";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import {
  contentOf,
  decodeSyncEvent,
  encodeSyncEvent,
  eventId,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { startClaimsIn } from "../../src/nara/life/report-parsing.ts";
import { createProjections } from "../../src/nara/projections/projections.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { unlimited } from "../../src/nara/testing/unlimited-clout.ts";
import {
  alice,
  allOrigins,
  bob,
  carol,
  checkpointOf,
  createAttackedNara,
  dave,
  mallory,
  nowNs,
  restartPayload,
  secondsNs,
  teasePayload,
  withoutSignature,
} from "../attacks/attacked-nara.ts";
import { documentedSignatureOf } from "../support/documented-signatures.ts";
import { signatureClaim } from "../support/reference-verification.ts";
import { changeValue, eventOfKind, kinds, services, tsNs } from "./support.ts";

const crypto = createNobleCrypto();

const verifies = async (
  event: SyncEvent,
  publicKey = alice.keyPair.publicKey,
): Promise<boolean> => {
  const claim = signatureClaim(event, publicKey);
  return claim !== undefined && (await crypto.verify([claim]))[0] === true;
};

const tease = (tsNs: bigint, actor = "alice", target = "bob") =>
  newSyncEvent("social", tsNs, { type: "tease", actor, target });
const ping = (tsNs: bigint, observer = "alice", target = "bob") =>
  newSyncEvent("ping", tsNs, { observer, target, rtt: 5 });
const restart = (tsNs: bigint, subject = "bob") =>
  newSyncEvent("observation", tsNs, {
    observer: "alice",
    subject,
    type: "restart",
    importance: 3n,
    start_time: 1n,
  });
const heyThere = (tsNs: bigint, name: string) =>
  newSyncEvent("hey-there", tsNs, { From: name, PublicKey: "key" });
const ledgerOf = (capacity: number, ...events: readonly SyncEvent[]): Ledger => {
  const ledger = createLedger({ capacity });
  for (const event of events) addEvent(ledger, event);
  return ledger;
};

const bobsTease = (atNs = nowNs) =>
  bob.signEvent("social", { ...teasePayload, actor: "bob" }, atNs);

async function expectDroppedOnAllPaths(event: SyncEvent, reason: string): Promise<void> {
  for (const origin of allOrigins) {
    const summary = await createAttackedNara().ingest([event], origin);
    expect(summary, origin.path).toEqual({ added: 0, dropped: { [reason]: 1 } });
  }
}

describe("Invariants", () => {
  test("1. Immutability: once its id is computed, an event MUST NOT change", async () => {
    const event = bobsTease();
    const changed = { ...event, payload: { ...event.payload, target: "dave" } } as SyncEvent;
    const signedAgain = signSyncEvent(changed, "bob", bob.keyPair);
    await expectDroppedOnAllPaths(signedAgain, "id_mismatch");
    const nara = createAttackedNara();
    await nara.ingest([event]);
    await nara.ingest([signedAgain]);
    expect(nara.ledger.events()).toEqual([bobsTease()]);
  });

  test("2. Deterministic IDs: identical content and timestamp MUST produce the same id, and nothing else does", () => {
    fc.assert(
      fc.property(
        fc.bigInt({ min: 1n, max: 2n ** 62n }),
        fc.bigInt({ min: 1n, max: 2n ** 62n }),
        fc.stringMatching(/^[a-z-]{1,10}$/),
        fc.stringMatching(/^[a-z-]{1,10}$/),
        (time, otherTime, reason, otherReason) => {
          const idOf = (ts: bigint, teaseReason: string): string =>
            newSyncEvent("social", ts, { ...kinds.social.payload, reason: teaseReason }).id;
          expect(idOf(time, reason)).toBe(idOf(time, reason));
          expect(idOf(time, reason) === idOf(otherTime, reason)).toBe(time === otherTime);
          expect(idOf(time, reason) === idOf(time, otherReason)).toBe(reason === otherReason);
        },
      ),
      { seed: 1 },
    );
  });

  test("3. Causality: events are ordered by nanosecond timestamps, in whichever order they arrive", async () => {
    const nara = createAttackedNara();
    const texts = [3n, 1n, 2n].map((ns) => encodeSyncEvent(bobsTease(nowNs + ns)));
    await nara.ingest(
      texts
        .map((text) => decodeSyncEvent(text))
        .flatMap((decoded) => (decoded.ok ? decoded.value : [])),
    );
    expect(nara.ledger.since(0n).map((event) => event.tsNs - nowNs)).toEqual([1n, 2n, 3n]);
  });

  test("4. Authenticity: an event MUST be signed by its emitter's soul to be accepted by the ledger", async () => {
    await expectDroppedOnAllPaths(withoutSignature(bobsTease()), "unsigned");
    await expectDroppedOnAllPaths(
      signSyncEvent(bobsTease(), "mallory", mallory.keyPair),
      "not_its_author",
    );
    for (const origin of allOrigins)
      expect((await createAttackedNara().ingest([bobsTease()], origin)).added).toBe(1);
  });

  test("4. Authenticity (differs): a Go nara's unsigned observation is hearsay, and needs a signed list", async () => {
    const report = newSyncEvent("observation", nowNs, { ...restartPayload, observer: "bob" });
    const nara = createAttackedNara();
    expect((await nara.ingest([report], { path: "plaza" })).added).toBe(0);
    await nara.ingest([report], { path: "zine", from: "dave" });
    expect(nara.ledger.trustOf(report.id)).toEqual({ proof: "vouched", vouchers: ["dave"] });
  });
});

describe("External Behavior", () => {
  test("Components subscribe to the ledger: listeners receive added and evicted events until they are cancelled", () => {
    const ledger = createLedger({ capacity: 1 });
    const events: (SyncEvent | undefined)[] = [];
    const cancel = ledger.onAdd(({ event, removed }) => events.push(event, removed));
    addEvent(ledger, tease(1n));
    addEvent(ledger, tease(1n));
    addEvent(ledger, tease(2n));
    cancel();
    addEvent(ledger, tease(3n));
    expect(events).toEqual([tease(1n), undefined, tease(2n), tease(1n)]);
  });

  test("Projections replay events: events that were already in the ledger are included", () => {
    const ledger = createLedger({ capacity: 10 });
    const personality = { agreeableness: 50, sociability: 50, chill: 50 };
    addEvent(ledger, tease(nowNs));
    expect(
      createProjections(ledger, { soulText: "soul", personality }, unlimited)
        .teases.givenByName()
        .get("alice"),
    ).toBe(1);
  });

  test("The ledger prunes: a full ledger evicts the least important events first, and the oldest among equals", () => {
    const stored = [restart(1n), heyThere(2n, "carol"), tease(3n)];
    const ledger = ledgerOf(5, ping(9n), ping(8n), ...stored);
    expect(addEvent(ledger, tease(10n))).toMatchObject({ ok: true, value: { removed: ping(8n) } });
    expect(addEvent(ledger, tease(11n))).toMatchObject({ ok: true, value: { removed: ping(9n) } });
    expect(addEvent(ledger, tease(12n))).toMatchObject({ ok: true, value: { removed: tease(3n) } });
    expect(ledger.count()).toBe(5);
  });
});

describe("Failure Modes", () => {
  test("Clock Skew: an event from more than a minute in the future is rejected", async () => {
    const limitNs = nowNs + secondsNs(60);
    await expectDroppedOnAllPaths(bobsTease(limitNs + 1n), "future");
    expect((await createAttackedNara().ingest([bobsTease(limitNs)])).added).toBe(1);
  });

  test("Signature Failure: an event with an invalid signature is dropped immediately", () =>
    expectDroppedOnAllPaths(
      signSyncEvent(bobsTease(), "bob", mallory.keyPair),
      "invalid_signature",
    ));

  test("Ledger Saturation (differs): when all events are of the highest importance, the oldest is evicted", () => {
    const ledger = ledgerOf(2, restart(2n), restart(1n), restart(3n));
    expect(ledger.events()).toEqual([restart(2n), restart(3n)]);
  });
});

describe("Security", () => {
  test("Non-Repudiation: anybody can verify a forwarded event with only its author's public key", async () => {
    const nara = createAttackedNara();
    await nara.ingest([bobsTease()], { path: "zine", from: "mallory" });
    const text = encodeSyncEvent(nara.ledger.events()[0]!);
    expect(documentedSignatureOf("nara/plaza/social", text, () => bob.publicKey)).toMatchObject({
      author: "bob",
      isValid: true,
    });
  });

  test("Integrity: id, time, service and emitter are signed", async () => {
    const event = signSyncEvent(eventOfKind("hey-there"), "alice", alice.keyPair);
    const payload = kinds.chau.payload;
    for (const altered of [
      { ...event, id: "0".repeat(32) },
      { ...event, tsNs: event.tsNs + 1n },
      { ...event, kind: "chau", payload } as SyncEvent,
      { ...event, emitter: "mallory" },
      { ...event, sig: encodeBase64(new Uint8Array(64)) },
    ]) {
      expect(await verifies(altered)).toBe(false);
    }
  });

  test("Hearsay Protection: one nara that votes twice makes no checkpoint", async () => {
    const nara = createAttackedNara();
    const attestedBy = (...voters: (typeof bob)[]) =>
      newSyncEvent("checkpoint", nowNs, checkpointOf(bob, voters));
    expect((await nara.ingest([attestedBy(mallory, mallory)])).added).toBe(0);
    expect((await nara.ingest([attestedBy(carol, dave)])).added).toBe(1);
  });

  test("Hearsay Protection: the observations of several naras outweigh one nara's lie", async () => {
    const nara = createAttackedNara();
    const startS = nowNs / 1_000_000_000n - 1000n;
    const sighting = ({ name, keyPair }: typeof bob, start_time: bigint) => {
      const payload = { type: "first-seen", importance: 3n, observer: name, subject: bob.name };
      return signSyncEvent(
        newSyncEvent("observation", nowNs, { ...payload, start_time }),
        name,
        keyPair,
      );
    };
    const agreedStartMs = () => startClaimsIn(bob.name, nara.ledger.events()).agreedMs;
    await nara.ingest([sighting(mallory, startS - 900_000n)]);
    expect(agreedStartMs()).toBe(Number(startS - 900_000n) * 1000);
    await nara.ingest([sighting(carol, startS), sighting(dave, startS)]);
    expect(agreedStartMs()).toBe(Number(startS) * 1000);
  });
});

describe("Test Oracle", () => {
  describe("TestSyncEvent_IDStability: the id of an event depends only on its time, service and content", () => {
    test.each(services)(
      "%s: the id is stable, follows the documented formula, and survives encoding",
      (kind) => {
        const event = eventOfKind(kind);
        expect(eventOfKind(kind).id).toBe(event.id);
        const hash = createHash("sha256")
          .update(`${tsNs}:${kind}:${contentOf(event)}`)
          .digest("hex");
        expect(event.id).toBe(hash.slice(0, 32));
        const decoded = decodeSyncEvent(encodeSyncEvent(event));
        expect(decoded.ok && eventId(decoded.value)).toBe(event.id);
      },
    );

    test("the signature does not change the id", () => {
      const event = eventOfKind("social");
      expect(signSyncEvent(event, "alice", alice.keyPair).id).toBe(event.id);
      expect(eventId(signSyncEvent(event, "mallory", mallory.keyPair))).toBe(event.id);
    });
  });

  describe("TestSyncEvent_Signing: a signature is valid under the signer's key and under no other", () => {
    test.each(services)("%s", async (kind) => {
      const event = eventOfKind(kind);
      expect(await verifies(event)).toBe(false);
      const decoded = decodeSyncEvent(
        encodeSyncEvent(signSyncEvent(event, "alice", alice.keyPair)),
      );
      if (!decoded.ok) throw new Error(decoded.error);
      expect(await verifies(decoded.value)).toBe(true);
      expect(await verifies(decoded.value, mallory.keyPair.publicKey)).toBe(false);
      expect(await verifies({ ...decoded.value, sig: "" })).toBe(false);
    });
  });

  describe("TestSyncEvent_Immutability (differs): changing a field invalidates the signature, if Go signs that field", () => {
    test.each(services)(
      "%s: every signed field is covered, with the old id and with a recomputed id",
      async (kind) => {
        const event = signSyncEvent(eventOfKind(kind), "alice", alice.keyPair);
        const covered: readonly string[] = kinds[kind].signedFields;
        for (const [field, value] of Object.entries(event.payload)) {
          const payload = { ...event.payload, [field]: changeValue(value) };
          const altered = { ...event, payload } as SyncEvent;
          const isCovered = covered.includes(field);
          expect({ field, verifies: await verifies(altered) }).toEqual({
            field,
            verifies: !isCovered,
          });
          expect({ field, sameId: eventId(altered) === event.id }).toEqual({
            field,
            sameId: !isCovered,
          });
          if (isCovered) expect(await verifies({ ...altered, id: eventId(altered) })).toBe(false);
        }
      },
    );
  });

  test("TestSyncEvent_CheckpointCutoff: checkpoints before 1768271051 are ignored", async () => {
    const cutoffS = 1_768_271_051n;
    const checkpointAt = (as_of_time: bigint): SyncEvent => {
      const { observation } = kinds.checkpoint.payload;
      const payload = checkpointOf(bob, [bob, carol], { as_of_time, observation });
      return newSyncEvent("checkpoint", (as_of_time + 60n) * 1_000_000_000n, payload);
    };
    await expectDroppedOnAllPaths(checkpointAt(cutoffS - 1n), "stale");
    expect((await createAttackedNara().ingest([checkpointAt(cutoffS)])).added).toBe(1);
  });
});
