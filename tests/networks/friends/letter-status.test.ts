/** What a sender is told about a letter stays true through blocks, restarts and lost responses. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { friendsService } from "../../../src/app/services/friends/friends.ts";
import { err } from "../../../src/nara/base/result.ts";
import { markMailboxRestored } from "../../../src/server/api/mail.ts";
import { tables } from "../../../src/server/store/tables.ts";
import type { MemoryConnection } from "../../../src/server/testing/memory-server.ts";
import { startPostNetwork } from "../../support/post-network.ts";

/** Starts two friends. Ben writes, and Ana blocks. */
async function startFriends() {
  const { open, close, done, during, clock, connectionOf } = await startPostNetwork();
  let losesResponse = false;
  const wrapServer = (server: MemoryConnection): MemoryConnection => ({
    ...server,
    async request(method, params) {
      const response = await server.request(method, params);
      if (method !== "mail.send" || !losesResponse) return response;
      losesResponse = false;
      return err("unavailable");
    },
  });
  let [ana, ben] = [await open("ana"), await open("ben", { wrapServer })];
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  const [anaKey, benKey] = [ana.runtime.me.publicKey, ben.runtime.me.publicKey];
  const steps = {
    write: () => done(ben.writeLetter(anaKey, "Hello")),
    wave: () => done(ben.greetFriend(anaKey, "wave")),
    play: () => done(ben.playWithFriend(anaKey, "rock")),
    block: () => done(ana.block(benKey, "ben", true)),
    unblock: () => done(ana.block(benKey, "ben", false)),
    reply: () => during(ana.writeLetter(benKey, "Hi")),
    anaLeaves: () => connectionOf(ana).disconnect(),
    benLeaves: () => connectionOf(ben).disconnect(),
    anaReturns: () => during(connectionOf(ana).connect()),
    loseResponse() {
      losesResponse = true;
    },
    async restartAna() {
      await close(ana);
      ana = await open("ana");
    },
    async restartBen() {
      await close(ben);
      ben = await open("ben", { wrapServer });
    },
    wait: () => clock.pass({ seconds: 40 }),
  };
  return {
    async run(...names: (keyof typeof steps)[]) {
      for (const name of names) await steps[name]();
    },
    /** Returns Ben's messages, each with its state and with whether Ana has it. */
    async outcomes() {
      // `historyWith` would refuse during a block.
      const { conversations } = ana.runtime.apiOf(friendsService);
      const received = new Set(conversations.with(benKey).all.map(({ id }) => id));
      return (await done(ben.historyWith(anaKey), 0))
        .filter(({ isMine, type }) => isMine && type !== "accept")
        .map(({ id, state }) => ({ id, state, hasArrived: received.has(id) }));
    },
    standing: () => ben.view().friends.all[0]?.standing,
  };
}

test("what was rejected during a block never arrives, and hinders nothing after it", async () => {
  const { run, outcomes, standing } = await startFriends();
  await run("block", "benLeaves", "write", "restartBen", "wave", "play", "unblock");
  expect(standing()).toBe("rejected");
  await run("reply");
  expect(standing()).toBe("friend");
  await run("restartBen", "wave");
  const rejected = { state: "rejected", hasArrived: false };
  const delivered = { state: "delivered", hasArrived: true };
  // The move arrives, because the game could not go on without it.
  expect(await outcomes()).toMatchObject([rejected, rejected, delivered, delivered]);
});

test("a letter of which an earlier copy may have arrived is unconfirmed, and not rejected", async () => {
  const { run, outcomes } = await startFriends();
  await run("anaLeaves", "write", "loseResponse", "write", "block", "anaReturns", "restartBen");
  expect(await outcomes()).toMatchObject([{ state: "unconfirmed" }, { state: "unconfirmed" }]);
  await run("unblock", "restartBen");
  expect(await outcomes()).toMatchObject([{ state: "delivered" }, { state: "delivered" }]);
});

test("a letter to a mailbox from a backup that predates the friendship arrives once its owner returns", async () => {
  const { open, close, done, clock, store } = await startPostNetwork();
  const [ana, ben] = [await open("ana"), await open("ben")];
  const anaKey = ana.runtime.me.publicKey;
  await done(ana.invite());
  const backup = (await store.table(tables.mailboxes).get(anaKey))!;
  await done(ana.acceptInvitation((await done(ben.invite())).code));
  await close(ana);
  await store.table(tables.mailboxes).put(anaKey, markMailboxRestored(backup));
  await done(ben.writeLetter(anaKey, "Hello"));
  expect(ben.view().friends.all[0]?.standing).toBe("friend");
  const returned = await open("ana");
  await clock.pass({ minutes: 2 });
  expect(returned.view().friends.all[0]?.lastLetter?.text).toBe("Hello");
  expect(ben.view().friends.all[0]?.lastLetter?.state).toBe("delivered");
});

test("in any order of events, a letter is either rejected for good, or delivered in the end", async () => {
  const step = fc.constantFrom(
    ...(["write", "write", "write", "block", "block", "unblock", "reply", "wait"] as const),
    ...(["anaLeaves", "benLeaves", "restartAna", "restartBen", "loseResponse"] as const),
  );
  await fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 8, maxLength: 14 }), async (names) => {
      const { run, outcomes } = await startFriends();
      const rejectedIds = new Set<string>();
      for (const name of [...names, "unblock", "restartAna", "restartBen", "wait"] as const) {
        await run(name);
        for (const { id, state, hasArrived } of await outcomes()) {
          if (state === "rejected") rejectedIds.add(id);
          if (rejectedIds.has(id)) expect([state, hasArrived]).toEqual(["rejected", false]);
          if (state === "delivered") expect(hasArrived).toBe(true);
        }
      }
      for (const { id, state } of await outcomes())
        expect(state).toBe(rejectedIds.has(id) ? "rejected" : "delivered");
    }),
    { seed: 1, numRuns: 8, endOnFailure: true },
  );
});
