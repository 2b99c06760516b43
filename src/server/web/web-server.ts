/** The page's port: its routes, and the WebSockets to plazas and tunnels. */

import type { IncomingMessage, Server } from "node:http";
import type { SecureContextOptions } from "node:tls";
import { getRequestListener } from "@hono/node-server";
import { Hono } from "hono";
import { WebSocketServer } from "ws";
import { messageBounds } from "../../adapters/plaza/mqtt-node.ts";
import { maxWrappedSoulBytes } from "../../nara/base/limits.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import {
  type DomainChange,
  type OperatorInfo,
  operatorPath,
  type StrangerPolicy,
  strangerPolicyHeader,
} from "../../shared/server-contract.ts";
import { maxFrameBytes } from "../../tunnel/frames.ts";
import { firstVillage, noMeshReason, tunnelProtocol } from "../../tunnel/handshake.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import {
  type Connection,
  closeCode,
  maxReasonBytes,
  webSocketConnection,
} from "../entry/connection.ts";
import { createHttpServer, type HttpCall, refuseRequest } from "../entry/http-server.ts";
import type { RequestRefusal, RequestRules } from "../entry/request-rules.ts";
import type { Source, Sources } from "../entry/sources.ts";
import type { VillageId } from "../plaza/plaza.ts";
import type { Store } from "../store/store.ts";
import { createCards } from "./cards.ts";
import { createRecoveryRoutes, createRendezvous } from "./device-routes.ts";
import { createDomainChangeRoutes } from "./domain-change.ts";
import { createEmbedNews, createPatRoute, type PatCounter } from "./embed-routes.ts";
import { errorPage, isForEmbeds } from "./static-pages.ts";
import type { WebRoutes } from "./web-routes.ts";

export interface WebServerDeps extends ServerContext {
  readonly sources: Sources;
  readonly rules: RequestRules;
  readonly store: Store;
  readonly pages: Hono;
  readonly domainChange: DomainChange | undefined;
  readonly pats: PatCounter;
  readonly strangers: StrangerPolicy;
  readonly operator: OperatorInfo;
  /** With it, the server uses HTTPS. */
  readonly tls: SecureContextOptions | undefined;
  admitToPlaza(village: VillageId, connection: Connection): void;
  /** Undefined: this server has no tunnels. */
  readonly admitTunnel: ((connection: Connection, host: string) => void) | undefined;
  /** What the residents know about a nara, for other websites. */
  findNara(name: string): Promise<EmbeddedNara | undefined>;
  /** Why the server should get no visitors now, in a line for each part. */
  troubles(): readonly string[];
  /** The text of `/metrics`. Undefined: the path does not exist. */
  readonly metricsText: (() => Promise<string>) | undefined;
}

/** `/mqtt` is the first village, `/mqtt?village=2` the second, and `/mqtt/NAME` that of a website. */
function villageAt(request: IncomingMessage): VillageId | undefined {
  const [isPlaza, website] = /^\/mqtt(?:\/([^/]+))?$/.exec(pathOf(request)) ?? [];
  if (isPlaza === undefined || website !== undefined) return website && copyText(website);
  const [, number = firstVillage] =
    /[?&]village=([1-9]\d{0,5})(?:&|$)/.exec(request.url ?? "") ?? [];
  return Number(number);
}

/** The server does not listen yet. */
export function createWebServer(deps: WebServerDeps): Server {
  const { sources, rules, tls } = deps;
  const routes = createRoutes(deps);
  const calls = new WeakMap<object, HttpCall>();
  const listener = getRequestListener(
    (request, { incoming }) => routes.fetch(request, calls.get(incoming)),
    // Health checks over HTTP/1.0 send no `Host`.
    { hostname: "localhost" },
  );
  return createHttpServer({
    sources,
    tls,
    maxBodyBytes: maxWrappedSoulBytes,
    upgrade: createUpgrade(deps),
    refusalOf: (request) => refusalOf(rules, request),
    answer(call) {
      const { request, response } = call;
      // A whole URL could name another host than the one that is checked.
      if (!request.url?.startsWith("/")) return refuseRequest(response, 400, "not a path");
      calls.set(request, call);
      void listener(request, response);
    },
  });
}

function refusalOf(rules: RequestRules, request: IncomingMessage): RequestRefusal | undefined {
  const path = pathOf(request);
  // Health checks use internal names. They only learn whether the server works.
  if (path === "/healthz" || path === "/readyz") return undefined;
  if (path === "/metrics") return rules.refusalOf(request.headers);
  // Frames on other websites have no origin, and may load everything that is for embeds.
  const { origin, ...withoutOrigin } = request.headers;
  return rules.refusalOfPageRequest(isForEmbeds(path) ? withoutOrigin : request.headers);
}

function createRoutes(deps: WebServerDeps): WebRoutes {
  const { metricsText, troubles, log } = deps;
  // Pages take the time and the policy for strangers from `/healthz`, so no cache may keep these answers.
  const fresh = { "cache-control": "no-store" };
  const routes: WebRoutes = new Hono();
  routes.all("/healthz", ({ text }) =>
    text("ok\n", 200, { ...fresh, [strangerPolicyHeader]: deps.strangers }),
  );
  routes.all("/readyz", ({ text }) => {
    const lines = troubles();
    return lines.length === 0
      ? text("ok\n", 200, fresh)
      : text(`${lines.join("\n")}\n`, 503, fresh);
  });
  routes.get("/metrics", async ({ env, body }, next) => {
    // Only this way of writing the path was checked by the stricter rules.
    if (metricsText === undefined || pathOf(env.request) !== "/metrics") return next();
    const type = "text/plain; version=0.0.4; charset=utf-8";
    return body(await metricsText(), 200, { "content-type": type });
  });
  routes.get(`/${operatorPath}`, ({ json }) => json(deps.operator, 200, fresh));
  routes.route("/", createEmbedNews(deps));
  routes.route("/", createPatRoute(deps, deps.pats));
  routes.route("/", createRendezvous(deps));
  routes.route("/", createDomainChangeRoutes(deps.domainChange));
  routes.route("/", createRecoveryRoutes(deps.store));
  routes.route("/", createCards(deps));
  routes.route("/", deps.pages);
  return routes.onError((error, { req }) => {
    log({ level: "error", service: "web", text: `${req.path}: ${error.stack}` });
    return errorPage(500, "The server has an internal error.\n");
  });
}

function createUpgrade({ rules, admitTunnel, admitToPlaza, warn }: WebServerDeps) {
  // The second name is the one that clients of MQTT 3.1 request.
  const plazaSockets = webSocketServer(limits.connection.bodyBytes, "mqtt", "mqttv3.1");
  const tunnelSockets = webSocketServer(maxFrameBytes, tunnelProtocol);

  const admit = (connection: Connection, request: IncomingMessage, village?: VillageId) => {
    const refusal = rules.refusalOf(request.headers);
    if (refusal !== undefined) return closeRefused(connection, refusal);
    if (village !== undefined) return admitToPlaza(village, connection);
    if (admitTunnel === undefined) return connection.close(closeCode.noAddress, noMeshReason);
    const called = rules.calledHost(request.headers);
    if (called.ok) admitTunnel(connection, called.value);
    else closeRefused(connection, called.refusal);
  };

  return (request: IncomingMessage, head: Buffer, source: Source, overLimit?: string): void => {
    const { socket } = request;
    const isTunnel = pathOf(request) === "/tunnel";
    const village = villageAt(request);
    if (!isTunnel && village === undefined) {
      warn("web", `refused a WebSocket from ${source.network}: the path of the plaza is /mqtt`);
      const answer = "HTTP/1.1 404 Not Found\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
      return void socket.end(answer, () => socket.destroy());
    }
    // Browsers show pages the reason of a close frame, but not the body of a refused handshake.
    (isTunnel ? tunnelSockets : plazaSockets).handleUpgrade(request, socket, head, (ws) => {
      const connection = webSocketConnection(ws, socket, source);
      if (overLimit !== undefined) connection.close(closeCode.tryLater, overLimit);
      else admit(connection, request, village);
    });
  };
}

function closeRefused(connection: Connection, { sentence }: RequestRefusal): void {
  const tooLong = "This server does not accept this page. Its log says which option is missing.";
  const fits = Buffer.byteLength(sentence) <= maxReasonBytes;
  connection.close(closeCode.policy, fits ? sentence : tooLong);
}

function webSocketServer(
  maxMessageBytes: number,
  ...protocols: readonly string[]
): WebSocketServer {
  const options = {
    ...messageBounds(maxMessageBytes),
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    // Each pong that waits keeps all bytes in memory that were read with its ping.
    maxPendingAutoPongs: 4,
    // For a client that closes, and then leaves its end open.
    closeTimeout: 1000,
    handleProtocols: (offered: Set<string>) => protocols.find((one) => offered.has(one)) ?? false,
  };
  return new WebSocketServer(options);
}

const pathOf = ({ url = "" }: IncomingMessage): string => url.split("?", 1)[0] ?? "";
