/**
 * A message that a nara sends or receives, independent of its envelope. Messages are immutable, so
 * handlers see exactly what was signed.
 */

export interface Message<Payload = unknown> {
  /** `howdy`, `newspaper`, `stash:store`, … */
  readonly kind: string;
  /** This nara sends and handles only version 1. */
  readonly version: number;
  /**
   * Computed from the content by the envelope. The same content at the same time has the same id.
   */
  readonly id: string;
  /** The reference gives equal keys to messages with the same meaning. This nara sends "". */
  readonly contentKey: string;
  /**
   * When its author sent it, in Unix nanoseconds. If the envelope contains no time, it is the time
   * of arrival.
   */
  readonly tsNs: bigint;
  /** Name of the author. */
  readonly from: string;
  /** The id that the author claims; "" if the envelope contains none. Several naras may claim one id. */
  readonly fromId: string;
  readonly to: string;
  readonly toId: string;
  /** Id of the message that it answers; "" for none. */
  readonly inReplyTo: string;
  readonly payload: Payload;
  /** Base64 of the Ed25519 signature; "" if it is not signed yet. */
  readonly signature: string;
}

/** Values of the fields that only runtime messages have, for all other messages. */
export const onlyInRuntimeMessages = {
  version: 1,
  contentKey: "",
  fromId: "",
  to: "",
  toId: "",
  inReplyTo: "",
} as const;

/** How a message was received. */
export type Arrival =
  | { readonly path: "plaza"; readonly topic: string; readonly retained: boolean }
  | { readonly path: "mesh" };

/** A message without id and signature. */
export type Draft<Payload = unknown> = Omit<Message<Payload>, "id" | "contentKey" | "signature">;

/**
 * Freezes a value and everything in it, so that no handler can change what was signed. Bytes cannot
 * be frozen, so handlers must copy them before changing them.
 */
export function frozen<Value>(value: Value): Value {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  if (value instanceof Uint8Array) return value;
  if (value instanceof Map) {
    for (const entry of value.values()) frozen(entry);
    return Object.freeze(Object.defineProperties(value, unchangeable));
  }
  for (const entry of Object.values(value)) frozen(entry);
  return Object.freeze(value);
}

/** The methods of a frozen Map can still change it, so they are replaced. */
const refuseChange = {
  value: () => {
    throw new TypeError("messages are immutable");
  },
};
const unchangeable = { set: refuseChange, delete: refuseChange, clear: refuseChange };

/** Marks a `toId` that is a name (docs/reference/differences.md, Runtime messages). */
export const namePrefix = "@";
