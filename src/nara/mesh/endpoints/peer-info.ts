/** The unauthenticated endpoints that describe a nara: its key, its address and its coordinates. */

import type { MeshResponse } from "../../base/ports.ts";
import { float64, int64, omitEmpty, pointer, struct, text } from "../../codec/go-types.ts";
import {
  emptyAnswer,
  jsonAnswer,
  methodNotAllowed,
  notFound,
  queryValue,
  textAnswer,
} from "../wire/http.ts";
import type { Endpoint, EndpointDeps } from "./endpoint.ts";

export const pingAnswer = struct({
  from: text,
  mesh_ip: text,
  public_key: text,
  /** Unix nanoseconds. */
  t: int64,
});

/**
 * `/ping`: shows that this nara is online, and lets others measure the round trip. Anybody may ask,
 * and the answer is not signed (mesh-runtime-checkpoints §1).
 */
export const pingEndpoint = ({ me, clock, meshIp, hasSaidChau }: EndpointDeps): Endpoint => ({
  path: "/ping",
  isAuthenticated: false,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "free",
  answer: () =>
    // Go naras would take the answer as proof that this nara is back.
    hasSaidChau?.() === true
      ? textAnswer(503, "This nara is leaving")
      : jsonAnswer(pingAnswer, {
          from: me.name,
          mesh_ip: meshIp(),
          public_key: me.publicKey,
          t: clock.nowNs(),
        }),
});

export const coordinatesAnswer = struct({
  /** Vivaldi, ms (docs/reference/protocol/presence-and-life.md §6). */
  coordinates: pointer(struct({ x: float64, y: float64, height: float64, error: float64 })),
  name: text,
});

/** `/coordinates`: the place of this nara on the map of round trips (mesh-runtime-checkpoints §1). */
export const coordinatesEndpoint = ({ me, coordinates }: EndpointDeps): Endpoint => ({
  path: "/coordinates",
  isAuthenticated: false,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "free",
  answer: () => jsonAnswer(coordinatesAnswer, { coordinates: coordinates(), name: me.name }),
});

export const peerAnswer = struct({
  target: text,
  /** Base64. */
  public_key: text,
  mesh_ip: omitEmpty(text),
});

/** Contains the name of another nara that may know the answer. */
export const redirectHeader = "x-nara-redirect-to";

/**
 * `/peer/query`: the key and address of another nara. If this nara does not know them, it names a
 * neighbour to ask (mesh-runtime-checkpoints §1 "Client, discovery, resolution").
 */
export function peerQueryEndpoint({ me, keyring, neighbour, neighbours }: EndpointDeps): Endpoint {
  const redirect = (asked: ReadonlySet<string>): MeshResponse => {
    for (const { name, isOnline } of neighbours()) {
      if (isOnline && name !== me.name && !asked.has(name)) {
        return emptyAnswer(307, [[redirectHeader, name]]);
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
    answer({ method, rawQuery }) {
      if (method !== "GET") return methodNotAllowed();
      const target = queryValue(rawQuery, "target");
      if (target === "") return textAnswer(400, "target parameter required");
      const key = keyring.keyOf(target);
      const known = neighbour(target);
      if (key !== undefined && known !== undefined) {
        return jsonAnswer(
          peerAnswer,
          { target, public_key: key, mesh_ip: known.meshIp },
          { contentType: "application/json" },
        );
      }
      return redirect(new Set(queryValue(rawQuery, "asked").split(",")));
    },
  };
}
