/**
 * `/peer/query`: the key and address of another nara. If this nara does not know them, it names a
 * neighbour to ask (mesh-runtime-checkpoints §1 "Client, discovery, resolution").
 */

import type { MeshResponse } from "../../base/mesh-transport.ts";
import { omitEmpty, struct, text } from "../../codec/go-types.ts";
import {
  emptyAnswer,
  jsonAnswer,
  methodNotAllowed,
  notFound,
  textAnswer,
} from "../wire/answers.ts";
import { queryValue } from "../wire/target.ts";
import type { Endpoint, EndpointParts } from "./endpoint.ts";

export const peerAnswer = struct({
  target: text,
  /** Base64. */
  public_key: text,
  mesh_ip: omitEmpty(text),
});

/** Contains the name of another nara that may know the answer. */
export const redirectHeader = "x-nara-redirect-to";

type PeerQueryParts = Pick<EndpointParts, "me" | "keyring" | "neighbour" | "neighbours">;

export function peerQueryEndpoint({
  me,
  keyring,
  neighbour,
  neighbours,
}: PeerQueryParts): Endpoint {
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
