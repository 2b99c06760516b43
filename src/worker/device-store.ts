/** What the services of a nara keep in this browser: its note, its friends and their letters. */
import type { DeviceStore } from "../nara/base/device-store.ts";
import type { HostStorage } from "./storage.ts";

export const createDeviceStore = (storage: HostStorage): DeviceStore => ({
  async read(key) {
    const before = storage.state();
    const stored = await storage.get(key);
    if (typeof stored === "string") return stored;
    // A database that fails may still have the text. One that was denied from the start has none.
    if (storage.state() === "damaged" || storage.state() !== before)
      throw new Error("the database fails");
    return undefined;
  },
  async write(key, text) {
    await storage.set(key, text);
    return storage.state() === "working";
  },
});
