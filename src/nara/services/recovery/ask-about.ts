/**
 * Asks neighbours what they have observed about one nara (docs/reference/protocol/events-and-ledger.md §6).
 */
import type { EventKindName } from "../../events/event-kinds.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface AskAboutParts {
  readonly nara: Pick<ServiceContext, "mesh" | "take">;
  /** Names of the neighbours, in the order in which they are asked. */
  readonly names: readonly string[];
  readonly subject: string;
  /** Without it, only observations are requested. */
  readonly kinds?: readonly EventKindName[];
  /** Largest number of neighbours that are asked; three without it. */
  readonly maxAsked?: number;
  /** Whether enough is known, so that no other neighbour has to be asked. Default: never. */
  isEnough?(): boolean;
}

/** Events that are accepted from one neighbour. */
const maxEvents = 500;

export async function askAbout({
  nara,
  names,
  subject,
  kinds = ["observation"],
  maxAsked = 3,
  isEnough,
}: AskAboutParts): Promise<void> {
  for (const name of names.slice(0, maxAsked)) {
    if (isEnough?.()) return;
    const answer = await nara.mesh.client.fetchEvents(name, {
      kinds,
      subjects: [subject],
      maxEvents,
    });
    if (!answer.ok || answer.value.ids.length > maxEvents) continue;
    await nara.take(answer.value.events, { path: "sync", from: name });
  }
}
