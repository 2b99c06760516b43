/**
 * The unauthenticated mesh endpoints, from which anybody can read a nara's public key, address and
 * coordinates.
 */

import type { MeshResponse } from "../../base/ports.ts";
import { float64, int64, omitEmpty, pointer, struct, text } from "../../codec/go-types.ts";
import {
  emptyResponse,
  goJsonResponse,
  methodNotAllowed,
  notFound,
  queryValue,
  textResponse,
} from "../wire/http.ts";
import type { Endpoint, EndpointDeps } from "./endpoint.ts";

export const pingResponse = struct({
  from: text,
  mesh_ip: text,
  public_key: text,
  /** Unix nanoseconds. */
  t: int64,
});

/**
 * Creates `/ping`, which peers use to check that this nara is online and to measure the round-trip
 * time. Neither request nor response is signed (mesh-runtime-checkpoints.md §1).
 */
export const pingEndpoint = ({ me, clock, meshIp, hasSaidChau }: EndpointDeps): Endpoint => ({
  path: "/ping",
  isAuthenticated: false,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "free",
  handle: () =>
    // Fail after the chau, because the reference would take a successful ping to mean that this
    // nara is back online.
    hasSaidChau?.() === true
      ? textResponse(503, "This nara is leaving")
      : goJsonResponse(pingResponse, {
          from: me.name,
          mesh_ip: meshIp() ?? "",
          public_key: me.publicKey,
          t: clock.nowNs(),
        }),
});

export const coordinatesResponse = struct({
  /**
   * Vivaldi network coordinates, in milliseconds (docs/reference/protocol/presence-and-life.md §6).
   */
  coordinates: pointer(struct({ x: float64, y: float64, height: float64, error: float64 })),
  name: text,
});

/**
 * Creates `/coordinates`, which returns this nara's Vivaldi coordinates
 * (mesh-runtime-checkpoints.md §1).
 */
export const coordinatesEndpoint = ({ me, coordinates }: EndpointDeps): Endpoint => ({
  path: "/coordinates",
  isAuthenticated: false,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "free",
  handle: () => goJsonResponse(coordinatesResponse, { coordinates: coordinates(), name: me.name }),
});

export const peerQueryResponse = struct({
  target: text,
  /** Base64. */
  public_key: text,
  mesh_ip: omitEmpty(text),
});

/** The header of a redirect. It names another nara to query. */
export const redirectHeader = "x-nara-redirect-to";

/**
 * Creates `/peer/query`, which returns the public key and address of the nara `target`. If that
 * nara is unknown, the response redirects to an online neighbour that is not listed in `asked`
 * (mesh-runtime-checkpoints.md §1 "Client, discovery, resolution").
 */
export function peerQueryEndpoint({
  me,
  directory,
  neighbour,
  neighbours,
}: EndpointDeps): Endpoint {
  const redirect = (asked: ReadonlySet<string>): MeshResponse => {
    for (const { name, isOnline } of neighbours()) {
      if (isOnline && name !== me.name && !asked.has(name)) {
        return emptyResponse(307, [[redirectHeader, name]]);
      }
    }
    return notFound();
  };

  return {
    path: "/peer/query",
    isAuthenticated: false,
    onlyReads: true,
    maxBodyBytes: 0,
    cost: "measured",
    handle({ method, rawQuery }) {
      if (method !== "GET") return methodNotAllowed();
      const target = queryValue(rawQuery, "target");
      if (target === "") return textResponse(400, "target parameter required");
      const key = directory.keyOf(target);
      const known = neighbour(target);
      if (key !== undefined && known !== undefined) {
        return goJsonResponse(
          peerQueryResponse,
          { target, public_key: key, mesh_ip: known.meshIp ?? "" },
          { contentType: "application/json" },
        );
      }
      return redirect(new Set(queryValue(rawQuery, "asked").split(",")));
    },
  };
}
