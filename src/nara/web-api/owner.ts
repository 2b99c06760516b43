/**
 * The web API routes that only the owner may use: sending postcards, and reading and writing the
 * stash. The owner is whoever holds this nara's private key: each request must be signed with it,
 * like a mesh request (mesh/wire/auth.ts). The Go reference implementation leaves these routes
 * unauthenticated (docs/reference/protocol/ui-and-api.md §d).
 */

import { type ErrorTexts, errorText, withDetail } from "../base/failure.ts";
import type { MeshResponse } from "../base/ports.ts";
import { decodeGo, decodeGoStream, encodeGo, map, raw, struct, text } from "../codec/go-types.ts";
import { fromUtf8 } from "../codec/utf8.ts";
import { createReplayGuard } from "../mesh/router.ts";
import { verifyRequest } from "../mesh/wire/auth.ts";
import { bodyTooLarge, methodNotAllowed, textResponse } from "../mesh/wire/http.ts";
import type { PostcardError } from "../services/postcards/postcards.ts";
import type { Note } from "../services/stash/note.ts";
import {
  type Json,
  jsonResponse,
  RawJson,
  type WebApiDeps,
  type WebRequest,
  type WebRoute,
} from "./route.ts";

const journeyErrors: ErrorTexts<PostcardError> = {
  "empty-postcard": "Your postcard is empty. Write a message first.",
  "long-postcard": ({ max, excess }) =>
    `A postcard fits ${max} characters. Shorten yours by ${excess}.`,
  "no-way-home": "Postcards can't get back to you right now. Try again in a minute.",
  "no-carrier": "No one can carry a postcard right now. Try again in a minute.",
  "postcard-not-taken": "No one took your postcard. Try again in a minute.",
};

/**
 * Builds a 401 response. The reference's web interface displays the `message` field of the
 * response.
 */
const unauthorised = (reason: string): MeshResponse => {
  const message = `Only the owner of this nara can do this: ${reason}`;
  return jsonResponse({ success: false, message }, 401);
};

/** The maximum size of a request body. */
const maxBodyBytes = 64 * 1024;

const startRequest = struct({ message: text });

export function ownerRoutes(deps: WebApiDeps): readonly WebRoute[] {
  const { me, clock, crypto, countDrop } = deps;
  const replays = createReplayGuard(clock);
  const keyOf = (name: string) => (name === me.name ? me.publicKey : undefined);

  /**
   * Checks the request's signature, and guards against replay. Returns the reason for rejecting the
   * request, or undefined if it is from the owner.
   */
  const validateOwner = async (request: WebRequest): Promise<string | undefined> => {
    const proof = await verifyRequest(request, clock.nowNs(), { keyOf, crypto });
    if (!proof.ok) {
      const isMissing = proof.error.type === "missing";
      countDrop(isMissing ? "unsigned" : "invalid_signature");
      return isMissing ? "the request is not signed" : proof.error.text;
    }
    const { method, path, body } = request;
    if (replays.recordUse(proof.value, `${method} ${path}`, body) !== "rejected") return undefined;
    countDrop("duplicate");
    return "request was used before";
  };

  const forOwner = (
    path: string,
    method: "GET" | "POST",
    handler: (request: WebRequest) => MeshResponse | Promise<MeshResponse>,
  ): WebRoute => ({
    path,
    isForOwner: true,
    async handle(request) {
      if (request.method !== method) return methodNotAllowed();
      if (request.body.length > maxBodyBytes) return bodyTooLarge();
      const reason = await validateOwner(request);
      return reason === undefined ? handler(request) : unauthorised(reason);
    },
  });

  const start = async ({ body }: WebRequest): Promise<MeshResponse> => {
    const decoded = decodeGoStream(startRequest, fromUtf8(body));
    if (!decoded.ok) return textResponse(400, "Invalid JSON");
    if (decoded.value.message === "") return textResponse(400, "Message is required");
    if (deps.startJourney === undefined) {
      return textResponse(503, "World journey not initialized");
    }
    const started = await deps.startJourney(decoded.value.message);
    if (!started.ok)
      return textResponse(500, withDetail(errorText(journeyErrors, started.error), started.error));
    const { id, message } = started.value;
    return jsonResponse({ success: true, id, message });
  };

  return [
    forOwner("/world/start", "POST", start),
    forOwner("/api/stash/status", "GET", () => jsonResponse(stashStatus(deps))),
    forOwner("/api/stash/confidants", "GET", () =>
      jsonResponse({ confidants: confidantsOf(deps) }),
    ),
    forOwner("/api/stash/update", "POST", ({ body }) => updateStash(body, deps)),
    // This route is a no-op, because recovery starts automatically with the nara.
    forOwner("/api/stash/recover", "POST", () =>
      jsonResponse({ success: true, message: "Stash recovery initiated from confidants" }),
    ),
  ];
}

const confidantsOf = ({ stash, neighbour }: WebApiDeps): Json =>
  stash.views.stash().confidants.map((name) => {
    const { status, life } = neighbour(name) ?? {};
    return {
      id: status?.id ?? "",
      name,
      status: "confirmed",
      memory_mode: status?.memoryMode ?? "",
      online: life?.online === "ONLINE",
    };
  });

function stashStatus(deps: WebApiDeps): Json {
  const note = deps.stash.note();
  const { wanted, keeping } = deps.stash.views.stash();
  return {
    has_stash: note !== undefined,
    my_stash: note === undefined ? null : noteJson(note),
    confidants: confidantsOf(deps),
    target_count: wanted,
    metrics: {
      stashes_stored: keeping.owners,
      total_bytes: keeping.bytes,
      storage_limit: keeping.capacity,
    },
  };
}

const anyObject = map(raw);

/**
 * Formats the stashed note for the reference's stash editor. The editor expects a JSON object, so
 * any other text is wrapped as `{"note": …}`.
 */
function noteJson({ text, savedAtMs }: Note): Json {
  const decoded = decodeGo(anyObject, text);
  const isObject = decoded.ok && decoded.value !== null;
  return {
    timestamp: Math.floor(savedAtMs / 1000),
    data: isObject ? new RawJson(encodeGo(anyObject, decoded.value)) : { note: text },
  };
}

async function updateStash(body: Uint8Array, { stash }: WebApiDeps): Promise<MeshResponse> {
  const decoded = decodeGoStream(raw, fromUtf8(body));
  if (!decoded.ok || decoded.value === "") return textResponse(400, "Invalid JSON");
  const written = await stash.write(decoded.value);
  const message = written.ok
    ? "Stash updated and distributed to confidants"
    : `Failed to distribute stash: ${written.error.detail}`;
  return jsonResponse({ success: written.ok, message });
}
