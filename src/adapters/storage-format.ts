/**
 * The version of what a device stores: a browser's database, or the library's folder. Data without a
 * version has the first format. Increment the version if an older release would misread the data.
 */
import type { Database } from "./database.ts";

export const storageFormat = 1;
export const formatKey = "format";

/** The data belongs to a newer release, so this one must neither read nor change it. */
export class NewerFormatError extends Error {}

/** Adds the version to data that has none, and rejects every access to data of another version. */
export function withStorageFormat(database: Database): Database {
  // Check before each access, because a newer release may upgrade the data from another tab.
  const check = async (): Promise<unknown> => {
    const format = await database.get(formatKey);
    if (format === undefined || format === storageFormat) return format;
    throw new NewerFormatError(`its format is ${format}`);
  };
  return {
    get: (key) => check().then(() => database.get(key)),
    list: (prefix) => check().then(() => database.list(prefix)),
    update: (key, change) => check().then(() => database.update(key, change)),
    async write(entries) {
      const format = await check();
      // Deleting everything must leave nothing.
      const addsFormat = format === undefined && entries.some(([, value]) => value !== undefined);
      await database.write(addsFormat ? [...entries, [formatKey, storageFormat]] : entries);
    },
  };
}
