/** Adds English messages to the failures that the library returns. */

import type { ServiceCommands } from "../app/services/service-list.ts";
import { errors } from "../locales/en/errors.ts";
import { describeFailure, type FailureTexts } from "../locales/event-wording.ts";
import { type ErrorsOf, type Failure, withDetail } from "../nara/base/failure.ts";
import { err, type Result } from "../nara/base/result.ts";
import type { IncompleteReason } from "../nara/services/history/completeness.ts";
import { asShownName } from "../shared/display-name.ts";

export type BuiltInError = ErrorsOf<ServiceCommands>;

/**
 * Why a built-in command has failed. It has a stable `code`, such as `"not-met"`, the details of that
 * code, such as `name`, and an English `message`, whose wording may change.
 *
 * @category Nara
 */
export type NaraError = (BuiltInError | { readonly code: "not-offered" }) & {
  readonly message: string;
};

/**
 * Why `nara.waitForHistory` has failed.
 *
 * | code | meaning |
 * |---|---|
 * | `timed-out` | The history has not arrived in time. The nara keeps trying |
 * | `unknown-kind` | The server lacks the plugin for one of the nara's kinds, or this version of it. All other history has arrived |
 * | `key-conflict` | Neighbours disagree about the key of a name, and no server knows it. The events of all other names have arrived |
 * | `not-offered` | The network has no mesh |
 * | `stopped` | The nara has stopped |
 *
 * @category Nara
 */
export interface HistoryError {
  readonly code: "timed-out" | "unknown-kind" | "key-conflict" | "not-offered" | "stopped";
  readonly message: string;
}

/**
 * Why `nara.waitForDelivery` has failed.
 *
 * | code | meaning |
 * |---|---|
 * | `timed-out` | There is no confirmation yet. The nara keeps trying, and you can wait again |
 * | `unknown-kind` | The server lacks the plugin for this kind, or this version of it |
 * | `refused` | The server has dropped the event, for example because its memory is full |
 * | `forgotten` | The nara no longer holds the event, for example because it was replaced |
 * | `stopped` | The nara has stopped |
 *
 * @category Nara
 */
export interface DeliveryError {
  readonly code: "timed-out" | "unknown-kind" | "refused" | "forgotten" | "stopped";
  readonly message: string;
}

const waitMessages: Record<DeliveryError["code"], string> = {
  "timed-out": "There is no confirmation yet.",
  "unknown-kind":
    "The server does not store this kind of event. It needs the service as a plugin, in this version.",
  refused: "The server has refused the event. Its memory may be full.",
  forgotten: "The event was replaced or forgotten before its delivery.",
  stopped: "The nara has stopped.",
};

/** Returns the failure of a wait for the history or for a delivery. */
export const waitError = <Code extends DeliveryError["code"]>(code: Code) =>
  err({ code, message: waitMessages[code] });

export const historyError = (reason: IncompleteReason) =>
  reason.code === "unknown-kind"
    ? waitError(reason.code)
    : err({
        code: reason.code,
        message: `The events of ${reason.names.join(", ")} may be missing or forged, because the neighbours disagree about their keys.`,
      });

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
