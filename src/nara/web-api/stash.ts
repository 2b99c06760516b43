/**
 * The answers about the stash for the reference's editor. Only the owner gets them
 * (docs/reference/protocol/ui-and-api.md §b). A note that is not a JSON object is shown as `{"note": …}`.
 */

import type { MeshResponse } from "../base/mesh-transport.ts";
import { goString } from "../codec/go-json.ts";
import { decodeGo, decodeGoStream, encodeGo, map, raw } from "../codec/go-types.ts";
import { fromUtf8 } from "../codec/utf8.ts";
import { jsonText, textAnswer } from "../mesh/wire/answers.ts";
import type { Note } from "../services/stash/note.ts";
import type { StashOfWebApi, WebApiParts, WebQuestion } from "./parts.ts";
import { listOf, mapOf } from "./printed.ts";

const anyObject = map(raw);

export function stashAnswers(
  parts: Pick<WebApiParts, "neighbour"> & { readonly stash: StashOfWebApi },
) {
  const { stash } = parts;

  const confidants = (): string =>
    listOf(
      stash.view().confidants.map((name) => {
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
      const { wanted, keeping } = stash.view();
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
