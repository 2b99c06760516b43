/** Tests rock-paper-scissors between friends. */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { startPostNetwork } from "../../support/post-network.ts";

const friendOf = (nara: AppNara) => nara.view().friends.all[0]!;
const keyOf = (nara: AppNara): string => nara.runtime.me.publicKey;

async function startFriends() {
  const network = await startPostNetwork();
  const { open, done } = network;
  const [ana, ben] = [await open("ana"), await open("ben")];
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  return { ...network, ana, ben };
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
