/**
 * Compares presence with the reference. Where our rules are stricter (docs/reference/differences.md), the
 * expected result is computed from the message, and never depends on the name of the case.
 */

import { describe, expect } from "vitest";
import { maxFutureNs } from "../../src/nara/base/limits.ts";
import { decodeGo } from "../../src/nara/codec/go-types.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { chau } from "../../src/nara/events/chau.ts";
import type { EventKind } from "../../src/nara/events/event-kind.ts";
import { heyThere } from "../../src/nara/events/hey-there.ts";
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
  whyInvalid,
} from "../../src/nara/events/sync-event.ts";
import { isValidPeerName } from "../../src/nara/identity/names.ts";
import { encodeLifeRecord, type LifeRecord } from "../../src/nara/neighbours/life-record.ts";
import type { Neighbour } from "../../src/nara/neighbours/neighbourhood.ts";
import { afterMyChau, chauPayload, receiveChau } from "../../src/nara/services/presence/chau.ts";
import {
  buzzOfMyHeyThere,
  heyTherePayload,
  receiveHeyThere,
} from "../../src/nara/services/presence/hey-there.ts";
import { markOnline } from "../../src/nara/services/presence/mark-online.ts";
import { stranger } from "../../src/nara/services/presence/presence-change.ts";
import { noOpinion } from "../../src/nara/testing/no-opinion.ts";
import {
  keyOfNobody,
  keyPairOf,
  listenerName,
  listeningAs,
  nowS,
  people,
  personNamed,
  verifies,
} from "./presence-listening.ts";
import { type ObservationWire, observed } from "./presence-records.ts";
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

interface HeardCase {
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

/** The buzz before, computed from the recorded buzz after it. */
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

  heyThereIn: (cases: readonly HeardCase[]) => {
    testCases(cases, checkHeyThereIn);
    describe("under another pinned key", () => {
      testCases(cases, (vector) => checkKeyChange(heyThere, vector));
    });
  },

  chauIn: (cases: readonly HeardCase[]) => {
    testCases(cases, checkChauIn);
    describe("under another pinned key", () => {
      testCases(cases, (vector) => checkKeyChange(chau, vector));
    });
  },

  heyThereOut: (cases: readonly OutCase[]) =>
    testCases(cases, (vector) => {
      checkAnnouncement(vector, heyThere.plaza);
      const after = observed(vector.ownObservation);
      const marked = markOnline({
        name: listenerName,
        isMe: true,
        isKnown: false,
        life: { ...after, lastSeenS: after.lastSeenS - 60 },
        seenAtS: after.lastSeenS,
        nowS: after.lastSeenS,
        booting: false,
        opinion: noOpinion,
      });
      expect(encodeLifeRecord(marked.life)).toBe(encodeLifeRecord(after));
      expect(buzzAtStart + marked.buzz + buzzOfMyHeyThere).toBe(vector.buzz);
    }),

  chauOut: (cases: readonly OutCase[]) =>
    testCases(cases, (vector) => {
      checkAnnouncement(vector, chau.plaza);
      const after = observed(vector.ownObservation);
      expect(afterMyChau({ ...after, online: "ONLINE" })).toEqual(after);
    }),
});

// ── Sent events ─────────────────────────────────────────────────────────────────────────────

async function checkEvent(
  vector: PresenceEventCase,
  say: (from: { name: string; publicKey: string; id: string }) => SyncEvent,
): Promise<void> {
  const event = eventIn(vector.wire);
  expect(encodeSyncEvent(event)).toBe(vector.wire);
  expect(contentOf(event)).toBe(vector.content);
  expect(event.id).toBe(eventId(event));
  expect(Buffer.from(signedDigest(event)).toString("hex")).toBe(vector.digestHex);
  expect(whyInvalid(event) === undefined).toBe(vector.valid);
  expect(await verifies(event.payload.PublicKey, signedDigest(event), event.sig)).toBe(
    vector.verifies,
  );
  const author = people.find(({ name }) => name === vector.from);
  if (author === undefined) throw new Error(`${vector.from} is not among the people`);
  expect(encodeSyncEvent(signSyncEvent(say(author), author.name, keyPairOf(author)))).toBe(
    vector.wire,
  );
}

async function checkInnerSignature<
  Payload extends { readonly PublicKey: string; readonly ID: string; readonly Signature: string },
>(kind: EventKind<Payload>, vector: PresenceEventCase): Promise<void> {
  const decoded = decodeGo(kind.payload, vector.wire);
  if (!decoded.ok) throw new Error(decoded.refusal);
  const payload = decoded.value;
  expect(kind.content(payload)).toBe(vector.content);
  const signed = (claimed: Payload): Promise<boolean> =>
    verifies(claimed.PublicKey, utf8(kind.content(claimed)), claimed.Signature);
  expect(await signed(payload)).toBe(vector.verifies);
  expect(await signed({ ...payload, ID: "another" })).toBe(vector.verifiesWithOtherID);
}

function checkAnnouncement(
  vector: OutCase,
  place: { readonly filter: string; readonly qos: number } | undefined,
): void {
  expect(place).toMatchObject({ filter: vector.topic, qos: vector.qos });
  expect(vector.retained).toBe(false);
  const event = eventIn(vector.wire);
  const author = personNamed(event.emitter);
  if (author === undefined) throw new Error(`${event.emitter} is not among the people`);
  const said =
    event.kind === "hey-there"
      ? newSyncEvent(
          "hey-there",
          event.tsNs,
          heyTherePayload({ ...author, meshIp: event.payload.MeshIP }),
        )
      : newSyncEvent("chau", event.tsNs, chauPayload(author));
  const signed = signSyncEvent<SyncEvent>(said, author.name, keyPairOf(author));
  expect(encodeSyncEvent(signed)).toBe(vector.wire);
}

// ── Received events ──────────────────────────────────────────────────────────────────────────

async function checkHeyThereIn(vector: HeardCase): Promise<void> {
  const heard = await listeningAs(listenerName).hearEvent(heyThere, vector.wire);
  expect(heard !== undefined).toBe(vector.inLedger && !isDroppedByUs(vector.wire));
  if (heard?.event.kind !== "hey-there") return;
  const { event, claimedId } = heard;
  const { payload } = event;

  const record = vector.known?.[0];
  const metJustNow = record === undefined || vector.added.includes("observation:first-seen");
  // A first sighting that raises the buzz without a report happens only while a nara starts.
  const booting = !metJustNow && record.observation.start_time === undefined;
  const before =
    metJustNow || booting ? undefined : beforeHeyThere(record, vector.added, payload.MeshIP);
  const change = receiveHeyThere(
    before,
    {
      from: payload.From,
      publicKey: payload.PublicKey,
      meshIp: payload.MeshIP,
      id: claimedId,
      sentAtS: secondsOf(event),
    },
    { myName: listenerName, nowS, booting, opinion: noOpinion },
  );
  expect(recordOf(change.neighbour)).toEqual(expectedRecord(record));
  expect(change.buzz).toBe(vector.buzzChange);
  expect([...change.reports.map(({ type }) => `observation:${type}`), "hey-there"]).toEqual(
    vector.added,
  );
}

async function checkChauIn(vector: HeardCase): Promise<void> {
  const record = vector.known?.[0];
  const listening = listeningAs(listenerName);
  const pinned = record && personNamed(record.name);
  if (pinned !== undefined) listening.keyring.pin(pinned.name, "", pinned.publicKey);
  const heard = await listening.hearEvent(chau, vector.wire);
  expect(heard !== undefined).toBe(
    vector.inLedger && !isDroppedByUs(vector.wire, pinned?.publicKey),
  );
  if (heard?.event.kind !== "chau") return;
  const { event, claimedId } = heard;

  const wasOnline = vector.added.includes("social:observation:offline");
  const before = record && beforeChau(record, wasOnline);
  const change = receiveChau(
    before,
    {
      from: event.payload.From,
      publicKey: event.payload.PublicKey,
      id: claimedId,
      sentAtS: secondsOf(event),
    },
    { myName: listenerName, nowS, booting: false, opinion: noOpinion },
  );
  expect(change.buzz).toBe(vector.buzzChange);
  // We ignore a chau that is older than the last sign of life.
  const isOld = before !== undefined && secondsOf(event) < before.life.lastSeenS - 60;
  if (isOld) {
    expect(change.neighbour?.life).toEqual(before.life);
    expect(change.leftNow).toBe(false);
    return;
  }
  expect(change.leftNow).toBe(wasOnline);
  expect(recordOf(change.neighbour)).toEqual(expectedRecord(record));
}

/** We never accept another key for a known name, even if the reference did. */
async function checkKeyChange(
  kind: typeof heyThere | typeof chau,
  vector: HeardCase,
): Promise<void> {
  const decoded = decodeSyncEvent(vector.wire);
  const listening = listeningAs(listenerName);
  if (decoded.ok && (decoded.value.kind === "hey-there" || decoded.value.kind === "chau")) {
    listening.keyring.pin(decoded.value.payload.From, "", keyOfNobody);
  }
  expect(await listening.hearEvent(kind, vector.wire)).toBeUndefined();
}

/** The result of our stricter rules for a message (docs/reference/differences.md). */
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

/** The earlier knowledge of the listener, computed from the later one. */
function beforeHeyThere(
  record: PresenceRecord,
  added: readonly string[],
  meshIp: string,
): Neighbour {
  const after = observed(record.observation);
  const restarted = added.includes("observation:restart");
  const life: LifeRecord = {
    ...after,
    // Not recorded. Any earlier time works, because we ignore messages that are older than the last
    // sign of life.
    lastSeenS: Math.min(nowS, after.lastSeenS) - 10,
    online: restarted ? "MISSING" : "ONLINE",
    restarts: restarted ? after.restarts - 1 : after.restarts,
    lastRestartS: restarted ? after.startTimeS : after.lastRestartS,
  };
  return knownAs(record, life, meshIp === "" ? record.meshIP : "100.64.0.99");
}

function beforeChau(record: PresenceRecord, wasOnline: boolean): Neighbour {
  const after = observed(record.observation);
  const online = wasOnline ? "ONLINE" : "MISSING";
  return knownAs(record, { ...after, online, lastSeenS: nowS - 10 }, record.meshIP);
}

function knownAs(record: PresenceRecord, life: LifeRecord, meshIp: string): Neighbour {
  const before = stranger(record.name);
  const status = { ...before.status, publicKey: record.publicKey, id: record.id };
  return {
    ...before,
    isMet: true,
    life,
    status: { ...status, meshIp, meshEnabled: meshIp !== "" },
  };
}

interface ComparedRecord {
  readonly id: string;
  readonly publicKey: string;
  readonly meshIp: string;
  readonly meshEnabled: boolean;
  readonly life: LifeRecord;
}

function recordOf(neighbour: Neighbour | undefined): ComparedRecord | undefined {
  if (neighbour === undefined) return undefined;
  const { id, publicKey, meshIp, meshEnabled } = neighbour.status;
  return { id, publicKey, meshIp, meshEnabled, life: neighbour.life };
}

function expectedRecord(record: PresenceRecord | undefined): ComparedRecord | undefined {
  if (record === undefined) return undefined;
  const { id, publicKey, meshIP: meshIp, meshEnabled } = record;
  return { id, publicKey, meshIp, meshEnabled, life: observed(record.observation) };
}

// ── Shared ──────────────────────────────────────────────────────────────────────────────────

function eventIn(wire: string): ArrivalCase {
  const decoded = decodeSyncEvent(wire);
  if (!decoded.ok) throw new Error(decoded.refusal);
  const event = decoded.value;
  if (event.kind !== "hey-there" && event.kind !== "chau") throw new Error(event.kind);
  return event;
}

const tsOf = (wire: string): bigint => eventIn(wire).tsNs;
const secondsOf = ({ tsNs }: SyncEvent): number => Number(tsNs / 1_000_000_000n);
