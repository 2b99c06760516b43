/**
 * The return type of a function that reports expected failures as values instead of throwing.
 *
 * @category Nara
 */
export type Result<Value, Failure = string> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly error: Failure };

/**
 * Creates a successful {@link Result}.
 *
 * @category Services
 */
export const ok = <Value>(value: Value): { readonly ok: true; readonly value: Value } => ({
  ok: true,
  value,
});

/**
 * Creates a failed {@link Result}.
 *
 * @category Services
 */
export const err = <Failure>(error: Failure): { readonly ok: false; readonly error: Failure } => ({
  ok: false,
  error,
});

/** Returns the message of a caught value, which is not necessarily an `Error`. */
export const errorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);
