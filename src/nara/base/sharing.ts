/**
 * Naras of one process on one plaza receive the same messages, and keep the same events. With this port, they decode
 * each message once and keep each event once. They share only values that each would have computed alone, and
 * never a verdict. So what a nara believes does not depend on it.
 */

export interface Sharing {
  /**
   * Calls `compute` for the first nara that asks, and keeps the result for as long as `key` lives.
   *
   * @param purpose with the key, it must determine the result
   */
  once<Value>(purpose: string, key: object, compute: () => Value): Value;
  /** An equal event that another nara keeps, or else this one. */
  keptCopyOf<Event extends { readonly id: string }>(event: Event): Event;
}

/** For a nara that is alone in its process. */
export const noSharing: Sharing = {
  once: (_purpose, _key, compute) => compute(),
  keptCopyOf: (event) => event,
};
