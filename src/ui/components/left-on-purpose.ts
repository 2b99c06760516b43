/** Tells a chosen absence from the plaza from a lost connection. */

/** The person chose to stay off the plaza, so the nara does not try to connect. */
export const isLeftOnPurpose = (offline: { readonly nextTryAtMs: number } | undefined): boolean =>
  offline?.nextTryAtMs === 0;
