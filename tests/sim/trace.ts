/**
 * A running hash of everything that happens in a simulation. It checks determinism: two runs with
 * the same seed must have the same hash.
 */
import { createHash } from "node:crypto";

export interface Trace {
  /**
   * Adds an entry to the trace.
   *
   * @param atMs the virtual time.
   */
  note(atMs: number, what: string, payload?: Uint8Array): void;
  /** Returns the hex-encoded hash of all entries so far. */
  hash(): string;
  readonly length: number;
}

/** Entries are hashed in batches, which is faster than hashing each one. */
const notesPerBatch = 512;

export function createTrace(): Trace {
  const hash = createHash("sha256");
  let unhashed = "";
  let length = 0;

  const flush = (): void => {
    hash.update(unhashed);
    unhashed = "";
  };

  return {
    note(atMs, what, payload) {
      length += 1;
      unhashed += `${atMs} ${what}\n`;
      if (payload !== undefined) {
        flush();
        hash.update(payload);
      } else if (length % notesPerBatch === 0) flush();
    },
    hash() {
      flush();
      return hash.copy().digest("hex");
    },
    get length() {
      return length;
    },
  };
}
