/**
 * Decides which requests may enter the server. All ports use the same rules (promise 3 in
 * docs/explanation/threat-model.md):
 *
 * - `Host` must be a name of this server, or an IP address. A website that uses DNS rebinding sends
 *   its own host name, so it is refused. It cannot do the same with an IP address.
 *   A server that does not know its address also accepts names that come through a proxy with HTTPS, for
 *   the public page and for WebSockets. A foreign website has no certificate at that proxy.
 * - `Origin` must be the `host:port` in `Host` (with `--tls-cert` only over HTTPS), or be listed by
 *   `--public-url` or `--origin`. Browsers always send it with WebSockets and when a page wants to
 *   read the answer. Other programs send none and pass.
 * - Without `Origin`, `Sec-Fetch-Site` must not say that a page of another website requests
 *   something to embed, such as an image. The files of the page are an exception.
 */
import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { hostname, type NetworkInterfaceInfo, networkInterfaces } from "node:os";
import { rememberResults } from "../../nara/base/bounded-map.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { ServerContext } from "../base/context.ts";
import { parseAuthority } from "../base/network-address.ts";

export interface RequestRefusal {
  readonly status: 400 | 403 | 421;
  /** As it is counted in `/metrics`. */
  readonly reason: string;
  /** A sentence for people. It says which option is missing. */
  readonly sentence: string;
}

export type RequestRules = ReturnType<typeof createRequestRules>;

export interface RequestRulesDeps extends Pick<ServerContext, "warn" | "metrics"> {
  /** Host names of this server, from the options. */
  readonly ownHosts?: readonly string[];
  /** Origins of this server's own pages, like `https://nara.example`. */
  readonly publicUrl?: readonly string[];
  /** Origins of pages that are hosted elsewhere. */
  readonly origin?: readonly string[];
  /** Browsers reach the server through a container's port or a platform, at an address that no option names. */
  readonly isAddressUnknown?: boolean;
  /** Whether the server itself serves HTTPS. */
  readonly usesTls?: boolean;
}

export function createRequestRules(deps: RequestRulesDeps) {
  const { publicUrl: publicUrls = [], origin: origins = [], usesTls = false, warn, metrics } = deps;
  const ownHosts = createOwnHosts([
    ...(deps.ownHosts ?? []),
    ...publicUrls.map((url) => new URL(url).hostname),
  ]);
  const allowedOrigins = new Set([...publicUrls, ...origins].map(normalOrigin));
  const publicOrigins = new Set(publicUrls.map(normalOrigin));

  /**
   * Whether a page of this server calls. With TLS, anybody in the network could forge a page without
   * HTTPS.
   */
  const isOwnPage = (origin: string, host: string): boolean =>
    isOfHost(origin, host) && (!usesTls || new URL(origin).protocol === "https:");
  const isAllowedPage = (origin: string, host: string): boolean =>
    allowedOrigins.has(normalOrigin(origin)) || isOwnPage(origin, host);
  const loggedRefusal = (refusal: RequestRefusal): RequestRefusal => {
    warn("web", refusal.sentence);
    return refusal;
  };
  const unknownHost = (text: string): RequestRefusal => {
    const host = readHost(text)?.host ?? text;
    return loggedRefusal({
      status: 421,
      reason: "not a host of ours",
      // Anybody can send any name, so the sentence has no option that could be copied as it is.
      sentence:
        `This server does not know the host name ${host}. ` +
        "If it is a name of this server, add it with --public-url.",
    });
  };

  /** Every request has a `Host`, and the URL parser is slow. */
  const readCachedHost = rememberResults(256, (host: string) => readHost(host));
  /** @param isAnswerPublic every website may read the answer anyway */
  const refusalOfHost = (
    headers: IncomingHttpHeaders,
    isAnswerPublic = false,
  ): RequestRefusal | undefined => {
    const { host = "" } = headers;
    const called = readCachedHost(host);
    if (called === undefined) {
      return { status: 400, reason: "not a host", sentence: "The Host header is no host name." };
    }
    if (isIP(called.host) !== 0 || ownHosts.has(called.host)) return undefined;
    const mayTrustProxy = deps.isAddressUnknown && (isAnswerPublic || isWebSocket(headers));
    if (mayTrustProxy && isThroughHttpsProxy(headers)) return undefined;
    return unknownHost(host.toLowerCase());
  };
  const refusalOfOrigin = ({
    origin,
    host = "",
  }: IncomingHttpHeaders): RequestRefusal | undefined => {
    if (origin === undefined) return undefined;
    if (isAllowedPage(origin, host)) return undefined;
    const page = normalOrigin(origin);
    return loggedRefusal({
      status: 403,
      reason: "a page of another website",
      sentence:
        page === "null"
          ? "Pages without an address of their own may not use this server."
          : `Pages from ${page} may not use this server without --origin, or --public-url if they are its own.`,
    });
  };
  const refusalOfEmbedding = (headers: IncomingHttpHeaders): RequestRefusal | undefined => {
    if (headers.origin !== undefined || !isEmbedded(headers)) return undefined;
    return loggedRefusal({
      status: 403,
      reason: "a page of another website",
      sentence: "Pages of other websites may not embed anything from a nara's address.",
    });
  };
  const refusalOfWebsite = (headers: IncomingHttpHeaders): RequestRefusal | undefined =>
    refusalOfOrigin(headers) ?? refusalOfEmbedding(headers);
  const countRefusal = (refusal: RequestRefusal | undefined): RequestRefusal | undefined => {
    if (refusal !== undefined) metrics.refuse(refusal.reason);
    return refusal;
  };

  return {
    /** Checks `Host`, `Origin` and `Sec-Fetch-Site`. Undefined when the request may enter. */
    refusalOf: (headers: IncomingHttpHeaders) =>
      countRefusal(refusalOfHost(headers) ?? refusalOfWebsite(headers)),
    /** The same without `Sec-Fetch-Site`, because other websites may embed the files of the page. */
    refusalOfPageRequest: (headers: IncomingHttpHeaders) =>
      countRefusal(refusalOfHost(headers, true) ?? refusalOfOrigin(headers)),
    /** Checks all except `Host`. For callers that check it themselves. */
    refusalOfWebsite: (headers: IncomingHttpHeaders) => countRefusal(refusalOfWebsite(headers)),
    /**
     * The `host:port` that a nara called, for the challenge of its tunnel. It must be a name or an
     * address of this server, if the server knows them. Otherwise a server in between could use our
     * challenge. A refusal is not counted here.
     */
    calledHost: ({
      host = "",
      origin = "",
    }: IncomingHttpHeaders): Outcome<string, RequestRefusal> => {
      // A proxy may have replaced `Host`. A page opens its tunnel at the server that it came from.
      const isListed = publicOrigins.has(normalOrigin(origin));
      const called =
        isListed || isOwnPage(origin, host) ? new URL(origin).host : host.toLowerCase();
      return deps.isAddressUnknown || ownHosts.has(readHost(called)?.host ?? "")
        ? accept(called)
        : refuse(unknownHost(called));
    },
  };
}

/**
 * Whether a page of another website embeds the answer. The destination is a document when a person
 * follows a link.
 */
const isEmbedded = (headers: IncomingHttpHeaders): boolean =>
  headers["sec-fetch-site"] === "cross-site" && headers["sec-fetch-dest"] !== "document";

/** A page can forge the first header in `fetch`, but not in a WebSocket, and never its `Origin`. */
const isThroughHttpsProxy = (headers: IncomingHttpHeaders): boolean =>
  /^(https|wss)\b/.test(String(headers["x-forwarded-proto"])) &&
  !headers.origin?.startsWith("http:");

/** A page cannot set this header in other requests. */
const isWebSocket = (headers: IncomingHttpHeaders): boolean => "sec-websocket-key" in headers;

/** Whether the origin has this `host:port`. The scheme may differ, because of proxies. */
function isOfHost(origin: string, host: string): boolean {
  if (normalOrigin(origin) === "null") return false;
  const { protocol, host: pageHost } = new URL(origin);
  const scheme = protocol === "https:" ? "https:" : "http:";
  const [page, called] = [readHost(pageHost, scheme), readHost(host, scheme)];
  return page !== undefined && page.host === called?.host && page.port === called.port;
}

const visibleAsciiExceptPercent = "[!-$&-~]";
/** Browsers send host names in ASCII, without percent signs. Others take long to parse. */
const plainOrigin = new RegExp(`^https?:${visibleAsciiExceptPercent}{1,300}$`, "i");

/**
 * Writes each origin in one way. Returns `null` for pages that belong to no website (`Origin:
 * null`, `file:`).
 */
function normalOrigin(origin: string): string {
  if (!plainOrigin.test(origin) || !URL.canParse(origin)) return "null";
  const url = new URL(origin);
  return url.origin.replace(/\.(?=:\d+$|$)/, "");
}

/** Read each time, because a laptop gets a new address in every network. */
export interface MachineNames {
  name(): string;
  addresses(): readonly string[];
}

/**
 * Contains `localhost`, the hosts in the options, and this machine's name and addresses.
 *
 * @param named the hosts in `--host`, `--mesh-host`, `--public-url` and similar options.
 */
export function createOwnHosts(named: readonly string[], machine: MachineNames = thisMachine) {
  const fixed = new Set(["localhost", ...named].map(normalized));
  return {
    /** @param host as `readHost` writes it. */
    has: (host: string): boolean => {
      if (fixed.has(host)) return true;
      if (isIP(host) !== 0) {
        return machine.addresses().some((address) => normalized(address) === host);
      }
      // Others in the same network also call a machine `name.local` (RFC 6762 §3).
      const name = normalized(machine.name());
      const first = name.split(".")[0] ?? name;
      return host !== "" && [name, first, `${first}.local`].includes(host);
    },
  };
}

const thisMachine: MachineNames = {
  name: hostname,
  addresses: () => interfaceAddresses().map(({ address }) => address.replace(/%.*$/, "")),
};

/** All addresses of this machine's network interfaces. */
export const interfaceAddresses = (): readonly NetworkInterfaceInfo[] =>
  Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);

const normalized = (host: string): string =>
  readHost(isIP(host) === 6 ? `[${host}]` : host)?.host ?? "";

export interface HostAndPort {
  /** In lower case, without brackets and trailing dot. IP addresses are written in one way. */
  readonly host: string;
  readonly port: number;
}

/**
 * Reads a `Host` header, or the host of an origin. Undefined when it is not a valid host.
 *
 * @param scheme decides the port when none is given.
 */
export function readHost(
  text: string,
  scheme: "http:" | "https:" = "http:",
): HostAndPort | undefined {
  const authority = parseAuthority(text, scheme);
  const host = authority?.host.replace(/\.$/, "") ?? "";
  return authority === undefined || host === "" ? undefined : { host, port: authority.port };
}
