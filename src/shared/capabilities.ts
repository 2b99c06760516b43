/**
 * What a deployment offers to its pages (docs/reference/capabilities.md). The set depends only on
 * the configuration, so an outage never changes it.
 */

export const allCapabilities = [
  /** Naras get a mesh address, which postcards require. */
  "mesh",
  /** Users can meet residents. */
  "residents",
  /** Residents store postcards for a week, whatever happens to the server. */
  "kept-postcards",
  /** Users can found closed villages. */
  "founding",
  /** Mail waits for a friend who is offline. */
  "mailboxes",
  /** The encrypted user data and souls are stored durably, which recovery requires. */
  "sync",
  /** Devices can subscribe to push notifications. */
  "push",
  /** A one-time code transfers a soul to another device. */
  "linking",
  /** Abuse reports reach the operator. */
  "reports",
  /** Deleting a nara is permanent, and applies to all of its devices and backups. */
  "erasure",
  /** Naras can be embedded in other websites, and viewed and patted from other villages. */
  "embeds",
] as const;

export type Capability = (typeof allCapabilities)[number];
export type Capabilities = ReadonlySet<Capability>;

/**
 * The response header of `/healthz` that announces the capabilities. Pages already fetch that path
 * for the server's time, at startup and after each reconnection.
 */
export const capabilitiesHeader = "nara-capabilities";

export const formatCapabilities = (capabilities: Capabilities): string =>
  allCapabilities.filter((name) => capabilities.has(name)).join(", ");

/** Parses the value of the header. Unknown names are ignored. */
export function parseCapabilities(header: string): Capabilities {
  const names = header.split(",").map((name) => name.trim());
  return new Set(allCapabilities.filter((name) => names.includes(name)));
}
