/** Tests that mail without a mailbox, as on a relay, leaves as soon as its recipient is reachable. */

import { expect, test, vi } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { startPostNetwork } from "../../support/post-network.ts";

const onRelay = { bootstrapPeers: [], server: undefined };
const keyOf = (nara: AppNara): string => nara.runtime.me.publicKey;
const friendOf = (nara: AppNara) => nara.view().friends.all[0];

async function startFriends() {
  const network = await startPostNetwork();
  const { open, done } = network;
  const [ana, ben] = [await open("ana", onRelay), await open("ben", onRelay)];
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  return { ...network, ana, ben };
}

test.for([0.1, 3])(
  "an invitation that is accepted %d s after the start is confirmed once the naras have met",
  async (seconds) => {
    const { open, join, done, clock } = await startPostNetwork();
    const ana = await open("ana", onRelay);
    const { code } = await done(ana.invite());
    const ben = join("ben", { meshIp: "100.64.2.1", deviceStore: createMemoryDevice() });
    await clock.pass({ seconds });
    await done(ben.acceptInvitation(code), 10 - seconds);
    expect([ana, ben].map(friendOf)).toMatchObject([{ name: "ben" }, { standing: "friend" }]);
  },
);

test("a letter is delivered when its recipient returns", async () => {
  const { ana, ben, open, close, done } = await startFriends();
  await close(ben);
  await done(ana.writeLetter(keyOf(ben), "Welcome back"));
  expect(friendOf(await open("ben", onRelay))?.lastLetter?.text).toBe("Welcome back");
  expect(friendOf(ana)?.lastSentState).toBe("delivered");
});

test("a letter is delivered when its sender returns", async () => {
  const { ana, ben, open, close, done } = await startFriends();
  await close(ben);
  await done(ana.writeLetter(keyOf(ben), "Welcome back"));
  await close(ana);
  await open("ben", onRelay);
  expect(friendOf(await open("ana", onRelay))?.lastSentState).toBe("delivered");
});

test("a letter that gets no receipt is resent only twice a minute", async () => {
  const { ana, ben, done } = await startFriends();
  await done(ben.removeFriend(keyOf(ana)));
  const sendMessage = vi.spyOn(ana.runtime.mesh.client, "sendMessage");
  await done(ana.writeLetter(keyOf(ben), "Hello?"), 110);
  expect(sendMessage.mock.calls.filter(([, , kind]) => kind === "friends:mail")).toHaveLength(4);
});

test("a friend that stays online but cannot be reached causes few extra attempts", async () => {
  const { ana, ben, done } = await startFriends();
  const sendMessage = vi.spyOn(ana.runtime.mesh.client, "sendMessage").mockResolvedValue("failed");
  await done(ana.writeLetter(keyOf(ben), "Hello?"), 600);
  const attempts = sendMessage.mock.calls.filter(([, , kind]) => kind === "friends:mail");
  expect(attempts.length).toBeLessThanOrEqual(2 * 10 + 3);
});
