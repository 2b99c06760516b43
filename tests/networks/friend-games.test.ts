/** Tests rock-paper-scissors between friends, including stored data and mail from version 0.2. */
import { expect, test } from "vitest";
import type { Nara } from "../../src/nara/nara.ts";
import { builtInService } from "../../src/nara/runtime/service.ts";
import { commitmentOf } from "../../src/nara/services/rock-paper-scissors/rock-paper-scissors.ts";
import { createRecord } from "../../src/nara/user-data/records.ts";
import { startPostNetwork } from "../support/post-network.ts";

const friendOf = (nara: Nara) => nara.view().friends.all[0]!;
const keyOf = (nara: Nara): string => nara.runtime.me.publicKey;

async function startFriends() {
  const network = await startPostNetwork();
  const { open, done } = network;
  const bensTools = builtInService({ name: "tools", setup: (nara) => ({ nara }) });
  const [ana, ben] = [await open("ana"), await open("ben", { extraServices: [bensTools] })];
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  return { ...network, ana, ben, bensContext: ben.runtime.apiOf(bensTools).nara };
}

test("the second player sees the result immediately after moving, and cannot see the first hand before", async () => {
  const { open, close, done, during, ana, ben } = await startFriends();
  await done(ben.playWithFriend(keyOf(ana), "rock"));
  expect(await during(ben.playWithFriend(keyOf(ana), "paper"))).toMatchObject({ ok: false });
  await close(ben);
  expect(friendOf(ana).game).toMatchObject({ state: "my turn" });
  const shown = [ana.view().friends, await done(ana.conversationWith(keyOf(ben), 10))];
  expect(JSON.stringify(shown)).not.toContain("rock");

  await done(ana.playWithFriend(keyOf(ben), "paper"));
  expect(friendOf(ana)).toMatchObject({
    game: { state: "over", theirs: "rock", outcome: "won" },
    score: { won: 1, lost: 0, drawn: 0 },
  });
  await close(ana);
  expect(friendOf(await open("ben")).game).toMatchObject({ theirs: "paper", outcome: "lost" });
});

test("friends who open a game at the same time play both games", async () => {
  const { done, ana, ben } = await startFriends();
  void ana.playWithFriend(keyOf(ben), "rock");
  await done(ben.playWithFriend(keyOf(ana), "paper"));
  await done(ana.playWithFriend(keyOf(ben), "scissors"));
  await done(ben.playWithFriend(keyOf(ana), "rock"));
  expect(friendOf(ana).score).toEqual({ won: 1, lost: 0, drawn: 1 });
  expect(friendOf(ben).score).toEqual({ won: 0, lost: 1, drawn: 1 });
});

/**
 * Imports a game from version 0.2, in which Ben has challenged with rock, Ana has answered with
 * paper, and Ben has revealed his hand. `stored` says how many of these three messages each player
 * has stored.
 */
async function startLegacyGame(stored: { readonly ana: number; readonly ben: number }) {
  const friends = await startFriends();
  const { ana, ben, done } = friends;
  const game = "a".repeat(32);
  const hidden = { hand: "rock", nonce: "b".repeat(32) } as const;
  const messages = [
    {
      id: game,
      content: { type: "challenge", seal: commitmentOf(keyOf(ben), { game, ...hidden }) },
    },
    { id: "c".repeat(32), content: { type: "answer", game, hand: "paper" } },
    { id: "d".repeat(32), content: { type: "reveal", game, ...hidden } },
  ].map((message, index) => ({ ...message, sequence: 10 + index, atMs: index }));
  const store = (nara: Nara, count: number) => {
    const records = messages.slice(0, count).map(({ id, ...message }) => {
      const isMine = (message.content.type === "answer") === (nara === ana);
      const value = { ...message, isMine, ...(isMine && id === game && { hidden }) };
      return createRecord(`messages/${friendOf(nara).key} ${id}`, value, 1);
    });
    return nara.importUserData(JSON.stringify({ owner: keyOf(nara), records }));
  };
  void store(ana, stored.ana);
  await done(store(ben, stored.ben), 5);
  return { ...friends, messages };
}

test.each([
  ["the challenge is unsent", { ana: 0, ben: 1 }],
  ["the challenge has arrived", { ana: 1, ben: 1 }],
  ["the answer is unsent", { ana: 2, ben: 1 }],
  ["the reveal is unsent", { ana: 2, ben: 3 }],
  ["the game is over", { ana: 3, ben: 3 }],
])("a game from version 0.2 has the same result for both players if %s", async (_, stored) => {
  const { ana, ben, done } = await startLegacyGame(stored);
  if (stored.ana < 2) await done(ana.playWithFriend(keyOf(ben), "paper"));
  expect(friendOf(ana)).toMatchObject({ game: { theirs: "rock" }, score: { won: 1, lost: 0 } });
  expect(friendOf(ben)).toMatchObject({ game: { theirs: "paper" }, score: { won: 0, lost: 1 } });
});

test("a challenge and a reveal in the mail format of version 0.2 are accepted", async () => {
  const { ana, ben, done, during, messages, bensContext } = await startLegacyGame({
    ana: 0,
    ben: 0,
  });
  const deliver = async (message: (typeof messages)[number]) => {
    const mail = JSON.stringify({ ...message, from: friendOf(ana), secret: "" });
    const sealed = await during(bensContext.sealedBox.seal(keyOf(ana), mail));
    const mails = [{ to: keyOf(ana), id: message.id, sealed: sealed! }];
    await during(bensContext.server.request("mail.send", { mails }));
  };
  await deliver(messages[0]!);
  await done(ana.playWithFriend(keyOf(ben), "paper"));
  expect(friendOf(ana).game).toMatchObject({ state: "their turn", mine: "paper" });
  await deliver(messages[2]!);
  expect(friendOf(ana).game).toMatchObject({ state: "over", theirs: "rock", outcome: "won" });
});
