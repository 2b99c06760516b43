import { beforeEach, describe, expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { accept, refuse } from "../base/outcome.ts";
import { type MeshTransport, noMesh } from "../base/ports.ts";
import { encodeBase64 } from "../codec/base64.ts";
import { utf8 } from "../codec/utf8.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../events/sync-event.ts";
import { cursorAfter } from "../sync/sync-response.ts";
import { addEvent } from "../testing/add-event.ts";
import { toPrintedEvent, zineText } from "../testing/event-lists.ts";
import { createInMemoryMesh, type InMemoryMesh } from "../testing/in-memory-mesh.ts";
import {
  createMeshNara,
  type MeshNara,
  type MeshNaraSettings,
  personNamed,
} from "../testing/mesh-nara.ts";
import { createVirtualClock, type VirtualClock } from "../testing/virtual-clock.ts";
import { createMeshClient, type MeshClient } from "./client.ts";
import { createPeerRegistry, maxPeers, type PeerRegistry } from "./peers.ts";
import { createKeyResolver } from "./resolve-key.ts";
import { signResponse } from "./wire/auth.ts";

const alice = personNamed("alice");
const bob = personNamed("bob");
const carol = personNamed("carol");
const everybody = [alice, bob, carol];
const bobsIp = "100.64.0.2";
const carolsIp = "100.64.0.3:9000";
const noble = createNobleCrypto();
type Person = typeof alice;

let clock: VirtualClock;
let mesh: InMemoryMesh;
let peers: PeerRegistry;
let client: MeshClient;
let skews: [string, number][];
let naraBob: MeshNara;
let bobsDoor: MeshTransport;

const naraOf = (me: Person, more: Partial<MeshNaraSettings> = {}): MeshNara =>
  createMeshNara({ me, keyPair: me.keyPair, clock, known: everybody, ...more });

beforeEach(() => {
  clock = createVirtualClock();
  mesh = createInMemoryMesh({ clock, latencyMs: 10 });
  peers = createPeerRegistry();
  skews = [];
  bobsDoor = mesh.join(bobsIp);
  naraBob = naraOf(bob, { meshIp: bobsIp, coordinates: { x: 1, y: 2, height: 0.5, error: 1 } });
  bobsDoor.serve(naraBob.ask);
  peers.addHint("bob", bobsIp);
  client = createMeshClient({
    transport: mesh.join("100.64.0.1"),
    me: alice,
    keyring: naraOf(alice).keyring,
    clock,
    crypto: noble,
    peers,
    noteSkew: (name, aheadMs) => void skews.push([name, aheadMs]),
  });
});

/** The result after at most a minute. */
async function soon<Value>(promise: Promise<Value>): Promise<Value> {
  await clock.advance(60_000);
  return promise;
}

const tease = (person: Person, tsNs = clock.nowNs(), target = "carol"): SyncEvent =>
  signSyncEvent(
    newSyncEvent("social", tsNs, {
      type: "tease",
      actor: person.name,
      target,
      reason: "high-restarts",
    }),
    person.name,
    person.keyPair,
  );

/** Makes bob's address answer with this, signed by `signer`. */
const bobSays = (text: string, by: Person = bob, signedAtNs = clock.nowNs()): void => {
  const body = utf8(text);
  bobsDoor.serve(async () => ({
    status: 200,
    headers: new Map(signResponse(by, signedAtNs, body)),
    body,
  }));
};

describe("requests of alice to bob", () => {
  test("alice gets the round trip, the key and the coordinates", async () => {
    expect(await soon(client.ping("bob"))).toEqual({
      ok: true,
      value: { rttMs: 20, publicKey: bob.publicKey, meshIp: bobsIp },
    });
    expect(mesh.traffic[0]?.request.headers.get("x-nara-from")).toBe("alice");
    expect(await soon(client.fetchCoordinates("bob"))).toEqual({
      ok: true,
      value: { x: 1, y: 2, height: 0.5, error: 1 },
    });
    expect(peers.isProven("bob")).toBe(false);
  });

  test("zines are exchanged, and both are signed", async () => {
    const [hers, his] = [tease(alice), tease(bob)];
    addEvent(naraBob.ledger, his);
    const zine = await soon(client.exchangeZine("bob", [toPrintedEvent(hers)]));
    expect(zine.ok && zine.value.events.map(({ id }) => id).sort()).toEqual(
      [his.id, hers.id].sort(),
    );
    expect(naraBob.ledger.has(hers.id)).toBe(true);
  });

  test("all events of bob are fetched, page by page", async () => {
    const said = Array.from({ length: 10 }, (_, index) =>
      tease(bob, clock.nowNs() - BigInt(1000 - index)),
    );
    for (const event of said) addEvent(naraBob.ledger, event);
    const walked: string[] = [];
    let cursorNs: bigint | undefined = 0n;
    for (let pages = 0; cursorNs !== undefined && pages < 9; pages++) {
      const page = await soon(client.fetchEvents("bob", { mode: "page", pageSize: 4, cursorNs }));
      if (!page.ok) throw new Error(page.refusal.why);
      walked.push(...page.value.events.map(({ id }) => id));
      cursorNs = cursorAfter(page.value, cursorNs);
    }
    expect(walked).toEqual(said.map(({ id }) => id));
  });

  test("the answer to an event says whether bob keeps it", async () => {
    const event = tease(alice);
    expect(await soon(client.sendEvent("bob", event))).toEqual({ ok: true, value: true });
    expect(await soon(client.sendEvent("bob", event))).toEqual({ ok: true, value: false });
    expect(await soon(client.sendEvent("bob", tease(carol)))).toEqual({
      ok: false,
      refusal: { type: "refused", status: 403, why: "server returned 403: from is not the sender" },
    });
  });

  test("a runtime message is sent by the name of its receiver, whatever its id is", async () => {
    const heard: string[] = [];
    const receiveMessage = async (text: string) => void heard.push(text);
    bobsDoor.serve(naraOf(bob, { more: { receiveMessage } }).ask);
    const message = '{"from":"alice"}';
    expect(await soon(client.sendMessage(alice.id, message, "bob"))).toBeUndefined();
    expect(heard).toEqual([message]);
    expect(await soon(client.sendMessage("nobody", "{}", ""))).toBe("peer not registered: nobody");
  });

  test("a refused postcard comes with bob's own reason", async () => {
    const card = { id: "AAAAAAAAAAAAAAAAAAAAAA==", message: "hi", originator: "alice", hops: null };
    const cards: unknown[] = [];
    const serve = (carry: Parameters<typeof naraOf>[1]) => bobsDoor.serve(naraOf(bob, carry).ask);
    serve({
      more: {
        carryPostcard: async (carried, sender) => {
          cards.push([carried, sender]);
          return accept(undefined);
        },
      },
    });
    expect(await soon(client.relayPostcard("bob", card))).toEqual({ ok: true, value: undefined });
    expect(cards).toEqual([[{ ...card, hops: [] }, "alice"]]);
    serve({
      more: { carryPostcard: async () => refuse("journey stuck - no next nara available") },
    });
    expect(await soon(client.relayPostcard("bob", card))).toMatchObject({
      ok: false,
      refusal: { why: "server returned 400: journey stuck - no next nara available" },
    });
  });
});

describe("answers that alice refuses", () => {
  const refusalOf = async (asked: Promise<unknown>): Promise<unknown> => {
    const outcome = (await soon(asked)) as { readonly refusal?: { type: string; why: string } };
    return outcome.refusal;
  };
  const askSync = () => refusalOf(client.fetchEvents("bob", { mode: "sample" }));

  test("an answer that was changed on its way", async () => {
    mesh.tamper((answer) => ({ ...answer, body: utf8("{}") }));
    expect(await askSync()).toEqual({
      type: "untrusted",
      why: "response signature verification failed",
    });
    expect(peers.isProven("bob")).toBe(false);
  });

  test("an answer that repeats its list of events is refused", async () => {
    const body = utf8(`{${Array(11).fill(`"events":[${Array(10_000).fill("{}")}]`)}}`);
    mesh.tamper((answer) => ({ ...answer, body }));
    expect(await askSync()).toMatchObject({
      type: "untrusted",
    });
  });

  test("an unsigned answer", async () => {
    mesh.tamper(({ status, body }) => ({ status, headers: new Map(), body }));
    expect(await askSync()).toMatchObject({ why: "missing auth headers in response" });
  });

  test("an answer with a valid signature of another nara", async () => {
    bobSays('{"from":"carol","success":true}', carol);
    expect(await refusalOf(client.sendEvent("bob", tease(alice)))).toMatchObject({
      type: "untrusted",
      why: "carol answers in place of bob",
    });
    expect(peers.addressesOf("bob")).toEqual([]);
  });

  test("an answer with a wrong time, which also shows how far the clocks differ", async () => {
    bobSays('{"from":"bob","success":true}', bob, clock.nowNs() - 45_000_000_000n);
    expect(await refusalOf(client.sendEvent("bob", tease(alice)))).toMatchObject({
      type: "untrusted",
      why: "the clock of bob differs too much from the clock of this nara",
    });
    expect(skews).toEqual([["bob", 45_020]]);
  });

  test("a list of events that is unsigned or from another nara", async () => {
    bobSays('{"from":"carol","events":null,"ts":1700000000,"sig":""}');
    expect(await askSync()).toMatchObject({ why: "the list of events is from carol" });
    peers.addHint("bob", bobsIp);
    bobSays(
      `{"from":"bob","events":null,"ts":1700000000,"sig":"${encodeBase64(new Uint8Array(64))}"}`,
    );
    expect(await askSync()).toMatchObject({
      why: "the signature of the list of events is invalid",
    });
  });

  test("an old zine, although its author has signed it", async () => {
    bobSays(zineText([], bob, clock.nowNs() - 86_400_000_000_000n));
    expect(await refusalOf(client.exchangeZine("bob", []))).toMatchObject({
      why: "the zine is stale",
    });
  });

  test("a ping with another name or key in its answer", async () => {
    bobSays('{"from":"carol","public_key":"","mesh_ip":"","t":1}');
    expect(await refusalOf(client.ping("bob"))).toMatchObject({
      why: "carol answers in place of bob",
    });
    bobSays(`{"from":"bob","public_key":"${carol.publicKey}","mesh_ip":"","t":1}`);
    expect(await refusalOf(client.ping("bob"))).toMatchObject({
      why: "bob answers with another key",
    });
  });

  test("an answer that is not JSON", async () => {
    bobSays("no JSON");
    expect(await askSync()).toMatchObject({ why: "unreadable answer: malformed" });
  });
});

describe("addresses that alice uses", () => {
  test("a ping that shows who is online goes only to a proven address", async () => {
    expect(await soon(client.pingProvenAddress("bob"))).toMatchObject({
      refusal: { type: "no_address" },
    });
    peers.setProven("bob", "100.64.0.99");
    peers.addHint("bob", bobsIp);
    expect(await soon(client.pingProvenAddress("bob"))).toMatchObject({
      refusal: { type: "unreachable" },
    });
    expect(await soon(client.ping("bob"))).toMatchObject({ ok: true });
  });

  test("without an address, no request is sent", async () => {
    expect(await soon(client.ping("carol"))).toMatchObject({
      ok: false,
      refusal: { type: "no_address", why: "no address of carol is known" },
    });
  });

  test("the proven address is tried first, then the hint, which stays a hint", async () => {
    peers.setProven("bob", "100.64.0.20");
    peers.addHint("bob", bobsIp);
    expect((await soon(client.sendEvent("bob", tease(alice)))).ok).toBe(true);
    expect(peers.addressesOf("bob")).toEqual(["100.64.0.20", bobsIp]);
  });

  test("a hint that leads to another nara is deleted, and the proven address stays", async () => {
    mesh.join(carolsIp).serve(naraOf(carol).ask);
    peers.setProven("bob", bobsIp);
    mesh.cut(bobsIp);
    peers.addHint("bob", carolsIp);
    expect(await soon(client.sendEvent("bob", tease(alice)))).toMatchObject({
      refusal: { type: "untrusted", why: "carol answers in place of bob" },
    });
    expect(peers.addressesOf("bob")).toEqual([bobsIp]);
  });

  test("a request without an answer ends after its deadline", async () => {
    const deaf = createMeshClient({
      transport: { ...noMesh, send: () => new Promise(() => {}) },
      me: alice,
      keyring: naraOf(alice).keyring,
      clock,
      crypto: noble,
      peers,
    });
    expect(await soon(deaf.ping("bob"))).toMatchObject({ refusal: { type: "timeout" } });
    const asked = Array.from({ length: 65 }, () => deaf.ping("bob"));
    expect(await asked[64]).toMatchObject({ refusal: { type: "busy" } });
    expect(await soon(asked[63]!)).toMatchObject({ refusal: { type: "timeout" } });
    const next = deaf.ping("bob");
    expect(await soon(next)).toMatchObject({ refusal: { type: "timeout" } });
  });
});

describe("a nara that alice does not know", () => {
  const dave = personNamed("dave");
  /** Asks bob. Nobody confirms a key, so only the search is tested. */
  const resolverWith = (askAboutPeer: MeshClient["askAboutPeer"]) =>
    createKeyResolver({
      me: "alice",
      clock,
      peers,
      keyring: naraOf(alice).keyring,
      client: { askAboutPeer, ping: async () => refuse({ type: "timeout", why: "dave is away" }) },
      hints: async () => [],
      neighbours: () => ["bob"],
    });

  test("is searched from one neighbour to the next", async () => {
    const carolIsThere = { name: "carol", meshIp: carolsIp, isOnline: true };
    bobsDoor.serve(naraOf(bob, { neighbours: [carolIsThere] }).ask);
    peers.addHint("carol", carolsIp);
    const daveIsThere = { name: "dave", meshIp: "100.64.0.4", isOnline: false };
    mesh.join(carolsIp).serve(naraOf(carol, { known: [dave], neighbours: [daveIsThere] }).ask);
    await soon(resolverWith(client.askAboutPeer)("dave"));
    expect(peers.addressesOf("dave")).toEqual(["100.64.0.4"]);
    expect(mesh.traffic.map(({ request }) => request.target)).toEqual([
      "/peer/query?target=dave&asked=alice,bob",
      "/peer/query?target=dave&asked=alice,bob,carol",
    ]);
  });

  test("is given up after nine neighbours, and searched again after ten minutes", async () => {
    let asked = 0;
    const resolveKey = resolverWith(async () => accept({ type: "ask", name: `n${++asked}` }));
    expect(await resolveKey("dave")).toBe(false);
    expect(asked).toBe(9);
    await clock.advance(599_999);
    expect(await resolveKey("dave")).toBe(false);
    expect(asked).toBe(9);
    await clock.advance(1);
    await resolveKey("dave");
    expect(asked).toBe(18);
  });

  test("stays unknown if the answer contains no valid key", async () => {
    bobsDoor.serve(async () => ({
      status: 200,
      headers: new Map(),
      body: utf8('{"target":"dave","public_key":"AAAA","mesh_ip":"100.64.0.4"}'),
    }));
    expect(await soon(resolverWith(client.askAboutPeer)("dave"))).toBe(false);
    expect(peers.addressesOf("dave")).toEqual([]);
  });
});

test("the number of peers is limited, and hints about new naras displace no established peer", () => {
  const peers = createPeerRegistry((name) => (name.startsWith("hinted") ? "new" : "stayed"));
  for (const name of ["one", "two"]) peers.setProven(name, "100.64.0.1");
  for (let count = 0; count < 2 * maxPeers; count++) peers.addHint(`hinted-${count}`, "100.64.0.9");
  expect(peers.size).toBeLessThanOrEqual(maxPeers);
  expect(peers.addressesOf("hinted-0")).toEqual([]);
  expect(peers.provenCount()).toBe(2);
  peers.setProven("one", "");
  expect(peers.addressesOf("one")).toEqual([]);
  peers.addHint("two", "x".repeat(257));
  expect(peers.addressesOf("two")).toEqual(["100.64.0.1"]);
  peers.forget("two");
  expect(peers.provenCount()).toBe(0);
});
