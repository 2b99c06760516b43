/**
 * The server on the main HTTP port: its routes, and the WebSocket endpoints for plazas and tunnels.
 *
 * A tunnel is the WebSocket over which a nara in a browser sends and receives mesh requests.
 */

import type { IncomingMessage, Server } from "node:http";
import type { Server as HttpsServer } from "node:https";
import { getRequestListener } from "@hono/node-server";
import { Hono } from "hono";
import type { WebSocketServer } from "ws";
import { webSockets } from "../../adapters/commonjs.ts";
import { messageLimits } from "../../adapters/plaza/mqtt-node.ts";
import type { StrangerPolicy } from "../../app/gate/standing.ts";
import { maxWrappedSoulBytes } from "../../nara/base/limits.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import {
  type Capabilities,
  capabilitiesHeader,
  formatCapabilities,
} from "../../shared/capabilities.ts";
import { reconnectPath, serverHeader } from "../../shared/proxies.ts";
import {
  type OperatorInfo,
  operatorPath,
  strangerPolicyHeader,
} from "../../shared/server-contract.ts";
import { busyReason, serverBusy } from "../../tunnel/busy-reason.ts";
import { maxFrameBytes } from "../../tunnel/frames.ts";
import { storeFailureReason, tunnelProtocol } from "../../tunnel/handshake.ts";
import type { ArrivalQueue } from "../admission/arrival-queue.ts";
import type { ClientIp, ClientIps } from "../admission/client-ips.ts";
import {
  type Connection,
  closeCode,
  createWebSocketConnection,
  maxReasonBytes,
} from "../admission/connection.ts";
import type { AccessError, RequestRules } from "../admission/host-and-origin.ts";
import {
  type Certificate,
  createHttpServer,
  type HttpExchange,
  rejectRequest,
  renewCertificate,
  scheduleWhileOpen,
} from "../admission/http-server.ts";
import type { RelayContext } from "../base/context.ts";
import { UnavailableError } from "../base/failures.ts";
import { limits } from "../base/limits.ts";
import { type IngressTarget, recipientInPath } from "../mesh/ingress.ts";
import type { PlazaSettings, RelayPlaza } from "../plaza/plaza.ts";
import { createDiagnosticsRoute, type DiagnosticsDeps, echoNonce } from "./diagnostics.ts";
import { errorPage } from "./static-pages.ts";
import { checkVersion } from "./version-check.ts";
import type { WebRoutes } from "./web-routes.ts";

export interface WebServerDeps extends RelayContext {
  readonly clientIps: ClientIps;
  readonly arrivals: ArrivalQueue;
  readonly rules: RequestRules;
  /** Further routes, which take precedence over `pages`. */
  readonly routes: WebRoutes;
  readonly pages: Hono;
  readonly capabilities: Capabilities;
  readonly strangers: StrangerPolicy;
  readonly operator: OperatorInfo;
  readonly diagnostics: DiagnosticsDeps;
  /** If set, the server uses HTTPS. */
  readonly certificate: Certificate | undefined;
  /** Returns the plaza that a WebSocket URL selects, or undefined if it selects none. */
  plazaAt(request: IncomingMessage): PlazaEntrance | undefined;
  admitTunnel(connection: Connection, host: string): void;
  forwardToNara(exchange: HttpExchange, recipient: IngressTarget): Promise<void>;
  /** Checks the headers of a request for `routes` or `pages`. */
  validate(request: IncomingMessage): AccessError | undefined;
  /** Returns why each component is unavailable, or undefined for one that is available. */
  outages(): Outages;
}

type PlazaEntrance = Pick<RelayPlaza, "admit"> & Pick<PlazaSettings, "audience">;
type Outages = Readonly<Record<string, string | undefined>>;

/** Returns one public line for each unavailable component. The server is ready if there is none. */
export function describeOutages(outages: Outages): readonly string[] {
  return Object.entries(outages).flatMap(([component, reason]) =>
    reason === undefined ? [] : `the ${component} is unavailable`,
  );
}

/** Creates the server without listening. */
export function createWebServer(deps: WebServerDeps): Server {
  const { clientIps, certificate } = deps;
  const boundary = deps.boundaryAt("web");
  const routes = createRoutes(deps);
  const exchanges = new WeakMap<object, HttpExchange>();
  const listener = getRequestListener(
    (request, { incoming }) => routes.fetch(request, exchanges.get(incoming)),
    // The fallback host for HTTP/1.0 health checks, which send no `Host`.
    { hostname: "localhost" },
  );
  const server = createHttpServer({
    clientIps,
    boundary,
    tls: certificate?.secureContext,
    maxBodyBytes: (request) =>
      recipientInPath(request) ? limits.connection.bodyBytes : maxWrappedSoulBytes,
    upgrade: createUpgrade(deps),
    validate(request) {
      if (recipientInPath(request)) return deps.rules.validate(request.headers);
      return isHealthCheck(request) ? undefined : deps.validate(request);
    },
    async handle(exchange) {
      const { request, response } = exchange;
      // Reject absolute URLs, which could name a different host than the validated `Host` header.
      if (!request.url?.startsWith("/"))
        return rejectRequest(response, 400, "invalid request target");
      if (isTunnelRequest(request) || deps.plazaAt(request) !== undefined)
        return requireUpgrade(exchange, deps);
      const recipient = recipientInPath(request);
      if (recipient !== undefined) return deps.forwardToNara(exchange, recipient);
      echoNonce(exchange);
      exchanges.set(request, exchange);
      await listener(request, response);
    },
  });
  server.prependListener("request", (_, response) => response.setHeader(serverHeader, "1"));
  if (certificate !== undefined) renewCertificate(server as HttpsServer, certificate, deps.log);
  return server;
}

const isTunnelRequest = (request: IncomingMessage): boolean => pathOf(request) === "/tunnel";

/** Rejects a plain HTTP request for a WebSocket endpoint. */
function requireUpgrade({ request, response }: HttpExchange, { warn }: WebServerDeps): void {
  const remedy =
    "A reverse proxy must use HTTP/1.1 and forward the Upgrade and Connection headers.";
  // Proxies drop only hop-by-hop headers, so the key shows that the client did request an upgrade.
  if ("sec-websocket-key" in request.headers)
    warn("web", `a WebSocket handshake arrived without its upgrade headers. ${remedy}`);
  // Omit the `Upgrade` response header: nginx would copy it into HTTP/2, where it is an error.
  rejectRequest(response, 426, `This path accepts only WebSockets. ${remedy}`);
}

/** Health checks skip validation, because they use internal host names and reveal nothing. */
const isHealthCheck = (request: IncomingMessage): boolean =>
  ["/healthz", "/readyz"].includes(pathOf(request));

/** Returns the CORS headers with which a page that `--origin` lists can read the server's time. */
const exposeDate = ({ headers }: IncomingMessage, rules: RequestRules): Record<string, string> =>
  headers.origin === undefined || rules.validate(headers) !== undefined
    ? {}
    : { "access-control-allow-origin": headers.origin, "access-control-expose-headers": "date" };

function createRoutes(deps: WebServerDeps): WebRoutes {
  const { outages } = deps;
  // These responses must not be cached: pages read the server's current time, its capabilities and
  // the value of `--strangers` from `/healthz`.
  const noStore = { "cache-control": "no-store" };
  const routes: WebRoutes = new Hono();
  routes.all("/healthz", ({ text, env }) =>
    text("ok\n", 200, {
      ...noStore,
      ...exposeDate(env.request, deps.rules),
      [capabilitiesHeader]: formatCapabilities(deps.capabilities),
      [strangerPolicyHeader]: deps.strangers,
    }),
  );
  routes.all("/readyz", ({ text }) => {
    const lines = describeOutages(outages());
    return lines.length === 0
      ? text("ok\n", 200, noStore)
      : text(`${lines.join("\n")}\n`, 503, noStore);
  });
  routes.get(`/${operatorPath}`, ({ json }) => json(deps.operator, 200, noStore));
  // Accept any method, because some login forms are posted to the URL that they protect.
  routes.all(`/${reconnectPath}`, ({ body }) => body(null, 303, { ...noStore, location: "/" }));
  routes.route("/", createDiagnosticsRoute(deps.clock, deps.diagnostics));
  routes.route("/", deps.routes);
  routes.route("/", deps.pages);
  return routes.onError((error, { env }) => {
    if (error instanceof UnavailableError) {
      deps.warn("web", `a request failed: ${error.message}`);
      return errorPage(503, `${storeFailureReason}\n`, { ...noStore, "retry-after": "5" });
    }
    env.boundary.report(error);
    return errorPage(500, "Internal server error\n");
  });
}

function createUpgrade({
  rules,
  arrivals,
  admitTunnel,
  plazaAt,
  warn,
  metrics,
  boundaryAt,
}: WebServerDeps) {
  // MQTT 3.1 clients request the subprotocol `mqttv3.1`.
  const plazaSockets = webSocketServer(limits.connection.bodyBytes, "mqtt", "mqttv3.1");
  const tunnelSockets = webSocketServer(maxFrameBytes, tunnelProtocol);

  /** Runs all checks of a handshake, so that the log names every missing option at once. */
  const validateHandshake = (
    request: IncomingMessage,
    plaza: PlazaEntrance | undefined,
  ): Result<(connection: Connection) => void, AccessError> => {
    const error = rules.validate(request.headers);
    if (plaza !== undefined) return error ? err(error) : ok((client) => plaza.admit(client));
    const host = rules.requestedHost(request.headers, dialledHostOf(request));
    if (error !== undefined) return err(error);
    return host.ok ? ok((client) => admitTunnel(client, host.value)) : host;
  };

  return (
    request: IncomingMessage,
    head: Buffer,
    clientIp: ClientIp,
    limitError?: string,
  ): void => {
    const { socket } = request;
    const isTunnel = isTunnelRequest(request);
    const plaza = plazaAt(request);
    if (!isTunnel && plaza === undefined) {
      warn("web", `rejected a WebSocket from ${clientIp.network}: the path of the plaza is /mqtt`);
      const response = "HTTP/1.1 404 Not Found\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
      return void socket.end(response, () => socket.destroy());
    }
    const boundary = boundaryAt(isTunnel ? "tunnel" : "mqtt");
    // Complete the handshake even to reject the client: browsers expose the reason of a close frame
    // to the page, but not the body of a failed handshake.
    const accept = (serve: (connection: Connection) => void) =>
      boundary.contain(
        () =>
          (isTunnel ? tunnelSockets : plazaSockets).handleUpgrade(request, socket, head, (ws) =>
            serve(createWebSocketConnection(ws, socket, clientIp, boundary)),
          ),
        () => socket.destroy(),
      );
    const tryLater = (reason: string) => accept(({ close }) => close(closeCode.tryLater, reason));

    if (limitError !== undefined) return void tryLater(limitError);
    const admit = validateHandshake(request, plaza);
    if (!admit.ok) return void accept((connection) => closeWithError(connection, admit.error));
    const mismatch = isTunnel ? checkVersion({ rules, warn }, request, clientIp) : undefined;
    if (mismatch !== undefined)
      return void accept(({ close }) => close(closeCode.policy, mismatch));
    const enter = () => accept(admit.value);
    // A visitor waits only once, for its tunnel. Other MQTT clients know no retry time.
    if (plaza?.audience === "visitors") return void enter();
    arrivals.add(clientIp.network, {
      admit(leave) {
        socket.once("close", leave);
        scheduleWhileOpen(clientIp, socket, enter);
      },
      defer(retryAfterMs) {
        metrics.add("deferred_connections", 1);
        warn("limits", `${serverBusy}, so new connections have to wait`);
        scheduleWhileOpen(clientIp, socket, () => tryLater(busyReason(retryAfterMs)));
      },
    });
  };
}

function closeWithError(connection: Connection, { message }: AccessError): void {
  const tooLong =
    "Origin or host not allowed. The server's log says whether it needs `--public-url` or `--origin`.";
  const fits = Buffer.byteLength(message) <= maxReasonBytes;
  connection.close(closeCode.policy, fits ? message : tooLong);
}

function webSocketServer(
  maxMessageBytes: number,
  ...protocols: readonly string[]
): WebSocketServer {
  const options = {
    ...messageLimits(maxMessageBytes),
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    // Each queued pong retains the whole buffer in which its ping arrived, so bound their number.
    maxPendingAutoPongs: 4,
    // Bounds the wait for a client that sends a close frame, but leaves its socket open.
    closeTimeout: 1000,
    handleProtocols: (offered: Set<string>) =>
      protocols.find((protocol) => offered.has(protocol)) ?? false,
  };
  return new webSockets.WebSocketServer(options);
}

export const pathOf = ({ url = "" }: IncomingMessage): string => url.split("?", 1)[0] ?? "";

/** Reads the host in a `tunnelQuery`. */
const dialledHostOf = ({ url = "" }: IncomingMessage): string | undefined =>
  new URLSearchParams(url.split("?")[1]).get("host")?.match(/^[\w.:[\]-]{1,261}$/)?.[0];
