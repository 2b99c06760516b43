/**
 * Simulates the users of the load test. Half of them invite a later visitor, who usually lives in
 * another village. Both then write letters at random times, and read the letters that arrive.
 */

import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { FriendMessageView } from "../../src/app/services/friends/friends-view.ts";
import type { SyncState } from "../../src/app/services/user-data/device-sync.ts";
import type { Failure } from "../../src/nara/base/failure.ts";
import type { Result } from "../../src/nara/base/result.ts";
import type { Work } from "../support/checks.ts";
import type { LoadOptions } from "./options.ts";

type Outcome<Value = unknown> = Promise<Result<Value, Failure>>;

export interface LoadUser {
  readonly publicKey: string;
  readonly commands: {
    invite(): Outcome<{ readonly code: string }>;
    acceptInvitation(code: string): Outcome;
    writeLetter(key: string, text: string): Outcome;
    historyWith(key: string): Outcome<readonly Pick<FriendMessageView, "id" | "type" | "isMine">[]>;
    markRead(key: string, ids: string[]): Outcome;
  };
  syncState(): SyncState;
}

/** Friends arrive this many visitors apart, so that they live in different villages. */
const maxFriendDistance = 50;
const letterCharacters = 200;
const readIntervalMs = 5000;
/**
 * Polling interval for the sync state. It is shorter than the first retry delay of a failed sync,
 * so that no failure is missed.
 */
const sampleIntervalMs = 400;

/**
 * Pairs the visitors within consecutive blocks, of which the last may be shorter.
 *
 * @param index of a visitor, in the order of coming online
 * @returns the index of the earlier visitor who invites this one, or undefined if there is none
 */
export function findInviter(index: number, visitors: number): number | undefined {
  const position = index % (2 * maxFriendDistance);
  const distance = Math.min(maxFriendDistance, Math.ceil((visitors - (index - position)) / 2));
  return position >= distance ? index - distance : undefined;
}

export function startCorrespondence({ visitors, minutes, lettersPerHour }: LoadOptions) {
  const endMs = performance.now() + minutes * 60_000;
  const users: LoadUser[] = [];
  const online: LoadUser[] = [];
  const failing = new Set<LoadUser>();
  const synced = new Set<LoadUser>();
  const counts = {
    friendships: 0,
    lettersPlanned: 0,
    lettersSent: 0,
    lettersArrived: 0,
    syncErrors: 0,
  };
  const commandErrors: Record<string, number> = {};

  setInterval(() => {
    for (const user of users) {
      const state = user.syncState();
      if (state === "synced") synced.add(user);
      if (state !== "offline" && state !== "quota") failing.delete(user);
      else if (!failing.has(user)) {
        failing.add(user);
        counts.syncErrors += 1;
      }
    }
  }, sampleIntervalMs);

  /** Retries a command every 10 s until it succeeds, as a user would, and counts its errors. */
  const retry = async <Value>(command: () => Outcome<Value>): Promise<Value> => {
    for (;;) {
      const result = await command();
      if (result.ok) return result.value;
      commandErrors[result.error.code] = (commandErrors[result.error.code] ?? 0) + 1;
      await sleep(10_000);
    }
  };

  /** The times are planned in advance, so that a slow server is not sent fewer letters. */
  const write = async ({ commands }: LoadUser, friend: LoadUser): Promise<void> => {
    const spanMs = Math.max(0, endMs - performance.now());
    const length = Math.floor((lettersPerHour * spanMs) / 3_600_000 + Math.random());
    const timesMs = Array.from({ length }, () => endMs - Math.random() * spanMs);
    counts.lettersPlanned += length;
    for (const atMs of timesMs.sort((a, b) => a - b)) {
      await sleep(Math.max(0, atMs - performance.now()));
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
      const index = findInviter(online.length, visitors);
      const inviter = index === undefined ? undefined : online[index];
      online.push(user);
      if (inviter !== undefined) void correspond(inviter, user);
    },
    work(): readonly Work[] {
      const pairs = Math.floor(visitors / 2);
      return [
        { what: "friendships made", done: counts.friendships, claimed: pairs },
        { what: "letters delivered", done: counts.lettersArrived, claimed: counts.lettersPlanned },
        // A user without a friend has no data to sync.
        { what: "users synced", done: synced.size, claimed: 2 * pairs },
      ];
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
