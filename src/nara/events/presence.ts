/**
 * The presence events hey_there, chau and seen (docs/reference/protocol/events-and-ledger.md §1,
 * §2).
 */
import { omitEmpty, struct, text } from "../codec/go-types.ts";
import { eventKind } from "./event-kind.ts";

/** The fields of hey_there and chau that identify their author. */
interface Introduction {
  readonly From: string;
  /** The author's Ed25519 public key, in base64. */
  readonly PublicKey: string;
  /** The author's id. The protocol requires the field, but the signature does not cover it. */
  readonly ID: string;
  /** Unused and always "". The event's `sig` field holds the signature instead. */
  readonly Signature: string;
}

interface Introducer {
  readonly name: string;
  readonly publicKey: string;
  readonly id: string;
}

const introductionRules = {
  withoutUnsignedFields: <Payload extends Introduction>(p: Payload): Payload =>
    p.ID === "" && p.Signature === "" ? p : { ...p, ID: "", Signature: "" },
  actor: (p: Introduction) => p.From,
  target: (p: Introduction) => p.From,
  embeddedKey: (p: Introduction) => p.PublicKey,
  claimedId: (p: Introduction) => p.ID,
  priority: () => 1 as const,
  alwaysSampled: () => true,
  determinesLives: true,
};

/** The number of a nara's latest runs whose hey_there and chau the ledger retains. */
export const retainedRuns = 10;

export const heyThereTopic = "nara/plaza/hey_there";

/** Announces that a nara has come online, and publishes its key. */
export const heyThere = eventKind("hey-there", {
  plaza: { filter: heyThereTopic, qos: 0, perMinute: 20 },
  payloadKey: "hey_there",
  payload: struct({
    From: text,
    PublicKey: text,
    /** Host or host:port; "" without a mesh address. */
    MeshIP: text,
    ID: text,
    Signature: text,
  }),
  ...introductionRules,
  retention: (_, eventNs) =>
    isReconnect(eventNs)
      ? { class: "replaceable", series: "reconnect", limit: 2 }
      : { class: "replaceable", series: "start", limit: retainedRuns + 1, keepsEarliest: true },
  content: (p) => `hey_there:${p.From}:${p.PublicKey}:${p.MeshIP}`,
  validate: (p) =>
    p.From === "" || p.PublicKey === "" ? "From and PublicKey must not be empty" : undefined,
});

/**
 * Our naras mark two kinds of greeting, which the protocol does not distinguish, by dating them this
 * many nanoseconds after a whole millisecond. The timestamp is signed, and Go naras notice nothing.
 *
 * - The hey_there of a reconnect. An observer that has lost the heartbeats before it could not tell
 *   it from a start.
 * - A chau that is said in person. Unlike a last will, it is not postdated.
 */
const markNs = 777n;
const nsPerMs = 1_000_000n;

/** Returns the timestamp for a reconnect, or for a chau that is sent at once. */
export const markedTimeNs = (nowNs: bigint): bigint => nowNs - (nowNs % nsPerMs) + markNs;

/** Returns whether a hey_there with this timestamp is known not to begin a run. */
export const isReconnect = (tsNs: bigint): boolean => tsNs % nsPerMs === markNs;

/** Returns whether a chau with this timestamp may have been signed in advance. */
export const mayBeLastWill = (tsNs: bigint): boolean => tsNs % nsPerMs !== markNs;

export const heyTherePayload = (
  me: Introducer & {
    /**
     * The nara's mesh address. Must be "" if the nara does not respond to pings at that address
     * (docs/reference/protocol/presence-and-life.md, section "Traps").
     */
    readonly meshIp: string;
  },
) => ({ From: me.name, PublicKey: me.publicKey, MeshIP: me.meshIp, ID: me.id, Signature: "" });

export const chauTopic = "nara/plaza/chau";

/** Announces that a nara is going offline. */
export const chau = eventKind("chau", {
  plaza: { filter: chauTopic, qos: 0, perMinute: 20 },
  payloadKey: "chau",
  payload: struct({ From: text, PublicKey: text, ID: text, Signature: text }),
  ...introductionRules,
  retention: () => ({ class: "replaceable", series: "chau", limit: retainedRuns }),
  content: (p) => `chau:${p.From}:${p.PublicKey}`,
  validate: (p) => (p.From === "" ? "From must not be empty" : undefined),
});

export const chauPayload = (me: Introducer) => ({
  From: me.name,
  PublicKey: me.publicKey,
  ID: me.id,
  Signature: "",
});

/** Says that the observer has had contact with the subject. */
export const seen = eventKind("seen", {
  payloadKey: "seen",
  payload: struct({
    observer: omitEmpty(text),
    observer_id: omitEmpty(text),
    subject: omitEmpty(text),
    subject_id: omitEmpty(text),
    /**
     * How the subject was seen: "zine", "mesh", "ping" or "sync". Other values are accepted too.
     */
    via: text,
  }),
  content: (p) => `seen:${p.observer}:${p.subject}:${p.via}`,
  validate: (p) =>
    p.observer === "" || p.subject === "" || p.via === ""
      ? "observer, subject and via must not be empty"
      : undefined,
  withoutUnsignedFields: (p) =>
    p.observer_id === "" && p.subject_id === "" ? p : { ...p, observer_id: "", subject_id: "" },
  actor: (p) => p.observer,
  target: (p) => p.subject,
  freeTexts: (p) => [p.via],
  priority: () => 3,
  determinesLives: false,
});
