/**
 * What the visitors' users do. Each visitor of the first half invites one of the second half, who usually
 * lives in another village. Both then write letters at random times (a Poisson process), and read them.
 */
import { randomBytes } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import type { Outcome } from "../../src/nara/base/outcome.ts";
import type { CommandsOf } from "../../src/nara/runtime/service-api.ts";
import type { friendsService } from "../../src/nara/services/friends/friends.ts";
import type { SyncState } from "../../src/nara/services/user-data/sync.ts";
import type { LoadOptions } from "./options.ts";

export interface LoadUser {
  readonly publicKey: string;
  readonly commands: CommandsOf<typeof friendsService>;
  syncState(): SyncState;
}

const letterCharacters = 200;
const readIntervalMs = 5000;
/** Nobody writes during the end of the test, so that every letter has time to arrive. */
const drainMs = 15_000;
/** Shorter than the first retry delay of a failed sync, so that no failure is missed. */
const sampleIntervalMs = 400;

export function startCorrespondence({ visitors, minutes, lettersPerHour }: LoadOptions) {
  const lastLetterMs = performance.now() + minutes * 60_000 - drainMs;
  const users: LoadUser[] = [];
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

  /** Like a user who sees an error, tries again a little later. */
  const retry = async <Value>(command: () => Promise<Outcome<Value>>): Promise<Value> => {
    for (;;) {
      const result = await command();
      if (result.ok) return result.value;
      commandErrors[result.refusal] = (commandErrors[result.refusal] ?? 0) + 1;
      await pause(10_000);
    }
  };

  const write = async ({ commands }: LoadUser, friend: LoadUser): Promise<void> => {
    for (;;) {
      const delayMs = (-Math.log(Math.random()) * 3_600_000) / lettersPerHour;
      if (performance.now() + delayMs > lastLetterMs) return;
      await pause(delayMs);
      const text = randomBytes(letterCharacters / 2).toString("hex");
      await retry(() => commands.writeLetter(friend.publicKey, text));
      counts.lettersSent += 1;
    }
  };

  const read = async ({ commands }: LoadUser, friend: LoadUser): Promise<void> => {
    for (let seen = 0; ; await pause(readIntervalMs)) {
      const history = await retry(() => commands.historyWith(friend.publicKey));
      const received = history.filter(({ type, isMine }) => type === "letter" && !isMine).length;
      if (received > seen) await retry(() => commands.markRead(friend.publicKey, "letters"));
      counts.lettersArrived += received - seen;
      seen = received;
    }
  };

  const correspond = async (inviter: LoadUser, guest: LoadUser): Promise<void> => {
    const { code } = await retry(() => inviter.commands.invite());
    await retry(() => guest.commands.acceptInvitation(code));
    while (!(await inviter.commands.historyWith(guest.publicKey)).ok) await pause(1000);
    counts.friendships += 1;
    await Promise.all([write, read].flatMap((act) => [act(inviter, guest), act(guest, inviter)]));
  };

  return {
    add(user: LoadUser): void {
      const inviter = users[users.length - Math.ceil(visitors / 2)];
      users.push(user);
      if (inviter !== undefined) void correspond(inviter, user);
    },
    /** Totals since the start. Consecutive failures of one visitor's sync count as one error. */
    totals: () => ({
      ...counts,
      syncedNow: users.filter((user) => user.syncState() === "synced").length,
      commandErrors,
    }),
  };
}

export type Correspondence = ReturnType<typeof startCorrespondence>;
