/**
 * Mesh addresses (docs/reference/server.md, The mesh). All naras of a relay share one host and
 * port, so an address has the form `LABEL@HOST`. A Go nara builds a URL from it, and sends the label
 * as the user name of Basic authorization. The label only routes a request, and is no credential.
 * It derives from the name, so an address that Go naras remember never leads to another nara.
 *
 * | address | example | reachable by |
 * |---|---|---|
 * | private | `alice@private-mesh.invalid` | The naras of the same village, on any server of the cluster |
 * | public | `alice@100.64.0.8` | Outside naras too. It exists only in the first village |
 */

import { meshPort } from "../../nara/base/limits.ts";
import { hashId } from "../../nara/codec/hash-id.ts";
import { privateHost } from "../../nara/mesh/wire/protocol.ts";
import { type Authority, isLoopbackHost, parseAuthority } from "../base/network-address.ts";

/** Where outside naras reach this relay. */
export interface RelayEndpoint {
  /** An IPv4 address or a DNS name, in lower case. */
  readonly host: string;
  readonly port: number;
}

/** A parsed mesh address. Egress rules see only its authority. */
export interface MeshAddress {
  /** Undefined for a nara that has a host of its own, such as a Go nara. */
  readonly label: string | undefined;
  readonly authority: Authority;
  /** The normalised address, with its port. */
  readonly text: string;
}

/**
 * Returns the label of a nara: its name if that is safe in any part of a URL, and otherwise a hash.
 * Only a hash contains `_`, so no name can take the label of another.
 */
export const labelOfName = (name: string): string =>
  /^[a-z0-9-]+$/.test(name) ? name : `_${hashId(name)}`;

export const isLabel = (text: string): boolean => /^[\w-]{1,63}$/.test(text);

export const privateAddressOf = (label: string): string => `${label}@${privateHost}`;

/** The default port is omitted, because Go naras append it to every address that they ping. */
export const publicAddressOf = (label: string, { host, port }: RelayEndpoint): string =>
  port === meshPort ? `${label}@${host}` : `${label}@${host}:${port}`;

/** Parses `[LABEL@]HOST[:PORT]`. Returns undefined if the address is empty or invalid. */
export function parseMeshAddress(text: string): MeshAddress | undefined {
  const [, label, host = ""] = /^(?:([^@]*)@)?([^@]+)$/.exec(text) ?? [];
  const authority = parseAuthority(host.includes(":") ? host : `${host}:${meshPort}`);
  if (authority === undefined || (label !== undefined && !isLabel(label))) return undefined;
  return { label, authority, text: label ? `${label}@${authority.text}` : authority.text };
}

/** Returns whether an address is private, or leads to this relay's own listener. */
export const isOwnAddress = ({ authority }: MeshAddress, own: RelayEndpoint | undefined): boolean =>
  authority.host === privateHost || (authority.host === own?.host && authority.port === own.port);

/** Returns the `Authorization` header that carries a label (RFC 7617). */
export const authorizationOf = (label: string): string => `Basic ${btoa(`${label}:`)}`;

/** Returns the user name in an `Authorization` header, or "" if it has none. */
export function userOfAuthorization(header = ""): string {
  const [, credentials = ""] = /^basic +(\S+)$/i.exec(header) ?? [];
  return Buffer.from(credentials, "base64").toString("latin1").split(":", 1)[0] ?? "";
}

/** Returns a sentence for each way in which an endpoint can harm Go naras. */
export function warningsAboutEndpoint({ host, port }: RelayEndpoint): readonly string[] {
  const loopback = `--mesh-host ${host} works only for naras on this machine. Go naras elsewhere lose their pings and postcards there.`;
  const otherPort = `Go naras cannot ping --mesh-port ${port}, and stop pinging each other while they try. Among them, use port ${meshPort}.`;
  return [...(isLoopbackHost(host) ? [loopback] : []), ...(port === meshPort ? [] : [otherPort])];
}
