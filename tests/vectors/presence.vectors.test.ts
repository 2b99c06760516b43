/**
 * Compares presence with the reference. Where our rules are stricter (docs/reference/differences.md), the
 * expected result is computed from the message, and never depends on the name of the case.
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
  whyInvalid,
} from "../../src/nara/events/sync-event.ts";
import { isValidPeerName } from "../../src/nara/identity/names.ts";
import { foldLife, provenOnlineMs } from "../../src/nara/life/fold.ts";
import { buzzOf } from "../../src/nara/neighbours/buzz.ts";
import {
  keyOfNobody,
  keyPairOf,
  listenerName,
  listeningAs,
  naraAfterHearing,
  nowS,
  people,
  personNamed,
  verifies,
} from "./presence-listening.ts";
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

/** The nara was online a minute before its announcement. */
function checkOwnLife({ ownObservation }: OutCase, kind: "hey-there" | "chau"): void {
  const after = summaryOf(observed(ownObservation));
  const [atMs, patienceMs] = [after.lastSeenMs, provenOnlineMs];
  const before = { ...after, online: "ONLINE", lastSeenMs: atMs - 60_000 } as const;
  const time = { nowMs: atMs, gaps: [], patienceMs };
  const { summary } = foldLife(before, [{ kind, atMs, patienceMs, id: "id" }], time);
  expect(summary).toEqual({ ...after, uptimeMs: after.uptimeMs + 60_000 });
}

// ── Received events ──────────────────────────────────────────────────────────────────────────

async function checkHeyThereIn(vector: HeardCase): Promise<void> {
  const heard = await listeningAs(listenerName).hearEvent(heyThere, vector.wire);
  expect(heard !== undefined).toBe(vector.inLedger && !isDroppedByUs(vector.wire));
  if (heard?.event.kind !== "hey-there") return;
  const { From: name, PublicKey: publicKey, MeshIP: meshIp } = heard.event.payload;
  const sentAtS = Math.min(nowS, secondsOf(heard.event));

  const record = vector.known?.[0];
  const after = observed(record?.observation ?? {});
  // While the reference starts, it gives a new nara no start time.
  const isNew = vector.added.includes("observation:first-seen") || after.startTimeS === 0;
  const hasRestarted = after.restarts > 0 && after.lastRestartS === secondsOf(heard.event);
  const before = summaryOf({
    ...after,
    online: hasRestarted ? "MISSING" : "ONLINE",
    lastSeenS: sentAtS - (hasRestarted ? 600 : 10),
    ...(hasRestarted && { restarts: after.restarts - 1, lastRestartS: 0 }),
  });
  const message = { topic: heyThere.plaza?.filter ?? "", wire: vector.wire };
  const known = isNew ? [] : [{ name, publicKey, life: before }];
  const { nara } = await naraAfterHearing(listenerName, message, known);

  const life = nara.runtime.lives.lifeOf(name);
  if (!isEvidence(heard.event)) {
    expect(life).toMatchObject(
      isNew
        ? { online: "", restarts: 0 }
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
  const { From: name, PublicKey: publicKey } = heard.event.payload;
  expect(buzzOf.chau).toBe(vector.buzzChange);

  const wasOnline = vector.added.includes("social:observation:offline");
  const after = observed(record?.observation ?? {});
  const sentAtS = Math.min(nowS, secondsOf(heard.event));
  const isLive = isEvidence(heard.event);
  const online = wasOnline ? "ONLINE" : "MISSING";
  const life = summaryOf({ ...after, online, lastSeenS: (isLive ? sentAtS : nowS) - 10 });
  const message = { topic: chau.plaza?.filter ?? "", wire: vector.wire };
  const { nara } = await naraAfterHearing(
    listenerName,
    message,
    record && [{ name, publicKey, life, hasToldStatus: wasOnline && isLive }],
  );

  // We ignore an old chau. Unlike the reference, we also remember a nara of which we only have its chau.
  const { startTimeS, restarts, lastRestartS } = after;
  expect(nara.runtime.lives.lifeOf(name)).toMatchObject({
    ...{ startTimeS, restarts, lastRestartS },
    online: isLive ? (record ? after.online : "OFFLINE") : record ? online : "",
  });
  const goodbyes = nara.runtime.ledger.targeting("social", name);
  expect(goodbyes.map(({ payload }) => payload.reason)).toEqual(
    wasOnline && isLive ? ["offline"] : [],
  );
}

const isEvidence = ({ tsNs }: SyncEvent): boolean =>
  nowS * 1000 - Number(tsNs / 1_000_000n) <= provenOnlineMs;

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
