/**
 * The howdy, which answers a hey_there. It is published as
 * `{From,To,Seq,You,Neighbors,Me,Signature}` on `nara/plaza/howdy`. The signature covers only
 * `From`, `To` and `Seq`, so everything else in it is hearsay. (docs/reference/protocol/presence-and-life.md
 * §1)
 */

import type { DropReason } from "../../base/drops.ts";
import { maxFieldBytes } from "../../base/limits.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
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
import { type NaraStatus, refuseStatus, statusType } from "../../neighbours/status.ts";
import { behaviour, type Envelope, onlyInRuntimeMessages } from "../../runtime/behaviour.ts";
import { notMyOwn, notRetained, signed, stagesWithOwnKey, toPlaza } from "../../runtime/stages.ts";

export const howdyTopic = "nara/plaza/howdy";

/** A nara that the sender recommends to the target. Nothing about it is proven. */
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
  /** Number of this howdy among the answers to the same hey_there, from 1 to 10. */
  readonly seq: number;
  /** What the sender remembers about the target. */
  readonly you: LifeRecord;
  /** At most 10. */
  readonly neighbours: readonly HowdyNeighbour[];
  /** The Status of the sender. Its `publicKey` verifies the signature. */
  readonly me: NaraStatus;
  /** Base64. The Ed25519 signature of `howdyText`. */
  readonly signature: string;
}

/**
 * Neighbours in one howdy, in general and with short memory (docs/reference/protocol/presence-and-life.md
 * §2).
 */
const maxNeighbours = 10;
const maxNeighboursShortMemory = 5;
/**
 * Neighbours that are read from a howdy, twice as many as the reference sends. The others are
 * ignored.
 */
const maxNeighboursRead = 20;
/** A howdy is small, because everybody on the plaza receives it (docs/explanation/scale.md). */
export const maxHowdyBytes = 3 * 1024;
/**
 * Size of one neighbour. The one with the longest possible name has 600 bytes. Larger ones would
 * take the place of others.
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

/** The text that is signed (docs/reference/protocol/presence-and-life.md §1). */
export const howdyText = (howdy: Pick<Howdy, "from" | "to" | "seq">): string =>
  `howdy:${howdy.from}:${howdy.to}:${howdy.seq}`;

/**
 * Writes the same bytes as the reference. An empty list of neighbours is written as `null`.
 * `Me.Observations` is never null, because that would make a Go peer panic later
 * (docs/reference/protocol/presence-and-life.md, Traps).
 *
 * @throws RangeError if a number cannot be written as JSON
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

/** As long as the base64 of an Ed25519 signature, which has 64 bytes. */
const sampleSignature = "A".repeat(88);

/**
 * Reads only the two names at the beginning. Undefined if the text does not begin as naras write
 * it.
 */
export function namesInHowdy(
  json: string,
): { readonly from: string; readonly to: string } | undefined {
  const [, from, to] = /^{"From":"([^"\\]{1,252})","To":"([^"\\]{1,252})",/.exec(json) ?? [];
  return from === undefined || to === undefined ? undefined : { from, to };
}

/**
 * Refuses the howdy if it is invalid. Neighbours with invalid names or too long fields are left
 * out.
 */
export function decodeHowdy(json: string): Outcome<Howdy, DropReason> {
  const decoded = decodeGo(wireType, json);
  if (!decoded.ok) return decoded;
  const wire = decoded.value;
  if (!isValidPeerName(wire.From) || !isValidPeerName(wire.To)) return refuse("bad_name");
  const refusal = refuseStatus(wire.Me);
  if (refusal !== undefined) return refuse(refusal);
  return accept({
    from: wire.From,
    to: wire.To,
    seq: wire.Seq,
    you: wire.You,
    neighbours: (wire.Neighbors ?? []).slice(0, maxNeighboursRead).filter(isValidNeighbour),
    me: wire.Me,
    signature: wire.Signature,
  });
}

/** A nara that can be recommended. */
export interface Recommendable {
  readonly name: string;
  readonly life: Pick<LifeRecord, "online" | "lastSeenS">;
}

/**
 * Chooses the neighbours that a howdy recommends. It leaves out the sender, the target and those
 * that other howdys have mentioned. Online naras come first, then those that were seen longest ago,
 * then the order is alphabetical. (docs/reference/protocol/presence-and-life.md §2)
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

/** The id is the hash of the whole text. A howdy has no date, so it gets its time of arrival. */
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
    return accept({
      message: { ...header, from, to, payload, signature },
      signedBytes: utf8(howdyText(payload)),
    });
  },
};

const stages = stagesWithOwnKey<Howdy>(({ payload }) => ({
  name: payload.from,
  nameIsSigned: true,
  id: "",
  publicKey: payload.me.publicKey,
}));

/**
 * Howdys have no limit for each author: anybody can change the unsigned part of old ones, and would
 * use up the limit of their author. For the same reason their ids are not remembered. Only one howdy
 * of each author counts for each hey_there (howdy-responder.ts).
 */
export const howdy = behaviour<Howdy>("howdy", {
  envelope,
  plaza: { filter: howdyTopic, topic: () => howdyTopic, qos: 0 },
  emit: [signed, toPlaza],
  receive: [notRetained, notMyOwn, stages.verify, stages.key, stages.pin],
});
