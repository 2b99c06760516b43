/** The result of a function that can fail in expected ways. Such functions do not throw. */
export type Outcome<Value, Refusal = string> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly refusal: Refusal };

export const accept = <Value>(value: Value): { readonly ok: true; readonly value: Value } => ({
  ok: true,
  value,
});

export const refuse = <Refusal>(
  refusal: Refusal,
): { readonly ok: false; readonly refusal: Refusal } => ({ ok: false, refusal });

/** What was thrown, as text. Libraries and browsers may throw anything. */
export const errorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);
