/**
 * Remembers whom the person has teased in this page. The timeline cannot tell these teases from automatic
 * ones, which do not make the person wait.
 */
import { teaseCooldownS } from "../worker/protocol.ts";
import type { PageContext } from "./page-context.ts";

export const teaseByHand = async (
  { client, nextTeasesAtMs }: Pick<PageContext, "client" | "nextTeasesAtMs">,
  name: string,
) => {
  const answer = await client.ask("tease", { name });
  if (answer.ok) nextTeasesAtMs.set(name, Date.now() + teaseCooldownS * 1000);
  return answer;
};
