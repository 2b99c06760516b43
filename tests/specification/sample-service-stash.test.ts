/**
 * Tests the specification's chapter "Sample Service (Stash)". Each statement has one test here, in
 * the same order and under the same headings.
 */

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { createVault, type Sealed } from "../../src/nara/identity/seal.ts";
import { service } from "../../src/nara/runtime/service.ts";
import {
  stashRecovered,
  stashRequest,
  stashResponse,
  stashStore,
} from "../../src/nara/services/stash/messages.ts";
import { notePlaintext } from "../../src/nara/services/stash/note.ts";
import { stashService } from "../../src/nara/services/stash/stash.ts";
import { createMockRuntime, type MockPeer } from "../../src/nara/testing/mock-runtime.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { createNetwork, seedOf } from "../support/network.ts";

const crypto = createNobleCrypto();
const note = { text: "mine", savedAtMs: 9 };
const vaultOf = (seed: string) => createVault(seedOf(seed), createSeededRandom(1));

/** Starts the stash service on the mock runtime. */
function createScene() {
  const vault = vaultOf("alice of the seed");
  const mock = createMockRuntime({ services: [stashService], crypto, vault });
  const recoveries = mock.record(stashRecovered);
  return {
    stash: mock.runtime.apiOf(stashService),
    mock,
    vault,
    recoveredCounts: () => recoveries.map(({ payload }) => payload.count),
    returnCopy: (from: string, sealed: Sealed) =>
      mock.deliver(mock.peer(from), stashResponse, responsePayload(mock.me, sealed)),
  };
}

const storePayloadOf = (owner: MockPeer, text = "sealed") => ({
  owner_id: owner.id,
  owner: owner.name,
  ts: 1,
  nonce: new Uint8Array(24),
  ciphertext: utf8(text),
});

function responsePayload(from: { readonly id: string }, sealed: Sealed) {
  return { owner_id: from.id, request_id: "", found: true, ...sealed, stored_at: 5 };
}

const sourceOf = (file: string): string =>
  readFileSync(new URL(`../../src/nara/services/stash/${file}`, import.meta.url), "utf8");
const sources = readdirSync(new URL("../../src/nara/services/stash/", import.meta.url))
  .filter((file) => file.endsWith(".ts") && !file.endsWith(".test.ts"))
  .map(sourceOf);

describe("1. Purpose", () => {
  test("it provides distributed, encrypted storage for nara state", async () => {
    const network = createNetwork();
    const [alice, ...confidants] = ["alice", "bob", "carol", "dave"].map((name, index) =>
      network.join(name, { meshIp: `100.64.0.${index + 1}` }),
    );
    await network.clock.advance(30_000);
    const writing = alice?.writeNote("mine");
    await network.clock.advance(5000);
    expect((await writing)?.ok).toBe(true);
    for (const confidant of confidants) {
      const { stored, bytes } = confidant.runtime.apiOf(stashService).stats();
      expect([stored, bytes > 24 + 16]).toEqual([1, true]);
    }
  });

  test("it is decoupled and message-driven: it imports no other service", () => {
    const imported = sources.flatMap((source) =>
      [...source.matchAll(/from "(\.\.\/[^"]+)"/g)].map(([, path]) => path ?? ""),
    );
    expect(imported.length).toBeGreaterThan(0);
    expect(imported.filter((path) => /^\.\.\/[a-z-]+\//.test(path))).toEqual([]);
  });
});

describe("2. Conceptual model", () => {
  test("the stash is an encrypted blob of data stored on a peer", async () => {
    const { stash, mock } = createScene();
    await mock.deliver(mock.peer("bob"), stashStore, storePayloadOf(mock.peer("bob")));
    expect(stash.stats()).toMatchObject({ stored: 1, bytes: 24 + 6 });
  });

  test("the recovery is a boot-time sequence of broadcast and messages from peer to peer", async () => {
    const network = createNetwork();
    const join = (name: string, index: number) =>
      network.join(name, { meshIp: `100.64.0.${index}` });
    const alice = join("alice", 1);
    for (const [index, name] of ["bob", "carol", "dave"].entries()) join(name, index + 2);
    await network.clock.advance(30_000);
    void alice.writeNote("mine");
    await network.clock.advance(5000);
    void alice.stop();
    await network.clock.advance(5000);
    const before = network.mesh.traffic.length;
    const reopened = join("alice", 1);
    await network.clock.advance(20_000);
    expect((await unwrap(reopened.readNote())).note?.text).toBe("mine");
    expect(network.published("nara/plaza/stash_refresh", "alice")).not.toEqual([]);
    const kinds = network.mesh.traffic
      .slice(before)
      .map(({ request }) => /"kind":"(stash:\w+)"/.exec(fromUtf8(request.body))?.[1]);
    expect(kinds).toContain("stash:response");
  });
});

describe("3. Service logic and implementation", () => {
  test("initialisation: it is given a runtime, a scoped log and an empty map", async () => {
    const { stash, mock } = createScene();
    expect(stash.stats()).toEqual({ stored: 0, bytes: 0, confidants: 0 });
    await mock.deliver(mock.peer("bob"), stashStore, storePayloadOf(mock.peer("bob")));
    expect(mock.log).toContainEqual({
      level: "info",
      service: "stash",
      text: "stored a note for bob",
    });
  });

  test("declaring behaviours: an external protocol and a local notification", () => {
    const declared = stashService.messages!;
    const kinds = declared.flatMap(({ kind, response }) =>
      response ? [kind, response.kind] : kind,
    );
    expect(kinds).toEqual([
      "stash:store",
      "stash:ack",
      "stash:request",
      "stash:response",
      "stash:recovered",
    ]);
    expect(stashRecovered.scope).toBe("local");
    expect(createScene().mock.runtime.plazaFilters).toContain("nara/plaza/stash_refresh");
    expect(stashStore.emit.map(({ name }) => name)).toEqual(["sign", "transport: peer"]);
  });

  test("handlers see verified messages only: unknown, forged and foreign ones change nothing", async () => {
    const { stash, mock } = createScene();
    const bob = mock.peer("bob");
    const stranger = mock.stranger("mallory");
    expect(await mock.deliver(stranger, stashStore, storePayloadOf(stranger))).toMatchObject({
      reason: "unknown_sender",
    });
    const genuine = JSON.parse(bob.say(stashStore, storePayloadOf(bob)));
    const { signature } = JSON.parse(bob.say(stashStore, storePayloadOf(bob, "other")));
    const forged = JSON.stringify({ ...genuine, signature });
    expect(await mock.runtime.receiveFromPeer(forged)).toMatchObject({
      reason: "invalid_signature",
    });
    await mock.deliver(mock.peer("carol"), stashStore, storePayloadOf(bob));
    expect(stash.stats().stored).toBe(0);
  });

  test("ciphertext and nonce are stored by the id of the sender", async () => {
    const { mock } = createScene();
    const bob = mock.peer("bob");
    await mock.deliver(bob, stashStore, storePayloadOf(bob, "sealed text"));
    await mock.deliver(bob, stashRequest, { owner_id: bob.id, request_id: "" });
    await mock.clock.advance(0);
    const payload = JSON.parse(mock.sent.at(-1)?.text ?? "").payload;
    expect(payload).toMatchObject({
      owner_id: bob.id,
      found: true,
      nonce: btoa("\0".repeat(24)),
      ciphertext: btoa("sealed text"),
    });
  });
});

describe("4. Local message passing", () => {
  test("stash:recovered reports that the note is back, and does not leave the nara", async () => {
    const { stash, mock, vault, returnCopy, recoveredCounts } = createScene();
    await mock.runtime.start();
    await mock.clock.advance(1000);
    for (const name of ["bob", "carol"])
      await returnCopy(name, vault.seal(notePlaintext(note, mock.me.id)));
    await mock.clock.advance(1000);
    expect(stash.note()).toEqual(note);
    expect(recoveredCounts()).toEqual([1]);
    expect([...mock.sent, ...mock.plaza.traffic]).toEqual([]);
  });

  test("a search that finds nothing ends with a count of 0", async () => {
    const { mock, recoveredCounts } = createScene();
    await mock.runtime.start();
    await mock.clock.advance(120_000);
    expect(recoveredCounts()).toEqual([0]);
  });
});

describe("5. Using what the runtime offers", () => {
  test("scoped logging: every line has the name of the service", async () => {
    const { mock } = createScene();
    await mock.deliver(mock.peer("bob"), stashStore, storePayloadOf(mock.peer("bob")));
    await mock.deliver(mock.peer("bob"), stashStore, {
      ...storePayloadOf(mock.peer("bob")),
      ts: 0,
    });
    expect(mock.log.length).toBeGreaterThan(1);
    expect(new Set(mock.log.map(({ service }) => service))).toEqual(new Set(["stash"]));
  });

  test("the key derives from the soul, outside the service", () => {
    const text = utf8("text");
    const opened = vaultOf("alice of the seed").open(vaultOf("alice of the seed").seal(text));
    expect(opened).toEqual({ ok: true, value: text });
    for (const source of sources.filter((text) => !text.includes("createVault("))) {
      expect(source).not.toMatch(/symmetricKey|hkdf|soul\.seed/);
    }
  });

  test("the service sees plaintext and ciphertext only", () => {
    const { nonce, ciphertext } = vaultOf("alice").seal(utf8("words"));
    expect(nonce).toHaveLength(24);
    expect(ciphertext).toHaveLength(5 + 16);
    for (const file of ["owner.ts", "confidant.ts", "messages.ts"]) {
      expect(sourceOf(file)).not.toMatch(/noble|createVault|symmetricKey/);
    }
  });
});

describe("6. Testing the service", () => {
  test("the mock runtime delivers a store request without a network, and the stash is stored", async () => {
    const { stash, mock } = createScene();
    const bob = mock.peer("bob");
    expect((await mock.deliver(bob, stashStore, storePayloadOf(bob))).type).toBe("accepted");
    expect(stash.stats().stored).toBe(1);
  });
});

describe("7. Failure modes", () => {
  test("a stash that cannot be decrypted is logged as an error, and reported with a count of 0", async () => {
    const { stash, mock, recoveredCounts } = createScene();
    const sealed = vaultOf("somebody else").seal(utf8("text"));
    await mock.deliver(mock.peer("bob"), stashResponse, responsePayload(mock.me, sealed));
    expect(stash.note()).toBeUndefined();
    expect(mock.log).toContainEqual({
      level: "error",
      service: "stash",
      text: "failed to decrypt the note returned by bob: decryption failed: invalid ciphertext or wrong key",
    });
    expect(recoveredCounts()).toEqual([0]);
  });

  test("undecryptable copies neither prevent a recovery nor revoke it", async () => {
    const { mock, vault, returnCopy, recoveredCounts } = createScene();
    const garbage = vaultOf("somebody else").seal(utf8("text"));
    await returnCopy("mallory", garbage);
    await returnCopy("bob", vault.seal(notePlaintext(note, mock.me.id)));
    await returnCopy("trudy", garbage);
    expect(recoveredCounts()).toEqual([0, 1]);
  });

  test("a malformed response is dropped before any handler", async () => {
    const { stash, mock, vault } = createScene();
    const handled = mock.record(stashResponse);
    const sealed = vault.seal(notePlaintext({ text: "mine", savedAtMs: 9 }, mock.me.id));
    const text = mock.peer("bob").say(stashResponse, responsePayload(mock.me, sealed));
    for (const broken of [text.slice(0, -1), text.replace('"found":true', '"found":1')]) {
      expect((await mock.runtime.receiveFromPeer(broken)).type).toBe("dropped");
    }
    expect(handled).toEqual([]);
    expect(stash.note()).toBeUndefined();
  });
});

describe("8. Test oracle", () => {
  test("a stash:store message results in a record, and is acknowledged", async () => {
    const { stash, mock } = createScene();
    const bob = mock.peer("bob");
    const text = bob.say(stashStore, storePayloadOf(bob));
    await mock.runtime.receiveFromPeer(text);
    await mock.clock.advance(0);
    expect(stash.stats().stored).toBe(1);
    expect(JSON.parse(mock.sent.at(-1)?.text ?? "")).toMatchObject({
      kind: "stash:ack",
      to_id: bob.id,
      in_reply_to: JSON.parse(text).id,
      payload: { owner_id: bob.id, success: true },
    });
  });

  test("emitting stash:recovered triggers every service that has a handler for it", () => {
    const calls: string[] = [];
    const services = ["first", "second"].map((name) =>
      service({
        name,
        setup(nara) {
          nara.on(stashRecovered, ({ payload }) => void calls.push(`${name} ${payload.count}`));
          return {};
        },
      }),
    );
    createMockRuntime({ services, crypto }).emitLocal(stashRecovered, { count: 1 });
    expect(calls).toEqual(["first 1", "second 1"]);
  });

  test("decrypting a stash with a different nara id fails, even with the same key", async () => {
    const { stash, mock, vault, returnCopy, recoveredCounts } = createScene();
    await returnCopy("bob", vault.seal(notePlaintext(note, "another-id")));
    expect(stash.note()).toBeUndefined();
    expect(mock.log).toMatchObject([{ level: "error", service: "stash" }]);
    expect(recoveredCounts()).toEqual([0]);
  });
});
