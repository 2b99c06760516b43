/**
 * How a nara and its server talk about removed naras: those that have been deleted, or that the
 * operator has blocked (docs/reference/tunnel.md §6). The server has only hashes of deleted naras,
 * so it cannot list them. Both sides therefore refer to a name or a public key by its fingerprint.
 */

import * as v from "valibot";
import { sha256Hex } from "#sha256";

/** In hex digits. With 64 bits, nobody can find a name that has another nara's fingerprint. */
export const fingerprintLength = 16;
/** The limit for one request or notification. So many fit into a URL. */
export const maxFingerprints = 256;

/** A valid name has no "=", so it cannot be mistaken for a key. */
export const fingerprintOf = (nameOrKey: string): string =>
  sha256Hex(nameOrKey).slice(0, fingerprintLength);

export const fingerprintsSchema = v.pipe(
  v.array(v.pipe(v.string(), v.length(fingerprintLength))),
  v.maxLength(maxFingerprints),
);

/** Those of the requested fingerprints that belong to removed naras. */
export const removalsSchema = v.object({
  blocked: fingerprintsSchema,
  deleted: fingerprintsSchema,
});
export type RemovedFingerprints = v.InferOutput<typeof removalsSchema>;

/** The fingerprints whose state has changed, or "all" if they are too many to list. */
export type ChangedFingerprints = readonly string[] | "all";
