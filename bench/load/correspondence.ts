/**
 * Simulates the users of the load test. Half of them invite a later visitor, who usually lives in
 * another village. Both then write letters at random times (a Poisson process), and read the letters
 * that arrive.
 */

import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { SyncState } from "../../src/app/services/user-data/device-sync.ts";
import type { NaraCommands } from "../../src/library/index.ts";
import type { Failure } from "../../src/nara/base/failure.ts";
import type { Result } from "../../src/nara/base/result.ts";
import type { LoadOptions } from "./options.ts";

export interface LoadUser {
  readonly publicKey: string;
  readonly commands: Pick<
    NaraCommands,
    "acceptInvitation" | "writeLetter" | "historyWith" | "markRead"
  > & { invite(): Promise<Result<{ readonly code: string }, Failure>> };
  syncState(): SyncState;
}

/** Friends arrive this many visitors apart, so that they live in different villages. */
const maxFriendDistance = 50;
const letterCharacters = 200;
const readIntervalMs = 5000;
/**
 * No letters are written during this final period of the test, so that every letter has time to
 * arrive.
 */
export const drainMs = 15_000;
/**
 * Polling interval for the sync state. It is shorter than the first retry delay of a failed sync,
 * so that no failure is missed.
 */
const sampleIntervalMs = 400;

export function startCorrespondence({ visitors, minutes, lettersPerHour }: LoadOptions) {
  const lastLetterMs = performance.now() + minutes * 60_000 - drainMs;
  const users: LoadUser[] = [];
  const online: LoadUser[] = [];
  const failing = new Set<LoadUser>();
  const counts = { friendships: 0, lettersSent: 0, lettersArrived: 0, syncErrors: 0 };
  const commandErrors: Record<string, number> = {};

  setInterval(() => {
    for (const user of users) {
      if (user.syncState() !== "offline" && user.syncState() !== "quota") failing.delete(user);
      else if (!failing.has(user)) {
        failing.add(user);
        counts.syncErrors += 1;
      }
    }
  }, sampleIntervalMs);

  /** Retries a command every 10 s until it succeeds, as a user would, and counts its errors. */
  const retry = async <Value>(command: () => Promise<Result<Value, Failure>>): Promise<Value> => {
    for (;;) {
      const result = await command();
      if (result.ok) return result.value;
      commandErrors[result.error.code] = (commandErrors[result.error.code] ?? 0) + 1;
      await sleep(10_000);
    }
  };

  const write = async ({ commands }: LoadUser, friend: LoadUser): Promise<void> => {
    for (;;) {
      const delayMs = (-Math.log(Math.random()) * 3_600_000) / lettersPerHour;
      if (performance.now() + delayMs > lastLetterMs) return;
      await sleep(delayMs);
      const text = randomBytes(letterCharacters / 2).toString("hex");
      await retry(() => commands.writeLetter(friend.publicKey, text));
      counts.lettersSent += 1;
    }
  };

  const read = async ({ commands }: LoadUser, friend: LoadUser): Promise<void> => {
    for (let seen = 0; ; await sleep(readIntervalMs)) {
      const history = await retry(() => commands.historyWith(friend.publicKey));
      const letters = history.filter(({ type, isMine }) => type === "letter" && !isMine);
      const [ids, received] = [letters.map(({ id }) => id), letters.length];
      if (received > seen) await retry(() => commands.markRead(friend.publicKey, ids));
      counts.lettersArrived += received - seen;
      seen = received;
    }
  };

  const correspond = async (inviter: LoadUser, invitee: LoadUser): Promise<void> => {
    const { code } = await retry(() => inviter.commands.invite());
    await retry(() => invitee.commands.acceptInvitation(code));
    while (!(await inviter.commands.historyWith(invitee.publicKey)).ok) await sleep(1000);
    counts.friendships += 1;
    await Promise.all(
      [write, read].flatMap((act) => [act(inviter, invitee), act(invitee, inviter)]),
    );
  };

  return {
    /** Starts to count the user's sync errors. */
    watch: (user: LoadUser): void => void users.push(user),
    /** Finds a friend for a user who has come online. */
    add(user: LoadUser): void {
      const distance = Math.min(maxFriendDistance, Math.ceil(visitors / 2));
      const isInvited = online.length % (2 * distance) >= distance;
      const inviter = isInvited ? online.at(-distance) : undefined;
      online.push(user);
      if (inviter !== undefined) void correspond(inviter, user);
    },
    /**
     * Returns the totals since the start. Consecutive sync failures of one visitor count as one
     * error.
     */
    totals: () => ({
      ...counts,
      lettersLost: counts.lettersSent - counts.lettersArrived,
      syncedNow: users.filter((user) => user.syncState() === "synced").length,
      commandErrors,
    }),
  };
}

export type Correspondence = ReturnType<typeof startCorrespondence>;
