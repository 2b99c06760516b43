/**
 * Routes that only the owner may use: sending postcards, and the stash. Each request must be signed
 * with the key of this nara, in the same way as requests between naras (mesh/wire/auth.ts). The
 * reference allows these requests to everybody (docs/reference/protocol/ui-and-api.md §d).
 */
import type { MeshResponse } from "../base/ports.ts";
import { decodeGo, decodeGoStream, encodeGo, map, raw, struct, text } from "../codec/go-types.ts";
import { fromUtf8 } from "../codec/utf8.ts";
import { createReplayGuard } from "../mesh/router.ts";
import { verifyRequest } from "../mesh/wire/auth.ts";
import { bodyTooLarge, methodNotAllowed, textAnswer } from "../mesh/wire/http.ts";
import type { Note } from "../services/stash/note.ts";
import {
  type Json,
  jsonResponse,
  RawJson,
  type WebApiDeps,
  type WebQuestion,
  type WebRoute,
} from "./route.ts";

/** The reference's web interface shows the message. */
const notOwner = (why: string): MeshResponse => {
  const message = `Only the owner of this nara can do this: ${why}`;
  return jsonResponse({ success: false, message }, 401);
};

/** Larger than the text of a postcard. */
const maxBodyBytes = 64 * 1024;

const startRequest = struct({ message: text });

export function ownerRoutes(deps: WebApiDeps): readonly WebRoute[] {
  const { me, clock, crypto, countDrop } = deps;
  const replays = createReplayGuard(clock);
  const keyOf = (name: string) => (name === me.name ? me.publicKey : undefined);

  /** Undefined if the request is from the owner. */
  const whyNotOwner = async (question: WebQuestion): Promise<string | undefined> => {
    const proof = await verifyRequest(question, clock.nowNs(), { keyOf, crypto });
    if (!proof.ok) {
      const isMissing = proof.refusal.type === "missing";
      countDrop(isMissing ? "unsigned" : "invalid_signature");
      return isMissing ? "the request is not signed" : proof.refusal.text;
    }
    const { method, path, body } = question;
    if (replays.recordUse(proof.value, `${method} ${path}`, body) !== "refused") return undefined;
    countDrop("duplicate");
    return "request was used before";
  };

  const forOwner = (
    path: string,
    method: "GET" | "POST",
    answer: (question: WebQuestion) => MeshResponse | Promise<MeshResponse>,
  ): WebRoute => ({
    path,
    isForOwner: true,
    async answer(question) {
      if (question.method !== method) return methodNotAllowed();
      if (question.body.length > maxBodyBytes) return bodyTooLarge();
      const why = await whyNotOwner(question);
      return why === undefined ? answer(question) : notOwner(why);
    },
  });

  const start = async ({ body }: WebQuestion): Promise<MeshResponse> => {
    const read = decodeGoStream(startRequest, fromUtf8(body));
    if (!read.ok) return textAnswer(400, "Invalid JSON");
    if (read.value.message === "") return textAnswer(400, "Message is required");
    if (deps.startJourney === undefined) {
      return textAnswer(503, "World journey not initialized");
    }
    const started = await deps.startJourney(read.value.message);
    if (!started.ok) return textAnswer(500, started.refusal);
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
    // The recovery has started automatically with the nara.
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
    my_stash: note === undefined ? null : noteShown(note),
    confidants: confidantsOf(deps),
    target_count: wanted,
    metrics: {
      stashes_stored: keeping.owners,
      total_bytes: keeping.bytes,
      storage_limit: keeping.room,
    },
  };
}

const anyObject = map(raw);

/** The reference's editor expects a JSON object, so any other note is shown as `{"note": …}`. */
function noteShown({ text, savedAtMs }: Note): Json {
  const read = decodeGo(anyObject, text);
  const isObject = read.ok && read.value !== null;
  return {
    timestamp: Math.floor(savedAtMs / 1000),
    data: isObject ? new RawJson(encodeGo(anyObject, read.value)) : { note: text },
  };
}

async function updateStash(body: Uint8Array, { stash }: WebApiDeps): Promise<MeshResponse> {
  const read = decodeGoStream(raw, fromUtf8(body));
  if (!read.ok || read.value === "") return textAnswer(400, "Invalid JSON");
  const written = await stash.write(read.value);
  const message = written.ok
    ? "Stash updated and distributed to confidants"
    : `Failed to distribute stash: ${written.refusal}`;
  return jsonResponse({ success: written.ok, message });
}
