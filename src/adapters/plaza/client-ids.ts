/**
 * Client ids at the broker. A broker disconnects a client when another one connects with the same id, so
 * nobody must be able to guess the ids.
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import type { Plaza } from "../../nara/base/ports.ts";
import { createSystemRandom } from "../random.ts";

/** The name helps to read the broker's log. */
const maxNameLength = 32;
/** 96 bits that nobody guesses. */
const randomByteCount = 12;

/**
 * The name and a random part, as `alice-5f0c…`. Accents are left out, other letters and dots
 * become `_`, because NATS refuses ids with dots, spaces and wildcards.
 */
export function newClientId(name: string): string {
  const withoutAccents = name.normalize("NFKD").replace(/\p{M}/gu, "");
  const plain = withoutAccents.replace(/[^A-Za-z0-9_-]/gu, "_").slice(0, maxNameLength);
  return `${plain}-${bytesToHex(createSystemRandom().bytes(randomByteCount))}`;
}

/** The same plaza, where each connection has an id that nobody can guess. */
export const withNewClientIds = (plaza: Plaza): Plaza => ({
  ...plaza,
  connect: (attempt) => plaza.connect({ ...attempt, clientId: newClientId(attempt.clientId) }),
});
