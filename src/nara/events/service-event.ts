/**
 * The service event: one kind that carries the events of all custom services, so that the ledger and
 * the codecs stay closed. Services declare their own kinds with `storedEvent`
 * (runtime/stored-event.ts). The reference has no such kind, and is never sent one.
 *
 * The author's key travels with the event, so that it can be verified after the author has left.
 */
import { maxStringBytes } from "../base/limits.ts";
import { goString } from "../codec/go-format.ts";
import { omitEmpty, safeInt, struct, text, type ValueOf } from "../codec/go-types.ts";
import { utf8Length } from "../codec/utf8.ts";
import { eventKind, regular } from "./event-kind.ts";

const payload = struct({
  /** The name that the service has declared, such as `poll:vote`. */
  kind: text,
  version: safeInt,
  author: text,
  /** The author's Ed25519 public key, in base64. */
  public_key: text,
  /** A hash of the key under which the author's newer event replaces this one, if there is one. */
  replaces: omitEmpty(text),
  /** The service's own payload, as JSON. */
  data: text,
});

export type ServicePayload = ValueOf<typeof payload>;

/**
 * The kinds in which a village keeps its postcards (app/services/kept-postcards). Unlike those of custom
 * services, they expire, have a share of the ledger of their own, and are fetched last.
 */
export const postKinds = { card: "nara:postcard", stamp: "nara:stamp" } as const;
export const isPostKind = (kind: string): boolean =>
  kind === postKinds.card || kind === postKinds.stamp;
/** The maximum of {@link sizeOfData} for a custom service. */
export const maxDataBytes = 2048;
export const maxDataBytesOf = (kind: string): number =>
  kind === postKinds.card ? maxStringBytes : maxDataBytes;

/** Returns the size in bytes that a service's payload takes on the wire, where it is escaped. */
export const sizeOfData = (data: string): number => utf8Length(goString(data));

export const isServiceKindName = (name: string): boolean => /^[\w.:-]{1,64}$/.test(name);

/** Returns the text by which naras name a version of a declared kind to each other. */
export const labelOf = ({ kind, version }: Pick<ServicePayload, "kind" | "version">): string =>
  `${kind}@${version}`;

export const serviceEvent = eventKind("service", {
  payloadKey: "service",
  payload,
  content: payload.print,
  validate(p) {
    if (!isServiceKindName(p.kind)) return "kind is not a valid name";
    if (p.author === "") return "author must not be empty";
    const maxBytes = maxDataBytesOf(p.kind);
    return sizeOfData(p.data) > maxBytes ? `data exceeds ${maxBytes} bytes` : undefined;
  },
  longField: "data",
  actor: (p) => p.author,
  target: (p) => p.author,
  authorKey: (p) => p.public_key,
  priority: () => 2,
  // All versions share a series, so that an upgraded nara replaces its earlier event.
  retention: (p) =>
    p.replaces === ""
      ? regular
      : { class: "replaceable", series: `service ${p.kind} ${p.replaces}`, limit: 1 },
  determinesLives: false,
});
