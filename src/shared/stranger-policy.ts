/** How pages show what strangers write (`--strangers`, docs/how-to/hosting.md). */

export const strangerPolicies = ["shown", "folded", "hidden"] as const;
export type StrangerPolicy = (typeof strangerPolicies)[number];

export const defaultStrangerPolicy: StrangerPolicy = "folded";

/**
 * The response header of `/healthz` that carries the policy. A page's nara requests that path for the
 * time before it subscribes to the plaza, and again after each reconnection.
 */
export const strangerPolicyHeader = "nara-strangers";

export const parseStrangerPolicy = (value: unknown): StrangerPolicy | undefined =>
  strangerPolicies.find((policy) => policy === value);
