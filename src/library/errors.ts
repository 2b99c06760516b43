/** Adds English messages to the failures that the library returns. */

import type { ServiceCommands } from "../app/services/service-list.ts";
import { errors } from "../locales/en/errors.ts";
import { describeFailure, type FailureTexts } from "../locales/event-wording.ts";
import { type ErrorsOf, type Failure, withDetail } from "../nara/base/failure.ts";
import { err, type Result } from "../nara/base/result.ts";
import { asShownName } from "../shared/display-name.ts";

export type BuiltInError = ErrorsOf<ServiceCommands>;

/**
 * Why a built-in command has failed: a stable `code`, such as `"not-met"`, the details of that code,
 * such as `name`, and an English `message`, whose wording may change.
 *
 * @category Nara
 */
export type NaraError = (BuiltInError | { readonly code: "not-offered" }) & {
  readonly message: string;
};

/**
 * Why `nara.waitForHistory` has failed: the history has not arrived in time, the network has no mesh,
 * or the nara has stopped.
 *
 * @category Nara
 */
export interface HistoryError {
  readonly code: "timed-out" | "not-offered" | "stopped";
  readonly message: string;
}

/**
 * Why `nara.waitForDelivery` has failed.
 *
 * | code | meaning |
 * |---|---|
 * | `not-stored` | The residents have refused the event, usually because the server lacks the plugin or this version of the kind |
 * | `not-delivered` | There is no confirmation. The nara keeps trying while it runs and holds the event |
 *
 * @category Nara
 */
export interface DeliveryError {
  readonly code: "not-stored" | "not-delivered";
  readonly message: string;
}

export const deliveryErrors = {
  "unknown-kind": {
    code: "not-stored",
    message:
      "The server does not store this kind of event. It needs the service as a plugin, in this version.",
  },
  refused: {
    code: "not-stored",
    message: "The server has refused the event. Its memory may be full.",
  },
  forgotten: {
    code: "not-delivered",
    message: "The event was replaced or forgotten before its delivery.",
  },
  pending: { code: "not-delivered", message: "The event's delivery has not been confirmed yet." },
} as const satisfies Record<string, DeliveryError>;

/** The failure of a command that can never succeed on the nara's network. */
export const notOffered = (feature: string) =>
  err({ code: "not-offered" as const, message: `This network does not offer ${feature}.` });

/** The page's texts, except those whose remedy makes sense only in the page. */
const messages: FailureTexts<BuiltInError> = {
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

/** Adds the message to the failure of a built-in command. */
export const withMessage = <Value>(
  result: Result<Value, BuiltInError>,
): Result<Value, NaraError> =>
  result.ok
    ? result
    : err({
        ...result.error,
        message: withDetail(
          String(describeFailure(messages, result.error, asShownName)),
          result.error,
        ),
      });

/** The failures with which the runtime rejects any command. */
const runtimeCodes = ["read-only", "invalid-input", "stopped", "unexpected"] as const;

/** A custom failure keeps its own `message`. If it has none, its code serves as the message. */
export function withCustomMessage(result: Result<unknown, Failure & { message?: string }>) {
  if (result.ok) return result;
  const { error } = result;
  if (typeof error.code !== "string") throw new TypeError("A command must fail with a `code`.");
  const code = runtimeCodes.find((known) => known === error.code);
  const text = code ? String(messages[code]) : error.code;
  return err({ ...error, message: error.message ?? withDetail(text, error) });
}
