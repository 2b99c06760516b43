/**
 * The list of naras that a relay knows. A nara asks for it through its tunnel (docs/reference/tunnel.md §5).
 * The list proves nothing: each nara in it must still prove its key.
 */

import type { MeshHint } from "../nara/base/mesh-transport.ts";
import { decodeBase64 } from "../nara/codec/base64.ts";

/** Requests with this authority are for the relay itself. */
export const relayAuthority = "";
export const directoryPath = "/naras";
/** Most entries in one answer. A gossip round calls at most 5 naras (events-and-ledger §7). */
export const maxListedNaras = 16;
/** 16 entries with names of 63 code points and addresses of 255 characters fit. */
export const maxDirectoryBytes = 16 * 1024;
const maxAddressLength = 255;

/** @param name the nara to ask for. Without it, the relay chooses some naras. */
export const directoryTarget = (name?: string): string =>
  name === undefined ? directoryPath : `${directoryPath}?name=${encodeURIComponent(name)}`;

/** Asks to which keys these names belong. */
export const ownersTarget = (names: readonly string[]): string =>
  `${directoryPath}?owners=${names.map(encodeURIComponent).join()}`;

export const directoryText = (listed: readonly MeshHint[]): string =>
  JSON.stringify({
    naras: listed.map(({ name, publicKey, meshIp }) => ({ name, key: publicKey, address: meshIp })),
  });

/** Reads an answer. Invalid entries are left out, and so are those after the sixteenth. */
export function readDirectory(text: string): readonly MeshHint[] {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return [];
  }
  if (!isObject(parsed) || !Array.isArray(parsed.naras)) return [];
  return parsed.naras.slice(0, maxListedNaras).flatMap((entry: unknown): readonly MeshHint[] => {
    if (!isObject(entry)) return [];
    const { name, key, address } = entry;
    if (typeof name !== "string" || typeof key !== "string" || typeof address !== "string") {
      return [];
    }
    if (address === "" || address.length > maxAddressLength) return [];
    return decodeBase64(key)?.length === 32 ? [{ name, publicKey: key, meshIp: address }] : [];
  });
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null;
