/**
 * The paths and formats that the server and its pages share, apart from the server API: operator
 * information, the stranger policy, the erasure marker, and push payloads.
 */

import type { Notice } from "../app/base/server-api.ts";

/** The JSON document at `operatorPath`. The server has already validated all values. */
export interface OperatorInfo {
  /** An email address, or an http or https URL. */
  readonly contact?: string | undefined;
  readonly termsUrl?: string | undefined;
  /** Absent unless the server has a secondary domain. */
  readonly domains?: Domains | undefined;
}

/** The public origins of a server. Pages on a secondary origin refer users to the main one. */
export interface Domains {
  readonly main: string;
  readonly secondary: readonly string[];
}

export const operatorPath = "operator.json";

const blocked = "blocked by the operator of this server";
/**
 * The maximum length of the operator's contact address. With this limit, `blockedReason` fits into
 * the 123 bytes of a WebSocket close reason.
 */
export const maxContactLength = 80;

/** How many of the last week's guests a website village lists. */
export const maxSleepingGuests = 6;

/** Returns the WebSocket close reason for a user whom the operator has blocked. */
export const blockedReason = (contact: string | undefined): string =>
  contact === undefined ? blocked : `${blocked}: ${contact}`;

/** Parses a close reason from `blockedReason`. Returns undefined for any other reason. */
export const parseBlockedReason = (reason: string): Pick<OperatorInfo, "contact"> | undefined =>
  reason.startsWith(blocked)
    ? { contact: reason.slice(`${blocked}: `.length) || undefined }
    : undefined;

/**
 * The response header of `/healthz` that carries the stranger policy. Pages already fetch that path
 * for the server's time, so the policy needs no extra request.
 */
export const strangerPolicyHeader = "nara-strangers";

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
  /** `pinned`: a keeper of the recipient's village has pinned a postcard. */
  readonly notice: Notice | "pinned";
  /** The sender. `key` is absent if the sender used an invitation and is not a friend yet. */
  readonly from: { readonly key?: string | undefined; readonly name: string };
  readonly toKey: string;
  readonly language: string;
}

/** `/naras/LABEL/…` reaches a nara of the first village, such as its web API, on the main port. */
export const narasPath = "naras";

/** The website village that the embed dialog shows as its preview. `--embed-on` does not restrict it. */
export const previewVillage = "example.com";
