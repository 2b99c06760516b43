/**
 * The events that show who is there: hey_there, chau and seen.
 * (docs/reference/protocol/events-and-ledger.md §1, §2)
 */
import { omitEmpty, struct, text } from "../codec/go-types.ts";
import { storedEvent } from "./event-kind.ts";

/** The fields of hey_there and chau that identify their author. */
interface Introduction {
  readonly From: string;
  /** Base64 Ed25519. */
  readonly PublicKey: string;
  /** Must be present, but is not signed. */
  readonly ID: string;
  /** Always "". The signature of the event counts. */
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
  isFetchedAfterSleep: true,
};

export const heyThereTopic = "nara/plaza/hey_there";

/** A nara arrives, and introduces its key. */
export const heyThere = storedEvent("hey-there", {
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
  content: (p) => `hey_there:${p.From}:${p.PublicKey}:${p.MeshIP}`,
  whyInvalid: (p) =>
    p.From === "" || p.PublicKey === "" ? "From and PublicKey must not be empty" : undefined,
  describe: (p, { events }) => ({ icon: "👋", ...events.heyThere(p.From) }),
});

export const heyTherePayload = (
  me: Introducer & {
    /** "" unless the nara answers pings (docs/reference/protocol/presence-and-life.md, Traps). */
    readonly meshIp: string;
  },
) => ({ From: me.name, PublicKey: me.publicKey, MeshIP: me.meshIp, ID: me.id, Signature: "" });

export const chauTopic = "nara/plaza/chau";

/** A nara leaves. */
export const chau = storedEvent("chau", {
  plaza: { filter: chauTopic, qos: 0, perMinute: 20 },
  payloadKey: "chau",
  payload: struct({ From: text, PublicKey: text, ID: text, Signature: text }),
  ...introductionRules,
  content: (p) => `chau:${p.From}:${p.PublicKey}`,
  whyInvalid: (p) => (p.From === "" ? "From must not be empty" : undefined),
  describe: (p, { events }) => ({ icon: "👋", ...events.chau(p.From) }),
});

export const chauPayload = (me: Introducer) => ({
  From: me.name,
  PublicKey: me.publicKey,
  ID: me.id,
  Signature: "",
});

/** One nara confirms that another one is there. */
export const seen = storedEvent("seen", {
  payloadKey: "seen",
  payload: struct({
    observer: omitEmpty(text),
    observer_id: omitEmpty(text),
    subject: omitEmpty(text),
    subject_id: omitEmpty(text),
    /** Where it was seen: "zine", "mesh", "ping" or "sync". Nobody checks it. */
    via: text,
  }),
  content: (p) => `seen:${p.observer}:${p.subject}:${p.via}`,
  whyInvalid: (p) =>
    p.observer === "" || p.subject === "" || p.via === ""
      ? "observer, subject and via must not be empty"
      : undefined,
  withoutUnsignedFields: (p) =>
    p.observer_id === "" && p.subject_id === "" ? p : { ...p, observer_id: "", subject_id: "" },
  actor: (p) => p.observer,
  target: (p) => p.subject,
  freeTexts: (p) => [p.via],
  priority: () => 3,
  isFetchedAfterSleep: false,
  describe: (p, { events }) => ({ icon: "👀", ...events.seen(p.observer, p.subject, p.via) }),
});
