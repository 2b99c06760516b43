/**
 * The howdy, which is the reply to a hey_there. It is published as
 * `{From,To,Seq,You,Neighbors,Me,Signature}` on `nara/plaza/howdy`. The signature covers only
 * `From`, `To` and `Seq`, so all other fields are unauthenticated
 * (docs/reference/protocol/presence-and-life.md §1).
 */

import type { DropReason } from "../../base/drops.ts";
import { maxFieldBytes } from "../../base/limits.ts";
import { err, ok, type Result } from "../../base/result.ts";
import {
  convertedType,
  decodeGo,
  encodeGo,
  list,
  safeInt,
  struct,
  text,
} from "../../codec/go-types.ts";
import { hashId } from "../../codec/hash-id.ts";
import { utf8, utf8Length } from "../../codec/utf8.ts";
import { isValidPeerName } from "../../identity/names.ts";
import { type LifeRecord, lifeRecordType } from "../../neighbours/life-record.ts";
import { type NaraStatus, statusType, validateStatus } from "../../neighbours/status.ts";
import { behaviour, type Envelope, onlyInRuntimeMessages } from "../../runtime/behaviour.ts";
import { howdyTopic } from "../../runtime/greeting-topics.ts";
import { notMyOwn, notRetained, signed, stagesWithOwnKey, toPlaza } from "../../runtime/stages.ts";

/** A nara that the sender recommends to the target. All fields are unauthenticated. */
export interface HowdyNeighbour {
  readonly name: string;
  readonly publicKey: string;
  readonly meshIp: string;
  readonly id: string;
  readonly life: LifeRecord;
}

export interface Howdy {
  readonly from: string;
  /** The nara that sent the hey_there. */
  readonly to: string;
  /** The position of this howdy among the replies to the same hey_there, from 1 to 10. */
  readonly seq: number;
  /** The sender's record of the target's online state, start time and restarts. */
  readonly you: LifeRecord;
  /** Recommended neighbours. A nara sends at most 10. */
  readonly neighbours: readonly HowdyNeighbour[];
  /** The Status of the sender. Its `publicKey` verifies the signature. */
  readonly me: NaraStatus;
  /** The Ed25519 signature of `howdyText`, in base64. */
  readonly signature: string;
}

/**
 * The maximum number of neighbours to send: normally, and in the memory mode "short", which
 * minimises memory use (docs/reference/protocol/presence-and-life.md §2).
 */
const maxNeighbours = 10;
const maxNeighboursShortMemory = 5;
/**
 * The maximum number of neighbours to read from a howdy, twice as many as the reference sends. The
 * rest are ignored.
 */
const maxNeighboursRead = 20;
/**
 * The size limit for sent howdys. It is low, because every nara on the plaza receives them.
 */
export const maxHowdyBytes = 3 * 1024;
/**
 * The size limit for one neighbour, so that an oversized entry cannot crowd out others. An entry
 * with the longest valid name takes 600 bytes.
 */
const maxNeighbourBytes = 700;

const neighbourType = convertedType(
  struct({ Name: text, PublicKey: text, MeshIP: text, ID: text, Observation: lifeRecordType }),
  (wire): HowdyNeighbour => ({
    name: wire.Name,
    publicKey: wire.PublicKey,
    meshIp: wire.MeshIP,
    id: wire.ID,
    life: wire.Observation,
  }),
  (ours) => ({
    Name: ours.name,
    PublicKey: ours.publicKey,
    MeshIP: ours.meshIp,
    ID: ours.id,
    Observation: ours.life,
  }),
);

const wireType = struct({
  From: text,
  To: text,
  Seq: safeInt,
  You: lifeRecordType,
  Neighbors: list(neighbourType),
  Me: statusType,
  Signature: text,
});

/**
 * Returns the text that a howdy's signature covers (docs/reference/protocol/presence-and-life.md
 * §1).
 */
export const howdyText = (howdy: Pick<Howdy, "from" | "to" | "seq">): string =>
  `howdy:${howdy.from}:${howdy.to}:${howdy.seq}`;

/**
 * Encodes a howdy with the same bytes as the reference. An empty list of neighbours is encoded as
 * `null`. `Me.Observations` is never null, because that would later make a Go peer panic
 * (docs/reference/protocol/presence-and-life.md, section "Traps").
 *
 * @throws RangeError if a number cannot be represented in JSON.
 */
export function encodeHowdy(howdy: Howdy): string {
  return encodeGo(wireType, {
    From: howdy.from,
    To: howdy.to,
    Seq: howdy.seq,
    You: howdy.you,
    Neighbors: howdy.neighbours.length === 0 ? null : howdy.neighbours,
    Me: { ...howdy.me, observations: howdy.me.observations ?? new Map() },
    Signature: howdy.signature,
  });
}

/** Selects as many of the chosen neighbours as fit into {@link maxHowdyBytes}. */
export function neighboursThatFit(
  howdy: Howdy,
  chosen: readonly HowdyNeighbour[],
): readonly HowdyNeighbour[] {
  let bytes = utf8Length(encodeHowdy({ ...howdy, neighbours: [], signature: sampleSignature }));
  return chosen.filter((neighbour) => {
    const size = utf8Length(encodeGo(neighbourType, neighbour)) + ",".length;
    if (size > maxNeighbourBytes || bytes + size > maxHowdyBytes) return false;
    bytes += size;
    return true;
  });
}

/** A placeholder with the length of a base64 Ed25519 signature (64 bytes). */
const sampleSignature = "A".repeat(88);

/**
 * Decodes and validates a howdy, or returns the reason for dropping it. Neighbours with invalid
 * names or oversized fields are omitted.
 */
export function decodeHowdy(json: string): Result<Howdy, DropReason> {
  const decoded = decodeGo(wireType, json);
  if (!decoded.ok) return decoded;
  const wire = decoded.value;
  if (!isValidPeerName(wire.From) || !isValidPeerName(wire.To)) return err("bad_name");
  const error = validateStatus(wire.Me);
  if (error !== undefined) return err(error);
  return ok({
    from: wire.From,
    to: wire.To,
    seq: wire.Seq,
    you: wire.You,
    neighbours: (wire.Neighbors ?? []).slice(0, maxNeighboursRead).filter(isValidNeighbour),
    me: wire.Me,
    signature: wire.Signature,
  });
}

/** The fields of a neighbour that `chooseNeighbours` needs. */
export interface Recommendable {
  readonly name: string;
  readonly life: Pick<LifeRecord, "online" | "lastSeenS">;
}

/**
 * Chooses the neighbours that a howdy recommends, excluding the sender, the target, and naras that
 * other howdys have mentioned. Online naras come first, and ties go to the least recently seen and
 * then by name (docs/reference/protocol/presence-and-life.md §2).
 */
export function chooseNeighbours<Known extends Recommendable>(
  known: readonly Known[],
  howdy: {
    readonly myName: string;
    readonly target: string;
    readonly mentioned: ReadonlySet<string>;
    readonly shortMemory: boolean;
  },
): readonly Known[] {
  const isOnline = ({ life }: Known): number => (life.online === "ONLINE" ? 1 : 0);
  return known
    .filter(({ name }) => name !== howdy.myName && name !== howdy.target)
    .filter(({ name }) => !howdy.mentioned.has(name))
    .sort(
      (a, b) =>
        isOnline(b) - isOnline(a) ||
        a.life.lastSeenS - b.life.lastSeenS ||
        (a.name < b.name ? -1 : 1),
    )
    .slice(0, howdy.shortMemory ? maxNeighboursShortMemory : maxNeighbours);
}

function isValidNeighbour(neighbour: HowdyNeighbour): boolean {
  const fields = [neighbour.publicKey, neighbour.meshIp, neighbour.id];
  return (
    isValidPeerName(neighbour.name) && fields.every((field) => utf8Length(field) <= maxFieldBytes)
  );
}

/**
 * A howdy has no id or timestamp on the wire, so the hash of its text and its arrival time are
 * used.
 */
const envelope: Envelope<Howdy> = {
  id: (draft) => hashId(encodeHowdy({ ...draft.payload, signature: "" })),
  signedBytes: ({ payload }) => utf8(howdyText(payload)),
  encode: (message) => encodeHowdy({ ...message.payload, signature: message.signature }),
  decode(text, { atNs }) {
    const decoded = decodeHowdy(text);
    if (!decoded.ok) return decoded;
    const payload = decoded.value;
    const { from, to, signature } = payload;
    const header = { ...onlyInRuntimeMessages, kind: "howdy", id: hashId(text), tsNs: atNs };
    return ok({
      message: { ...header, from, to, payload, signature },
      signedBytes: utf8(howdyText(payload)),
    });
  },
};

const stages = stagesWithOwnKey<Howdy>(({ payload }) => ({
  name: payload.from,
  source: "howdy",
  id: "",
  publicKey: payload.me.publicKey,
}));

/**
 * The howdy behaviour. An attacker can replay an old howdy with altered unsigned fields, and each
 * copy looks new. Deduplication by id would therefore not help, and the copies could exhaust a rate
 * limit per author. Instead, only one howdy per author counts for each hey_there
 * (howdy-responder.ts).
 */
export const howdy = behaviour<Howdy>("howdy", {
  envelope,
  plaza: { filter: howdyTopic, topic: () => howdyTopic, qos: 0 },
  emit: [signed, toPlaza],
  receive: [notRetained, notMyOwn, stages.verify, stages.key, stages.pin],
});
