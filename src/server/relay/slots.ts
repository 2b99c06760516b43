/**
 * The places where a relay can listen, one for each nara (docs/reference/server.md, The mesh): ports of one
 * address, or addresses with the mesh's port.
 */

import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { meshPort } from "../../nara/mesh/wire/address.ts";
import { readIpRange } from "../base/ip-ranges.ts";

export interface PortRange {
  readonly first: number;
  readonly last: number;
}

/** IPv4 addresses with the same prefix. */
export interface Ipv4Prefix {
  /** The first address, as a number. */
  readonly first: number;
  readonly count: number;
}

export interface Slot {
  readonly host: string;
  readonly port: number;
  /** The address in a hey_there (`MeshIP`). */
  readonly announced: string;
}

export interface Slots {
  readonly count: number;
  /** @param index from 0. */
  at(index: number): Slot;
  /** Whether each slot has its own host. */
  readonly hasHostPerSlot: boolean;
  /** The option that a person should change when no slot is free. */
  readonly optionToChange: string;
}

/** One relay cannot serve more naras anyway. */
const maxSlots = 65_536;

/**
 * @param host the address to listen on.
 * @param announced the host by which others call this machine.
 */
export function portSlots(range: PortRange, host: string, announced: string): Slots {
  return {
    count: range.last - range.first + 1,
    at: (index) => {
      const port = range.first + index;
      return { host, port, announced: `${announced}:${port}` };
    },
    hasHostPerSlot: false,
    optionToChange: "--mesh-ports",
  };
}

/**
 * One address for each nara, without the first and the last address, which are reserved. The
 * reference uses port 7433 for addresses that are announced without a port
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
export function prefixSlots(prefix: Ipv4Prefix, port: number): Slots {
  return {
    count: Math.min(prefix.count - 2, maxSlots),
    at: (index) => {
      const host = ipv4Text(prefix.first + 1 + index);
      return { host, port, announced: port === meshPort ? host : `${host}:${port}` };
    },
    hasHostPerSlot: true,
    optionToChange: "--mesh-cidr",
  };
}

/** Reads a prefix like `127.1.0.0/16`. It must have between 4 and 2²⁴ addresses. */
export function readIpv4Prefix(text: string): Outcome<Ipv4Prefix> {
  const [address, length = 0] = readIpRange(text) ?? [];
  if (address?.kind() !== "ipv4" || length < 8 || length > 30) {
    return refuse("The range must be like 127.1.0.0/16, from /8 to /30");
  }
  const first = Buffer.from(address.toByteArray()).readUInt32BE();
  const count = 2 ** (32 - length);
  return first % count === 0
    ? accept({ first, count })
    : refuse(
        `The range must begin at its first address: ${ipv4Text(first - (first % count))}/${length}`,
      );
}

export const ipv4Text = (number: number): string =>
  [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join(".");
