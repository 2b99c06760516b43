/**
 * The event with which a nara arrives. It contains the nara's key.
 * (docs/reference/protocol/events-and-ledger.md §1, §2)
 */
import { struct, text } from "../codec/go-types.ts";
import { storedEvent } from "./event-kind.ts";

const payload = struct({
  From: text,
  /** Base64 Ed25519. */
  PublicKey: text,
  /** Host or host:port; "" without a mesh address. */
  MeshIP: text,
  /** Not signed. */
  ID: text,
  /** Always "". The signature of the event counts. */
  Signature: text,
});

export const heyThereTopic = "nara/plaza/hey_there";

export const heyThere = storedEvent("hey-there", {
  plaza: { filter: heyThereTopic, qos: 0, perMinute: 20 },
  payloadKey: "hey_there",
  payload,
  content: (p) => `hey_there:${p.From}:${p.PublicKey}:${p.MeshIP}`,
  whyInvalid: (p) =>
    p.From === "" || p.PublicKey === "" ? "From and PublicKey must not be empty" : undefined,
  withoutUnsignedFields: (p) =>
    p.ID === "" && p.Signature === "" ? p : { ...p, ID: "", Signature: "" },
  actor: (p) => p.From,
  target: (p) => p.From,
  embeddedKey: (p) => p.PublicKey,
  claimedId: (p) => p.ID,
  priority: () => 1,
  alwaysSampled: () => true,
  isFetchedAfterSleep: true,
  describe: (p, { events }) => ({ icon: "👋", ...events.heyThere(p.From) }),
});

/** `ID` and `Signature` must be present, but no signature covers them. */
export const heyTherePayload = (me: {
  readonly name: string;
  readonly publicKey: string;
  readonly id: string;
  /** "" unless the nara answers pings (docs/reference/protocol/presence-and-life.md, Traps). */
  readonly meshIp: string;
}) => ({ From: me.name, PublicKey: me.publicKey, MeshIP: me.meshIp, ID: me.id, Signature: "" });
