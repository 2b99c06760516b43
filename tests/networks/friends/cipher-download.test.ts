/** Mail while the code of its encryption cannot be downloaded (`hpkePort`). */
import { expect, test } from "vitest";
import { type Hpke, hpke } from "../../../src/app/base/hpke.ts";
import { startPostNetwork } from "../../support/post-network.ts";

test("letters in both directions wait until the encryption is available", async () => {
  let isAvailable = true;
  const fail = () => Promise.reject(new Error("the download failed"));
  const unreliable: Hpke = {
    sealFor: (...args) => (isAvailable ? hpke.sealFor(...args) : fail()),
    openWith: (...args) => (isAvailable ? hpke.openWith(...args) : fail()),
  };
  const { open, done, clock } = await startPostNetwork();
  const [ana, ben] = [await open("ana"), await open("ben", { hpke: unreliable })];
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  const unread = () => [ana, ben].map((nara) => nara.view().friends.all[0]?.unreadLetters);

  isAvailable = false;
  await done(ana.writeLetter(ben.runtime.me.publicKey, "Hello, Ben"));
  await done(ben.writeLetter(ana.runtime.me.publicKey, "Hello, Ana"));
  expect(unread()).toEqual([0, 0]);

  isAvailable = true;
  await clock.pass({ seconds: 40 });
  expect(unread()).toEqual([1, 1]);
});
