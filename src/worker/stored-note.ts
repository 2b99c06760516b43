/** The sealed note of a nara on this device. Each nara has its own, so a replaced soul that returns finds it. */
import type { NoteStore } from "../nara/services/stash/note-store.ts";
import type { HostStorage } from "./storage.ts";

export const createNoteStore = (storage: HostStorage, naraId: string): NoteStore => ({
  async read() {
    const stored = await storage.get(`note of ${naraId}`);
    return typeof stored === "string" ? stored : undefined;
  },
  async write(sealed) {
    await storage.set(`note of ${naraId}`, sealed);
    return storage.state() === "working";
  },
});
