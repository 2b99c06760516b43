/** Finds out how a nara looks whose status my nara has not received: from the server, or from the last visit. */
import type { EmbeddedNara } from "../../../../nara/view/view.ts";
import { hasServer } from "../../../../worker/static-host.ts";
import type { PageContext } from "../../../app/page-context.ts";
import { addressOfFrame } from "../../../embed/embed-line.ts";

export type FoundLooks = Pick<EmbeddedNara, "name" | "id" | "aura" | "personality" | "isOnline">;

interface FoundNara {
  readonly nara: FoundLooks | undefined;
  /** The end of the last visit, if only that one knows the nara. */
  readonly seenAtMs?: number | undefined;
  /** My own nara remembers events about it. */
  readonly isRemembered: boolean;
}

export const findElsewhere = async (
  name: string,
  client: PageContext["client"],
): Promise<FoundNara> => {
  const [onServer, visit, memories] = await Promise.all([
    askServer(name),
    client.ask("last-visit", {}),
    client.ask("recall", { kinds: [], name, words: "", cursor: "", limit: 1 }),
  ]);
  const isRemembered = memories.ok && memories.value.total > 0;
  if (onServer !== null) return { nara: onServer, isRemembered };
  const last = visit.ok ? visit.value : null;
  const nara = last?.neighbours.find((neighbour) => neighbour.name === name);
  return { nara, seenAtMs: last?.endedAtMs, isRemembered };
};

/** Null if no resident of the server knows the nara, or if there is no server. */
const askServer = (name: string): Promise<EmbeddedNara | null> =>
  new Promise((resolve) => {
    if (!hasServer) return resolve(null);
    const news = new EventSource(`${addressOfFrame(name)}/news`);
    const answer = (nara: EmbeddedNara | null): void => {
      news.close();
      resolve(nara);
    };
    news.addEventListener("message", ({ data }) => answer(JSON.parse(data)));
    news.addEventListener("error", () => answer(null));
  });
