/** What belongs to the person stays on the device, also while the nara does not run. */

/** Texts by key. Several naras may share a device, so each key contains the id or the key of its nara. */
export interface DeviceStore {
  /** Undefined if nothing is stored. Rejects if that is not known. */
  read(key: string): Promise<string | undefined>;
  /** Resolves with whether the text will last. */
  write(key: string, text: string): Promise<boolean>;
}
