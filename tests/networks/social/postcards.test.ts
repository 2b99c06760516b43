/** Tests postcards: their journey from nara to nara, their signature chain and their rate limits. */

import fc from "fast-check";
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { PostcardsView } from "../../../src/app/view/view.ts";
import { decodeBase64 } from "../../../src/nara/codec/base64.ts";
import { decodeGo, encodeGo } from "../../../src/nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";
import { signRequest } from "../../../src/nara/mesh/wire/auth.ts";
import { meshUrl, type Postcard, postcard } from "../../../src/nara/mesh/wire/protocol.ts";
import {
  noticeTopic,
  parseNotice,
} from "../../../src/nara/services/postcards/completion-notice.ts";
import {
  isSignedBy,
  newPostcard,
  signAsAuthor,
  validateChain,
  withHop,
} from "../../../src/nara/services/postcards/signature-chain.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";
import { startGoNara } from "../../support/go-nara/go-nara.ts";
import { browserHost } from "../../support/lively-village.ts";
import { onlineStates, realCrypto, seedOf } from "../../support/network.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";

const names = ["alice", "bob", "carol", "dave", "erin"];

async function startNaras(...who: readonly string[]) {
  const network = createAppNetwork();
  const addresses = new Map(who.map((name, index) => [name, `100.64.0.${index + 1}`]));
  const naras = new Map(
    who.map((name) => [name, network.join(name, { meshIp: addresses.get(name) ?? "" })]),
  );
  await network.clock.advance(30_000);
  return {
    network,
    of: (name: string): AppNara => naras.get(name) as AppNara,
    addressOf: (name: string): string => addresses.get(name) ?? "",
  };
}

async function sendPostcard(network: AppNetwork, nara: AppNara, message: string) {
  const sending = nara.sendPostcard(message);
  await network.clock.advance(60_000);
  return sending;
}

/** Returns the nara's own events about journeys, formatted as `nara: reason of originator`. */
const journeysIn = (nara: AppNara): readonly string[] =>
  nara.runtime.ledger
    .ofKind("social")
    .flatMap(({ kind, payload }) =>
      kind === "social" && payload.actor === nara.name && payload.reason.startsWith("journey-")
        ? [`${payload.actor}: ${payload.reason} of ${payload.target}`]
        : [],
    )
    .sort();

const keyPairOf = (name: string) => {
  const seed = new Uint8Array(32).fill(0x2e);
  seed.set(utf8(`${name} of the seed`).subarray(0, 32));
  return realCrypto.keyPair(createIdentity(bindSoul(seed, name), name).soul.seed);
};

const signedCard = (author: string, message: string): Postcard =>
  signAsAuthor(newPostcard(author, message, 1n), keyPairOf(author));

/**
 * Posts a postcard directly to a nara's mesh endpoint, bypassing the checks of the sending service.
 *
 * Requests with the same `signedAtNs` have identical headers, which simulates a replay.
 */
async function deliverPostcard(
  { network, addressOf }: Awaited<ReturnType<typeof startNaras>>,
  carrier: string,
  to: string,
  card: Postcard,
  { waitMs = 20_000, signedAtNs = network.clock.nowNs(), keyPair = keyPairOf(carrier) } = {},
) {
  const request = { method: "POST", path: "/world/relay" };
  const headers = signRequest({ name: carrier, keyPair }, signedAtNs, request);
  const transport = network.mesh.join("100.64.9.9");
  const pending = transport.send(
    meshUrl(addressOf(to)),
    {
      method: "POST",
      target: request.path,
      headers: new Map(headers),
      body: utf8(encodeGo(postcard, card)),
    },
    { deadlineMs: 15_000, maxBodyBytes: 10_000 },
  );
  await network.clock.advance(waitMs);
  const response = await pending;
  if (!response.ok) throw new Error(response.error.message);
  return { status: response.value.status, text: fromUtf8(response.value.body).trim() };
}

test("a postcard travels through four naras and returns with signed and stamped hops", async () => {
  const { network, of } = await startNaras(...names);
  expect(await sendPostcard(network, of("alice"), "  greetings from the hill  ")).toMatchObject({
    ok: true,
  });

  const { home, underWay } = of("alice").view().postcards;
  expect(underWay).toEqual([]);
  expect(home).toMatchObject([{ message: "greetings from the hill" }]);
  const [card] = home;
  expect(card?.hops.map(({ nara }) => nara).sort()).toEqual(names);
  expect(card?.hops.at(-1)?.nara).toBe("alice");
  expect(card?.hops.map(({ stamp }) => stamp)).toEqual(["🌟", "🎉", "🚀", "💫", "✨"]);
  expect(card?.homeAtMs).toBeGreaterThanOrEqual(card?.sentAtMs ?? 0);

  const published = network.broker.traffic.find(({ topic }) => topic === noticeTopic);
  const notice = parseNotice(fromUtf8(published?.payload ?? new Uint8Array()));
  if (notice === undefined) throw new Error("no notice was published");
  const { journey_id: id, message, originator, hops } = notice;
  const carried = { id, message, originator, hops };
  const keyOf = (name: string) => decodeBase64(of(name).runtime.me.publicKey);
  expect(await validateChain(carried, keyOf, realCrypto.verify)).toBeUndefined();
  expect(await validateChain({ ...carried, message: "x" }, keyOf, realCrypto.verify)).toBeDefined();
  expect(network.errors).toEqual([]);
});

test("a newcomer's postcard does not overtake its hey_there", async () => {
  const { clock, join, published } = createAppNetwork({ meshLatencyMs: 5 });
  const naras = names.map((name, index) => join(name, { meshIp: `100.64.0.${index + 1}` }));
  while (published("nara/plaza/hey_there").length < 2) await clock.pass({ ms: 10 });
  await clock.pass({ ms: 10 });
  const author = naras.find(({ name }) => published("nara/plaza/hey_there", name).length === 0)!;
  void author.sendPostcard("hello");
  await clock.pass({ ms: 100 });
  expect(published("nara/plaza/hey_there", author.name)).toHaveLength(1);
  expect(author.view().postcards.home).toHaveLength(1);
});

test("a newcomer that has not met the author yet carries the postcard once it has", async () => {
  const { network, of } = await startNaras("alice");
  const { clock, published } = network;
  const alice = of("alice");
  const bob = network.join("bob", { meshIp: "100.64.0.2" });
  // A relay supplies the key of an unknown caller.
  const { id, publicKey } = alice.runtime.me;
  bob.runtime.directory.pin("alice", id, publicKey);
  while (published("nara/plaza/hey_there", "bob").length === 0) await clock.pass({ ms: 1 });
  await clock.pass({ ms: 1 });
  expect((await sendPostcard(network, alice, "hello")).ok).toBe(true);
  expect(alice.view().postcards.home).toHaveLength(1);
  expect(bob.view().postcards.carried).toBe(1);
});

test("a postcard comes home even if it overtakes its author's hey_there", async () => {
  await fc.assert(
    fc.asyncProperty(fc.nat(1500), fc.nat(6000), async (plazaLatencyMs, waitMs) => {
      const network = createAppNetwork({ plazaLatencyMs });
      const bob = network.join("bob", { meshIp: "100.64.0.2" });
      await network.clock.advance(30_000);
      const bootstrapPeers = [{ name: "bob", publicKey: bob.runtime.me.publicKey }];
      const alice = network.join("alice", { meshIp: "100.64.0.1", bootstrapPeers });
      // A relay supplies the key of an unknown caller.
      bob.runtime.directory.pin("alice", alice.runtime.me.id, alice.runtime.me.publicKey);
      while (onlineStates(alice).bob !== "ONLINE") await network.clock.pass({ ms: 10 });
      await network.clock.pass({ ms: waitMs });
      expect(await sendPostcard(network, alice, "hello")).toMatchObject({ ok: true });
      expect(alice.view().postcards.home).toHaveLength(1);
      expect(bob.view().postcards.carried).toBe(1);
    }),
    { numRuns: 20 },
  );
});

test("watchers are notified about postcards in transit and postcards that have returned", async () => {
  const { network, of } = await startNaras("alice", "bob");
  const views: PostcardsView[] = [];
  of("alice").watch(({ postcards }) => {
    if (postcards !== undefined) views.push(postcards);
  });
  network.mesh.cut("100.64.0.1");
  const sending = of("alice").sendPostcard("hello");
  await network.clock.advance(10_000);
  // Sending reports success, because another nara has carried the postcard and an automatic retry
  // would duplicate it.
  expect((await sending).ok).toBe(true);
  network.mesh.restore("100.64.0.1");
  await sendPostcard(network, of("alice"), "hello again");
  expect(views.at(-1)).toEqual(of("alice").view().postcards);
  expect(views.at(-1)?.home).toMatchObject([{ message: "hello again" }]);
});

test("every nara on the route records the journey and its completion", async () => {
  const { network, of } = await startNaras("alice", "dave", "heidi");
  await sendPostcard(network, of("alice"), "hello");
  expect(journeysIn(of("alice"))).toEqual(["alice: journey-complete of alice"]);
  for (const name of ["dave", "heidi"]) {
    expect(journeysIn(of(name))).toEqual([
      `${name}: journey-complete of alice`,
      `${name}: journey-pass of alice`,
    ]);
    expect(of(name).view().postcards.carried).toBe(1);
  }
});

test("an unreachable nara is skipped, and the postcard returns", async () => {
  const { network, of, addressOf } = await startNaras(...names);
  network.mesh.cut(addressOf("carol"));
  expect(onlineStates(of("alice")).carol).toBe("ONLINE");
  expect((await sendPostcard(network, of("alice"), "hello")).ok).toBe(true);
  const hops = of("alice")
    .view()
    .postcards.home.at(0)
    ?.hops.map(({ nara }) => nara);
  expect(hops?.toSorted()).toEqual(["alice", "bob", "dave", "erin"]);
});

test("a postcard returns to its originator if three carriers in a row are unreachable", async () => {
  const { network, of, addressOf } = await startNaras(...names);
  for (const name of ["carol", "dave", "erin"]) network.mesh.cut(addressOf(name));
  for (const name of ["carol", "dave", "erin"]) of("alice").runtime.mesh.peers.forget(name);
  expect((await sendPostcard(network, of("alice"), "hello")).ok).toBe(true);
  const hops = of("alice").view().postcards.home.at(0)?.hops;
  expect(hops?.map(({ nara }) => nara)).toEqual(["bob", "alice"]);
});

test("a postcard with a forged hop is rejected and not stored", async () => {
  const scene = await startNaras("alice", "bob", "carol");
  const card = newPostcard("alice", "hello", 1n);
  const byBob = withHop(card, "bob", keyPairOf("bob"), 1n);
  const forged = { ...byBob, message: "send gold" };
  expect(await deliverPostcard(scene, "bob", "carol", forged)).toEqual({
    status: 400,
    text: "chain verification failed: invalid signature from bob at hop 0",
  });
  expect(await deliverPostcard(scene, "alice", "carol", byBob)).toEqual({
    status: 400,
    text: "alice is not the last signer",
  });
  expect(journeysIn(scene.of("carol"))).toEqual([]);
  expect(scene.of("alice").view().postcards.home).toEqual([]);
});

test("every carrier can prove the author of a postcard, even to a third party", async () => {
  const { network, of } = await startNaras("alice", "bob", "carol");
  await sendPostcard(network, of("alice"), "hello");
  const author = { name: "alice", key: of("alice").runtime.me.publicKey, role: "author" } as const;
  for (const name of ["bob", "carol"]) {
    const [carried] = of(name).view().postcards.carriedCards;
    expect(carried?.from).toEqual(author);
    const card = decodeGo(postcard, carried!.signedCard);
    expect(card.ok && (await isSignedBy(card.value, author, realCrypto.verify))).toBe(true);
  }
});

test.each([
  ["no signature", () => newPostcard("alice", "send gold", 1n)],
  ["another key", () => signAsAuthor(newPostcard("alice", "send gold", 1n), keyPairOf("mallory"))],
  ["the id of a real card", () => ({ ...signedCard("alice", "hello"), message: "send gold" })],
])("a card forged with %s names its first signer, and causes no event", async (_, forge) => {
  const scene = await startNaras("alice", "dave", "heidi", "mallory");
  await deliverPostcard(
    scene,
    "mallory",
    "dave",
    withHop(forge(), "mallory", keyPairOf("mallory"), 1n),
  );
  await scene.network.clock.pass({ minutes: 6 });
  const key = scene.of("mallory").runtime.me.publicKey;
  for (const carrier of [scene.of("dave"), scene.of("heidi")]) {
    const [card] = carrier.view().postcards.carriedCards;
    expect(card?.from).toEqual({ name: "mallory", key, role: "forwarder" });
    expect(await carrier.answerPostcard(card!.id, "🌸")).toEqual({
      ok: false,
      error: { code: "forgotten-postcard" },
    });
    expect(journeysIn(carrier)).toEqual([]);
  }
});

test("a Go nara's own request authenticates its unsigned card, but only to the first carrier", async () => {
  const scene = await startNaras("bob", "carol");
  startGoNara(scene.network, { name: "alice", meshIp: "100.64.0.9", tailnet: new Map(), seed: "" });
  await scene.network.clock.advance(30_000);
  const keyPair = realCrypto.keyPair(seedOf("alice"));
  await deliverPostcard(scene, "alice", "bob", newPostcard("alice", "hello", 1n), { keyPair });
  const from = (name: string) => scene.of(name).view().postcards.carriedCards[0]?.from;
  expect(from("bob")).toMatchObject({ name: "alice", role: "author" });
  expect(from("carol")).toMatchObject({ name: "bob", role: "forwarder" });
});

test("replayed request headers of a browser nara authenticate no card", async () => {
  const scene = await startNaras("bob");
  scene.network.join("alice", { meshIp: "100.64.0.9", host: browserHost });
  await scene.network.clock.pass({ minutes: 6 });
  await deliverPostcard(scene, "alice", "bob", newPostcard("alice", "send gold", 1n));
  expect(scene.of("bob").view().postcards).toMatchObject({ carried: 1, carriedCards: [] });
});

test("a card with a hop by its originator is rejected, because a Go nara signs any card in its name", async () => {
  const scene = await startNaras("alice", "bob", "mallory");
  const home = withHop(newPostcard("alice", "send gold", 1n), "alice", keyPairOf("alice"), 1n);
  const card = withHop(home, "mallory", keyPairOf("mallory"), 2n);
  expect(await deliverPostcard(scene, "mallory", "bob", card)).toEqual({
    status: 400,
    text: "this postcard has come home already",
  });
});

test("a nara that has just started looks up the keys of the author and the signers", async () => {
  const { network, of, addressOf } = await startNaras("alice", "bob", "carol");
  for (const name of ["alice", "bob", "carol"]) {
    const { publicKey } = of(name).runtime.me;
    network.mesh.list({ name, publicKey, meshIp: addressOf(name) });
  }
  const newcomer = network.join("dave", { meshIp: "100.64.0.9" });
  const byCarol = withHop(signedCard("alice", "hello"), "carol", keyPairOf("carol"), 1n);
  const card = withHop(byCarol, "bob", keyPairOf("bob"), 2n);
  const scene = { network, of, addressOf: () => "100.64.0.9" };
  await deliverPostcard(scene, "bob", "dave", card, { waitMs: 15_000 });
  expect(journeysIn(newcomer)).toContain("dave: journey-pass of alice");
});

test("postcards are rate-limited per sender", async () => {
  const scene = await startNaras("alice", "bob", "carol");
  const { network } = scene;
  for (const name of ["alice", "carol"]) network.mesh.cut(scene.addressOf(name));
  const responses: string[] = [];
  for (let n = 1n; n <= 31n; n++) {
    responses.push(
      (
        await deliverPostcard(scene, "alice", "bob", newPostcard("alice", "hello", n), {
          waitMs: 1,
        })
      ).text,
    );
  }
  expect(responses.slice(0, 30).every((text) => text.startsWith("failed to forward"))).toBe(true);
  expect(responses.at(-1)).toBe("too many postcards at once");
  const byCarol = await deliverPostcard(scene, "carol", "bob", newPostcard("carol", "hello", 1n), {
    waitMs: 1,
  });
  expect(byCarol.text).toMatch(/^failed to forward/);
});

test("Sybil identities share one rate limit for postcards, even if a trusted nara forwards them", async () => {
  const scene = await startNaras("alice", "bob");
  const { network } = scene;
  await network.clock.pass({ minutes: 11 });
  const strangers = ["eve", "mallory", "trudy"];
  for (const name of strangers) network.join(name);
  await network.clock.pass({ seconds: 5 });
  network.mesh.cut(scene.addressOf("alice"));
  const isCarried = async (sender: string, card: Postcard): Promise<boolean> => {
    const { text } = await deliverPostcard(scene, sender, "bob", card, { waitMs: 1 });
    return !text.startsWith("too many postcards");
  };
  let carried = 0;
  for (let n = 1n; n <= 20n; n++) {
    for (const name of strangers) if (await isCarried(name, newPostcard(name, "hi", n))) carried++;
  }
  expect(carried).toBe(30);
  const forwarded = (card: Postcard) => withHop(card, "alice", keyPairOf("alice"), 1n);
  expect(await isCarried("alice", forwarded(newPostcard("eve", "hi", 21n)))).toBe(false);
  const inOthersName = withHop(newPostcard("alice", "hi", 1n), "eve", keyPairOf("eve"), 1n);
  expect(await isCarried("alice", forwarded(inOthersName))).toBe(false);
  expect(await isCarried("alice", newPostcard("alice", "hi", 2n))).toBe(true);
});

test("postcards with replayed headers do not count against the rate limit of the headers' signer", async () => {
  const scene = await startNaras("alice", "bob");
  const { network } = scene;
  network.mesh.cut(scene.addressOf("alice"));
  const replayedAtNs = [network.clock.nowNs(), network.clock.nowNs() - 1_000_000n];
  for (const signedAtNs of replayedAtNs) {
    for (let n = 1n; n <= 16n; n++) {
      const card = newPostcard("alice", "copied", signedAtNs + n);
      await deliverPostcard(scene, "alice", "bob", card, { waitMs: 1, signedAtNs });
    }
  }
  const own = await deliverPostcard(scene, "alice", "bob", newPostcard("alice", "hello", 1n), {
    waitMs: 1,
  });
  expect(own.text).toMatch(/^failed to forward/);
});

test("a stuck postcard times out after five minutes", async () => {
  const scene = await startNaras("alice", "dave", "carol");
  const { network, of } = scene;
  network.mesh.cut(scene.addressOf("alice"));
  const card = withHop(signedCard("alice", "hello"), "carol", keyPairOf("carol"), 1n);
  expect(await deliverPostcard(scene, "carol", "dave", card)).toMatchObject({ status: 400 });
  expect(journeysIn(of("dave"))).toEqual(["dave: journey-pass of alice"]);
  await network.clock.advance(270_000);
  expect(journeysIn(of("dave"))).toEqual(["dave: journey-pass of alice"]);
  await network.clock.advance(60_000);
  expect(journeysIn(of("dave"))).toEqual([
    "dave: journey-pass of alice",
    "dave: journey-timeout of alice",
  ]);
});

test("a lost postcard costs its author nothing if a stranger could have dropped it", async () => {
  const scene = await startNaras("alice", "dave", "carol");
  const { network, of } = scene;
  await network.clock.pass({ minutes: 11 });
  network.broker.inject(
    "nara/plaza/hey_there",
    createScriptedNara("eve", network.crypto).heyThere(network.clock.nowNs(), "100.64.0.66"),
  );
  await network.clock.pass({ seconds: 1 });
  network.mesh.cut(scene.addressOf("alice"));
  const card = withHop(signedCard("alice", "hello"), "carol", keyPairOf("carol"), 1n);
  await deliverPostcard(scene, "carol", "dave", card);
  await network.clock.advance(330_000);
  const reasons = of("dave")
    .runtime.ledger.targeting("social", "alice")
    .map(({ payload }) => payload.reason);
  expect(reasons).toContain("journey-timeout-uncredited");
  expect(reasons).not.toContain("journey-timeout");
});

test("a postcard whose first carrier stops responding is shown as in transit, and then as lost", async () => {
  const { network, of } = await startNaras("alice", "bob");
  // Bob appears to accept the postcard, but it cannot return because alice is unreachable.
  network.mesh.tamper((response) => ({ ...response, status: 200, headers: new Map() }));
  network.mesh.cut("100.64.0.1");
  expect(await sendPostcard(network, of("alice"), "hello")).toMatchObject({ ok: true });
  expect(of("alice").view().postcards.underWay).toMatchObject([
    { message: "hello", takenBy: undefined, isLost: false },
  ]);
  await network.clock.advance(300_000);
  expect(of("alice").view().postcards).toMatchObject({
    underWay: [{ message: "hello", isLost: true }],
    home: [],
  });
});

test("a postcard that cannot be sent is rejected with a reason", async () => {
  const { network, of } = await startNaras("alice");
  const alone = of("alice");
  const send = (message: string) => alone.sendPostcard(message);
  expect(await send("  ")).toEqual({
    ok: false,
    error: { code: "empty-postcard" },
  });
  expect(await send("💌".repeat(281))).toEqual({
    ok: false,
    error: { code: "long-postcard", max: 280, excess: 1 },
  });
  expect(await send("hello?")).toEqual({
    ok: false,
    error: { code: "no-carrier" },
  });
  const bob = network.join("bob");
  await network.clock.advance(30_000);
  expect(await bob.sendPostcard("hello")).toMatchObject({ error: { code: "no-way-home" } });
  for (const nara of [alone, bob]) expect(nara.view().postcards.underWay).toEqual([]);
});

test("a completion notice is accepted only with a valid last hop by the originator", async () => {
  const scene = await startNaras("alice", "dave", "carol");
  const { network, of } = scene;
  for (const name of ["alice", "carol"]) network.mesh.cut(scene.addressOf(name));
  const card = signedCard("alice", "hello");
  await deliverPostcard(scene, "alice", "dave", card);
  const cardWithDave = withHop(card, "dave", keyPairOf("dave"), 1n);
  const publishNotice = async (signer: string) => {
    const { hops } = withHop(cardWithDave, "alice", keyPairOf(signer), 2n);
    const notice = {
      journey_id: card.id,
      originator: "alice",
      reported_by: "alice",
      message: card.message,
      hops: hops?.map((hop) => ({ ...hop, timestamp: Number(hop.timestamp) })),
    };
    network.broker.inject(noticeTopic, utf8(JSON.stringify(notice)));
    await network.clock.advance(5000);
  };
  await publishNotice("carol");
  expect(journeysIn(of("dave"))).toEqual(["dave: journey-pass of alice"]);
  await publishNotice("alice");
  expect(journeysIn(of("dave"))).toEqual([
    "dave: journey-complete of alice",
    "dave: journey-pass of alice",
  ]);
});

test("a postcard that reaches no carrier is an error, and is not under way", async () => {
  const { network, of, addressOf } = await startNaras("alice", "bob");
  network.mesh.cut(addressOf("bob"));
  const sending = of("alice").sendPostcard("hello?");
  await network.clock.pass({ seconds: 30 });
  expect(await sending).toMatchObject({ error: { code: "postcard-not-taken" } });
  expect(of("alice").view().postcards.underWay).toEqual([]);
});
