/** The port through which the relay learns whom the operator has blocked. */

import type { Cancel } from "../../nara/base/ports.ts";

export interface Blocklist {
  /** Returns whether any of the names or public keys (base64) is blocked. */
  hasNara(...namesOrKeys: readonly string[]): boolean;
  hasAddress(address: string): boolean;
  /** The message that blocked users see. */
  readonly reason: string;
  onChange(listener: () => void): Cancel;
}

export const emptyBlocklist: Blocklist = {
  hasNara: () => false,
  hasAddress: () => false,
  reason: "blocked",
  onChange: () => () => {},
};
