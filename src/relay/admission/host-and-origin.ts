/**
 * Validates the `Host`, `Origin` and `Sec-Fetch-Site` headers, to prevent DNS rebinding and
 * cross-site requests. All ports use the same rules (promise 3 in
 * docs/explanation/threat-model.md):
 *
 * - `Host` must be an IP address or one of this server's names. A DNS rebinding attack sends the
 *   attacker's host name, and is therefore rejected. If the server does not know its public
 *   address, it also accepts any name through an HTTPS proxy, but only for the public page and
 *   WebSockets. This is safe because the proxy has no certificate for an attacker's name.
 * - `Origin` must match `Host` (and use HTTPS if `--tls-cert` is set), or be listed in
 *   `--public-url` or `--origin`. Browsers always send it with WebSockets and CORS requests. Other
 *   clients send none, and are accepted.
 * - A request without `Origin` is rejected if `Sec-Fetch-Site` shows that another website is
 *   loading it as a subresource, such as an image. The page's static files are exempt.
 *
 * A proxy may rewrite `Host` and `Origin`, together or separately, to an address of the server
 * such as localhost. `--public-url` then lists the addresses that the server does not recognise
 * by itself. Where the page's real address matters, the page states it, and that option must
 * confirm it. `X-Forwarded-Host` is ignored, because a page can forge it.
 */
import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { hostname, type NetworkInterfaceInfo, networkInterfaces } from "node:os";
import { memoize } from "../../nara/base/bounded-map.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { portOf } from "../../shared/addresses.ts";
import type { RelayContext } from "../base/context.ts";
import {
  hostOfUrl,
  isLoopbackHost,
  isPublicOrigin,
  parseAuthority,
} from "../base/network-address.ts";

export interface AccessError {
  readonly status: 400 | 403 | 421;
  /** The label under which the rejection is counted in `/metrics`. */
  readonly reason: string;
  /** A human-readable explanation, which names the option that would allow the request. */
  readonly message: string;
}

/** The checks of request headers. Each kind of route uses one of them. */
export interface RequestRules {
  /**
   * Validates `Host`, `Origin` and `Sec-Fetch-Site`. Returns undefined if the request is allowed.
   */
  validate(headers: IncomingHttpHeaders): AccessError | undefined;
  /**
   * Validates only `Host` and `Origin`, because other websites may embed the page's static files.
   */
  validatePageRequest(headers: IncomingHttpHeaders): AccessError | undefined;
  /**
   * Returns the `host:port` that a nara has connected to. The nara signs this value to
   * authenticate its WebSocket. The host must belong to this server, unless the server does not
   * know its own address. Otherwise a malicious server could obtain a signature from one of its
   * clients, and present it here. Errors are not counted in the metrics.
   *
   * @param dialledHost the host according to the nara. Without it, the headers decide
   */
  requestedHost(headers: IncomingHttpHeaders, dialledHost?: string): Result<string, AccessError>;
  /**
   * Returns the origin of the page that has sent a request, if it has the port that the page states.
   * That is `Origin`, or a public URL if a proxy has rewritten that header.
   */
  findPageOrigin(headers: IncomingHttpHeaders, statedPort: string): URL | undefined;
  /** Returns whether `Origin` is this server's, rather than another website's or absent. */
  isFromOwnPage(headers: IncomingHttpHeaders): boolean;
}

export interface RequestRulesDeps extends Pick<RelayContext, "warn" | "metrics"> {
  /** Host names of this server, from the options. */
  readonly ownHosts?: readonly string[];
  /** Origins of this server's own pages, like `https://nara.example`. */
  readonly publicUrl?: readonly string[];
  /** Origins of pages that are hosted elsewhere. */
  readonly origin?: readonly string[];
  /** The server runs in a container or on a platform, and no option gives its public address. */
  readonly isAddressUnknown?: boolean;
  /** Whether the server itself serves HTTPS. */
  readonly usesTls?: boolean;
}

export function createRequestRules(deps: RequestRulesDeps): RequestRules {
  const { publicUrl: publicUrls = [], origin: origins = [], usesTls = false, warn, metrics } = deps;
  const ownHosts = createOwnHosts([
    ...(deps.ownHosts ?? []),
    ...publicUrls.map((url) => new URL(url).hostname),
  ]);
  const otherOrigins = new Set(origins.map(normaliseOrigin));
  const publicOrigins = new Set(publicUrls.map(normaliseOrigin));
  const publicPages = publicUrls.map((url) => new URL(url));
  const domains = new Set(publicUrls.filter(isPublicOrigin).map((url) => new URL(url).host));

  /**
   * Returns whether the request is same-origin. If the server uses TLS, the origin must use HTTPS
   * too, because anybody on the network could forge a plain HTTP page.
   */
  const isSameOrigin = (origin: string, host: string): boolean =>
    matchesHost(origin, host) && (!usesTls || new URL(origin).protocol === "https:");
  const isOwnPage = (origin: string, host: string): boolean =>
    publicOrigins.has(normaliseOrigin(origin)) || isSameOrigin(origin, host);
  /**
   * Returns whether a proxy seems to have replaced another website's `Origin` with this server's.
   * The first row that fits decides.
   *
   * | `Sec-Fetch-Site` | `Origin` | rewritten |
   * |---|---|---|
   * | neither `cross-site` nor `same-site` | any | no |
   * | either | not this server's | no |
   * | either | on the internet, and listed in `--origin` | no |
   * | either | on the internet, and one of several domains in `--public-url` | no |
   * | either | any other of this server's | yes |
   */
  const isOriginRewritten = (origin: string, host: string, site: string): boolean => {
    if (!["cross-site", "same-site"].includes(site) || !isOwnPage(origin, host)) return false;
    const page = normaliseOrigin(origin);
    const isListed = otherOrigins.has(page) || (publicOrigins.has(page) && domains.size > 1);
    return !(isListed && isPublicOrigin(page));
  };
  /**
   * Asks for an address of this server that `--public-url` lacks. The address comes from a client,
   * so only one on localhost becomes a complete option that an operator might paste.
   */
  const askForAddress = (origin?: string): string => {
    if (publicUrls.length === 0) return "If it is this server's, add it with `--public-url URL`.";
    const isLocal = origin !== undefined && isLoopbackHost(hostOfUrl(new URL(origin)));
    return `If it is this server's, or its proxy's name for it, list it too: \`--public-url ${isLocal ? origin : "URL"}\`.`;
  };
  const orderAdvice =
    publicUrls.length === 0
      ? "If the browser shows another URL, pass both to that option, the browser's first."
      : undefined;
  /** @param advice only for the log, because the reason of a WebSocket's close frame is short */
  const logged = (error: AccessError, advice?: string): AccessError => {
    warn("web", advice === undefined ? error.message : `${error.message} ${advice}`);
    return error;
  };
  const unknownHost = (text: string): AccessError => {
    const host = parseHost(text)?.host ?? text;
    const message = `This server does not know the host name ${host}. ${askForAddress()}`;
    return logged({ status: 421, reason: "unknown host name", message }, orderAdvice);
  };
  const crossOrigin = (message: string, advice?: string): AccessError =>
    logged({ status: 403, reason: "cross-origin request not allowed", message }, advice);

  /** Memoized, because every request has a `Host`, and the URL parser is slow. */
  const readCachedHost = memoize(256, (host: string) => parseHost(host));
  /**
   * Validates `Host`.
   * @param isResponsePublic the response is public, so DNS rebinding would reveal nothing
   */
  const validateHost = (
    headers: IncomingHttpHeaders,
    isResponsePublic = false,
  ): AccessError | undefined => {
    const { host = "" } = headers;
    const requested = readCachedHost(host);
    if (requested === undefined) {
      return logged(
        { status: 400, reason: "invalid Host header", message: "The Host header is invalid." },
        "A proxy must forward the browser's Host header.",
      );
    }
    if (isIP(requested.host) !== 0 || ownHosts.has(requested.host)) return undefined;
    const mayTrustProxy = deps.isAddressUnknown && (isResponsePublic || isWebSocket(headers));
    if (mayTrustProxy && isThroughHttpsProxy(headers)) return undefined;
    return unknownHost(host.toLowerCase());
  };
  /** @param isLinkAllowed a proxy that sets `Origin` on all requests also adds it to followed links */
  const validateOrigin = (
    headers: IncomingHttpHeaders,
    isLinkAllowed = false,
  ): AccessError | undefined => {
    const { origin, host = "", "sec-fetch-site": site = "" } = headers;
    if (origin === undefined) return undefined;
    const isLink = headers["sec-fetch-dest"] === "document";
    if (isOriginRewritten(origin, host, site) && !(isLink && isLinkAllowed))
      return crossOrigin(
        "Requests from other websites are not allowed if a proxy rewrites their Origin.",
        `To allow a website, forward that header unchanged${origins.length === 0 ? ", and add it with `--origin URL`" : ""}.`,
      );
    const page = normaliseOrigin(origin);
    if (otherOrigins.has(page) || isOwnPage(origin, host)) return undefined;
    if (page === "null")
      return crossOrigin(
        "Requests from an opaque origin are not allowed.",
        site === "same-origin"
          ? forwardOriginAdvice
          : `${forwardOriginAdvice} To allow a page, serve it over HTTP without a sandbox, and add it with \`--origin URL\`.`,
      );
    // `--origin` is not enough for the server's own page, whose tunnel also needs its host name to
    // be known. Browsers omit `Sec-Fetch-Site` over plain HTTP, and some with WebSockets.
    const mayBeOwn = isLink || site === "" || site === "same-origin";
    const advice = [
      mayBeOwn && askForAddress(page),
      site !== "same-origin" && "If it is another website, allow it with `--origin URL`.",
    ].filter(Boolean);
    return crossOrigin(
      `The origin ${page} is not allowed. ${advice.join(" ")}`,
      mayBeOwn ? orderAdvice : undefined,
    );
  };
  const validateEmbedding = (headers: IncomingHttpHeaders): AccessError | undefined => {
    if (headers.origin !== undefined || !isEmbedded(headers)) return undefined;
    return crossOrigin(
      "Cross-site embedding of a nara's mesh address is not allowed.",
      "To allow a website, make it send CORS requests, and add it with `--origin URL`.",
    );
  };
  const validateCrossSite = (headers: IncomingHttpHeaders): AccessError | undefined =>
    validateOrigin(headers) ?? validateEmbedding(headers);
  /** Takes the results of all checks, so that the log names every missing option at once. */
  const countFirst = (...errors: readonly (AccessError | undefined)[]): AccessError | undefined => {
    const error = errors.find((found) => found !== undefined);
    if (error !== undefined) metrics.countRejection(error.reason);
    return error;
  };

  return {
    validate: (headers: IncomingHttpHeaders) =>
      countFirst(validateHost(headers), validateCrossSite(headers)),
    validatePageRequest: (headers: IncomingHttpHeaders) =>
      countFirst(validateHost(headers, true), validateOrigin(headers, true)),
    findPageOrigin({ origin, host = "", "sec-fetch-site": site }, statedPort) {
      if (origin === undefined || !URL.canParse(origin))
        return void warn("web", missingOriginAdvice);
      const hasStatedPort = (url: URL): boolean => portOf(url) === statedPort;
      const sent = new URL(origin);
      if (hasStatedPort(sent) && matchesHost(origin, host)) return sent;
      // A proxy has changed one of the headers, or the page is another website's.
      const isOwn = site === "same-origin" || isOwnPage(origin, host);
      const listed = publicPages.filter(hasStatedPort);
      const named = listed.filter((url) => matchesHost(url.origin, host));
      const page = (isOwn ? [...named, sent, ...listed] : [sent]).find(hasStatedPort);
      if (page !== undefined) return page;
      const denial = `The origin ${sent.origin} may not use the recovery cookie.`;
      const advice = `${denial} ${askForAddress(sent.origin)}`;
      return void warn("web", listed.length === 0 ? forwardedPortAdvice : advice);
    },
    isFromOwnPage: ({ origin = "", host = "" }) => isOwnPage(origin, host),
    requestedHost({ host = "", origin = "" }, dialledHost) {
      // Prefer `Origin`, because a proxy may have rewritten `Host`, and a page always connects to
      // the server that served the page.
      const requested =
        dialledHost ?? (isOwnPage(origin, host) ? new URL(origin).host : host.toLowerCase());
      const parsed = parseHost(requested);
      return deps.isAddressUnknown || (parsed !== undefined && ownHosts.has(parsed.host))
        ? ok(requested)
        : err(unknownHost(requested));
    },
  };
}

const forwardOriginAdvice = "A proxy must forward the browser's Origin header.";

const missingOriginAdvice = `A request for the recovery cookie has no Origin header. ${forwardOriginAdvice}`;

const forwardedPortAdvice =
  "A page was opened through a proxy that hides its address, such as the forwarded port of a " +
  "cloud editor. Pass the URL from the browser's address bar with `--public-url URL`.";

/**
 * Returns whether another website is loading the response as a subresource. Following a link is
 * allowed, and has the destination `document`.
 */
const isEmbedded = (headers: IncomingHttpHeaders): boolean =>
  headers["sec-fetch-site"] === "cross-site" && headers["sec-fetch-dest"] !== "document";

/**
 * Returns whether the headers indicate an HTTPS proxy. A page can forge `X-Forwarded-Proto` with
 * `fetch`, so rely on the result only for WebSockets and public responses. `Origin` cannot be
 * forged by a page.
 */
const isThroughHttpsProxy = (headers: IncomingHttpHeaders): boolean =>
  /^(https|wss)\b/.test(String(headers["x-forwarded-proto"])) &&
  !headers.origin?.startsWith("http:");

/** Detects a WebSocket handshake by a header that page scripts cannot set on other requests. */
const isWebSocket = (headers: IncomingHttpHeaders): boolean => "sec-websocket-key" in headers;

/**
 * Returns whether `origin` has this `host:port`. The scheme is ignored, because a proxy may
 * terminate TLS.
 */
function matchesHost(origin: string, host: string): boolean {
  if (normaliseOrigin(origin) === "null") return false;
  const { protocol, host: pageHost } = new URL(origin);
  const scheme = protocol === "https:" ? "https:" : "http:";
  const [page, requested] = [parseHost(pageHost, scheme), parseHost(host, scheme)];
  return page !== undefined && page.host === requested?.host && page.port === requested.port;
}

const visibleAsciiExceptPercent = "[!-$&-~]";
/**
 * Browsers send ASCII host names without percent signs. Other names are rejected before parsing,
 * which would be slow.
 */
const plainOrigin = new RegExp(`^https?:${visibleAsciiExceptPercent}{1,300}$`, "i");

/**
 * Normalises an origin. Returns "null" for invalid and opaque origins, such as that of a `file:`
 * page.
 */
function normaliseOrigin(origin: string): string {
  if (!plainOrigin.test(origin) || !URL.canParse(origin)) return "null";
  const url = new URL(origin);
  return url.origin.replace(/\.(?=:\d+$|$)/, "");
}

/**
 * The machine's host name and IP addresses. They are not cached, because they change when a laptop
 * switches networks.
 */
export interface MachineNames {
  name(): string;
  addresses(): readonly string[];
}

/**
 * Creates the set of this server's own hosts: `localhost`, the configured hosts, and the machine's
 * name and addresses.
 * @param named the hosts from `--host`, `--mesh-host`, `--public-url` and similar options
 */
export function createOwnHosts(named: readonly string[], machine: MachineNames = thisMachine) {
  const fixed = new Set(["localhost", ...named].map(normaliseHost));
  return {
    /** `host` must have been normalised by `parseHost`. */
    has: (host: string): boolean => {
      if (fixed.has(host)) return true;
      if (isIP(host) !== 0) {
        return machine.addresses().some((address) => normaliseHost(address) === host);
      }
      // On a LAN, mDNS also makes the machine reachable as `name.local` (RFC 6762 §3).
      const name = normaliseHost(machine.name());
      if (name === undefined) return false;
      const first = name.split(".")[0] ?? name;
      return [name, first, `${first}.local`].includes(host);
    },
  };
}

const thisMachine: MachineNames = {
  name: hostname,
  addresses: () =>
    interfaceAddresses()?.map(({ address }) => address.replace(/%.*$/, "")) ?? ["127.0.0.1", "::1"],
};

/**
 * Returns the addresses of all of this machine's network interfaces, or undefined if the system
 * refuses to list them, as Android and a systemd unit without `AF_NETLINK` do.
 */
export function interfaceAddresses(): (NetworkInterfaceInfo & { name: string })[] | undefined {
  try {
    return Object.entries(networkInterfaces()).flatMap(([name, addresses = []]) =>
      addresses.map((address) => ({ ...address, name })),
    );
  } catch {
    return undefined;
  }
}

const normaliseHost = (host: string): string | undefined =>
  parseHost(isIP(host) === 6 ? `[${host}]` : host)?.host;

export interface HostAndPort {
  /** Lower case, without brackets or a trailing dot. IP addresses are in canonical notation. */
  readonly host: string;
  readonly port: number;
}

/**
 * Parses a `Host` header, or the host of an origin. Returns undefined if it is invalid.
 * @param scheme determines the default port
 */
export function parseHost(
  text: string,
  scheme: "http:" | "https:" = "http:",
): HostAndPort | undefined {
  const authority = parseAuthority(text, scheme);
  if (authority === undefined) return undefined;
  const host = authority.host.replace(/\.$/, "");
  return host === "" ? undefined : { host, port: authority.port };
}
