/**
 * The return type of a function that reports expected failures as values instead of throwing.
 *
 * @category Nara
 */
export type Result<Value, Reason = string> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly error: Reason };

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
 * Creates a failed {@link Result}. A command fails with a code: `err({ code: "asleep", name })`.
 *
 * @category Services
 */
export const err = <const Reason>(
  error: Reason,
): { readonly ok: false; readonly error: Reason } => ({
  ok: false,
  error,
});

/** Returns the message of a caught value, which is not necessarily an `Error`. */
export const errorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);
