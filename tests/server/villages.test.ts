/** The server's own villages (docs/explanation/villages.md). Those of websites are in websites.test.ts. */

import { expect, type TestContext, test } from "vitest";
import { createNara } from "../../src/index.ts";
import { heyThereTopic } from "../../src/nara/events/presence.ts";
import { eventually, foldersForFile, residentsOf } from "./support/fixtures.ts";
import { chatTopic, joinPlaza } from "./support/plaza-client.ts";
import { call, heyThereOf, keyOf, type RunningRelay, startRelay } from "./support/relay.ts";

const newFolder = foldersForFile();
const anywhere = { wish: { village: 0, near: "" } };

async function relayFor({ onTestFinished }: TestContext, line: string) {
  const relay = await startRelay(line.split(" "));
  onTestFinished(relay.stop);
  return relay;
}

async function naraAt({ onTestFinished }: TestContext, { server }: RunningRelay) {
  const nara = await createNara({ server: server.url });
  onTestFinished(nara.stop);
  nara.start();
  await eventually(() => expect(nara.view().plaza.state).toBe("open"));
  return nara;
}

/** They come one after the other, and stay. */
async function villagesOf(relay: RunningRelay, names: readonly string[], settings = anywhere) {
  const villages: number[] = [];
  for (const name of names) villages.push((await relay.openRawTunnel(name, settings)).village);
  return villages;
}

test.concurrent("a crowd fills one village after the other, and a free place goes to the next newcomer", async (context) => {
  const relay = await relayFor(context, "--village-size 3");
  const names = Array.from({ length: 8 }, (_, at) => `nara-${at}`);
  const tunnels = await Promise.all(names.map((name) => relay.openRawTunnel(name, anywhere)));
  expect(tunnels.map(({ village }) => village).sort()).toEqual([1, 1, 1, 2, 2, 2, 3, 3]);
  expect(await relay.metric("addresses"), "only the first village has ports").toBe(3);

  tunnels.find(({ village }) => village === 1)?.socket.close();
  await eventually(async () => expect(await relay.metric("tunnels")).toBe(7));
  expect(await villagesOf(relay, ["alice", "bob", "carol"])).toEqual([1, 3, 4]);
});

test.concurrent("an invited nara joins its friend, unless too many have come", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  expect(await villagesOf(relay, ["a", "b", "alice", "d"])).toEqual([1, 1, 2, 2]);
  const nearAlice = { wish: { village: 0, near: "alice" } };
  expect(await villagesOf(relay, ["bob", "carol", "a"], nearAlice)).toEqual([2, 3, 1]);
});

test.concurrent("a running nara keeps its village at a server that has forgotten it", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  expect(await villagesOf(relay, ["alice"], { wish: { village: 7, near: "" } })).toEqual([7]);
  expect(await villagesOf(relay, ["mallory"], { wish: { village: 9999, near: "" } })).toEqual([1]);
});

test.concurrent("with --village-size off, all live in the first village", async (context) => {
  const relay = await relayFor(context, "--village-size off");
  expect(await villagesOf(relay, ["alice"], { wish: { village: 7, near: "" } })).toEqual([1]);
});

test.concurrent("naras that can only live in the first village leave its places to visitors", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  for (const index of [1, 2, 3]) {
    await joinPlaza(relay.server, `go-${index}`, { at: "tcp" });
    await joinPlaza(relay.server, `tool-${index}`, { at: "/mqtt" });
    expect((await relay.openRawTunnel(`without-wish-${index}`)).village).toBe(1);
  }
  expect(await villagesOf(relay, ["alice", "bob", "carol"])).toEqual([1, 1, 2]);
  expect(await relay.metric("visitors")).toBe(6);
});

test.concurrent("neither messages nor calls leave a village", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  await relay.openRawTunnel("erin", anywhere);
  const filter = "nara/plaza/#";
  const goNara = await joinPlaza(relay.server, "go", { at: "tcp", filter });
  const alice = await relay.join("alice", anywhere);
  const [bob, carol] = [await relay.join("bob", anywhere), await relay.join("carol", anywhere)];
  const dora = await relay.join("dora", anywhere);
  expect([alice, bob, carol, dora].map(({ client }) => client.village())).toEqual([1, 2, 2, 3]);

  expect(await bob.ask(carol.address)).toBe("200 carol");
  for (const [from, to] of [
    [alice, bob],
    [bob, alice],
    [bob, dora],
  ] as const)
    expect(await from.ask(to.address)).toMatch(/^unreachable/);
  expect(await bob.client.hints?.()).toMatchObject([{ name: "carol" }]);
  expect(await bob.client.hints?.("alice")).toEqual([]);

  const second = await joinPlaza(relay.server, "bob", { at: "/mqtt?village=2", filter });
  second.publish(chatTopic, "in the second");
  await second.hear("in the second");
  goNara.publish(chatTopic, "in the first");
  await goNara.hear("in the first");
  await second.ping();
  expect([goNara.texts(), second.texts()]).toEqual([["in the first"], ["in the second"]]);
});

test.concurrent("a name belongs to one key in all villages", async (context) => {
  const relay = await relayFor(context, "--village-size 1 --residents 1 --calm-residents");
  await relay.openRawTunnel("alice", anywhere);
  const { outcome } = await relay.shakeHands("alice", { ...anywhere, keyOwner: "mallory" });
  expect(outcome).toContain("belongs to another key");

  const bob = await naraAt(context, relay);
  const hasMet = (name: string) => bob.view().neighbours.some((one) => one.name === name);
  const mallory = await joinPlaza(relay.server, "mallory", { at: "/mqtt?village=2" });
  for (const name of ["alice", "mallory"])
    mallory.publish(heyThereTopic, heyThereOf(name, "", "mallory"));
  await eventually(() => expect([hasMet("mallory"), hasMet("alice")]).toEqual([true, false]));
});

test.concurrent("a name is safe in its own village before its nara has said anything", async (context) => {
  const relay = await relayFor(context, "--village-size 5");
  await relay.openRawTunnel("alice", anywhere);
  const { client } = await relay.join("bob", anywhere);
  expect(await client.findOwners?.(["alice", "nobody"])).toMatchObject([
    { publicKey: keyOf("alice") },
  ]);
});

test.concurrent("the name of a Go nara is taken in all villages, also after a restart", async (context) => {
  const line = `--village-size 1 --residents 1 --calm-residents --data-dir ${newFolder()}`;
  const before = await relayFor(context, line);
  const gopher = await joinPlaza(before.server, "gopher", { at: "tcp", filter: heyThereTopic });
  await gopher.hear(residentsOf(before.server)[0] ?? "");
  gopher.publish(heyThereTopic, heyThereOf("gopher", ""));
  await gopher.hear("gopher");
  const isKnown = async ({ address }: RunningRelay) =>
    expect((await call(address, { method: "POST", path: "/embed/gopher/pat" })).status).toBe(204);
  await eventually(() => isKnown(before));
  await before.stop();

  const after = await relayFor(context, line);
  await eventually(() => isKnown(after));
  const elsewhere = { wish: { village: 2, near: "" } };
  const { outcome } = await after.shakeHands("gopher", { ...elsewhere, keyOwner: "mallory" });
  expect(outcome).toContain("belongs to another key");
  await after.openRawTunnel("alice", anywhere);
  const { client } = await after.join("bob", anywhere);
  expect(await client.findOwners?.(["gopher"])).toMatchObject([{ publicKey: keyOf("gopher") }]);
});

test.concurrent("one address can wake only some villages, but can enter all others", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  const outcomeIn = async (village: number, from: string) =>
    (await relay.shakeHands(`at-${village}-${from.at(-1)}`, { from, wish: { village, near: "" } }))
      .outcome;
  for (let village = 2; village <= 17; village++)
    expect(await outcomeIn(village, "127.0.0.2")).toMatch(/^\{/);
  expect(await outcomeIn(18, "127.0.0.2")).toContain("too many villages");
  await outcomeIn(19, "127.0.0.3");
  expect(await outcomeIn(19, "127.0.0.2")).toMatch(/^\{/);
});

test.concurrent("a new village has its own residents, and after a restart the same ones and the same naras", async (context) => {
  const line = `--village-size 1 --residents 2 --data-dir ${newFolder()}`;
  const before = await relayFor(context, line);
  const ofFirst = (await before.openRawTunnel("alice", anywhere)).guides.map(({ name }) => name);
  const bob = await naraAt(context, before);
  const guides = () =>
    bob
      .view()
      .neighbours.filter(({ isGuide }) => isGuide)
      .map(({ name }) => name);
  await eventually(() => expect(guides()).toHaveLength(2));
  const ofSecond = guides().sort();
  expect(ofSecond.filter((name) => ofFirst.includes(name))).toEqual([]);
  const cardOfBob = async ({ address }: RunningRelay) =>
    (await call(address, { path: `/card/${bob.name}.png` })).status;
  await eventually(async () => expect(await cardOfBob(before)).toBe(200));
  await bob.stop();
  await before.stop();

  const after = await relayFor(context, line);
  expect(await cardOfBob(after), "while its village rests").toBe(200);
  expect(await after.metric("villages_open")).toBe(1);
  const again = await createNara({ server: after.server.url, soul: bob.soul, name: bob.name });
  context.onTestFinished(again.stop);
  again.start();
  const online = () => again.view().neighbours.filter(({ online }) => online === "ONLINE");
  await eventually(() =>
    expect(
      online()
        .map(({ name }) => name)
        .sort(),
    ).toEqual(ofSecond),
  );
});

test.concurrent("a letter reaches a friend in another village", async (context) => {
  const relay = await relayFor(context, "--village-size 1 --residents 1 --calm-residents");
  const [alice, bob] = [await naraAt(context, relay), await naraAt(context, relay)];
  const made = await alice.invite();
  const invitation = made.ok ? made.value : expect.fail(made.refusal);
  await bob.acceptInvitation(invitation.code);
  await bob.writeLetter(invitation.from.key, "Greetings from the second village");
  await eventually(() => expect(alice.view().friends.unreadLetters).toBe(1));
  await eventually(() => expect(bob.view().friends.all[0]?.lastLetter?.state).toBe("delivered"));
});
