/**
 * An independent verifier of plaza messages, written from the protocol documents. It uses only
 * `JSON.parse` and Node's crypto, so that it can cross-check the project's code.
 *
 * Sources in docs/reference/protocol: presence-and-life.md §1; events-and-ledger.md §2, §3;
 * mesh-runtime-checkpoints.md §2, §5.
 */
import { createHash, createPublicKey, verify } from "node:crypto";

export interface DocumentedSignature {
  readonly author: string;
  /** The author's public key in base64, or "" if it is unknown. */
  readonly publicKey: string;
  /** The author's id in the message. */
  readonly id: string;
  /** Whether the signature is valid for the documented content. */
  readonly isValid: boolean;
}

type JsonFields = { readonly [key: string]: unknown };

const newspaperPrefix = "nara/newspaper/";

/**
 * Verifies the signature of a plaza message, and returns the result with the author's identity.
 *
 * @param keyOf returns the key of a name, for messages that do not embed a key.
 * @param keyOfId returns the key of an id, for checkpoints.
 * @throws if the protocol documents no signature for `topic`.
 */
export function documentedSignatureOf(
  topic: string,
  text: string,
  keyOf: (name: string) => string,
  keyOfId: (id: string) => string = () => "",
): DocumentedSignature {
  const fields: JsonFields = JSON.parse(text);
  if (topic === "nara/plaza/hey_there") {
    const { From, PublicKey, MeshIP, ID } = inner(fields, "hey_there");
    return verifyEvent(text, fields, {
      author: str(From),
      publicKey: str(PublicKey),
      id: str(ID),
      content: `hey_there:${From}:${PublicKey}:${MeshIP}`,
    });
  }
  if (topic === "nara/plaza/chau") {
    const { From, PublicKey, ID } = inner(fields, "chau");
    return verifyEvent(text, fields, {
      author: str(From),
      publicKey: str(PublicKey),
      id: str(ID),
      content: `chau:${From}:${PublicKey}`,
    });
  }
  if (topic === "nara/plaza/social" || topic === "nara/plaza/heartbeat") {
    const { type, actor = "", target = "", reason = "", witness = "" } = inner(fields, "social");
    return verifyEvent(text, fields, {
      author: str(actor),
      publicKey: keyOf(str(actor)),
      id: "",
      content: `${type}:${actor}:${target}:${reason}:${witness}`,
    });
  }
  if (topic === "nara/plaza/howdy") {
    const { From, To, Seq, Signature } = fields;
    const { PublicKey, ID } = inner(fields, "Me");
    const publicKey = str(PublicKey);
    const isValid = isSignedBy(
      publicKey,
      Buffer.from(`howdy:${From}:${To}:${Seq}`),
      str(Signature),
    );
    return { author: str(From), publicKey, id: str(ID), isValid };
  }
  if (topic.startsWith(newspaperPrefix)) {
    const { ID, ...status } = inner(fields, "Status");
    // Go's JSON decoder matches field names case-insensitively, and the last match wins.
    const keyField = Object.entries(status).findLast(([name]) => /^PublicKey$/i.test(name));
    const publicKey = str(keyField?.[1]);
    const signed = Buffer.from(statusTextIn(text));
    const isValid = isSignedBy(publicKey, signed, str(fields.Signature));
    return { author: topic.slice(newspaperPrefix.length), publicKey, id: str(ID), isValid };
  }
  if (topic === "nara/checkpoint/propose" || topic === "nara/checkpoint/vote") {
    const { attester, attester_id: id, last_seen_checkpoint_id: reference, signature } = fields;
    const signed = attestationBytes(fields, str(id), str(reference));
    const publicKey = keyOfId(str(id));
    const isValid = isSignedBy(publicKey, signed, str(signature));
    return { author: str(attester), publicKey, id: str(id), isValid };
  }
  if (topic === "nara/checkpoint/final") return verifyCheckpoint(text, fields, keyOfId);
  if (topic === "nara/plaza/journey_complete") return verifyJourney(text, fields, keyOf);
  throw new Error(`the protocol documents no signature for ${topic}`);
}

/** Returns the `Status` of a newspaper exactly as it was sent. */
export function statusTextIn(text: string): string {
  const start = text.indexOf('"Status":') + '"Status":'.length;
  return text.slice(start, text.lastIndexOf(',"Signature":'));
}

export function isSignedBy(publicKey: string, message: Uint8Array, signature: string): boolean {
  const key = Buffer.from(publicKey, "base64");
  const bytes = Buffer.from(signature, "base64");
  if (key.length !== 32 || bytes.length !== 64) return false;
  const jwk = { kty: "OKP", crv: "Ed25519", x: key.toString("base64url") };
  return verify(null, message, createPublicKey({ key: jwk, format: "jwk" }), bytes);
}

/**
 * Verifies a checkpoint: every voter must have signed it, and the event id must match the content.
 */
function verifyCheckpoint(
  text: string,
  fields: JsonFields,
  keyOfId: (id: string) => string,
): DocumentedSignature {
  const checkpoint = inner(fields, "checkpoint");
  const { subject, subject_id: id, previous_checkpoint_id: previous = "" } = checkpoint;
  const voters = listOf(checkpoint.voter_ids);
  const signatures = listOf(checkpoint.signatures);
  const {
    restarts = 0,
    total_uptime: uptimeS = 0,
    start_time: startS = 0,
  } = inner(checkpoint, "observation");
  const content = `checkpoint:v2:${id}:${checkpoint.as_of_time}:${startS}:${restarts}:${uptimeS}:${previous}`;
  const eventId = sha256(`${tsIn(text)}:checkpoint:${content}`)
    .subarray(0, 16)
    .toString("hex");
  const isValid =
    fields.id === eventId &&
    voters.length >= 5 &&
    voters.length === signatures.length &&
    voters.every((voter, index) =>
      isSignedBy(
        keyOfId(voter),
        attestationBytes(checkpoint, voter, str(previous)),
        signatures[index] ?? "",
      ),
    );
  return { author: str(subject), publicKey: "", id: str(id), isValid };
}

/**
 * Returns the signed bytes of a version 2 attestation. `reference` is the previous checkpoint's id,
 * or "".
 */
function attestationBytes(fields: JsonFields, attesterId: string, reference: string): Uint8Array {
  const {
    restarts = 0,
    total_uptime: uptimeS = 0,
    start_time: startS = 0,
  } = inner(fields, "observation");
  const facts = `${fields.subject_id}:${fields.as_of_time}:${restarts}:${uptimeS}:${startS}`;
  return Buffer.from(`attestation:v2:${attesterId}:${facts}:${reference}`);
}

/**
 * Verifies a postcard's journey, in which each hop signs the message and the exact text of all
 * earlier hops.
 */
function verifyJourney(
  text: string,
  fields: JsonFields,
  keyOf: (name: string) => string,
): DocumentedSignature {
  const valueAt = (key: string): string =>
    new RegExp(`"${key}":("(?:[^"\\\\]|\\\\.)*")`).exec(text)?.[1] ?? '""';
  const hops = text.match(/\{"nara":[^{}]*\}/g) ?? [];
  const head =
    `"id":${valueAt("journey_id")},"message":${valueAt("message")},` +
    `"originator":${valueAt("originator")}`;
  const areHopsValid = hops.every((hop, index) => {
    const { nara, signature }: { nara: string; signature: string } = JSON.parse(hop);
    const before = index === 0 ? "[]" : `[${hops.slice(0, index).join(",")}]`;
    const signed = `{${head},"previous_hops":${before},"current_nara":${JSON.stringify(nara)}}`;
    return isSignedBy(keyOf(nara), sha256(signed), signature);
  });
  const author = str(fields.originator);
  return { author, publicKey: keyOf(author), id: "", isValid: hops.length > 0 && areHopsValid };
}

const listOf = (value: unknown): readonly string[] => (Array.isArray(value) ? value.map(str) : []);

/** Returns an event's timestamp as text, because a double cannot represent nanoseconds exactly. */
export const tsIn = (text: string): string => /"ts":(-?\d+)/.exec(text)?.[1] ?? "";

interface EventFacts {
  readonly author: string;
  readonly publicKey: string;
  readonly id: string;
  readonly content: string;
}

function verifyEvent(
  text: string,
  fields: JsonFields,
  { author, publicKey, id, content }: EventFacts,
): DocumentedSignature {
  const ts = tsIn(text);
  const svc = str(fields.svc);
  const eventId = sha256(`${ts}:${svc}:${content}`).subarray(0, 16).toString("hex");
  const digest = sha256(`${eventId}:${ts}:${svc}:${fields.emitter}:${content}`);
  const isValid =
    fields.id === eventId &&
    fields.emitter === author &&
    isSignedBy(publicKey, digest, str(fields.sig));
  return { author, publicKey, id, isValid };
}

const inner = (fields: JsonFields, key: string): JsonFields => (fields[key] ?? {}) as JsonFields;
const str = (value: unknown): string => (typeof value === "string" ? value : "");
const sha256 = (text: string): Buffer => createHash("sha256").update(text).digest();
