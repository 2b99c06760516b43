/**
 * Routes that only the owner may use: sending postcards, and the stash. Each request must be signed
 * with the key of this nara, in the same way as requests between naras (mesh/wire/auth.ts). The
 * reference allows these requests to everybody (docs/reference/protocol/ui-and-api.md §d).
 */
import type { MeshResponse } from "../base/ports.ts";
import { goString } from "../codec/go-format.ts";
import { decodeGo, decodeGoStream, encodeGo, map, raw, struct, text } from "../codec/go-types.ts";
import { fromUtf8 } from "../codec/utf8.ts";
import { createReplayGuard } from "../mesh/router.ts";
import { verifyRequest } from "../mesh/wire/auth.ts";
import { bodyTooLarge, jsonText, methodNotAllowed, textAnswer } from "../mesh/wire/http.ts";
import type { Note } from "../services/stash/note.ts";
import {
  listOf,
  mapOf,
  type StashOfWebApi,
  type WebApiParts,
  type WebQuestion,
  type WebRoute,
} from "./route.ts";

/** The reference's web interface shows the message. */
const notOwner = (why: string): MeshResponse => {
  const message = `Only the owner of this nara can do this: ${why}`;
  return jsonText(mapOf({ success: "false", message: goString(message) }), { status: 401 });
};

/** Larger than the text of a postcard. */
const maxBodyBytes = 64 * 1024;

const startRequest = struct({ message: text });

export function ownerRoutes(parts: WebApiParts): readonly WebRoute[] {
  const { me, clock, crypto, countDrop } = parts;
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
    if (parts.startJourney === undefined) {
      return textAnswer(503, "World journey not initialized");
    }
    const started = await parts.startJourney(read.value.message);
    if (!started.ok) return textAnswer(500, started.refusal);
    const { id, message } = started.value;
    return jsonText(mapOf({ success: "true", id: goString(id), message: goString(message) }));
  };

  const noStash = (): MeshResponse => textAnswer(501, "Stash service not initialized");
  const { stash } = parts;
  const stashed = stash === undefined ? undefined : stashAnswers({ ...parts, stash });

  return [
    forOwner("/world/start", "POST", start),
    forOwner("/api/stash/status", "GET", stashed?.status ?? noStash),
    forOwner("/api/stash/confidants", "GET", stashed?.confidants ?? noStash),
    forOwner("/api/stash/update", "POST", stashed?.update ?? noStash),
    forOwner("/api/stash/recover", "POST", stashed?.recover ?? noStash),
  ];
}

const anyObject = map(raw);

/**
 * The answers about the stash for the reference's editor. Only the owner gets them
 * (docs/reference/protocol/ui-and-api.md §b). A note that is not a JSON object is shown as `{"note": …}`.
 */
function stashAnswers(parts: Pick<WebApiParts, "neighbour"> & { readonly stash: StashOfWebApi }) {
  const { stash } = parts;

  const confidants = (): string =>
    listOf(
      stash.views.stash().confidants.map((name) => {
        const { status, life } = parts.neighbour(name) ?? {};
        return mapOf({
          id: goString(status?.id ?? ""),
          name: goString(name),
          status: goString("confirmed"),
          memory_mode: goString(status?.memoryMode ?? ""),
          online: String(life?.online === "ONLINE"),
        });
      }),
    );

  return {
    status(): MeshResponse {
      const note = stash.note();
      const { wanted, keeping } = stash.views.stash();
      return jsonText(
        mapOf({
          has_stash: String(note !== undefined),
          my_stash: note === undefined ? "null" : shown(note),
          confidants: confidants(),
          target_count: String(wanted),
          metrics: mapOf({
            stashes_stored: String(keeping.owners),
            total_bytes: String(keeping.bytes),
            storage_limit: String(keeping.room),
          }),
        }),
      );
    },

    confidants: (): MeshResponse => jsonText(mapOf({ confidants: confidants() })),

    async update({ body }: WebQuestion): Promise<MeshResponse> {
      const read = decodeGoStream(raw, fromUtf8(body));
      if (!read.ok || read.value === "") return textAnswer(400, "Invalid JSON");
      const written = await stash.write(read.value);
      const message = written.ok
        ? "Stash updated and distributed to confidants"
        : `Failed to distribute stash: ${written.refusal}`;
      return jsonText(mapOf({ success: String(written.ok), message: goString(message) }));
    },

    /** The recovery has started automatically with the nara. */
    recover: (): MeshResponse =>
      jsonText(
        mapOf({
          success: "true",
          message: goString("Stash recovery initiated from confidants"),
        }),
      ),
  };
}

function shown({ text, savedAtMs }: Note): string {
  const read = decodeGo(anyObject, text);
  const isObject = read.ok && read.value !== null;
  return mapOf({
    timestamp: String(Math.floor(savedAtMs / 1000)),
    data: isObject ? encodeGo(anyObject, read.value) : mapOf({ note: goString(text) }),
  });
}
