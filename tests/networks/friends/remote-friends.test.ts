/** Tests how a nara polls the server for the online state of a friend in another village. */
import { expect, test } from "vitest";
import type { EmbeddedNara } from "../../../src/app/view/view.ts";
import { startPostNetwork } from "../../support/post-network.ts";

/**
 * Creates a scene in which Ben has accepted Ana's invitation, and Ana is not online in his village.
 * Tests set `server.ana` to control what the server reports about her.
 */
async function startWithRemoteFriend(initially: Partial<EmbeddedNara>) {
  const server: { ana?: EmbeddedNara | undefined; lookUps: number } = { lookUps: 0 };
  const network = await startPostNetwork({
    async lookUp(name) {
      server.lookUps += 1;
      return name === "ana" ? server.ana : undefined;
    },
  });
  const { open, close, done } = network;
  const ana = await open("ana");
  const { code } = await done(ana.invite());
  const appearance = { ...ana.view().me, isOnline: true, lastAction: null, ...initially };
  server.ana = appearance;
  await close(ana);
  const ben = await open("ben");
  await done(ben.acceptInvitation(code));
  return { ...network, server, appearance, ben, anaForBen: () => ben.view().friends.all[0] };
}

test("the online state and appearance of a friend in another village are kept up to date", async () => {
  const { clock, server, appearance, anaForBen, errors } = await startWithRemoteFriend({
    village: 2,
  });
  expect(anaForBen()?.elsewhere).toBe("awake");

  const aura = { primary: "#112233", secondary: "#445566" };
  server.ana = { ...appearance, isOnline: false, aura, trend: "berets", trendEmoji: "🎨" };
  await clock.pass({ seconds: 31 });
  expect(anaForBen()).toMatchObject({ elsewhere: "asleep", aura, hat: { trendEmoji: "🎨" } });

  server.ana = { ...appearance, aura: { primary: "url(x)", secondary: "" } };
  await clock.pass({ seconds: 31 });
  expect(anaForBen()).toMatchObject({ elsewhere: "awake", aura: appearance.aura });
  expect(errors).toEqual([]);
});

test("a friend that the server no longer knows is shown as asleep, until it reappears", async () => {
  const { clock, server, appearance, anaForBen } = await startWithRemoteFriend({ village: 2 });
  server.ana = undefined;
  await clock.pass({ seconds: 31 });
  expect(anaForBen()?.elsewhere).toBe("asleep");
  server.ana = appearance;
  await clock.pass({ seconds: 31 });
  expect(anaForBen()?.elsewhere).toBe("awake");
});

test.each([
  ["lives in the same village", {}],
  ["has lost its name to another key", { village: 2, publicKey: `${"A".repeat(43)}=` }],
])("a nara looks up a friend only once if the friend %s", async (_, initially) => {
  const { clock, server, anaForBen } = await startWithRemoteFriend(initially);
  await clock.pass({ minutes: 6 });
  expect(anaForBen()?.elsewhere).toBeNull();
  expect(server.lookUps).toBe(1);
});

test("a nara stops polling once the friend has become a neighbour", async () => {
  const { clock, open, server, anaForBen } = await startWithRemoteFriend({ village: 2 });
  await open("ana");
  expect(anaForBen()?.elsewhere).toBeNull();
  server.lookUps = 0;
  await clock.pass({ minutes: 2 });
  expect(server.lookUps).toBe(0);
});
