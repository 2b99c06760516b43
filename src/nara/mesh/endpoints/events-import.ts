/**
 * `/api/events/import`: the owner sends events from a backup, signed with the key of this nara. Few naras ever
 * get this request, so the code that answers it is loaded on first use.
 */
import { maxBatchBytes } from "../../base/limits.ts";
import type { Endpoint } from "./endpoint.ts";
import type { EventsImportParts } from "./events-import-answer.ts";

export function eventsImportEndpoint(parts: EventsImportParts): Endpoint {
  let answer: Endpoint["answer"] | undefined;
  return {
    path: "/api/events/import",
    isAuthenticated: false,
    onlyReads: false,
    maxBodyBytes: maxBatchBytes,
    // The owner's requests are always read. All others share one limit.
    cost: "free",
    async answer(request) {
      const { createImportAnswerer } = await import("./events-import-answer.ts");
      answer ??= createImportAnswerer(parts);
      return answer(request);
    },
  };
}
