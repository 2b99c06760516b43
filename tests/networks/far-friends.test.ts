/** A nara learns from the server whether a friend in another village is awake. */
import { expect, test } from "vitest";
import type { EmbeddedNara } from "../../src/nara/view/view.ts";
import { startPostNetwork } from "../support/post-network.ts";

/** Ben has accepted Ana's invitation. She is not online here, and the test says what the server knows of her. */
async function anaIsAway(initially: Partial<EmbeddedNara>) {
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
  const looks = { ...ana.view().me, isOnline: true, lastAction: null, ...initially };
  server.ana = looks;
  await close(ana);
  const ben = await open("ben");
  await done(ben.acceptInvitation(code));
  return { ...network, server, looks, ben, anaForBen: () => ben.view().friends.all[0] };
}

test("a friend in another village wakes and sleeps, and has fresh looks", async () => {
  const { clock, server, looks, anaForBen, errors } = await anaIsAway({ village: 2 });
  expect(anaForBen()?.elsewhere).toBe("awake");

  const aura = { primary: "#112233", secondary: "#445566" };
  server.ana = { ...looks, isOnline: false, aura, trend: "berets", trendEmoji: "🎨" };
  await clock.pass({ seconds: 31 });
  expect(anaForBen()).toMatchObject({ elsewhere: "asleep", aura, hat: { trendEmoji: "🎨" } });

  server.ana = { ...looks, aura: { primary: "url(x)", secondary: "" } };
  await clock.pass({ seconds: 31 });
  expect(anaForBen()).toMatchObject({ elsewhere: "awake", aura: looks.aura });
  expect(errors).toEqual([]);
});

test("a friend that the server has forgotten sleeps, and is found again", async () => {
  const { clock, server, looks, anaForBen } = await anaIsAway({ village: 2 });
  server.ana = undefined;
  await clock.pass({ seconds: 31 });
  expect(anaForBen()?.elsewhere).toBe("asleep");
  server.ana = looks;
  await clock.pass({ seconds: 31 });
  expect(anaForBen()?.elsewhere).toBe("awake");
});

test.each([
  ["lives in the same village", {}],
  ["has lost its name to another key", { village: 2, publicKey: `${"A".repeat(43)}=` }],
])("a nara asks only once about a friend that %s", async (_, initially) => {
  const { clock, server, anaForBen } = await anaIsAway(initially);
  await clock.pass({ minutes: 6 });
  expect(anaForBen()?.elsewhere).toBeNull();
  expect(server.lookUps).toBe(1);
});

test("a nara stops asking when the friend has become a neighbour", async () => {
  const { clock, open, server, anaForBen } = await anaIsAway({ village: 2 });
  await open("ana");
  expect(anaForBen()?.elsewhere).toBeNull();
  server.lookUps = 0;
  await clock.pass({ minutes: 2 });
  expect(server.lookUps).toBe(0);
});
