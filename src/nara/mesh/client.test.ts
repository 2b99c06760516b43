import { beforeEach, describe, expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createInMemoryMesh, type InMemoryMesh } from "../../simulation/in-memory-mesh.ts";
import { createVirtualClock, type VirtualClock } from "../../simulation/virtual-clock.ts";
import { type MeshTransport, noMesh } from "../base/ports.ts";
import { err, ok } from "../base/result.ts";
import { encodeBase64 } from "../codec/base64.ts";
import { utf8 } from "../codec/utf8.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../events/sync-event.ts";
import { cursorAfter } from "../sync/sync-response.ts";
import { addEvent } from "../testing/add-event.ts";
import { toPrintedEvent, zineText } from "../testing/event-lists.ts";
import {
  createMeshNara,
  type MeshNara,
  type MeshNaraSettings,
  testIdentityNamed,
} from "../testing/mesh-nara.ts";
import { createMeshClient, type MeshClient } from "./client.ts";
import { createPeerRegistry, maxPeers, type PeerRegistry } from "./peers.ts";
import { createKeyResolver } from "./resolve-key.ts";
import { signResponse } from "./wire/auth.ts";

const alice = testIdentityNamed("alice");
const bob = testIdentityNamed("bob");
const carol = testIdentityNamed("carol");
const everybody = [alice, bob, carol];
const bobsIp = "100.64.0.2";
const carolsIp = "100.64.0.3:9000";
const noble = createNobleCrypto();
type Peer = typeof alice;

let clock: VirtualClock;
let mesh: InMemoryMesh;
let peers: PeerRegistry;
let client: MeshClient;
let naraBob: MeshNara;
let bobsTransport: MeshTransport;

const naraOf = (me: Peer, more: Partial<MeshNaraSettings> = {}): MeshNara =>
  createMeshNara({ me, keyPair: me.keyPair, clock, known: everybody, ...more });

beforeEach(() => {
  clock = createVirtualClock();
  mesh = createInMemoryMesh({ clock, latencyMs: 10 });
  peers = createPeerRegistry();
  bobsTransport = mesh.join(bobsIp);
  naraBob = naraOf(bob, { meshIp: bobsIp, coordinates: { x: 1, y: 2, height: 0.5, error: 1 } });
  bobsTransport.serve(naraBob.handle);
  peers.addHint("bob", bobsIp);
  client = createMeshClient({
    transport: mesh.join("100.64.0.1"),
    me: alice,
    directory: naraOf(alice).keyring,
    clock,
    crypto: noble,
    peers,
  });
});

/** Advances the clock by a minute, and returns the result of the promise. */
async function afterOneMinute<Value>(promise: Promise<Value>): Promise<Value> {
  await clock.advance(60_000);
  return promise;
}

const tease = (author: Peer, tsNs = clock.nowNs(), target = "carol"): SyncEvent =>
  signSyncEvent(
    newSyncEvent("social", tsNs, {
      type: "tease",
      actor: author.name,
      target,
      reason: "high-restarts",
    }),
    author.name,
    author.keyPair,
  );

/** Makes bob's address respond with `text`, signed by `by`. */
const respondAsBob = (text: string, by: Peer = bob, signedAtNs = clock.nowNs()): void => {
  const body = utf8(text);
  bobsTransport.serve(async () => ({
    status: 200,
    headers: new Map(signResponse(by, signedAtNs, body)),
    body,
  }));
};

describe("requests of alice to bob", () => {
  test("alice gets the round-trip time, the key and the coordinates", async () => {
    expect(await afterOneMinute(client.ping("bob"))).toEqual({
      ok: true,
      value: { rttMs: 20, publicKey: bob.publicKey, meshIp: bobsIp },
    });
    expect(mesh.traffic[0]?.request.headers.get("x-nara-from")).toBe("alice");
    expect(await afterOneMinute(client.fetchCoordinates("bob"))).toEqual({
      ok: true,
      value: { x: 1, y: 2, height: 0.5, error: 1 },
    });
    expect(peers.isProven("bob")).toBe(false);
  });

  test("zines are exchanged, and both are signed", async () => {
    const [hers, his] = [tease(alice), tease(bob)];
    addEvent(naraBob.ledger, his);
    const zine = await afterOneMinute(client.exchangeZine("bob", [toPrintedEvent(hers)]));
    expect(zine.ok && zine.value.events.map(({ id }) => id).sort()).toEqual(
      [his.id, hers.id].sort(),
    );
    expect(naraBob.ledger.has(hers.id)).toBe(true);
  });

  test("all events of bob are fetched, page by page", async () => {
    const events = Array.from({ length: 10 }, (_, index) =>
      tease(bob, clock.nowNs() - BigInt(1000 - index)),
    );
    for (const event of events) addEvent(naraBob.ledger, event);
    const fetchedIds: string[] = [];
    let cursorNs: bigint | undefined = 0n;
    for (let pages = 0; cursorNs !== undefined && pages < 9; pages++) {
      const page = await afterOneMinute(
        client.fetchEvents("bob", { mode: "page", pageSize: 4, cursorNs }),
      );
      if (!page.ok) throw new Error(page.error.message);
      fetchedIds.push(...page.value.events.map(({ id }) => id));
      cursorNs = cursorAfter(page.value, cursorNs);
    }
    expect(fetchedIds).toEqual(events.map(({ id }) => id));
  });

  test("the response to an event says whether bob has stored it", async () => {
    const event = tease(alice);
    expect(await afterOneMinute(client.sendEvent("bob", event))).toEqual({ ok: true, value: true });
    expect(await afterOneMinute(client.sendEvent("bob", event))).toEqual({
      ok: true,
      value: false,
    });
    expect(await afterOneMinute(client.sendEvent("bob", tease(carol)))).toEqual({
      ok: false,
      error: {
        type: "rejected",
        status: 403,
        message: "server returned 403: from is not the sender",
      },
    });
  });

  test("a runtime message is routed by the name of its recipient, not by its id", async () => {
    const received: string[] = [];
    const receiveMessage = async (text: string) => void received.push(text);
    bobsTransport.serve(naraOf(bob, { more: { receiveMessage } }).handle);
    const message = '{"from":"alice"}';
    expect(await afterOneMinute(client.sendMessage("bob", message))).toBeUndefined();
    expect(received).toEqual([message]);
    expect(await afterOneMinute(client.sendMessage("nobody", "{}"))).toBe(
      "no address of nobody is known",
    );
  });

  test("the error for a rejected postcard contains bob's reason", async () => {
    const card = { id: "AAAAAAAAAAAAAAAAAAAAAA==", message: "hi", originator: "alice", hops: null };
    const cards: unknown[] = [];
    const serve = (carry: Parameters<typeof naraOf>[1]) =>
      bobsTransport.serve(naraOf(bob, carry).handle);
    serve({
      more: {
        carryPostcard: async (carried, sender) => {
          cards.push([carried, sender]);
          return ok(undefined);
        },
      },
    });
    expect(await afterOneMinute(client.relayPostcard("bob", card))).toEqual({
      ok: true,
      value: undefined,
    });
    expect(cards).toEqual([[{ ...card, hops: [] }, "alice"]]);
    serve({
      more: { carryPostcard: async () => err("journey stuck - no next nara available") },
    });
    expect(await afterOneMinute(client.relayPostcard("bob", card))).toMatchObject({
      ok: false,
      error: { message: "server returned 400: journey stuck - no next nara available" },
    });
  });
});

describe("responses that alice rejects", () => {
  const errorOf = async (pending: Promise<unknown>): Promise<unknown> => {
    const result = (await afterOneMinute(pending)) as {
      readonly error?: { type: string; message: string };
    };
    return result.error;
  };
  const syncError = () => errorOf(client.fetchEvents("bob", { mode: "sample" }));

  test("a response that was modified in transit", async () => {
    mesh.tamper((response) => ({ ...response, body: utf8("{}") }));
    expect(await syncError()).toEqual({
      type: "untrusted",
      message: "response signature verification failed",
    });
    expect(peers.isProven("bob")).toBe(false);
  });

  test("a response that repeats its list of events", async () => {
    const body = utf8(`{${Array(11).fill(`"events":[${Array(10_000).fill("{}")}]`)}}`);
    mesh.tamper((response) => ({ ...response, body }));
    expect(await syncError()).toMatchObject({
      type: "untrusted",
    });
  });

  test("an unsigned response", async () => {
    mesh.tamper(({ status, body }) => ({ status, headers: new Map(), body }));
    expect(await syncError()).toMatchObject({ message: "missing auth headers in response" });
  });

  test("a response with a valid signature of another nara", async () => {
    respondAsBob('{"from":"carol","success":true}', carol);
    expect(await errorOf(client.sendEvent("bob", tease(alice)))).toMatchObject({
      type: "untrusted",
      message: "carol responded instead of bob",
    });
    expect(peers.addressesOf("bob")).toEqual([]);
  });

  test("a response with a stale timestamp", async () => {
    respondAsBob('{"from":"bob","success":true}', bob, clock.nowNs() - 45_000_000_000n);
    expect(await errorOf(client.sendEvent("bob", tease(alice)))).toMatchObject({
      type: "untrusted",
      message: "clock skew with bob is too large",
    });
  });

  test("a list of events that is unsigned or from another nara", async () => {
    respondAsBob('{"from":"carol","events":null,"ts":1700000000,"sig":""}');
    expect(await syncError()).toMatchObject({ message: "the list of events is from carol" });
    peers.addHint("bob", bobsIp);
    respondAsBob(
      `{"from":"bob","events":null,"ts":1700000000,"sig":"${encodeBase64(new Uint8Array(64))}"}`,
    );
    expect(await syncError()).toMatchObject({
      message: "the signature of the list of events is invalid",
    });
  });

  test("an old zine, although its author has signed it", async () => {
    respondAsBob(zineText([], bob, clock.nowNs() - 86_400_000_000_000n));
    expect(await errorOf(client.exchangeZine("bob", []))).toMatchObject({
      message: "the zine is stale",
    });
  });

  test("a ping response with another name or key", async () => {
    respondAsBob('{"from":"carol","public_key":"","mesh_ip":"","t":1}');
    expect(await errorOf(client.ping("bob"))).toMatchObject({
      message: "carol responded instead of bob",
    });
    respondAsBob(`{"from":"bob","public_key":"${carol.publicKey}","mesh_ip":"","t":1}`);
    expect(await errorOf(client.ping("bob"))).toMatchObject({
      message: "bob responded with another key",
    });
  });

  test("a response that is not JSON", async () => {
    respondAsBob("no JSON");
    expect(await syncError()).toMatchObject({ message: "invalid response: malformed" });
  });
});

describe("addresses that alice uses", () => {
  test("a liveness ping goes only to a proven address", async () => {
    expect(await afterOneMinute(client.pingProvenAddress("bob"))).toMatchObject({
      error: { type: "no_address" },
    });
    peers.setProven("bob", "100.64.0.99");
    peers.addHint("bob", bobsIp);
    expect(await afterOneMinute(client.pingProvenAddress("bob"))).toMatchObject({
      error: { type: "unreachable" },
    });
    expect(await afterOneMinute(client.ping("bob"))).toMatchObject({ ok: true });
  });

  test("without an address, no request is sent", async () => {
    expect(await afterOneMinute(client.ping("carol"))).toMatchObject({
      ok: false,
      error: { type: "no_address", message: "no address of carol is known" },
    });
  });

  test("the proven address is tried first, then the hint, which stays a hint", async () => {
    peers.setProven("bob", "100.64.0.20");
    peers.addHint("bob", bobsIp);
    expect((await afterOneMinute(client.sendEvent("bob", tease(alice)))).ok).toBe(true);
    expect(peers.addressesOf("bob")).toEqual(["100.64.0.20", bobsIp]);
  });

  test("a hint that leads to another nara is deleted, and the proven address stays", async () => {
    mesh.join(carolsIp).serve(naraOf(carol).handle);
    peers.setProven("bob", bobsIp);
    mesh.cut(bobsIp);
    peers.addHint("bob", carolsIp);
    expect(await afterOneMinute(client.sendEvent("bob", tease(alice)))).toMatchObject({
      error: { type: "untrusted", message: "carol responded instead of bob" },
    });
    expect(peers.addressesOf("bob")).toEqual([bobsIp]);
  });

  test("a request without a response times out", async () => {
    const stalled = createMeshClient({
      transport: { ...noMesh, send: () => new Promise(() => {}) },
      me: alice,
      directory: naraOf(alice).keyring,
      clock,
      crypto: noble,
      peers,
    });
    expect(await afterOneMinute(stalled.ping("bob"))).toMatchObject({ error: { type: "timeout" } });
    const requests = Array.from({ length: 65 }, () => stalled.ping("bob"));
    expect(await requests[64]).toMatchObject({ error: { type: "busy" } });
    expect(await afterOneMinute(requests[63]!)).toMatchObject({ error: { type: "timeout" } });
    const next = stalled.ping("bob");
    expect(await afterOneMinute(next)).toMatchObject({ error: { type: "timeout" } });
  });
});

describe("a nara that alice does not know", () => {
  const dave = testIdentityNamed("dave");
  /**
   * Creates a resolver that starts at bob. Every ping fails, so no key is pinned and only the
   * lookup is tested.
   */
  const resolverWith = (queryPeer: MeshClient["queryPeer"]) =>
    createKeyResolver({
      me: "alice",
      clock,
      peers,
      directory: naraOf(alice).keyring,
      client: { queryPeer, ping: async () => err({ type: "timeout", message: "dave is away" }) },
      hints: async () => [],
      neighbours: () => ["bob"],
    });

  test("is looked up by following redirects from one neighbour to the next", async () => {
    const carolIsThere = { name: "carol", meshIp: carolsIp, isOnline: true };
    bobsTransport.serve(naraOf(bob, { neighbours: [carolIsThere] }).handle);
    peers.addHint("carol", carolsIp);
    const daveIsThere = { name: "dave", meshIp: "100.64.0.4", isOnline: false };
    mesh.join(carolsIp).serve(naraOf(carol, { known: [dave], neighbours: [daveIsThere] }).handle);
    await afterOneMinute(resolverWith(client.queryPeer)("dave"));
    expect(peers.addressesOf("dave")).toEqual(["100.64.0.4"]);
    expect(mesh.traffic.map(({ request }) => request.target)).toEqual([
      "/peer/query?target=dave&asked=alice,bob",
      "/peer/query?target=dave&asked=alice,bob,carol",
    ]);
  });

  test("is looked up at nine neighbours at most, and again after ten minutes", async () => {
    let queries = 0;
    const resolveKey = resolverWith(async () => ok({ type: "redirect", name: `n${++queries}` }));
    expect(await resolveKey("dave")).toBe(false);
    expect(queries).toBe(9);
    await clock.advance(599_999);
    expect(await resolveKey("dave")).toBe(false);
    expect(queries).toBe(9);
    await clock.advance(1);
    await resolveKey("dave");
    expect(queries).toBe(18);
  });

  test("stays unknown if the response contains no valid key", async () => {
    bobsTransport.serve(async () => ({
      status: 200,
      headers: new Map(),
      body: utf8('{"target":"dave","public_key":"AAAA","mesh_ip":"100.64.0.4"}'),
    }));
    expect(await afterOneMinute(resolverWith(client.queryPeer)("dave"))).toBe(false);
    expect(peers.addressesOf("dave")).toEqual([]);
  });
});

test("the registry is bounded, and hints about new naras evict no established peer", () => {
  const peers = createPeerRegistry((name) => (name.startsWith("hinted") ? "new" : "stayed"));
  for (const name of ["one", "two"]) peers.setProven(name, "100.64.0.1");
  for (let count = 0; count < 2 * maxPeers; count++) peers.addHint(`hinted-${count}`, "100.64.0.9");
  expect(peers.size).toBeLessThanOrEqual(maxPeers);
  expect(peers.addressesOf("hinted-0")).toEqual([]);
  expect(["one", "two"].every(peers.isProven)).toBe(true);
  peers.setProven("one", undefined);
  expect(peers.addressesOf("one")).toEqual([]);
  peers.addHint("two", "x".repeat(257));
  expect(peers.addressesOf("two")).toEqual(["100.64.0.1"]);
  peers.forget("two");
  expect(peers.isProven("two")).toBe(false);
});
