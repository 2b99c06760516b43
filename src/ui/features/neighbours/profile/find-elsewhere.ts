/** Finds out how a nara looks whose status my nara has not received: from the server, or from the last visit. */
import type { EmbeddedNara } from "../../../../nara/view/view.ts";
import { hasServer } from "../../../../worker/base/own-server.ts";
import type { PageContext } from "../../../base/page-context.ts";
import { addressOfFrame } from "../../../components/embed-line.ts";

interface FoundNara
  extends Pick<EmbeddedNara, "name" | "id" | "aura" | "personality" | "isOnline" | "village">,
    Partial<Pick<EmbeddedNara, "publicKey" | "flair">> {
  /** The end of the last visit, if only that one knows the nara. */
  readonly seenAtMs?: number | undefined;
}

export const findElsewhere = async (
  name: string,
  client: PageContext["client"],
): Promise<FoundNara | undefined> => {
  const onServer = await askServer(name);
  if (onServer !== null) return onServer;
  const answer = await client.ask("last-visit", {});
  const visit = answer.ok ? answer.value : null;
  const nara = visit?.neighbours.find((neighbour) => neighbour.name === name);
  return nara && { ...nara, seenAtMs: visit?.endedAtMs };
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
