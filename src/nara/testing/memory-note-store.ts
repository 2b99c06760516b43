/** A device that keeps the sealed note, for tests. */
import type { NoteStore } from "../services/stash/note-store.ts";

export function createMemoryNoteStore(stored?: string): NoteStore {
  return {
    read: async () => stored,
    async write(sealed) {
      stored = sealed;
      return true;
    },
  };
}
