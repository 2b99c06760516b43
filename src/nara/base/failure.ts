/** Expected failures as plain data, and the lookup with which a consumer puts them into words. */

/**
 * An expected failure. Further properties hold its details: `{ code: "not-met", name }`.
 *
 * @category Services
 */
export interface Failure<Code extends string = string> {
  readonly code: Code;
  /** A technical explanation in English, for logs. It may come from a server or another nara. */
  readonly detail?: string | undefined;
}

/**
 * Why user data could not be read or written.
 *
 * @category Service storage
 */
export type StorageError = Failure<"read-failed" | "write-failed" | "too-large">;

/** The union of the failures of a table of functions that return a `Result`. */
export type ErrorsOf<Table extends Record<keyof Table, (...args: never) => unknown>> = Extract<
  Awaited<ReturnType<Table[keyof Table]>>,
  { ok: false; error: Failure }
>["error"];

/** A text for each code of a union of failures. */
export type ErrorTexts<Errors extends Failure> = {
  readonly [Each in Errors as Each["code"]]: string | ((error: Each) => string);
};

/** Returns the text of a failure. Compiles only if `texts` has every code that `error` can have. */
export function errorText<Errors extends Failure>(
  texts: NoInfer<ErrorTexts<Errors>>,
  error: Errors,
): string {
  const text: unknown = Reflect.get(texts, error.code);
  return typeof text === "function" ? text(error) : String(text);
}

/** Appends the technical detail of a failure, if it has one, to its text. */
export const withDetail = (text: string, { detail }: Failure): string =>
  detail ? `${text} (${detail})` : text;
