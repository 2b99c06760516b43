/**
 * Decides which requests may enter the server. All entries use the same rules
 * (docs/explanation/open-internet.md, rules 3 and 7):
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
import type {
  Server as HttpServer,
  IncomingHttpHeaders,
  IncomingMessage,
  ServerResponse,
} from "node:http";
import { isIP, type Server } from "node:net";
import type { WebSocket } from "ws";
import { rememberResults, setNewest } from "../../nara/base/bounded-map.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";
import { clientWarnings, maxLoggedOnce } from "../limits.ts";
import { createSourceBudgets, sourceFor } from "../relay/budgets.ts";
import { createIsPublic, type IpRange } from "../relay/ip-ranges.ts";
import {
  type ConnectionLimits,
  createConnectionLimit,
  createRefusalLogger,
} from "./connections.ts";
import { dataOnlyHeaders } from "./data-only.ts";
import { limitParser } from "./http-parser-limits.ts";
import { createOwnHosts, readHost } from "./own-hosts.ts";
import { createReadingTurns, type TakeTurns } from "./reading-turns.ts";
import { type AnswerInTurn, createRequestTurns } from "./request-turns.ts";
import { createSourceOf, type IncomingConnection, type NetworkSource } from "./sources.ts";
import { createTokenBucket, type Rate } from "./token-bucket.ts";
import { createTurnScheduler } from "./turn-scheduler.ts";
import { createFrameLimit } from "./web-socket-frames.ts";

export interface EntryRefusal {
  readonly status: 400 | 403 | 421;
  /** As it is counted in `/metrics`. */
  readonly reason: string;
  /** A sentence for people. It says which option is missing. */
  readonly sentence: string;
}

export interface EntryRules {
  /** Checks `Host`, `Origin` and `Sec-Fetch-Site`. Undefined when the request may enter. */
  refusalOf(headers: IncomingHttpHeaders): EntryRefusal | undefined;
  /** The same without `Sec-Fetch-Site`, because other websites may embed the files of the page. */
  refusalOfPageRequest(headers: IncomingHttpHeaders): EntryRefusal | undefined;
  /** Checks all except `Host`. For callers that check it themselves. */
  refusalOfWebsite(headers: IncomingHttpHeaders): EntryRefusal | undefined;
  /**
   * The `host:port` that a nara called, for the challenge of its tunnel. It must be a name or an
   * address of this server, if the server knows them. Otherwise a server in between could use our
   * challenge. A refusal is not counted here.
   */
  calledHost(headers: IncomingHttpHeaders): Outcome<string, EntryRefusal>;
  sourceOf(connection: IncomingConnection): NetworkSource;
  /**
   * Creates a check that limits requests for each source. Those of other websites in a visitor's
   * browser count separately, so that they do not use up the visitor's requests.
   */
  limitRequests(ratePerAddress: Rate): (connection: IncomingConnection) => boolean;
  /**
   * Lets several servers share one limit of connections. Connections above the limit are closed
   * immediately and counted.
   *
   * @param tooMany the reason that is counted and logged when the total limit is reached.
   * @returns adds a server.
   */
  limitConnections(limits: ConnectionLimits, tooMany: string): (server: Server) => void;
  /**
   * Closes connections that send many requests before their answers, many headers, or bodies in chunks.
   *
   * @param isForStream whether the answer to a request has no end. No request may follow it.
   */
  limitParser(server: HttpServer, isForStream?: (request: IncomingMessage) => boolean): void;
  /**
   * Limits the frames of a new WebSocket, and the time for each message. Must be called before anything was read from it. */
  limitFrames(socket: WebSocket, request: IncomingMessage): void;
  /** For connections without WebSocket. `limitFrames` includes it. */
  readonly takeTurns: TakeTurns;
  readonly answerInTurn: AnswerInTurn;
}

export interface EntryRulesParts {
  /** Host names of this server, from the options. */
  readonly ownHosts?: readonly string[];
  /** Origins of this server's own pages, like `https://nara.example`. */
  readonly publicUrls?: readonly string[];
  /** Origins of pages that are hosted elsewhere. */
  readonly origins?: readonly string[];
  readonly trustedProxies?: readonly IpRange[];
  /** Browsers reach the server through a container's port or a platform, at an address that no option names. */
  readonly isAddressUnknown?: boolean;
  /** Whether the server itself serves HTTPS. */
  readonly usesTls?: boolean;
  readonly log?: Log;
  /** Counts a refusal. */
  readonly count?: (reason: string) => void;
  /** Monotonic milliseconds. */
  readonly nowMs?: () => number;
}

/** Number of parsed `Host` headers that are remembered, because parsing is slow. */
const recentHosts = 256;

export function createEntryRules(parts: EntryRulesParts = {}): EntryRules {
  const { publicUrls = [], origins = [], trustedProxies = [], usesTls = false } = parts;
  const { log = () => {}, count = () => {}, nowMs = () => performance.now() } = parts;
  const ownHosts = createOwnHosts([
    ...(parts.ownHosts ?? []),
    ...publicUrls.map((url) => new URL(url).hostname),
  ]);
  const allowedOrigins = new Set([...publicUrls, ...origins].map(normalOrigin));
  const publicOrigins = new Set(publicUrls.map(normalOrigin));
  const readSource = createSourceOf(trustedProxies);
  const isPublic = createIsPublic();
  const warnings = createTokenBucket(clientWarnings.perSecond, clientWarnings.burst, nowMs);
  const logged = new Map<string, true>();
  const readRecentHost = rememberResults(recentHosts, (host: string) => readHost(host));

  /**
   * Whether a page of this server calls. With TLS, anybody in the network could forge a page without
   * HTTPS.
   */
  const isOwnPage = (origin: string, host: string): boolean =>
    isOfHost(origin, host) && (!usesTls || new URL(origin).protocol === "https:");
  const isAllowedPage = (origin: string, host: string): boolean =>
    allowedOrigins.has(normalOrigin(origin)) || isOwnPage(origin, host);
  /** Whether a page of another website has made its visitor's browser send the request. */
  const isFromOtherWebsite = (headers: IncomingHttpHeaders): boolean =>
    headers.origin === undefined
      ? isEmbedded(headers)
      : !isAllowedPage(headers.origin, headers.host ?? "");
  const logOnce = (text: string): void => {
    if (logged.has(text) || !warnings.take(1)) return;
    setNewest(logged, text, true, maxLoggedOnce);
    log({ level: "warn", service: "web", text });
  };
  const loggedRefusal = (refusal: EntryRefusal): EntryRefusal => {
    logOnce(refusal.sentence);
    return refusal;
  };
  const unknownHost = (text: string): EntryRefusal => {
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

  /** @param isAnswerPublic every website may read the answer anyway */
  const refusalOfHost = (
    headers: IncomingHttpHeaders,
    isAnswerPublic = false,
  ): EntryRefusal | undefined => {
    const { host = "" } = headers;
    const called = readRecentHost(host);
    if (called === undefined) {
      return { status: 400, reason: "not a host", sentence: "The Host header is no host name." };
    }
    if (isIP(called.host) !== 0 || ownHosts.has(called.host)) return undefined;
    const mayTrustProxy = parts.isAddressUnknown && (isAnswerPublic || isWebSocket(headers));
    if (mayTrustProxy && isThroughHttpsProxy(headers)) return undefined;
    return unknownHost(host.toLowerCase());
  };
  const refusalOfOrigin = ({
    origin,
    host = "",
  }: IncomingHttpHeaders): EntryRefusal | undefined => {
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
  const refusalOfEmbedding = (headers: IncomingHttpHeaders): EntryRefusal | undefined => {
    if (headers.origin !== undefined || !isEmbedded(headers)) return undefined;
    return loggedRefusal({
      status: 403,
      reason: "a page of another website",
      sentence: "Pages of other websites may not embed anything from a nara's address.",
    });
  };
  const refusalOfWebsite = (headers: IncomingHttpHeaders): EntryRefusal | undefined =>
    refusalOfOrigin(headers) ?? refusalOfEmbedding(headers);
  const countRefusal = (refusal: EntryRefusal | undefined): EntryRefusal | undefined => {
    if (refusal !== undefined) count(refusal.reason);
    return refusal;
  };

  const limitFrames = createFrameLimit(count);
  // Turns measure real time, also where tests give the limits another clock.
  const realMs = (): number => performance.now();
  const { schedule, noteConnection } = createTurnScheduler(realMs);
  const takeTurns = createReadingTurns(schedule, realMs);
  const sourceOf = (connection: IncomingConnection): NetworkSource => {
    if (connection.headers?.["x-forwarded-for"] !== undefined) suggestProxy(connection);
    return readSource(connection);
  };
  /** Says which option is missing if a proxy in the server's own network is not trusted. */
  const suggestProxy = ({ socket }: IncomingConnection): void => {
    const peer = readSource({ socket });
    if (peer.keys.length === 0 || peer.address === "" || isPublic(peer.address)) return;
    logOnce(
      `Requests from ${peer.address} carry X-Forwarded-For. If that is your proxy, ` +
        `start the server with --trust-proxy ${peer.address}.`,
    );
  };

  return {
    refusalOf: (headers) => countRefusal(refusalOfHost(headers) ?? refusalOfWebsite(headers)),
    refusalOfPageRequest: (headers) =>
      countRefusal(refusalOfHost(headers, true) ?? refusalOfOrigin(headers)),
    refusalOfWebsite: (headers) => countRefusal(refusalOfWebsite(headers)),
    calledHost: ({ host = "", origin = "" }) => {
      // A proxy may have replaced `Host`. A page opens its tunnel at the server that it came from.
      const isListed = publicOrigins.has(normalOrigin(origin));
      const called =
        isListed || isOwnPage(origin, host) ? new URL(origin).host : host.toLowerCase();
      return parts.isAddressUnknown || ownHosts.has(readHost(called)?.host ?? "")
        ? accept(called)
        : refuse(unknownHost(called));
    },
    sourceOf,
    limitRequests: (ratePerAddress) => {
      const budgets = createSourceBudgets(ratePerAddress, nowMs);
      return (connection) => {
        const source = sourceOf(connection);
        const isAllowed = budgets.take(
          isFromOtherWebsite(connection.headers ?? {})
            ? sourceFor("other website", source)
            : source,
        );
        if (!isAllowed) count("too many requests from one source");
        return isAllowed;
      };
    },
    limitConnections: (limits, tooMany) => {
      let logRefusal: (() => void) | undefined;
      return createConnectionLimit({
        limits,
        sourceOf,
        nowMs,
        onConnection: noteConnection,
        onRefused: (why) => {
          if (why === "too many from one source") {
            return count("too many connections from one source");
          }
          count(tooMany);
          logRefusal ??= createRefusalLogger(log, tooMany);
          logRefusal();
        },
      });
    },
    limitFrames: (socket, request) => {
      const source = sourceOf(request);
      limitFrames({ socket, connection: request.socket, source });
      takeTurns(request.socket, source, () => socket.isPaused);
    },
    takeTurns,
    answerInTurn: createRequestTurns(schedule),
    limitParser: (server, isForStream) => limitParser(server, count, isForStream),
  };
}

/** Answers a request that was refused. */
export function sendRefusal(response: ServerResponse, { status, sentence }: EntryRefusal): void {
  response.shouldKeepAlive = false;
  response.writeHead(status, {
    ...dataOnlyHeaders,
    "Content-Type": "text/plain; charset=utf-8",
  });
  response.end(`${sentence}\n`);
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
