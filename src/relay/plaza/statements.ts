/**
 * Reads what a plaza message says about identities, as a Go nara would read it: in whose name it
 * speaks, and which keys and ids it states (docs/reference/protocol/presence-and-life.md §1).
 * Nothing in a statement is verified. Topics that Go naras ignore have no statement.
 */

import { maxFieldBytes } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Crypto } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { decodeBase64, decodePublicKey, encodeBase64 } from "../../nara/codec/base64.ts";
import {
  bool,
  decodeGo,
  type GoType,
  int64,
  raw,
  struct,
  text,
  type ValueOf,
} from "../../nara/codec/go-types.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isHeartbeat } from "../../nara/events/social.ts";
import { decodeSyncEvent, signedDigest } from "../../nara/events/sync-event.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { minuteMs } from "../base/limits.ts";
import { maxPresenceEventBytes, type NaraKey, parsePresenceEvent } from "./last-wills.ts";
import { isUnreadable } from "./message-filter.ts";
import { patternOf, topicPatterns } from "./topics.ts";

/** What a message says about one nara. Go naras ignore an empty key or id. */
export interface StatedIdentity {
  readonly name: string;
  readonly publicKey?: string;
  readonly id?: string;
  /** An address that no signature covers. */
  readonly meshIp?: string;
}

export interface StatedAddress {
  readonly name: string;
  /** Empty if a Status claims to be on the mesh without an address. Go loses postcards there too. */
  readonly meshIp: string;
}

export interface Statement {
  /** Set if Go naras would take a nara to be on the mesh, however invalid the message is otherwise. */
  readonly address?: StatedAddress | undefined;
  /** The naras in whose name the message speaks. An honest message names one, possibly twice. */
  readonly speakers: readonly StatedIdentity[];
  /**
   * The speaker's signature, in base64, and the bytes that it should cover. Absent for messages that
   * honest naras send unsigned, and for those of checkpoints, which Go naras verify themselves.
   */
  readonly signed?: { readonly bytes: Uint8Array; readonly signature: string } | undefined;
  /** Set for a recent hey_there or heartbeat, whose signed time shows that its author is here. */
  readonly aliveAtNs?: bigint | undefined;
  /** Set for a well-formed message that carries its author's key. */
  readonly presence?: StatedPresence | undefined;
}

/** Its strings are copies, so storing them does not retain the message. */
export interface StatedPresence {
  readonly kind: "hey-there" | "chau" | "howdy" | "newspaper";
  readonly author: NaraKey;
  readonly id: string;
  readonly meshIp: string;
  /** Only hey_theres and chaus have a time. */
  readonly tsNs?: bigint | undefined;
}

const { heyThere, chau, howdy, newspaper } = topicPatterns;
export const presenceFilters = [heyThere, chau, howdy, newspaper];

/** The age up to which a heartbeat shows that its author is online (§5). */
const heartbeatTtlMs = 5 * minuteMs;

/**
 * Returns undefined for a message that Go naras ignore or cannot decode, and an error for one that
 * exceeds this server's decoding limits.
 */
export function readStatement(
  topic: string,
  payload: Uint8Array,
  nowNs: bigint,
): Result<Statement | undefined> {
  return (
    readers.get(patternOf(topic))?.({ json: fromUtf8(payload), topic, nowNs }) ?? ok(undefined)
  );
}

export async function isSignedBy(
  crypto: Pick<Crypto, "verify">,
  { signed }: Statement,
  key: string,
): Promise<boolean> {
  const [publicKey, signature] = [decodePublicKey(key), decodeBase64(signed?.signature ?? "")];
  if (signed === undefined || publicKey === undefined || signature?.length !== 64) return false;
  const [isValid] = await crypto.verify([{ publicKey, signature, message: signed.bytes }]);
  return isValid === true;
}

interface MessageText {
  readonly json: string;
  readonly topic: string;
  readonly nowNs: bigint;
}
type StatementReader = (message: MessageText) => Result<Statement | undefined>;

/** Creates a reader that decodes only the fields of `type`. */
const createReader =
  <Fields>(
    type: GoType<Fields>,
    read: (fields: Fields, message: MessageText) => Result<Statement | undefined>,
  ): StatementReader =>
  (message) => {
    const fields = decodeGo(type, message.json);
    if (fields.ok) return read(fields.value, message);
    return isUnreadable(fields.error) ? ok(undefined) : err(fields.error);
  };

/** Each type lists only fields that Go has too, so that Go fails wherever this decoder does. */
const keyAndId = { PublicKey: text, ID: text };
const statusType = struct({ ...keyAndId, MeshIP: text, MeshEnabled: bool });
const heyThereType = struct({ From: text, ...keyAndId, MeshIP: text });

const addressOf = (name: string, stated: { MeshIP: string; MeshEnabled?: boolean }) =>
  stated.MeshIP !== "" || stated.MeshEnabled ? { name, meshIp: stated.MeshIP } : undefined;

const identityOf = (name: string, { PublicKey, ID }: { PublicKey: string; ID: string }) => ({
  name,
  publicKey: PublicKey,
  id: ID,
});

function presenceOf(
  kind: StatedPresence["kind"],
  name: string,
  { PublicKey, ID, MeshIP }: Omit<ValueOf<typeof statusType>, "MeshEnabled">,
  tsNs?: bigint,
): StatedPresence | undefined {
  const key = decodePublicKey(PublicKey);
  const isShort = Math.max(ID.length, MeshIP.length) <= maxFieldBytes;
  if (key === undefined || !isValidPeerName(name) || !isShort) return undefined;
  const author = { name: copyText(name), publicKey: encodeBase64(key) };
  return { kind, author, id: copyText(ID), meshIp: copyText(MeshIP), tsNs };
}

/** Stands for the signature of an event that cannot be verified. */
const invalidSignature = { bytes: new Uint8Array(), signature: "" };

const readEvent = createReader(
  struct({
    emitter: text,
    emitter_id: text,
    hey_there: heyThereType,
    chau: struct({ From: text, ...keyAndId }),
    social: struct({ actor: text, actor_id: text }),
  }),
  (fields, { json, nowNs }) => {
    const speakers = [
      { name: fields.emitter, id: fields.emitter_id },
      identityOf(fields.hey_there.From, fields.hey_there),
      identityOf(fields.chau.From, fields.chau),
      { name: fields.social.actor, id: fields.social.actor_id },
    ].filter(({ name }) => name !== "");
    const address = addressOf(fields.hey_there.From, fields.hey_there);
    const decoded = decodeSyncEvent(json);
    if (!decoded.ok) return ok({ speakers, address, signed: invalidSignature });
    const event = decoded.value;
    const signed = { bytes: signedDigest(event), signature: event.sig };
    if (event.kind === "social" && isHeartbeat(event.payload)) {
      const isRecent = Math.abs(msOf(nowNs - event.tsNs)) < heartbeatTtlMs;
      // Our naras send one unsigned heartbeat when they reconnect (presence/heartbeats.ts).
      if (isRecent)
        return ok({
          speakers,
          address,
          signed: event.sig ? signed : undefined,
          aliveAtNs: event.tsNs,
        });
    }
    const recent = json.length <= maxPresenceEventBytes && parsePresenceEvent(json, nowNs);
    if (!recent) return ok({ speakers, address, signed });
    const { kind, tsNs } = recent.event;
    const status = kind === "chau" ? { ...fields.chau, MeshIP: "" } : fields.hey_there;
    const presence = presenceOf(kind, recent.author.name, status, tsNs);
    return ok({
      speakers,
      address,
      signed,
      presence,
      aliveAtNs: kind === "chau" ? undefined : tsNs,
    });
  },
);

const readHowdy = createReader(
  struct({
    From: text,
    To: text,
    Seq: int64,
    Me: statusType,
    Signature: text,
  }),
  ({ From, To, Seq, Me, Signature }) =>
    ok({
      speakers: [{ ...identityOf(From, Me), meshIp: Me.MeshIP }],
      signed: { bytes: utf8(`howdy:${From}:${To}:${Seq}`), signature: Signature },
      address: addressOf(From, Me),
      presence: presenceOf("howdy", From, Me),
    }),
);

/** The topic names the author of a newspaper, and the signature covers the text of its Status. */
const readNewspaper = createReader(
  struct({ Status: raw, Signature: text }),
  ({ Status, Signature }, message) => {
    const name = message.topic.split("/")[2] ?? "";
    const readStatus = createReader(statusType, (status) =>
      ok({
        speakers: [identityOf(name, status)],
        signed: { bytes: utf8(Status), signature: Signature },
        address: addressOf(name, status),
        presence: presenceOf("newspaper", name, status),
      }),
    );
    return readStatus({ ...message, json: Status });
  },
);

/** Creates the reader for a message that only names its sender. */
const readSender = (field: string): StatementReader =>
  createReader(struct({ [field]: text }), (fields) =>
    ok({ speakers: [{ name: fields[field] ?? "" }] }),
  );

/** A checkpoint is an event, so it has room for the payload of a hey_there. */
const readCheckpoint = createReader(
  struct({ emitter: text, hey_there: heyThereType }),
  ({ emitter, hey_there }) =>
    ok({ speakers: [{ name: emitter }], address: addressOf(hey_there.From, hey_there) }),
);

const readers: ReadonlyMap<string | undefined, StatementReader> = new Map([
  [heyThere, readEvent],
  [chau, readEvent],
  [topicPatterns.social, readEvent],
  [topicPatterns.heartbeat, readEvent],
  [howdy, readHowdy],
  [newspaper, readNewspaper],
  [topicPatterns.postcardNotice, readSender("reported_by")],
  [topicPatterns.ledgerRequest, readSender("From")],
  [topicPatterns.ledgerResponse, readSender("From")],
  [topicPatterns.checkpointProposal, readSender("attester")],
  [topicPatterns.checkpointVote, readSender("attester")],
  [topicPatterns.checkpoint, readCheckpoint],
]);
