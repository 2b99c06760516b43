import fc from "fast-check";
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { maxPostcardHops } from "../../base/limits.ts";
import { err, ok } from "../../base/result.ts";
import type { Postcard } from "../../mesh/wire/protocol.ts";
import { parseNotice } from "./completion-notice.ts";
import { createJourneys, type Journeys, journeyTimeoutMs, receivePostcard } from "./journeys.ts";
import { type CarrierCandidate, rankNextCarriers, sendToFirstAccepting } from "./route.ts";
import { type Hop, hopsOf, newPostcard, validateChain, withHop } from "./signature-chain.ts";

const crypto = createNobleCrypto();
const names = ["alice", "bob", "carol", "dave"];
const keyPairs = new Map(
  names.map((name, index) => [name, crypto.keyPair(new Uint8Array(32).fill(index + 1))]),
);
const keyPairOf = (name: string) => keyPairs.get(name) ?? crypto.keyPair(new Uint8Array(32));
const keyOf = (name: string) => keyPairs.get(name)?.publicKey;
const carriedBy = (card: Postcard, ...carriers: readonly string[]) =>
  carriers.reduce((signed, name) => withHop(signed, name, keyPairOf(name), 1000n), card);
const chainErrorOf = (card: Postcard) => validateChain(card, keyOf, crypto.verify);
const greeting = newPostcard("alice", "hello", 1n);

const arriveAt = (me: string, card: Postcard, sender: string, journeys = createJourneys(me)) =>
  receivePostcard(
    {
      me,
      keyPair: keyPairOf(me),
      journeys,
      verify: crypto.verify,
      keyOf,
      nowNs: () => 2_000_000_000_000n,
      monotonicMs: () => 0,
    },
    card,
    sender,
  );

const carrier = (name: string, clout = 0): CarrierCandidate => ({ name, clout, place: undefined });
const at = (name: string) => ({ name, place: undefined });

test("changing any signed field invalidates the chain", async () => {
  const whole = carriedBy(greeting, "bob", "carol", "dave");
  const changed = fc.string({ minLength: 1, maxLength: 8 });
  const change = fc.oneof(
    fc.tuple(fc.constantFrom("id", "message", "originator"), changed).map(
      ([field, more]) =>
        (card: Postcard): Postcard => ({ ...card, [field]: `${card[field as "id"]}${more}` }),
    ),
    fc.tuple(fc.nat({ max: 1 }), fc.constantFrom("nara", "signature", "stamp"), changed).map(
      ([index, field, more]) =>
        (card: Postcard) =>
          withHopAt(card, index, (hop) => ({ ...hop, [field]: `${hop[field as "nara"]}${more}` })),
    ),
    fc.tuple(fc.nat({ max: 1 }), fc.bigInt({ min: 1n, max: 10n ** 6n })).map(
      ([index, later]) =>
        (card: Postcard) =>
          withHopAt(card, index, (hop) => ({ ...hop, timestamp: hop.timestamp + later })),
    ),
    fc.nat({ max: 1 }).map((index) => (card: Postcard) => ({
      ...card,
      hops: hopsOf(card).filter((_, position) => position !== index),
    })),
  );
  expect(await chainErrorOf(whole)).toBeUndefined();
  await fc.assert(
    fc.asyncProperty(change, async (apply) => {
      const altered = apply(whole);
      // Skip changes that vanish in UTF-8, where every lone surrogate is encoded as U+FFFD.
      fc.pre(JSON.stringify(altered, bare) !== JSON.stringify(whole, bare));
      expect(await chainErrorOf(altered)).toBeDefined();
    }),
    { numRuns: 60 },
  );
});

test("chain verification serialises each hop only once", async () => {
  let prints = 0;
  const hop = {
    ...hopBy("bob", ""),
    get stamp() {
      prints += 1;
      return "<";
    },
  };
  await chainErrorOf({ ...greeting, hops: Array(200).fill(hop) });
  expect(prints).toBe(200);
});

test("validation and routing never throw, whatever the postcard", async () => {
  const hop = fc.record({
    nara: fc.oneof(fc.constantFrom(...names), fc.string({ unit: "binary" })),
    timestamp: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
    signature: fc.oneof(fc.base64String(), fc.string({ unit: "binary" })),
    stamp: fc.string({ unit: "binary" }),
  });
  const card = fc.record({
    id: fc.string({ unit: "binary" }),
    message: fc.string({ unit: "binary" }),
    originator: fc.oneof(fc.constantFrom(...names), fc.string({ unit: "binary" })),
    hops: fc.oneof(fc.constant(null), fc.array(hop, { maxLength: 5 })),
  });
  await fc.assert(
    fc.asyncProperty(card, async (any) => {
      await chainErrorOf(any);
      await arriveAt("bob", any, hopsOf(any).at(-1)?.nara ?? any.originator);
      rankNextCarriers(at("bob"), any, [carrier("carol")]);
    }),
  );
});

test("a postcard is forwarded, returns to its originator and is stored", async () => {
  const home = createJourneys("alice");
  home.start(greeting, 0);
  const there = await arriveAt("bob", greeting, "alice");
  if (!there.ok) throw new Error(there.error);
  expect(there.value.isHome).toBe(false);
  const back = await arriveAt("alice", there.value.card, "bob", home);
  expect(back).toMatchObject({ ok: true, value: { isHome: true } });
  expect(home.gallery().map(({ id }) => id)).toEqual([greeting.id]);
  expect(home.view().underWay).toEqual([]);
});

const rejections: readonly [string, string, Postcard, string, string, Journeys?][] = [
  [
    "a postcard whose id would crash a Go nara",
    "bob",
    { ...greeting, id: "short" },
    "alice",
    "the postcard id has an invalid length",
  ],
  [
    "a postcard in this nara's name without hops",
    "alice",
    greeting,
    "alice",
    "nobody has carried this postcard",
  ],
  [
    "a postcard in this nara's name that it never sent",
    "alice",
    carriedBy(greeting, "bob"),
    "bob",
    "not a postcard of mine that is under way",
  ],
  [
    "a postcard whose sender did not sign the last hop",
    "carol",
    carriedBy(greeting, "bob"),
    "dave",
    "dave is not the last signer",
  ],
  [
    "a postcard that this nara has already signed",
    "bob",
    carriedBy(greeting, "bob", "carol"),
    "carol",
    "this postcard came by before",
  ],
  [
    "a postcard with an invalid originator name",
    "bob",
    { ...greeting, originator: "a:b" },
    "a:b",
    "the originator's name is not valid",
  ],
  [
    "a postcard with an oversized message",
    "bob",
    { ...greeting, message: "x".repeat(4097) },
    "alice",
    "postcard message is too long",
  ],
  [
    "a postcard with an oversized stamp",
    "carol",
    { ...greeting, hops: [hopBy("bob", "x".repeat(33))] },
    "bob",
    "postcard hop is too long",
  ],
  [
    "a postcard with too many hops",
    "carol",
    { ...greeting, hops: Array.from({ length: maxPostcardHops }, () => hopBy("bob", "")) },
    "bob",
    "postcard has too many hops",
  ],
];
for (const [which, me, card, sender, error] of rejections) {
  test(`${which} is rejected`, async () => {
    expect(await arriveAt(me, card, sender)).toEqual(err(error));
  });
}

test("an own postcard that returns with a different message is rejected", async () => {
  const home = createJourneys("alice");
  home.start(greeting, 0);
  const forged = carriedBy({ ...greeting, message: "other" }, "bob");
  expect((await arriveAt("alice", forged, "bob", home)).ok).toBe(false);
  expect(home.gallery()).toEqual([]);
});

test("only one of two concurrent duplicates is accepted", async () => {
  const journeys = createJourneys("carol");
  const copies = [1, 2].map(() => arriveAt("carol", carriedBy(greeting, "bob"), "bob", journeys));
  expect((await Promise.all(copies)).map(({ ok }) => ok)).toEqual([true, false]);
});

test("carriers are sorted by clout and distance, and the originator comes last", () => {
  const place = (x: number) => ({ x, y: 0, height: 0, error: 1 });
  const online = [
    carrier("alice", 99),
    { name: "carol", clout: 10, place: place(500) },
    { name: "dave", clout: 9, place: place(0) },
    carrier("eve", 9),
    carrier("bob", 50),
  ];
  const me = { name: "bob", place: place(0) };
  expect(rankNextCarriers(me, greeting, online)).toEqual(["dave", "eve", "carol", "alice"]);
});

test("a postcard at the hop limit is sent to its originator", () => {
  const hops = Array.from({ length: maxPostcardHops - 1 }, () => hopBy("dave", ""));
  const online = [carrier("alice"), carrier("carol")];
  expect(rankNextCarriers(at("bob"), { ...greeting, hops }, online)).toEqual(["alice"]);
});

test("the next carrier is tried after a rejection, unless the postcard may already be in transit", async () => {
  const tried: string[] = [];
  const send = (mayTravel: boolean) => async (name: string) => {
    tried.push(name);
    return name === "carol" ? err({ message: "away", mayTravel }) : ok(undefined);
  };
  expect(await sendToFirstAccepting(["carol", "dave"], send(false))).toEqual(ok("dave"));
  expect(await sendToFirstAccepting(["carol", "dave"], send(true))).toEqual(
    err({ name: "carol", message: "away" }),
  );
  expect(tried).toEqual(["carol", "dave", "carol"]);
});

test("a pending journey expires once, after 300 s", () => {
  const journeys = createJourneys("bob");
  journeys.addPending({ id: greeting.id, author: greeting.originator, sinceMs: 0 });
  expect(journeys.removeExpired(journeyTimeoutMs)).toEqual([]);
  expect(journeys.removeExpired(journeyTimeoutMs + 1).map(({ author }) => author)).toEqual([
    "alice",
  ]);
  expect(journeys.removeExpired(journeyTimeoutMs + 1)).toEqual([]);
});

test("journeys are limited to 1000 pending and 100 returned", () => {
  const journeys = createJourneys("bob");
  for (let n = 0n; n < 1000n; n++)
    journeys.addPending({ id: `card ${n}`, author: "alice", sinceMs: 0 });
  const oneMore = newPostcard("alice", "x", 1000n);
  expect(journeys.validateIncoming(oneMore, "alice")).toBe("too many postcards are under way");
  for (let n = 0n; n < 101n; n++) journeys.complete(newPostcard("bob", `${n}`, n), 0);
  expect(journeys.gallery().length).toBe(100);
  expect(journeys.gallery()[0]?.message).toBe("100");
});

test("an invalid notice is ignored", () => {
  for (const text of ["", "{", "null", "[]", '{"journey_id":1}']) {
    expect(parseNotice(text, "bob")).toBeUndefined();
  }
});

function hopBy(nara: string, stamp: string): Hop {
  return { nara, timestamp: 0n, signature: "", stamp };
}

function withHopAt(card: Postcard, index: number, change: (hop: Hop) => Hop): Postcard {
  return {
    ...card,
    hops: hopsOf(card).map((hop, position) => (position === index ? change(hop) : hop)),
  };
}

function bare(_key: string, value: unknown): unknown {
  if (typeof value === "bigint") return String(value);
  return typeof value === "string" ? value.toWellFormed() : value;
}
