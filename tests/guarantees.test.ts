/**
 * Tests the protocol's guarantees for events and messages on the plaza. Each group of tests starts
 * with the name of the guarantee that it covers.
 */
import { createHash } from "node:crypto";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createNobleCrypto } from "../src/adapters/crypto/noble-crypto.ts";
import { encodeBase64 } from "../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../src/nara/codec/utf8.ts";
import {
  contentOf,
  decodeSyncEvent,
  type EventKindName,
  encodeSyncEvent,
  eventId,
  eventKinds,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
  signSyncEvent,
} from "../src/nara/events/sync-event.ts";
import { noLife } from "../src/nara/neighbours/life-record.ts";
import { zeroStatus } from "../src/nara/neighbours/status.ts";
import type { Draft, Message } from "../src/nara/runtime/behaviour.ts";
import { builtInService } from "../src/nara/runtime/service.ts";
import { howdy } from "../src/nara/services/presence/howdy.ts";
import { createMockRuntime } from "../src/nara/testing/mock-runtime.ts";
import { createAppNetwork } from "./support/app-network.ts";
import { isSignedBy, statusTextIn } from "./support/documented-signatures.ts";
import { createHostilePlaza } from "./support/hostile-plaza.ts";
import { onlineStates } from "./support/network.ts";
import { signatureClaim } from "./support/reference-verification.ts";
import { sampleStash, stashStore } from "./support/sample-stash.ts";

const crypto = createNobleCrypto();
const alice = crypto.keyPair(new Uint8Array(32).fill(1));
const mallory = crypto.keyPair(new Uint8Array(32).fill(2));
const aliceKey = encodeBase64(alice.publicKey);
const malloryKey = encodeBase64(mallory.publicKey);
const tsNs = 1_790_000_000_123_456_789n;

/** A payload of each event kind with all fields set, and the fields that its signature covers. */
const kinds: { readonly [Kind in EventKindName]: PayloadSample<Kind> } = {
  social: {
    payload: {
      type: "tease",
      actor: "alice",
      actor_id: "A",
      target: "bob",
      target_id: "B",
      reason: "comeback",
      witness: "carol",
    },
    signedFields: ["type", "actor", "target", "reason", "witness"],
  },
  ping: {
    payload: { observer: "alice", observer_id: "A", target: "bob", target_id: "B", rtt: 12.5 },
    signedFields: ["observer", "target", "rtt"],
  },
  observation: {
    payload: {
      observer: "alice",
      observer_id: "A",
      subject: "bob",
      subject_id: "B",
      type: "status-change",
      importance: 2n,
      is_backfill: true,
      online_state: "MISSING",
      start_time: 7n,
      restart_num: 8n,
      last_restart: 9n,
      cluster_name: "c",
      observer_uptime: 10n,
    },
    signedFields: ["observer", "subject", "type", "online_state", "start_time", "restart_num"],
  },
  "hey-there": {
    payload: { From: "alice", PublicKey: aliceKey, MeshIP: "10.0.0.1", ID: "A", Signature: "" },
    signedFields: ["From", "PublicKey", "MeshIP"],
  },
  chau: {
    payload: { From: "alice", PublicKey: aliceKey, ID: "A", Signature: "" },
    signedFields: ["From", "PublicKey"],
  },
  seen: {
    payload: {
      observer: "alice",
      observer_id: "A",
      subject: "bob",
      subject_id: "B",
      via: "mesh",
    },
    signedFields: ["observer", "subject", "via"],
  },
  checkpoint: {
    payload: {
      version: 2n,
      subject: "bob",
      subject_id: "B",
      previous_checkpoint_id: "P",
      observation: eventKinds.checkpoint.payload.zero().observation,
      as_of_time: 5n,
      round: 3n,
      voter_ids: ["V"],
      signatures: ["S"],
    },
    signedFields: ["subject_id", "as_of_time", "previous_checkpoint_id", "observation"],
  },
};

interface PayloadSample<Kind extends EventKindName> {
  readonly payload: Payloads[Kind];
  readonly signedFields: readonly (keyof Payloads[Kind])[];
}

const services = Object.keys(kinds) as readonly EventKindName[];
const eventOfKind = (kind: EventKindName): SyncEvent =>
  newSyncEvent(kind, tsNs, kinds[kind].payload as Partial<Payloads[EventKindName]>);

/** Returns a different value of the same type. */
const changeValue = (value: unknown): unknown => {
  if (typeof value === "string") return `${value}x`;
  if (typeof value === "bigint") return value + 1n;
  if (typeof value === "number") return value + 1;
  if (typeof value === "boolean") return !value;
  if (Array.isArray(value)) return [...value, "x"];
  return { ...(value as object), restarts: 99n };
};

const verifies = async (event: SyncEvent, publicKey = alice.publicKey): Promise<boolean> => {
  const claim = signatureClaim(event, publicKey);
  return claim !== undefined && (await crypto.verify([claim]))[0] === true;
};

describe("IDStability: the id of an event depends only on its time, service and content", () => {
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
    expect(signSyncEvent(event, "alice", alice).id).toBe(event.id);
    expect(eventId(signSyncEvent(event, "mallory", mallory))).toBe(event.id);
  });

  test("a different time or content gives a different id", () => {
    fc.assert(
      fc.property(
        fc.bigInt({ min: 1n, max: 2n ** 62n }),
        fc.bigInt({ min: 1n, max: 2n ** 62n }),
        fc.stringMatching(/^[a-z-]{1,10}$/),
        fc.stringMatching(/^[a-z-]{1,10}$/),
        (time, otherTime, reason, otherReason) => {
          const idOf = (ts: bigint, teaseReason: string): string =>
            newSyncEvent("social", ts, { ...kinds.social.payload, reason: teaseReason }).id;
          expect(idOf(time, reason) === idOf(otherTime, reason)).toBe(time === otherTime);
          expect(idOf(time, reason) === idOf(time, otherReason)).toBe(reason === otherReason);
        },
      ),
      { seed: 1 },
    );
  });
});

describe("Signing: a signature is valid under the signer's key and under no other", () => {
  test.each(services)("%s", async (kind) => {
    const event = eventOfKind(kind);
    expect(await verifies(event)).toBe(false);
    const decoded = decodeSyncEvent(encodeSyncEvent(signSyncEvent(event, "alice", alice)));
    if (!decoded.ok) throw new Error(decoded.error);
    expect(await verifies(decoded.value)).toBe(true);
    expect(await verifies(decoded.value, mallory.publicKey)).toBe(false);
    expect(await verifies({ ...decoded.value, sig: "" })).toBe(false);
  });
});

describe("Immutability: changing a signed field invalidates the signature", () => {
  test.each(services)(
    "%s: every signed field is covered, with the old id and with a recomputed id",
    async (kind) => {
      const event = signSyncEvent(eventOfKind(kind), "alice", alice);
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

  test("envelopes: id, time, service and emitter are signed", async () => {
    const event = signSyncEvent(eventOfKind("hey-there"), "alice", alice);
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

  test("runtime messages: id, kind, author, target, time and payload are signed", async () => {
    const mock = createMockRuntime({ services: [sampleStash().service], crypto });
    const bob = mock.peer("bob");
    const payload = {
      owner_id: bob.id,
      owner: "bob",
      ts: 5,
      nonce: new Uint8Array(24),
      ciphertext: Uint8Array.of(1),
    };
    const text = bob.say(stashStore, payload);
    const { signature } = JSON.parse(text);
    const changes: readonly Partial<Draft>[] = [
      { toId: "another" },
      { tsNs: 5n },
      { toId: undefined },
      { fromId: "another" },
    ];
    for (const change of changes) {
      const altered = bob
        .say(stashStore, payload, change)
        .replace(/"signature":"[^"]*"/, `"signature":"${signature}"`);
      expect((await mock.runtime.receiveFromPeer(altered)).type).toBe("dropped");
    }
    for (const [field, value] of Object.entries(payload)) {
      const other = value instanceof Uint8Array ? Uint8Array.of(9) : changeValue(value);
      const altered = bob
        .say(stashStore, { ...payload, [field]: other })
        .replace(/"signature":"[^"]*"/, `"signature":"${signature}"`);
      expect(await mock.runtime.receiveFromPeer(altered)).toMatchObject({
        reason: "invalid_signature",
      });
    }
    const renamed = text.replace('"kind":"stash:store"', '"kind":"stash:ack"');
    expect((await mock.runtime.receiveFromPeer(renamed)).type).toBe("dropped");
    expect((await mock.runtime.receiveFromPeer(text)).type).toBe("accepted");
  });

  test("a handler cannot change a message or its nested values", async () => {
    const attempts: string[] = [];
    const attempt = (change: () => unknown): void => {
      try {
        change();
        attempts.push("altered");
      } catch (error) {
        attempts.push(error instanceof TypeError ? "rejected" : "other");
      }
    };
    const changingService = builtInService({
      name: "meddler",
      messages: [howdy],
      setup(nara) {
        nara.on(howdy, (message) => {
          const { payload } = message;
          const observations = payload.me.observations as Map<string, unknown>;
          attempt(() => Object.assign(message, { from: "mallory" }));
          attempt(() => Object.assign(payload, { to: "mallory" }));
          attempt(() => Object.assign(payload.me.personality, { chill: 0 }));
          attempt(() => Object.assign(observations.get("carol") as object, { restarts: 9 }));
          attempt(() => observations.set("carol", noLife));
          attempt(() => observations.delete("carol"));
          attempt(() => observations.clear());
        });
        return {};
      },
    });
    const mock = createMockRuntime({ services: [changingService], crypto });
    await mock.runtime.start();
    await mock.clock.advance(10);
    const bob = mock.peer("bob");
    const observations = new Map([["carol", noLife]]);
    const me = { ...zeroStatus, publicKey: bob.publicKey, id: bob.id, observations };
    const payload = { from: "bob", to: "carol", seq: 1, you: noLife, neighbours: [] };
    const overrides: Partial<Draft> = { to: "carol" };
    const draft = {
      kind: "howdy",
      version: 1,
      tsNs,
      from: "bob",
      fromId: "",
      toId: undefined,
      inReplyTo: undefined,
      id: "",
      contentKey: undefined,
      signature: "",
      to: "carol",
      ...overrides,
      payload: { ...payload, me, signature: "" },
    } satisfies Message;
    const signature = encodeBase64(bob.keyPair.sign(howdy.envelope.signedBytes(draft)));
    const text = howdy.envelope.encode({ ...draft, signature });
    mock.plaza.inject("nara/plaza/howdy", utf8(text));
    await mock.clock.advance(10);
    await mock.runtime.settled();
    expect(attempts).toEqual(Array.from({ length: 7 }, () => "rejected"));
  });
});

test("ConnectJitter: the first message is published at a random time within 5 s after connecting", async () => {
  const delaysMs: number[] = [];
  for (let n = 0; n < 40; n++) {
    const { clock, join, published } = createAppNetwork();
    const nara = join(`nara-${n}`);
    await clock.pass({ seconds: 6 });
    const { plaza } = nara.view();
    const [first] = published("nara/");
    if (plaza.state !== "open") throw new Error(`the plaza is ${plaza.state}`);
    expect(first).toMatchObject({ svc: "hey-there", emitter: `nara-${n}` });
    delaysMs.push(Number(first?.ts) / 1e6 - plaza.sinceMs);
  }
  expect(Math.min(...delaysMs)).toBeGreaterThanOrEqual(-1);
  expect(Math.max(...delaysMs)).toBeLessThan(5001);
  for (let second = 0; second < 5; second++) {
    const delaysInSecond = delaysMs.filter((delay) => Math.floor(delay / 1000) === second);
    expect(delaysInSecond.length).toBeGreaterThanOrEqual(2);
  }
});

describe("SignedSyncEvents: receivers verify events from the plaza", () => {
  test("all events that naras publish are signed and accepted", async () => {
    const { clock, join, published, errors } = createAppNetwork();
    const bob = join("bob");
    const ana = join("ana");
    await clock.pass({ minutes: 10 });
    void ana.stop();
    await clock.pass({ seconds: 1 });
    for (const topic of ["nara/plaza/hey_there", "nara/plaza/social", "nara/plaza/chau"]) {
      const events = published(topic, "ana");
      expect(events.length).toBeGreaterThan(0);
      for (const { id, emitter, sig } of events) {
        expect({ emitter, bytes: Buffer.from(String(sig), "base64").length }).toEqual({
          emitter: "ana",
          bytes: 64,
        });
        expect(bob.runtime.ledger.get(String(id))).toMatchObject({ sig });
      }
    }
    expect(onlineStates(bob)).toEqual({ ana: "OFFLINE" });
    expect(bob.view().drops).toEqual([]);
    expect(errors).toEqual([]);
  });

  test("unsigned, altered and forged events are dropped and not stored", async () => {
    const network = createAppNetwork({ startNs: tsNs });
    const host = createHostilePlaza();
    const bob = network.join("bob", { plaza: host.plaza });
    await network.clock.advance(10);
    const receive = async (topic: string, text: string): Promise<string> => {
      const before = new Map(bob.runtime.drops.all().map(({ reason, count }) => [reason, count]));
      host.deliver(topic, utf8(text));
      await network.clock.settle();
      const counted = bob.runtime.drops
        .all()
        .find(({ reason, count }) => count !== (before.get(reason) ?? 0));
      return counted?.reason ?? "accepted";
    };
    const wireNames = { "hey-there": "hey_there", chau: "chau", social: "social" } as const;
    for (const kind of ["hey-there", "chau", "social"] as const) {
      const topic = `nara/plaza/${wireNames[kind]}`;
      const event = signSyncEvent(eventOfKind(kind), "alice", alice);
      const text = encodeSyncEvent(event);
      const parsed = JSON.parse(text);
      const payload = parsed[wireNames[kind]];
      const without = (field: string): string =>
        text.replace(new RegExp(`"${field}":"[^"]*",?`), "").replace(",}", "}");
      expect(await receive(topic, without("sig"))).toBe("unsigned");
      expect(await receive(topic, without("emitter"))).toBe("unsigned");
      expect(await receive(topic, text.replace(/"ts":\d+/, `"ts":${tsNs - 1n}`))).toBe(
        "id_mismatch",
      );
      expect(await receive(topic, text.replace(`"emitter":"alice"`, `"emitter":"mallory"`))).toBe(
        "not_its_author",
      );
      for (const field of kinds[kind].signedFields as readonly string[]) {
        const altered = text.replace(
          `"${field}":${JSON.stringify(payload[field])}`,
          `"${field}":"gossip"`,
        );
        expect(altered).not.toBe(text);
        expect(await receive(topic, altered)).not.toBe("accepted");
      }
      const forged = encodeSyncEvent(signSyncEvent(event, "alice", mallory));
      expect(await receive(topic, forged)).toBe("invalid_signature");
      expect(await receive(topic, text)).toBe("accepted");
      expect(await receive(topic, text)).toBe("duplicate");
      expect(bob.runtime.ledger.ofKind(kind)).toHaveLength(1);
    }
  });
});

describe("NewspaperSignature: the signature covers the exact bytes of the Status", () => {
  const createScene = async () => {
    const network = createAppNetwork();
    const host = createHostilePlaza();
    const bob = network.join("bob", { plaza: host.plaza });
    network.join("ana");
    await network.clock.pass({ minutes: 2 });
    const [first, second] = network.broker.traffic
      .filter(({ topic }) => topic === "nara/newspaper/ana")
      .map(({ payload }) => fromUtf8(payload));
    if (first === undefined || second === undefined) throw new Error("ana published no newspapers");
    const receive = async (text: string): Promise<string> => {
      const before = bob.runtime.drops.total;
      host.deliver("nara/newspaper/ana", utf8(text));
      await network.clock.settle();
      if (bob.runtime.drops.total === before) return "accepted";
      return bob.runtime.drops.of("invalid_signature") > 0 ? "rejected" : "rejected otherwise";
    };
    return {
      first,
      second,
      receive,
      ana: () => bob.view().neighbours.find(({ name }) => name === "ana"),
    };
  };

  test("a newspaper's signature is valid for the raw bytes, and the newspaper is accepted", async () => {
    const { first, receive, ana } = await createScene();
    const { Status, Signature } = JSON.parse(first);
    expect(isSignedBy(Status.PublicKey, utf8(statusTextIn(first)), Signature)).toBe(true);
    expect(await receive(first)).toBe("accepted");
    expect(ana()).toMatchObject({ id: Status.ID, flair: Status.Flair, online: "ONLINE" });
  });

  test("any change, addition, reordering or whitespace inside the Status is rejected", async () => {
    const { first, second, receive, ana } = await createScene();
    expect(await receive(first)).toBe("accepted");
    const before = ana();
    const status = statusTextIn(second);
    const { Status } = JSON.parse(second);
    const withStatus = (text: string): string => second.replace(status, () => text);
    const { LicensePlate, ...rest } = Status;
    for (const altered of [
      status.replace(/"Buzz":\d+/, '"Buzz":182'),
      status.replace('"Flair":"', '"Flair":"x'),
      status.replace("{", '{"New":1,'),
      status.replace("{", "{ "),
      status.replace(/}$/, ',"Buzz":1}'),
      status.replace('"Trend":""', '"Trend":"\\u0000"'),
      JSON.stringify({ ...rest, LicensePlate }),
      JSON.stringify(Status, null, 1),
    ]) {
      expect(altered).not.toBe(status);
      expect(await receive(withStatus(altered))).toBe("rejected");
    }
    expect(ana()).toEqual(before);
    expect(await receive(second)).toBe("accepted");
  });

  test("a change of a single byte in the Status is rejected", async () => {
    const { first, receive } = await createScene();
    const start = first.indexOf(statusTextIn(first));
    const length = statusTextIn(first).length;
    for (let index = start; index < start + length; index += 17) {
      const other = first[index] === "7" ? "8" : "7";
      expect(await receive(first.slice(0, index) + other + first.slice(index + 1))).not.toBe(
        "accepted",
      );
    }
    expect(await receive(first)).toBe("accepted");
  });

  test("unknown fields are signed too and are accepted", async () => {
    const network = createAppNetwork();
    const host = createHostilePlaza();
    const bob = network.join("bob", { plaza: host.plaza });
    await network.clock.advance(10);
    const receive = async (statusText: string, signature: string): Promise<boolean> => {
      const text = `{"From":"alice","Status":${statusText},"Signature":"${signature}"}`;
      const before = bob.runtime.drops.total;
      host.deliver("nara/newspaper/alice", utf8(text));
      await network.clock.settle();
      return bob.runtime.drops.total === before;
    };
    const statusText = `{ "Mood":{"deep":[1,2.50]}, "Flair":"🦊", "PublicKey":"${aliceKey}","ID":"id-of-alice" }`;
    const signature = encodeBase64(alice.sign(utf8(statusText)));
    expect(await receive(statusText.replace("2.50", "2.5"), signature)).toBe(false);
    expect(await receive(statusText.replace(aliceKey, malloryKey), signature)).toBe(false);
    expect(await receive(statusText, signature)).toBe(true);
    expect(bob.view().neighbours).toMatchObject([{ name: "alice", flair: "🦊" }]);
  });
});

test("ReconnectLoop: a nara reconnects after 5 to 34 whole seconds and publishes a new hey_there", async () => {
  const { clock, broker, join, published } = createAppNetwork();
  const ana = join("ana");
  await clock.pass({ seconds: 10 });
  const delaysS = new Set<number>();
  for (let round = 0; round < 60; round++) {
    broker.cut("ana", "connection lost");
    const { plaza } = ana.view();
    if (plaza.state !== "offline") throw new Error(`expected offline, not ${plaza.state}`);
    expect(plaza.reason).toBe("connection lost");
    const delayS = (Number(plaza.nextTryAtMs) - plaza.sinceMs) / 1000;
    delaysS.add(delayS);
    await clock.advance(delayS * 1000 - 1);
    expect(broker.clients()).toEqual([]);
    await clock.advance(2);
    expect(broker.clients()).toEqual(["ana"]);
    expect(ana.view().plaza.state).toBe("open");
  }
  expect(Math.min(...delaysS)).toBeGreaterThanOrEqual(5);
  expect(Math.max(...delaysS)).toBeLessThanOrEqual(34);
  expect([...delaysS].every(Number.isInteger)).toBe(true);
  expect(delaysS.size).toBeGreaterThan(15);
  const heyTheres = published("nara/plaza/hey_there", "ana").length;
  await clock.pass({ seconds: 6 });
  expect(published("nara/plaza/hey_there", "ana")).toHaveLength(heyTheres + 1);
  join("bob");
  await clock.pass({ seconds: 10 });
  expect(onlineStates(ana)).toEqual({ bob: "ONLINE" });
});

test("ReconnectLoop: a nara keeps retrying while the broker is down", async () => {
  const { clock, broker, join } = createAppNetwork();
  broker.down("stopped");
  const ana = join("ana");
  let attempts = 0;
  ana.watch(({ plaza }) => {
    if (plaza?.state === "connecting") attempts += 1;
  });
  await clock.pass({ hours: 2 });
  expect(ana.view().plaza.state).not.toBe("open");
  expect(attempts).toBeGreaterThan(7200 / 36);
  expect(attempts).toBeLessThan(7200 / 5 + 1);
  broker.up();
  await clock.pass({ seconds: 40 });
  expect(ana.view().plaza.state).toBe("open");
});
