/** The event with which a nara leaves. (docs/reference/protocol/events-and-ledger.md §1, §2) */
import { struct, text } from "../codec/go-types.ts";
import { storedEvent } from "./event-kind.ts";

const payload = struct({
  From: text,
  /** Base64 Ed25519. */
  PublicKey: text,
  /** Not signed. */
  ID: text,
  /** Always "". The signature of the event counts. */
  Signature: text,
});

export const chauTopic = "nara/plaza/chau";

export const chau = storedEvent("chau", {
  plaza: { filter: chauTopic, qos: 0, perMinute: 20 },
  payloadKey: "chau",
  payload,
  content: (p) => `chau:${p.From}:${p.PublicKey}`,
  whyInvalid: (p) => (p.From === "" ? "From must not be empty" : undefined),
  withoutUnsignedFields: (p) =>
    p.ID === "" && p.Signature === "" ? p : { ...p, ID: "", Signature: "" },
  actor: (p) => p.From,
  target: (p) => p.From,
  embeddedKey: (p) => p.PublicKey,
  claimedId: (p) => p.ID,
  priority: () => 1,
  alwaysSampled: () => true,
  isFetchedAfterSleep: true,
  describe: (p, { events }) => ({ icon: "👋", ...events.chau(p.From) }),
});

/** `ID` and `Signature` must be present, but no signature covers them. */
export const chauPayload = (me: {
  readonly name: string;
  readonly publicKey: string;
  readonly id: string;
}) => ({ From: me.name, PublicKey: me.publicKey, ID: me.id, Signature: "" });
