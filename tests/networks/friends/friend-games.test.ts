/** Tests rock-paper-scissors between friends. */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { mailTools, startPostNetwork } from "../../support/post-network.ts";

const friendOf = (nara: AppNara) => nara.view().friends.all[0]!;
const keyOf = (nara: AppNara): string => nara.runtime.me.publicKey;

async function startFriends() {
  const network = await startPostNetwork();
  const { open, done } = network;
  const [ana, ben] = [await open("ana"), await open("ben", { services: [mailTools] })];
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  return { ...network, ana, ben, bensContext: ben.runtime.apiOf(mailTools) };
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

test("a second move that version 0 has left in the mailbox finishes the game", async () => {
  const { ana, ben, done, during, bensContext } = await startFriends();
  const opening = await done(ana.playWithFriend(keyOf(ben), "rock"));
  const content = { type: "answer", game: opening.id, hand: "paper" };
  const mail = {
    id: "a".repeat(32),
    atMs: 1,
    sequence: 9,
    content,
    secret: "",
    from: friendOf(ana),
  };
  const sealed = await during(bensContext.sealedBox.seal(keyOf(ana), JSON.stringify(mail)));
  const mails = [{ to: keyOf(ana), id: mail.id, sealed: sealed! }];
  await during(bensContext.server.request("mail.send", { mails }));
  expect(friendOf(ana).game).toMatchObject({ state: "over", theirs: "paper", outcome: "lost" });
});
