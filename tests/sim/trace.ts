/**
 * A hash of everything that happened in a simulation. Two runs with the same seed have the same
 * hash.
 */
import { createHash } from "node:crypto";

export interface Trace {
  /** @param atMs virtual time. */
  note(atMs: number, what: string, payload?: Uint8Array): void;
  /** Hex, of all notes so far. */
  hash(): string;
  readonly length: number;
}

/** Notes are hashed in batches, because that is faster. */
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
