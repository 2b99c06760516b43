/** Adds English messages to the failures that the library returns. */
import type { ServiceCommands } from "../app/services/service-list.ts";
import { errors } from "../locales/en/errors.ts";
import {
  type ErrorsOf,
  type ErrorTexts,
  errorText,
  type Failure,
  withDetail,
} from "../nara/base/failure.ts";
import { err, type Result } from "../nara/base/result.ts";

export type BuiltInError = ErrorsOf<ServiceCommands>;

/**
 * Why a built-in command has failed: a stable `code`, such as `"not-met"`, the details of that code,
 * such as `name`, and an English `message`, whose wording may change.
 *
 * @category Nara
 */
export type NaraError = BuiltInError & { readonly message: string };

/** The page's texts, except those whose remedy makes sense only in the page. */
const messages: ErrorTexts<BuiltInError> = {
  ...errors,
  "read-only": "The nara is in read-only mode. Call setPreferences({ readOnly: false }).",
  stopped: "The nara has stopped.",
  unexpected: "The command failed unexpectedly.",
  "invalid-input": "An argument is invalid or too large.",
  "note-not-replicated": "The nara has no storage, and no neighbour has a copy of the note yet.",
  "read-failed": "The user data cannot be read from the device. Nothing was deleted.",
  "sync-quota":
    "The sync quota is exceeded or the server is full, so recent changes are not synced.",
};

/** A custom failure keeps its own `message`. If it has none, its code serves as the message. */
export function withMessage<Value, Reason extends Failure>(result: Result<Value, Reason>) {
  if (result.ok) return result;
  const { error } = result;
  if (typeof error.code !== "string") throw new TypeError("A command must fail with a `code`.");
  const text = isBuiltIn(error) ? errorText<BuiltInError>(messages, error) : error.code;
  return err({ message: withDetail(text, error), ...error });
}

const isBuiltIn = (error: Failure): error is BuiltInError => Object.hasOwn(messages, error.code);
