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
