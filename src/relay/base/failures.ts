/** The one exception that the relay expects from its ports and hooks. Any other one is a bug. */

/** A backing service, such as a database, could not respond. The client may try again later. */
export class UnavailableError extends Error {}

/** Returns a factory for rejection handlers that catch one class of errors, and rethrow the rest. */
export const catchOnly =
  <Caught extends Error>(errorClass: new () => Caught) =>
  <const Fallback>(handle: (error: Caught) => Fallback) =>
  (error: unknown): Fallback => {
    if (error instanceof errorClass) return handle(error);
    throw error;
  };

export const onUnavailable = catchOnly(UnavailableError);
