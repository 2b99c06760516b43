/** The stored form of a village's state (residents/persistence.ts), as far as others need to know it. */

import { decodeGo, encodeGo } from "../../nara/codec/go-types.ts";
import { type Acquaintance, acquaintanceType } from "../../nara/trust/acquaintances.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { Store } from "./store.ts";
import { tables } from "./tables.ts";

/**
 * Returns the table of a village's state, and the beginning of its keys. The first village has its own
 * table, so that an attacker who creates many villages cannot use up its capacity.
 */
export function locateBackup(store: Store, village: number) {
  // Both tables are always opened, because a NATS cluster cannot create a table later while one of its
  // nodes is down.
  const [first, others] = [store.table(tables.backup), store.table(tables.villageBackups)];
  return village === firstVillage
    ? { table: first, prefix: "main" }
    : { table: others, prefix: `${village}` };
}

/** Encodes what residents know about a nara as one line of their persisted state. */
export const encodeSummary = (entry: Acquaintance): string => encodeGo(acquaintanceType, entry);

/** Returns undefined for any other line, such as an event. */
export function decodeSummary(line: string): Acquaintance | undefined {
  const decoded = line.startsWith('{"name":') ? decodeGo(acquaintanceType, line) : undefined;
  return decoded?.ok ? decoded.value : undefined;
}
