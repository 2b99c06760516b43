/**
 * The server's side of `nara-tab doctor`: how a request has arrived, and what the server would
 * serve without intermediaries. Anybody may request it, so it stores nothing, and contains no user,
 * local path, internal host name or secondary URL.
 */

import { randomUUID } from "node:crypto";
import { Hono } from "hono";
import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock, RelayStatus } from "../../nara/base/ports.ts";
import { readBuildMarker } from "../../shared/build-marker.ts";
import { relayStatusSchema } from "../../tunnel/handshake.ts";
import { limitMessages, peerOf } from "../admission/client-ips.ts";
import {
  forwardingReportSchema,
  nonceHeader,
  reportForwarding,
} from "../admission/forwarding-report.ts";
import { dataOnlyHeaders, type HttpExchange } from "../admission/http-server.ts";
import { limits } from "../base/limits.ts";
import type { IpRange } from "../base/network-address.ts";
import type { RelayEndpoint } from "../mesh/addresses.ts";
import type { BuiltPage } from "./static-pages.ts";
import type { WebRoutes } from "./web-routes.ts";

/** Accepts the query parameters `nonce` and `origin`, and every method. */
export const diagnosticsPath = "/diagnostics";

const storageKindSchema = v.picklist([
  "none",
  "memory",
  "unwritable",
  "ram-disk",
  "container-layer",
  "unnamed-volume",
  "temporary-folder",
  "disk",
  "nats",
]);
export type StorageKind = v.InferOutput<typeof storageKindSchema>;

export const diagnosticsSchema = v.object({
  nonce: v.optional(v.string()),
  /** Random for each run of the server. */
  instance: v.string(),
  timeMs: v.number(),
  bodyBytes: v.number(),
  forwarding: forwardingReportSchema,
  /** The first `--public-url`, which link previews contain too. */
  mainUrl: v.optional(v.string()),
  /** Whether the query's `origin` is a `--public-url`. */
  isOriginListed: v.boolean(),
  storage: storageKindSchema,
  relay: relayStatusSchema,
  /** The host and port of public mesh addresses, which naras announce anyway. */
  endpoint: v.optional(v.object({ host: v.string(), port: v.number() })),
  build: v.optional(v.number()),
  /** The `etagOf` each file of the app, by its name. */
  files: v.record(v.string(), v.string()),
});
export type Diagnostics = v.InferOutput<typeof diagnosticsSchema>;

export interface DiagnosticsDeps {
  readonly publicUrl: readonly string[];
  readonly trustProxy: readonly IpRange[];
  readonly builtPage: BuiltPage;
  findStorageKind(): Promise<StorageKind>;
  readonly endpoint: RelayEndpoint | undefined;
  relayStatus(): RelayStatus;
}

export function createDiagnosticsRoute(clock: Clock, deps: DiagnosticsDeps): WebRoutes {
  const { publicUrl, trustProxy, builtPage } = deps;
  const instance = randomUUID();
  const build = readBuildMarker(builtPage.indexHtml);
  const routes: WebRoutes = new Hono();
  return routes.all(diagnosticsPath, async ({ req, env, json, text }) => {
    if (!env.clientIp.mayRequest(limits.cost.lookUp)) return text(limitMessages.requests, 429);
    const { socket, headers } = env.request;
    const diagnostics: Diagnostics = {
      nonce: req.query("nonce"),
      instance,
      timeMs: msOf(clock.nowNs()),
      bodyBytes: env.body.length,
      forwarding: reportForwarding(peerOf(socket) ?? "", headers, trustProxy),
      mainUrl: publicUrl[0],
      isOriginListed: publicUrl.includes(req.query("origin") ?? ""),
      storage: await deps.findStorageKind(),
      relay: deps.relayStatus(),
      endpoint: deps.endpoint,
      build,
      files: builtPage.etags,
    };
    return json(diagnostics, 200, dataOnlyHeaders);
  });
}

/** The format is strict, because a shared cache may serve the header to other clients. */
export function echoNonce({ request, response }: HttpExchange): void {
  const nonce = request.headers[nonceHeader];
  if (typeof nonce === "string" && /^[0-9a-f-]{36}$/.test(nonce))
    response.setHeader(nonceHeader, nonce);
}
