/**
 * The paths and formats that the server and its pages share, apart from the server API: operator
 * information, the stranger policy, the erasure marker, push payloads, and the handover to a new
 * domain.
 */

import type { Notice } from "../nara/base/server-api.ts";

/** The JSON document at `operatorPath`. The server has already validated both values. */
export interface OperatorInfo {
  /** An email address, or an http or https URL. */
  readonly contact?: string | undefined;
  readonly termsUrl?: string | undefined;
}

export const operatorPath = "operator.json";

const blocked = "blocked by the operator of this server";
/**
 * The maximum length of the operator's contact address. With this limit, `blockedReason` fits into
 * the 123 bytes of a WebSocket close reason.
 */
export const maxContactLength = 80;

/** Returns the WebSocket close reason for a user whom the operator has blocked. */
export const blockedReason = (contact: string | undefined): string =>
  contact === undefined ? blocked : `${blocked}: ${contact}`;

/** Parses a close reason from `blockedReason`. Returns undefined for any other reason. */
export const parseBlockedReason = (reason: string): Pick<OperatorInfo, "contact"> | undefined =>
  reason.startsWith(blocked)
    ? { contact: reason.slice(`${blocked}: `.length) || undefined }
    : undefined;

/**
 * How pages display content from strangers, meaning naras that are neither friends nor residents
 * (`--strangers`, docs/how-to/hosting.md).
 */
export const strangerPolicies = ["shown", "folded", "hidden"] as const;
export type StrangerPolicy = (typeof strangerPolicies)[number];

export const defaultStrangerPolicy: StrangerPolicy = "folded";

/**
 * The response header of `/healthz` that carries the stranger policy. Pages already fetch that path
 * for the server's time, so the policy needs no extra request.
 */
export const strangerPolicyHeader = "nara-strangers";

export const parseStrangerPolicy = (value: unknown): StrangerPolicy | undefined =>
  strangerPolicies.find((policy) => policy === value);

/**
 * The tombstone that replaces the encrypted soul of an erased nara on the server. A user who tries
 * to sign in can then be told that the nara was erased.
 */
export const erasedMarker = "erased";

/**
 * The JSON payload of a Web Push message. It is encrypted, so the push service cannot read it (RFC
 * 8291).
 */
export interface PushPayload {
  readonly notice: Notice;
  /** The sender. `key` is absent if the sender used an invitation and is not a friend yet. */
  readonly from: { readonly key?: string | undefined; readonly name: string };
  readonly toKey: string;
  readonly language: string;
}

/** Announces to pages that the server has moved to a new domain (docs/explanation/devices.md). */
export interface DomainChange {
  /** The new origin. */
  readonly current: string;
  /** The previous origins. */
  readonly retired: readonly string[];
}

/**
 * The path of the handover page, which transfers a nara from a retired origin to the current origin
 * by navigating back and forth between them.
 * Both origins must run the same version of this page. The path is therefore not a route of the
 * app, because the service worker serves those routes from its cache.
 */
export const handoverPath = "/handover";
/**
 * The endpoint from which a cached app fetches the `DomainChange`. An empty response means that the
 * domain has not changed.
 */
export const domainChangePath = "/handover/origins";
/** The name of the `<meta>` element in which the server embeds the `DomainChange` into the page. */
export const domainChangeMeta = "domain-change";

export const formatDomainChange = ({ current, retired }: DomainChange): string =>
  [current, ...retired].join(" ");

/**
 * Parses the output of `formatDomainChange`. Returns undefined for any other text, such as a
 * captive portal's page.
 */
export function parseDomainChange(text: string): DomainChange | undefined {
  const [current = "", ...retired] = text.split(" ");
  return /^https?:\/\/[^/]+$/.test(current) ? { current, retired } : undefined;
}

/**
 * The URL fragment of the handover page. It is untrusted, because any website can link to that
 * page.
 */
export interface HandoverFragment {
  /** The user's original destination, including query and fragment. */
  readonly path: string;
  /** The origin from which the tab has just navigated here. */
  readonly from?: string;
  /** A handover message, as JSON (src/worker/handover/handover.ts). */
  readonly message?: string;
  /** Present if the handover failed at the origin from which the tab has just navigated. */
  readonly failed?: string;
}

export const handoverUrl = (origin: string, fragment: HandoverFragment): string =>
  `${origin}${handoverPath}#${new URLSearchParams({ ...fragment })}`;

export function parseHandoverFragment(hash: string): HandoverFragment {
  const params = Object.fromEntries(new URLSearchParams(hash.slice(1)));
  // Require a leading slash to prevent an open redirect: appended to an origin, a path such as
  // `@evil.example` would change the host.
  return { ...params, path: params.path?.startsWith("/") ? params.path : "/" };
}
