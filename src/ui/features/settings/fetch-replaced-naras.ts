import { createResource, type Resource } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import type { NaraClient } from "../../base/nara-client.ts";

/** The naras that were replaced in the last day, the newest one first. */
export const fetchReplacedNaras = (
  client: NaraClient,
): Resource<CommandResults["replaced-naras"]> => {
  const [replaced] = createResource(async () => {
    const answer = await client.ask("replaced-naras", {});
    return answer.ok ? answer.value : [];
  });
  return replaced;
};
