import { expect } from "@playwright/test";
import type { PlazaMessage } from "./plaza-listener.ts";

/**
 * Waits until a nara has published a hey_there with its mesh address. Its first hey_there has no
 * address if its tunnel opens late.
 *
 * @param messages returns the plaza's messages; recording must have begun before the nara started
 */
export async function addressIsAnnounced(
  messages: () => readonly PlazaMessage[],
  name: string,
): Promise<void> {
  const hasAddress = ({ topic, payload }: PlazaMessage): boolean =>
    topic === "nara/plaza/hey_there" &&
    payload.includes(`"From":"${name}"`) &&
    /"MeshIP":"[^"]/.test(payload);
  await expect.poll(() => messages().some(hasAddress), { timeout: 60_000 }).toBe(true);
}
