/**
 * Remembers whom the person has teased in this page. The timeline cannot tell these teases from automatic
 * ones, which do not make the person wait.
 */
import { teaseCooldownS } from "../worker/protocol.ts";
import type { NaraClient } from "./nara-client.ts";

const waitsUntilMs = new Map<string, number>();

/** When the person may tease this neighbour again; 0 if this page knows of no tease. */
export const nextTeaseAtMs = (name: string): number => waitsUntilMs.get(name) ?? 0;

export const teaseByHand = async (client: Pick<NaraClient, "ask">, name: string) => {
  const answer = await client.ask("tease", { name });
  if (answer.ok) waitsUntilMs.set(name, Date.now() + teaseCooldownS * 1000);
  return answer;
};
