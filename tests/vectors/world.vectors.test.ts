/**
 * Compares postcards with the Go reference (docs/reference/protocol/mesh-runtime-checkpoints.md
 * §2).
 */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { expect } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { err, ok } from "../../src/nara/base/result.ts";
import { decodeGo, encodeGo } from "../../src/nara/codec/go-types.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import type { JourneyReason } from "../../src/nara/events/journey-steps.ts";
import { encodeSyncEvent, newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { type Postcard, postcard } from "../../src/nara/mesh/wire/protocol.ts";
import {
  journeyNotice,
  noticeOf,
  noticeTopic,
  parseNotice,
} from "../../src/nara/services/postcards/completion-notice.ts";
import {
  buzzOfHomecoming,
  buzzOfPassing,
  createJourneys,
  journeyPayload,
  receivePostcard,
} from "../../src/nara/services/postcards/journeys.ts";
import {
  forwardText,
  rankNextCarriers,
  sendToFirstAccepting,
  stuckText,
} from "../../src/nara/services/postcards/route.ts";
import {
  digestAt,
  hopsOf,
  hopText,
  isComplete,
  newPostcard,
  rewardsOf,
  stampAfter,
  validateChain,
  withHop,
} from "../../src/nara/services/postcards/signature-chain.ts";
import { keyPairOf, publicKeyOf, type Signer } from "./signers.ts";
import { coverSections, testCases, vectors } from "./support.ts";

interface ChainVector {
  readonly wire: string;
  readonly digests: readonly string[];
  readonly nextDigestFor: { readonly [name: string]: string };
  readonly complete: boolean;
  readonly error: string | null;
}

interface RecordedRequest {
  readonly method: string;
  readonly url: string;
  readonly body: string;
}

interface HandleVector {
  readonly me: string;
  readonly arrived: string;
  readonly after: string;
  readonly error: string | null;
  readonly panics?: string;
  readonly buzzChange: number;
  readonly completed: number;
  readonly pending: boolean;
  readonly plazaMessages: number;
  readonly requests: readonly RecordedRequest[];
}

interface JourneyVector {
  readonly startedAs: string;
  readonly clout: { readonly [name: string]: number };
  readonly error: string | null;
  readonly requests: readonly RecordedRequest[];
  readonly ledgerEvents: { readonly [name: string]: readonly string[] };
  readonly plaza: readonly { qos: number; topic: string; wire: string }[];
}

interface CompletionVector {
  readonly me: string;
  readonly wire: string;
  readonly queued: boolean;
  readonly stillPending: number;
  readonly events: readonly string[] | null;
}

interface WorldFile {
  readonly people?: readonly Signer[];
  readonly chains?: readonly ChainVector[];
  readonly altered?: readonly ChainVector[];
  readonly handle?: readonly HandleVector[];
  readonly completion?: readonly CompletionVector[];
}

const crypto = createNobleCrypto();
const shared = vectors<WorldFile>("world.json");
const people = new Map((shared.people ?? []).map((signer) => [signer.name, signer]));
/** The naras whose keys the recorded naras did not know, according to the recorded errors. */
const unknownNames = new Set(
  [shared.chains, shared.altered, shared.handle].flatMap((cases = []) =>
    cases.flatMap(({ error }) => /unknown public key for (.*)$/s.exec(error ?? "")?.[1] ?? []),
  ),
);
const keyPair = (name: string) => keyPairOf(people.get(name) as Signer);
const keyOf = (name: string) =>
  people.has(name) && !unknownNames.has(name) ? publicKeyOf(people.get(name)) : undefined;
const chainErrorOf = (card: Postcard) => validateChain(card, keyOf, crypto.verify);

function read(wire: string): Postcard {
  const read = decodeGo(postcard, wire);
  if (!read.ok) throw new Error(`a postcard that cannot be read: ${read.error}`);
  return read.value;
}

const print = (card: Postcard) => encodeGo(postcard, card);
const lastHopS = (card: Postcard) => hopsOf(card).at(-1)?.timestamp ?? 0n;
/** In the reference, the last signer of a postcard is its sender. */
const senderOf = (card: Postcard) => hopsOf(card).at(-1)?.nara ?? card.originator;

const ledgerEvent = (me: string, originator: string, reason: JourneyReason, tsNs: bigint) => {
  const event = newSyncEvent("social", tsNs, journeyPayload(me, originator, reason));
  return encodeSyncEvent(signSyncEvent(event, me, keyPair(me)));
};

async function checkChain(vector: ChainVector): Promise<void> {
  const card = read(vector.wire);
  expect(print(card)).toBe(vector.wire);
  expect(hopsOf(card).map((_, index) => bytesToHex(digestAt(card, index)))).toEqual(vector.digests);
  expect(isComplete(card)).toBe(vector.complete);
  expect((await chainErrorOf(card)) ?? null).toBe(vector.error);
  for (const [name, digest] of Object.entries(vector.nextDigestFor)) {
    // This port signs `[]` where the reference signs the `null` that it received.
    const ours = hopText(card, hopsOf(card), name);
    const theirs =
      card.hops === null ? ours.replace('"previous_hops":[]', '"previous_hops":null') : ours;
    expect(bytesToHex(sha256(utf8(theirs)))).toBe(digest);
  }
}

/**
 * Returns the error under this port's stricter rules (docs/reference/differences.md), or undefined
 * if they accept the postcard.
 */
function strictness(vector: HandleVector): string | undefined {
  const card = read(vector.arrived);
  if (utf8(card.id).length < 8) return "the postcard id has an invalid length";
  if (card.originator === vector.me && hopsOf(card).length === 0) {
    return "nobody has carried this postcard";
  }
  return undefined;
}

async function checkHandle(vector: HandleVector): Promise<void> {
  const { me } = vector;
  const journeys = createJourneys(me);
  const arrivedCard = read(vector.arrived);
  const after = read(vector.after);
  const received = await receivePostcard(
    {
      me,
      keyPair: keyPair(me),
      journeys,
      verify: crypto.verify,
      keyOf,
      nowNs: () => lastHopS(after) * 10n ** 9n,
      monotonicMs: () => 0,
    },
    arrivedCard,
    senderOf(arrivedCard),
  );
  const stricter = strictness(vector);
  if (stricter !== undefined) {
    expect(received).toEqual(err(stricter));
    expect(journeys.isPending(arrivedCard.id)).toBe(false);
    expect(journeys.gallery()).toEqual([]);
    return;
  }
  expect(journeys.isPending(arrivedCard.id)).toBe(vector.pending);
  if (!received.ok) {
    expect(received.error).toBe(vector.error);
    expect(vector.after).toBe(vector.arrived);
    return;
  }
  expect(print(received.value.card)).toBe(vector.after);
  expect(received.value.isHome).toBe(vector.completed === 1);
  expect(vector.buzzChange).toBe(received.value.isHome ? buzzOfHomecoming : buzzOfPassing);
  // The recorded error names the nara that the reference tried last, and the reason.
  const [, tried, reason] = /^failed to forward to (.+?): (.+)$/.exec(vector.error ?? "") ?? [];
  const isForwarded = vector.error === null;
  const online = isForwarded
    ? [someoneNew(received.value.card)]
    : tried === undefined
      ? []
      : [tried];
  const carriers = online.map((name) => ({ name, clout: 0, place: undefined }));
  const names = rankNextCarriers({ name: me, place: undefined }, received.value.card, carriers);
  expect(names).toEqual(online);
  const handed = await sendToFirstAccepting(names, async () =>
    isForwarded ? ok(undefined) : err({ message: reason ?? "", mayTravel: false }),
  );
  if (names.length === 0) expect(stuckText).toBe(vector.error);
  else if (handed.ok) expect(vector.error).toBeNull();
  else expect(forwardText(handed.error.name, handed.error.message)).toBe(vector.error);
  for (const { body } of vector.requests) expect(body).toBe(print(received.value.card));
}

/**
 * Picks a nara that has not carried the postcard yet, because the recording has only the next
 * carrier's address.
 */
function someoneNew(card: Postcard): string {
  const carriers = new Set([card.originator, ...hopsOf(card).map(({ nara }) => nara)]);
  const name = [...people.keys()].find((candidate) => !carriers.has(candidate));
  if (name === undefined) throw new Error("all naras have carried the postcard");
  return name;
}

async function checkJourney(vector: JourneyVector): Promise<void> {
  const names = Object.keys(vector.clout);
  const start = read(vector.startedAs);
  const { originator } = start;
  const [notice] = vector.plaza;
  const hops = decodeGo(journeyNotice, notice?.wire ?? "");
  const times = hops.ok ? (hops.value.hops ?? []).map((hop) => hop.timestamp) : [];
  const journeys = new Map(names.map((name) => [name, createJourneys(name)]));
  journeys.get(originator)?.start(start, 0);
  const next = (me: string, card: Postcard) =>
    rankNextCarriers(
      { name: me, place: undefined },
      card,
      names.map((name) => ({ name, clout: vector.clout[name] ?? 0, place: undefined })),
    )[0] as string;
  let card = start;
  let holder = originator;
  for (const [index, request] of vector.requests.entries()) {
    expect(request.body).toBe(print(card));
    const sender = holder;
    holder = next(holder, card);
    const received = await receivePostcard(
      {
        me: holder,
        keyPair: keyPair(holder),
        journeys: journeys.get(holder) ?? createJourneys(holder),
        verify: crypto.verify,
        keyOf,
        nowNs: () => (times[index] ?? 0n) * 10n ** 9n,
        monotonicMs: () => 0,
      },
      card,
      sender,
    );
    if (!received.ok) throw new Error(received.error);
    card = received.value.card;
    const isLast = index === vector.requests.length - 1;
    expect(received.value.isHome).toBe(isLast);
    const reason = isLast ? "journey-complete" : "journey-pass";
    const event = ledgerEvent(holder, originator, reason, (times[index] ?? 0n) * 10n ** 9n);
    expect(vector.ledgerEvents[holder]).toEqual([event]);
  }
  expect(notice?.topic).toBe(noticeTopic);
  expect(encodeGo(journeyNotice, noticeOf(card, originator))).toBe(notice?.wire);
  expect(journeys.get(originator)?.gallery()).toEqual([card]);
}

/** Returns the pending journey that all cases share, taken from the case that completes it. */
function pendingJourney(): { readonly id: string; readonly originator: string } {
  for (const { wire, events } of shared.completion ?? []) {
    const [encoded] = events ?? [];
    if (encoded === undefined) continue;
    return { id: JSON.parse(wire).journey_id, originator: JSON.parse(encoded).social.target };
  }
  throw new Error("world.json has no completed journey");
}

coverSections("world.json", {
  ids: (
    cases: readonly { id: string; message: string; ns: string; originator: string; wire: string }[],
  ) =>
    testCases(cases, ({ id, message, ns, originator, wire }) => {
      const card = newPostcard(originator, message, BigInt(ns));
      expect(card.id).toBe(id);
      expect(print(card)).toBe(wire);
    }),

  chains: (cases: readonly ChainVector[]) => testCases(cases, checkChain),
  altered: (cases: readonly ChainVector[]) => testCases(cases, checkChain),

  hopsNull: (cases: readonly { arrived: string; wire: string; errorAfterJSON: string | null }[]) =>
    testCases(cases, async ({ arrived, wire, errorAfterJSON }) => {
      const theirs = read(wire);
      expect((await chainErrorOf(theirs)) ?? null).toBe(errorAfterJSON);
      const { nara } = hopsOf(theirs)[0] as { nara: string };
      const ours = withHop(read(arrived), nara, keyPair(nara), lastHopS(theirs));
      expect(await chainErrorOf(ours)).toBeUndefined();
      expect(print(ours) === wire).toBe(errorAfterJSON === null);
    }),

  next: (
    cases: readonly {
      me: string;
      originator: string;
      visited: readonly string[] | null;
      online: readonly string[] | null;
      clout: { readonly [name: string]: number } | null;
      next: string;
    }[],
  ) =>
    testCases(cases, ({ me, originator, visited, online, clout, next }) => {
      const hops = (visited ?? []).map((nara) => ({
        nara,
        timestamp: 0n,
        signature: "",
        stamp: "",
      }));
      const card = { ...newPostcard(originator, "", 0n), hops };
      const carriers = (online ?? []).map((name) => ({
        name,
        clout: clout?.[name] ?? 0,
        place: undefined,
      }));
      expect(rankNextCarriers({ name: me, place: undefined }, card, carriers)[0] ?? "").toBe(next);
    }),

  rewards: (
    cases: readonly {
      originator: string;
      hops: readonly string[];
      complete: boolean;
      rewards: { readonly [name: string]: number };
    }[],
  ) =>
    testCases(cases, ({ originator, hops, complete, rewards }) => {
      const card = {
        ...newPostcard(originator, "", 0n),
        hops: hops.map((nara) => ({ nara, timestamp: 0n, signature: "", stamp: "" })),
      };
      expect(isComplete(card)).toBe(complete);
      expect(Object.fromEntries(rewardsOf(card))).toEqual(rewards);
    }),

  stamps: (cases: readonly { hopsBefore: number; stamp: string }[]) =>
    testCases(cases, ({ hopsBefore, stamp }) => expect(stampAfter(hopsBefore)).toBe(stamp)),

  journeys: (cases: readonly JourneyVector[]) => testCases(cases, checkJourney),
  handle: (cases: readonly HandleVector[]) => testCases(cases, checkHandle),

  completion: (cases: readonly CompletionVector[]) =>
    testCases(cases, ({ me, wire, queued, stillPending, events }) => {
      const pending = pendingJourney();
      const journeys = createJourneys(me);
      journeys.addPending({ id: pending.id, author: pending.originator, sinceMs: 0 });
      const notice = parseNotice(wire, me);
      expect(notice !== undefined).toBe(queued);
      const originator = notice && journeys.endPending(notice);
      expect(journeys.isPending(pending.id) ? 1 : 0).toBe(stillPending);
      const timesNs = (events ?? []).map((text) => BigInt(/"ts":(\d+)/.exec(text)?.[1] ?? 0));
      expect(
        originator === undefined
          ? null
          : timesNs.map((tsNs) => ledgerEvent(me, originator, "journey-complete", tsNs)),
      ).toEqual(events);
    }),
});
