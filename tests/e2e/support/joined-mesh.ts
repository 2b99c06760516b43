import { expect } from "@playwright/test";
import { labelOfName } from "../../../src/relay/mesh/addresses.ts";
import type { PlazaMessage } from "./plaza-listener.ts";

/**
 * Waits until a nara has published a hey_there, and responds through its tunnel.
 *
 * @param messages returns the plaza's messages; recording must have begun before the nara started
 */
export async function meshIsJoined(
  serverUrl: string,
  messages: () => readonly PlazaMessage[],
  name: string,
): Promise<void> {
  const isHeyThere = ({ topic, payload }: PlazaMessage): boolean =>
    topic === "nara/plaza/hey_there" && payload.includes(`"From":"${name}"`);
  const ping = () => fetch(`${serverUrl}/naras/${labelOfName(name)}/ping`);
  await expect
    .poll(async () => messages().some(isHeyThere) && (await ping()).ok, { timeout: 60_000 })
    .toBe(true);
}
