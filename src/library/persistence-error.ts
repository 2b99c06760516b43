import { NewerFormatError } from "../adapters/storage-format.ts";
import { errorMessage } from "../nara/base/result.ts";

/**
 * Why a nara cannot use its `dataDir`, `database` or `device`.
 *
 * | code | meaning |
 * |---|---|
 * | `storage-in-use` | Another nara is using the `dataDir` |
 * | `storage-corrupt` | Its identity or its version is damaged or missing |
 * | `storage-newer` | A newer version of nara-tab has written it |
 * | `storage-mismatch` | It belongs to another nara than `soul` |
 * | `storage-unavailable` | It cannot be opened, read or written |
 *
 * @category Nara
 */
export type PersistenceErrorCode =
  | "storage-in-use"
  | "storage-corrupt"
  | "storage-newer"
  | "storage-mismatch"
  | "storage-unavailable";

/**
 * A failure to open a nara's storage. The stored data is unchanged.
 *
 * @category Nara
 */
export class PersistenceError extends Error {
  override readonly name = "PersistenceError";
  readonly code: PersistenceErrorCode;

  constructor(code: PersistenceErrorCode, message: string, options?: { readonly cause?: unknown }) {
    super(message, options);
    this.code = code;
  }
}

/** Rethrows an error of the file system, IndexedDB or a custom device as a `PersistenceError`. */
export function throwPersistenceError(cause: unknown): never {
  if (cause instanceof PersistenceError) throw cause;
  if (cause instanceof NewerFormatError)
    throw new PersistenceError(
      "storage-newer",
      `A newer version of nara-tab has written the nara's storage: ${cause.message}. Upgrade nara-tab to open it.`,
    );
  const message = `Cannot use the nara's storage: ${errorMessage(cause)}`;
  throw new PersistenceError("storage-unavailable", message, { cause });
}
