/**
 * Compares presence with the Go reference. Where this port is stricter
 * (docs/reference/differences.md), the expected result is computed from the message, and never
 * depends on the name of the case.
 */

import { describe, expect } from "vitest";
import { maxFutureNs } from "../../src/nara/base/limits.ts";
import { decodeGo } from "../../src/nara/codec/go-types.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import type { EventKind } from "../../src/nara/events/event-kind.ts";
import { chau, chauPayload, heyThere, heyTherePayload } from "../../src/nara/events/presence.ts";
import {
  contentOf,
  decodeSyncEvent,
  encodeSyncEvent,
  eventId,
  isSigned,
  newSyncEvent,
  type SyncEvent,
  type SyncEventOf,
  signedDigest,
  signSyncEvent,
  validateEvent,
} from "../../src/nara/events/sync-event.ts";
import { isValidPeerName } from "../../src/nara/identity/names.ts";
import { livenessTtlMs } from "../../src/nara/life/evidence.ts";
import { foldLife } from "../../src/nara/life/fold.ts";
import { buzzOf } from "../../src/nara/neighbours/buzz.ts";
import {
  createTestReceiver,
  keyOfNobody,
  keyPairOf,
  listenerName,
  naraAfterReceiving,
  nowS,
  people,
  testIdentityNamed,
  verifies,
} from "./presence-receiver.ts";
import { type ObservationWire, observed, summaryOf } from "./presence-records.ts";
import { coverSections, testCases } from "./support.ts";

interface PresenceEventCase {
  readonly name: string;
  readonly wire: string;
  readonly content: string;
  readonly verifies: boolean;
  readonly digestHex?: string;
  readonly from?: string;
  readonly meshIP?: string;
  readonly valid?: boolean;
  readonly verifiesWithOtherID?: boolean;
}

interface PresenceRecord {
  readonly name: string;
  readonly id: string;
  readonly publicKey: string;
  readonly meshEnabled: boolean;
  readonly meshIP: string;
  readonly observation: ObservationWire;
}

interface ReceivedCase {
  readonly name: string;
  readonly wire: string;
  readonly added: readonly string[];
  readonly buzzChange: number;
  readonly inLedger: boolean;
  readonly known: readonly PresenceRecord[] | null;
}

interface OutCase {
  readonly wire: string;
  readonly topic: string;
  readonly qos: number;
  readonly retained: boolean;
  readonly ownObservation: ObservationWire;
  readonly buzz?: number;
}

type ArrivalCase = SyncEventOf<"hey-there"> | SyncEventOf<"chau">;

/**
 * The recorded nara's buzz before its announcement, inferred from the buzz that was recorded
 * afterwards.
 */
const buzzAtStart = 100;

coverSections("presence.json", {
  heyThere: (cases: readonly PresenceEventCase[]) =>
    testCases(cases, async (vector) => {
      if (vector.digestHex === undefined) return checkInnerSignature(heyThere, vector);
      await checkEvent(vector, (from) => {
        const me = { ...from, meshIp: vector.meshIP ?? "" };
        return newSyncEvent("hey-there", tsOf(vector.wire), heyTherePayload(me));
      });
    }),

  chau: (cases: readonly PresenceEventCase[]) =>
    testCases(cases, async (vector) => {
      if (vector.digestHex === undefined) return checkInnerSignature(chau, vector);
      await checkEvent(vector, (from) =>
        newSyncEvent("chau", tsOf(vector.wire), chauPayload(from)),
      );
    }),

  heyThereIn: (cases: readonly ReceivedCase[]) => {
    testCases(cases, checkHeyThereIn);
    describe("under another pinned key", () => {
      testCases(cases, (vector) => checkKeyChange(heyThere, vector));
    });
  },

  chauIn: (cases: readonly ReceivedCase[]) => {
    testCases(cases, checkChauIn);
    describe("under another pinned key", () => {
      testCases(cases, (vector) => checkKeyChange(chau, vector));
    });
  },

  heyThereOut: (cases: readonly OutCase[]) =>
    testCases(cases, (vector) => {
      checkAnnouncement(vector, heyThere.plaza);
      checkOwnLife(vector, "hey-there");
      expect(buzzAtStart + buzzOf.ownHeyThere).toBe(vector.buzz);
    }),

  chauOut: (cases: readonly OutCase[]) =>
    testCases(cases, (vector) => {
      checkAnnouncement(vector, chau.plaza);
      checkOwnLife(vector, "chau");
    }),
});

// ── Sent events ─────────────────────────────────────────────────────────────────────────────

async function checkEvent(
  vector: PresenceEventCase,
  buildEvent: (from: { name: string; publicKey: string; id: string }) => SyncEvent,
): Promise<void> {
  const event = eventIn(vector.wire);
  expect(encodeSyncEvent(event)).toBe(vector.wire);
  expect(contentOf(event)).toBe(vector.content);
  expect(event.id).toBe(eventId(event));
  expect(Buffer.from(signedDigest(event)).toString("hex")).toBe(vector.digestHex);
  expect(validateEvent(event) === undefined).toBe(vector.valid);
  expect(await verifies(event.payload.PublicKey, signedDigest(event), event.sig)).toBe(
    vector.verifies,
  );
  const author = people.find(({ name }) => name === vector.from);
  if (author === undefined) throw new Error(`${vector.from} is not among the people`);
  expect(encodeSyncEvent(signSyncEvent(buildEvent(author), author.name, keyPairOf(author)))).toBe(
    vector.wire,
  );
}

async function checkInnerSignature<
  Payload extends { readonly PublicKey: string; readonly ID: string; readonly Signature: string },
>(kind: EventKind<Payload>, vector: PresenceEventCase): Promise<void> {
  const decoded = decodeGo(kind.payload, vector.wire);
  if (!decoded.ok) throw new Error(decoded.error);
  const payload = decoded.value;
  expect(kind.content(payload)).toBe(vector.content);
  const signed = (claimed: Payload): Promise<boolean> =>
    verifies(claimed.PublicKey, utf8(kind.content(claimed)), claimed.Signature);
  expect(await signed(payload)).toBe(vector.verifies);
  expect(await signed({ ...payload, ID: "another" })).toBe(vector.verifiesWithOtherID);
}

function checkAnnouncement(
  vector: OutCase,
  route: { readonly filter: string; readonly qos: number } | undefined,
): void {
  expect(route).toMatchObject({ filter: vector.topic, qos: vector.qos });
  expect(vector.retained).toBe(false);
  const event = eventIn(vector.wire);
  const author = testIdentityNamed(event.emitter);
  if (author === undefined) throw new Error(`${event.emitter} is not among the people`);
  const unsigned =
    event.kind === "hey-there"
      ? newSyncEvent(
          "hey-there",
          event.tsNs,
          heyTherePayload({ ...author, meshIp: event.payload.MeshIP }),
        )
      : newSyncEvent("chau", event.tsNs, chauPayload(author));
  const signed = signSyncEvent<SyncEvent>(unsigned, author.name, keyPairOf(author));
  expect(encodeSyncEvent(signed)).toBe(vector.wire);
}

/**
 * Checks how an announcement changes the nara's own record, assuming that it was online a minute
 * earlier.
 */
function checkOwnLife({ ownObservation }: OutCase, kind: "hey-there" | "chau"): void {
  const after = summaryOf(observed(ownObservation));
  const [atMs, timeoutMs] = [after.lastSeenMs, livenessTtlMs];
  const before = { ...after, online: "ONLINE", lastSeenMs: atMs - 60_000 } as const;
  const time = { nowMs: atMs, offlineIntervals: [], timeoutMs };
  const { summary } = foldLife(before, [{ kind, atMs, timeoutMs, id: "id" }], time);
  expect(summary).toEqual({ ...after, uptimeMs: after.uptimeMs + 60_000 });
}

// ── Received events ──────────────────────────────────────────────────────────────────────────

async function checkHeyThereIn(vector: ReceivedCase): Promise<void> {
  const ingested = await createTestReceiver(listenerName).deliverEvent(heyThere, vector.wire);
  expect(ingested !== undefined).toBe(vector.inLedger && !isDroppedByUs(vector.wire));
  if (ingested?.event.kind !== "hey-there") return;
  const { From: name, PublicKey: publicKey, MeshIP: meshIp } = ingested.event.payload;
  const sentAtS = Math.min(nowS, secondsOf(ingested.event));

  const record = vector.known?.[0];
  const after = observed(record?.observation ?? {});
  // While the reference is booting, it assigns no start time to a new nara.
  const isNew = vector.added.includes("observation:first-seen") || after.startTimeS === 0;
  const hasRestarted = after.restarts > 0 && after.lastRestartS === secondsOf(ingested.event);
  const before = summaryOf({
    ...after,
    online: hasRestarted ? "MISSING" : "ONLINE",
    lastSeenS: sentAtS - (hasRestarted ? 600 : 10),
    ...(hasRestarted && { restarts: after.restarts - 1, lastRestartS: 0 }),
  });
  const message = { topic: heyThere.plaza?.filter ?? "", wire: vector.wire };
  const known = isNew ? [] : [{ name, publicKey, life: before }];
  const { nara } = await naraAfterReceiving(listenerName, message, known);

  const life = nara.runtime.lives.lifeOf(name);
  if (!isHeartbeat(ingested.event)) {
    expect(life).toMatchObject(
      isNew
        ? { online: undefined, restarts: 0 }
        : { restarts: before.restarts, lastSeenS: before.lastSeenMs / 1000 },
    );
    return;
  }
  expect(life).toMatchObject({
    online: "ONLINE",
    lastSeenS: sentAtS,
    startTimeS: isNew ? sentAtS : after.startTimeS,
    restarts: after.restarts,
    lastRestartS: Math.min(nowS, after.lastRestartS),
  });
  // The reference ignores a new nara whose hey_there is exactly five minutes old.
  if (record === undefined) return;
  expect(nara.neighbour(name)?.status).toMatchObject({
    publicKey: record.publicKey,
    id: record.id,
  });
  if (meshIp !== "") {
    const { meshIP, meshEnabled } = record;
    expect(nara.neighbour(name)?.status).toMatchObject({ meshIp: meshIP, meshEnabled });
  }
  expect(buzzOf.heyThere + (isNew || hasRestarted ? buzzOf.arrival : 0)).toBe(vector.buzzChange);
}

async function checkChauIn(vector: ReceivedCase): Promise<void> {
  const record = vector.known?.[0];
  const receiver = createTestReceiver(listenerName);
  const pinned = record && testIdentityNamed(record.name);
  if (pinned !== undefined) receiver.directory.pin(pinned.name, undefined, pinned.publicKey);
  const ingested = await receiver.deliverEvent(chau, vector.wire);
  expect(ingested !== undefined).toBe(
    vector.inLedger && !isDroppedByUs(vector.wire, pinned?.publicKey),
  );
  if (ingested?.event.kind !== "chau") return;
  const { From: name, PublicKey: publicKey } = ingested.event.payload;
  expect(buzzOf.chau).toBe(vector.buzzChange);

  const wasOnline = vector.added.includes("social:observation:offline");
  const after = observed(record?.observation ?? {});
  const sentAtS = Math.min(nowS, secondsOf(ingested.event));
  const isLive = isHeartbeat(ingested.event);
  const online = wasOnline ? "ONLINE" : "MISSING";
  const life = summaryOf({ ...after, online, lastSeenS: (isLive ? sentAtS : nowS) - 10 });
  const message = { topic: chau.plaza?.filter ?? "", wire: vector.wire };
  const { nara } = await naraAfterReceiving(
    listenerName,
    message,
    record && [{ name, publicKey, life, hasSentStatus: wasOnline && isLive }],
  );

  // This port ignores a stale chau. Unlike the reference, it also tracks a nara that is known only
  // from its chau.
  const { startTimeS, restarts, lastRestartS } = after;
  expect(nara.runtime.lives.lifeOf(name)).toMatchObject({
    startTimeS,
    restarts,
    lastRestartS,
    online: isLive ? (record ? after.online : "OFFLINE") : record ? online : undefined,
  });
  const goodbyes = nara.runtime.ledger.targeting("social", name);
  expect(goodbyes.map(({ payload }) => payload.reason)).toEqual(
    wasOnline && isLive ? ["offline"] : [],
  );
}

const isHeartbeat = ({ tsNs }: SyncEvent): boolean =>
  nowS * 1000 - Number(tsNs / 1_000_000n) <= livenessTtlMs;

/**
 * Expects this port to reject a different key for a known name, even where the reference accepted
 * it.
 */
async function checkKeyChange(
  kind: typeof heyThere | typeof chau,
  vector: ReceivedCase,
): Promise<void> {
  const decoded = decodeSyncEvent(vector.wire);
  const receiver = createTestReceiver(listenerName);
  if (decoded.ok && (decoded.value.kind === "hey-there" || decoded.value.kind === "chau")) {
    receiver.directory.pin(decoded.value.payload.From, undefined, keyOfNobody);
  }
  expect(await receiver.deliverEvent(kind, vector.wire)).toBeUndefined();
}

/** Returns whether this port's stricter rules drop a message (docs/reference/differences.md). */
function isDroppedByUs(wire: string, pinnedKey?: string): boolean {
  const event = eventIn(wire);
  const { From: from, PublicKey: publicKey } = event.payload;
  return (
    !isSigned(event) ||
    event.emitter !== from ||
    event.id !== eventId(event) ||
    event.tsNs > BigInt(nowS) * 1_000_000_000n + maxFutureNs ||
    !isValidPeerName(from) ||
    publicKey === "" ||
    (pinnedKey !== undefined && pinnedKey !== publicKey)
  );
}

// ── Shared ──────────────────────────────────────────────────────────────────────────────────

function eventIn(wire: string): ArrivalCase {
  const decoded = decodeSyncEvent(wire);
  if (!decoded.ok) throw new Error(decoded.error);
  const event = decoded.value;
  if (event.kind !== "hey-there" && event.kind !== "chau") throw new Error(event.kind);
  return event;
}

const tsOf = (wire: string): bigint => eventIn(wire).tsNs;
const secondsOf = ({ tsNs }: SyncEvent): number => Number(tsNs / 1_000_000_000n);
