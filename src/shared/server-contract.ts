/**
 * What the server tells its pages outside the tunnel: its operator, its policy for strangers, erasures,
 * push messages and a change of domain. Both ends take the paths and formats from here.
 */

import type { Notice } from "../nara/base/server-api.ts";

/** The JSON at `operatorPath`. The server has validated both values. */
export interface OperatorInfo {
  /** An email address, or an http or https URL. */
  readonly contact?: string | undefined;
  readonly termsUrl?: string | undefined;
}

export const operatorPath = "operator.json";

const blocked = "blocked by the operator of this server";
/** `blockedReason` must fit into the 123 bytes of a WebSocket close frame. */
export const maxContactLength = 80;

/** The reason with which the server closes the connections of a blocked user. */
export const blockedReason = (contact: string | undefined): string =>
  contact === undefined ? blocked : `${blocked}: ${contact}`;

/** Returns undefined for any other reason. */
export const parseBlockedReason = (reason: string): Pick<OperatorInfo, "contact"> | undefined =>
  reason.startsWith(blocked)
    ? { contact: reason.slice(`${blocked}: `.length) || undefined }
    : undefined;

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

/**
 * What the server stores and returns in place of the wrapped soul of an erased nara, so that its recovery
 * cookie, link and passkeys can say what has happened.
 */
export const erasedMarker = "erased";

/** The JSON that the server sends to the service worker. The push service cannot read it (RFC 8291). */
export interface PushPayload {
  readonly notice: Notice;
  /** Has no key if the sender has used an invitation and is not a friend yet. */
  readonly from: { readonly key?: string | undefined; readonly name: string };
  readonly toKey: string;
  readonly language: string;
}

/** How the server tells pages that it has changed its domain (docs/explanation/devices.md). */
export interface DomainChange {
  /** The origin that users move to. */
  readonly current: string;
  /** The origins that they move from. */
  readonly retired: readonly string[];
}

/** It is not a view, so the service worker leaves it to the server, and both origins run the same version. */
export const handoverPath = "/handover";
/** A cached app gets the `DomainChange` here. An empty response means that there is none. */
export const domainChangePath = "/handover/origins";
/** A page that comes from the server finds it in the `<meta>` element with this name. */
export const domainChangeMeta = "domain-change";

export const formatDomainChange = ({ current, retired }: DomainChange): string =>
  [current, ...retired].join(" ");

/** Undefined for any other text, such as the page of a captive portal. */
export function parseDomainChange(text: string): DomainChange | undefined {
  const [current = "", ...retired] = text.split(" ");
  return /^https?:\/\/[^/]+$/.test(current) ? { current, retired } : undefined;
}

/** The fragment of the handover page. Any website can forge it. */
export interface HandoverFragment {
  /** Where the user wants to go, with its query and fragment. */
  readonly path: string;
  /** The origin of the previous step. */
  readonly from?: string;
  /** JSON (src/worker/handover/handover.ts). */
  readonly message?: string;
  /** The previous step has failed. */
  readonly failed?: string;
}

export const handoverUrl = (origin: string, fragment: HandoverFragment): string =>
  `${origin}${handoverPath}#${new URLSearchParams({ ...fragment })}`;

export function parseHandoverFragment(hash: string): HandoverFragment {
  const params = Object.fromEntries(new URLSearchParams(hash.slice(1)));
  // Without the slash, a path could change the host of the origin that it is appended to.
  return { ...params, path: params.path?.startsWith("/") ? params.path : "/" };
}
