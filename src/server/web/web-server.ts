/**
 * The server on the main HTTP port: its routes, and the WebSocket endpoints for plazas and tunnels.
 *
 * A tunnel is the WebSocket over which a nara in a browser sends and receives mesh requests.
 */

import type { IncomingMessage, Server } from "node:http";
import type { SecureContextOptions } from "node:tls";
import { getRequestListener } from "@hono/node-server";
import { Hono } from "hono";
import { WebSocketServer } from "ws";
import { messageLimits } from "../../adapters/plaza/mqtt-node.ts";
import type { EmbeddedNara } from "../../app/view/view.ts";
import { maxWrappedSoulBytes } from "../../nara/base/limits.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import {
  type Capabilities,
  capabilitiesHeader,
  formatCapabilities,
} from "../../shared/capabilities.ts";
import {
  type OperatorInfo,
  operatorPath,
  type StrangerPolicy,
  strangerPolicyHeader,
} from "../../shared/server-contract.ts";
import { maxFrameBytes } from "../../tunnel/frames.ts";
import { firstVillage, storeFailureReason, tunnelProtocol } from "../../tunnel/handshake.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { ClientIp, ClientIps } from "../entry/client-ips.ts";
import {
  type Connection,
  closeCode,
  createWebSocketConnection,
  maxReasonBytes,
} from "../entry/connection.ts";
import { createHttpServer, type HttpExchange, rejectRequest } from "../entry/http-server.ts";
import type { AccessError, RequestRules } from "../entry/request-rules.ts";
import type { VillageId } from "../plaza/plaza.ts";
import { type Store, StoreError } from "../store/store.ts";
import { createCards } from "./cards.ts";
import { createRecoveryRoutes, createRendezvous } from "./device-routes.ts";
import { createEmbedNews, createPatRoute, type PatCounter } from "./embed-routes.ts";
import { errorPage, isForEmbeds } from "./static-pages.ts";
import type { WebRoutes } from "./web-routes.ts";

export interface WebServerDeps extends ServerContext {
  readonly clientIps: ClientIps;
  readonly rules: RequestRules;
  readonly store: Store;
  readonly pages: Hono;
  readonly pats: PatCounter;
  readonly capabilities: Capabilities;
  readonly strangers: StrangerPolicy;
  readonly operator: OperatorInfo;
  /** If set, the server uses HTTPS. */
  readonly tls: SecureContextOptions | undefined;
  admitToPlaza(village: VillageId, connection: Connection): void;
  admitTunnel(connection: Connection, host: string): void;
  /** Returns what the residents know about a nara, for embeds and pictures. */
  findNara(name: string): Promise<EmbeddedNara | undefined>;
  /**
   * Returns one line for each component that is unavailable. An empty list means that the server is
   * ready.
   */
  outages(): readonly string[];
  /** Renders `/metrics`. Undefined if that endpoint is disabled. */
  readonly metricsText: (() => Promise<string>) | undefined;
}

/**
 * Returns the village that a WebSocket URL selects: `/mqtt` is the first village, `/mqtt?village=2`
 * the second, and `/mqtt/NAME` the village of an embedding website.
 */
function villageAt(request: IncomingMessage): VillageId | undefined {
  const [isPlaza, website] = /^\/mqtt(?:\/([^/]+))?$/.exec(pathOf(request)) ?? [];
  if (isPlaza === undefined || website !== undefined) return website && copyText(website);
  const [, number = firstVillage] =
    /[?&]village=([1-9]\d{0,5})(?:&|$)/.exec(request.url ?? "") ?? [];
  return Number(number);
}

/** Creates the server without listening. */
export function createWebServer(deps: WebServerDeps): Server {
  const { clientIps, rules, tls } = deps;
  const routes = createRoutes(deps);
  const exchanges = new WeakMap<object, HttpExchange>();
  const listener = getRequestListener(
    (request, { incoming }) => routes.fetch(request, exchanges.get(incoming)),
    // The fallback host for HTTP/1.0 health checks, which send no `Host`.
    { hostname: "localhost" },
  );
  return createHttpServer({
    clientIps,
    tls,
    maxBodyBytes: maxWrappedSoulBytes,
    upgrade: createUpgrade(deps),
    validate: (request) => validateRequest(rules, request),
    async handle(exchange) {
      const { request, response } = exchange;
      // Reject absolute URLs, which could name a different host than the validated `Host` header.
      if (!request.url?.startsWith("/"))
        return rejectRequest(response, 400, "invalid request target");
      exchanges.set(request, exchange);
      await listener(request, response);
    },
  });
}

function validateRequest(rules: RequestRules, request: IncomingMessage): AccessError | undefined {
  const path = pathOf(request);
  // Health checks are exempt, because they use internal host names and reveal nothing sensitive.
  if (path === "/healthz" || path === "/readyz") return undefined;
  if (path === "/metrics") return rules.validate(request.headers);
  // Ignore `Origin` for embed resources, because sandboxed iframes on other websites have an opaque
  // origin.
  const { origin, ...withoutOrigin } = request.headers;
  return rules.validatePageRequest(isForEmbeds(path) ? withoutOrigin : request.headers);
}

function createRoutes(deps: WebServerDeps): WebRoutes {
  const { metricsText, outages, log } = deps;
  // These responses must not be cached: pages read the server's current time, its capabilities and
  // the value of `--strangers` from `/healthz`.
  const noStore = { "cache-control": "no-store" };
  const routes: WebRoutes = new Hono();
  routes.all("/healthz", ({ text }) =>
    text("ok\n", 200, {
      ...noStore,
      [capabilitiesHeader]: formatCapabilities(deps.capabilities),
      [strangerPolicyHeader]: deps.strangers,
    }),
  );
  routes.all("/readyz", ({ text }) => {
    const lines = outages();
    return lines.length === 0
      ? text("ok\n", 200, noStore)
      : text(`${lines.join("\n")}\n`, 503, noStore);
  });
  routes.get("/metrics", async ({ env, body }, next) => {
    // `validateRequest` applies its stricter rules only to the exact path `/metrics`, so do not
    // serve other spellings, such as percent-encoded ones.
    if (metricsText === undefined || pathOf(env.request) !== "/metrics") return next();
    const type = "text/plain; version=0.0.4; charset=utf-8";
    return body(await metricsText(), 200, { "content-type": type });
  });
  routes.get(`/${operatorPath}`, ({ json }) => json(deps.operator, 200, noStore));
  routes.route("/", createEmbedNews(deps));
  routes.route("/", createPatRoute(deps, deps.pats));
  routes.route("/", createRendezvous(deps));
  routes.route("/", createRecoveryRoutes(deps.store));
  routes.route("/", createCards(deps));
  routes.route("/", deps.pages);
  return routes.onError((error, { req }) => {
    if (error instanceof StoreError) {
      deps.warn("web", `a request failed: ${error.message}`);
      return errorPage(503, `${storeFailureReason}\n`, { ...noStore, "retry-after": "5" });
    }
    log({ level: "error", service: "web", text: `${req.path}: ${error.stack}` });
    return errorPage(500, "Internal server error\n");
  });
}

function createUpgrade({ rules, admitTunnel, admitToPlaza, warn }: WebServerDeps) {
  // MQTT 3.1 clients request the subprotocol `mqttv3.1`.
  const plazaSockets = webSocketServer(limits.connection.bodyBytes, "mqtt", "mqttv3.1");
  const tunnelSockets = webSocketServer(maxFrameBytes, tunnelProtocol);

  const admit = (connection: Connection, request: IncomingMessage, village?: VillageId) => {
    const error = rules.validate(request.headers);
    if (error !== undefined) return closeWithError(connection, error);
    if (village !== undefined) return admitToPlaza(village, connection);
    const host = rules.requestedHost(request.headers);
    if (host.ok) admitTunnel(connection, host.value);
    else closeWithError(connection, host.error);
  };

  return (
    request: IncomingMessage,
    head: Buffer,
    clientIp: ClientIp,
    limitError?: string,
  ): void => {
    const { socket } = request;
    const isTunnel = pathOf(request) === "/tunnel";
    const village = villageAt(request);
    if (!isTunnel && village === undefined) {
      warn("web", `rejected a WebSocket from ${clientIp.network}: the path of the plaza is /mqtt`);
      const response = "HTTP/1.1 404 Not Found\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
      return void socket.end(response, () => socket.destroy());
    }
    // Complete the handshake even to reject the client: browsers expose the reason of a close frame
    // to the page, but not the body of a failed handshake.
    (isTunnel ? tunnelSockets : plazaSockets).handleUpgrade(request, socket, head, (ws) => {
      const connection = createWebSocketConnection(ws, socket, clientIp);
      if (limitError !== undefined) connection.close(closeCode.tryLater, limitError);
      else admit(connection, request, village);
    });
  };
}

function closeWithError(connection: Connection, { message }: AccessError): void {
  const tooLong = "Origin or host not allowed. See the server log for the missing option.";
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
  return new WebSocketServer(options);
}

const pathOf = ({ url = "" }: IncomingMessage): string => url.split("?", 1)[0] ?? "";
