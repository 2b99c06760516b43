/**
 * Tests the server's numbered villages (docs/explanation/server.md). For the villages of
 * websites, see websites.test.ts.
 */

import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, type TestContext, test } from "vitest";
import { createNara } from "../../../src/library/node.ts";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import { eventually, foldersForFile, residentsOf } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { chatTopic, joinPlaza } from "../support/plaza-client.ts";
import { heyThereOf, httpRequest, keyOf, type RunningRelay, startRelay } from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";

const newFolder = foldersForFile();
const anywhere = { villagePreference: { village: 0, near: "" } };

async function relayFor({ onTestFinished }: TestContext, line: string) {
  const relay = await startRelay(line.split(" "), inProcess);
  onTestFinished(relay.stop);
  return relay;
}

async function naraAt({ onTestFinished }: TestContext, { server }: RunningRelay) {
  const nara = await createNara({ server: server.url });
  onTestFinished(nara.stop);
  await nara.start();
  await eventually(() => expect(nara.view().plaza.state).toBe("open"));
  return nara;
}

/** Opens a tunnel for each name in turn, leaves them all open, and returns their villages. */
async function villagesOf(relay: RunningRelay, names: readonly string[], settings = anywhere) {
  const villages: number[] = [];
  for (const name of names) villages.push((await relay.openRawTunnel(name, settings)).village);
  return villages;
}

test.concurrent("naras fill one village after the other, and a free slot goes to the next newcomer", async (context) => {
  const relay = await relayFor(context, `--village-size 3 ${(await publicMesh()).join(" ")}`);
  const names = Array.from({ length: 8 }, (_, index) => `nara-${index}`);
  const tunnels = await Promise.all(names.map((name) => relay.openRawTunnel(name, anywhere)));
  expect(tunnels.map(({ village }) => village).sort()).toEqual([1, 1, 1, 2, 2, 2, 3, 3]);
  for (const { village, address } of tunnels)
    expect(address).toContain(village === 1 ? "@127.0.0.1:" : "@private-mesh.invalid");

  tunnels.find(({ village }) => village === 1)?.socket.close();
  await eventually(async () => expect(await relay.metric("tunnels")).toBe(7));
  expect(await villagesOf(relay, ["alice", "bob", "carol"])).toEqual([1, 3, 4]);
});

test.concurrent("a nara that arrives as soon as the server has started gets its howdys", async (context) => {
  const relay = await relayFor(context, "--residents 3");
  await relay.openRawTunnel("alice", anywhere);
  const alice = await joinPlaza(relay.server, "alice", { filter: "nara/plaza/howdy" });
  alice.publish(heyThereTopic, heyThereOf("alice", ""));
  const residents = residentsOf(relay.server);
  expect(residents).toHaveLength(3);
  for (const name of residents) await alice.waitForMessage(`"From":"${name}"`, '"To":"alice"');
});

test.concurrent("an invited nara joins its friend's village, also if that is full", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  expect(await villagesOf(relay, ["a", "b", "alice", "d"])).toEqual([1, 1, 2, 2]);
  const nearAlice = { villagePreference: { village: 0, near: "alice" } };
  expect(await villagesOf(relay, ["bob", "carol", "a"], nearAlice)).toEqual([2, 2, 1]);
});

test.concurrent("a reconnecting nara keeps its village if the server has lost its assignment", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  expect(
    await villagesOf(relay, ["alice"], { villagePreference: { village: 7, near: "" } }),
  ).toEqual([7]);
  expect(
    await villagesOf(relay, ["mallory"], { villagePreference: { village: 9999, near: "" } }),
  ).toEqual([1]);
});

test.concurrent("with --village-size off, all naras are in the first village", async (context) => {
  const relay = await relayFor(context, "--village-size off");
  expect(
    await villagesOf(relay, ["alice"], { villagePreference: { village: 7, near: "" } }),
  ).toEqual([1]);
});

/** Writes a plugin whose service stores events only through a service that it needs. */
function writeStoringPlugin(): string {
  const file = join(newFolder(), "plugin.mjs");
  const library = JSON.stringify(resolve("src/library/index.ts"));
  writeFileSync(
    file,
    `import { service, storedEvent, text } from ${library};
    const entries = service({ name: "entries", events: [storedEvent("entry", text)], setup: () => ({}) });
    export default service({ name: "guestbook", needs: { entries }, setup: () => ({}) });`,
  );
  return file;
}

test.concurrent("a plugin that stores events gets a single village, unless the operator chooses a size", async (context) => {
  const line = `--plugin ${writeStoringPlugin()} --data-dir ${newFolder()}`;
  const divided = await relayFor(context, `${line} --village-size 1`);
  expect(await villagesOf(divided, ["alice", "bob"])).toEqual([1, 2]);
  await divided.stop();

  const single = await relayFor(context, line);
  const claiming = { villagePreference: { village: 7, near: "" } };
  const invited = { villagePreference: { village: 0, near: "bob" } };
  expect(await villagesOf(single, ["bob"])).toEqual([1]);
  expect(await villagesOf(single, ["carol"], claiming)).toEqual([1]);
  expect(await villagesOf(single, ["dave"], invited)).toEqual([1]);
  const crowd = Array.from({ length: 26 }, (_, index) => `reader-${index}`);
  expect(new Set(await villagesOf(single, crowd))).toEqual(new Set([1]));

  expect(divided.server.stderr()).toMatch(/“guestbook” stores events.*will not see the events/);
  expect(single.server.stderr()).not.toContain("--village-size");
});

test.concurrent("naras that can only join the first village do not use up its slots for visitors", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  for (const index of [1, 2, 3]) {
    await joinPlaza(relay.server, `go-${index}`, { at: "tcp" });
    await joinPlaza(relay.server, `tool-${index}`, { at: "/mqtt" });
    expect((await relay.openRawTunnel(`without-wish-${index}`)).village).toBe(1);
  }
  expect(await villagesOf(relay, ["alice", "bob", "carol"])).toEqual([1, 1, 2]);
  expect(await relay.metric("visitors")).toBe(6);
});

test.concurrent("neither messages nor mesh requests leave a village", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  await relay.openRawTunnel("erin", anywhere);
  const filter = "nara/plaza/#";
  const goNara = await joinPlaza(relay.server, "go", { at: "tcp", filter });
  const alice = await relay.join("alice", anywhere);
  const [bob, carol] = [await relay.join("bob", anywhere), await relay.join("carol", anywhere)];
  const dora = await relay.join("dora", anywhere);
  expect([alice, bob, carol, dora].map(({ client }) => client.village())).toEqual([1, 2, 2, 3]);

  expect(await bob.fetchText(carol.address)).toBe("200 carol");
  for (const [from, to] of [
    [alice, bob],
    [bob, alice],
    [bob, dora],
  ] as const)
    expect(await from.fetchText(to.address)).toMatch(/^unreachable/);
  expect(await bob.client.hints?.()).toMatchObject([{ name: "carol" }]);
  expect(await bob.client.hints?.("alice")).toEqual([]);

  const second = await joinPlaza(relay.server, "bob", { at: "/mqtt?village=2", filter });
  second.publish(chatTopic, "in the second");
  await second.waitForMessage("in the second");
  goNara.publish(chatTopic, "in the first");
  await goNara.waitForMessage("in the first");
  await second.ping();
  expect([goNara.texts(), second.texts()]).toEqual([["in the first"], ["in the second"]]);
});

test.concurrent("a name belongs to one key in all villages", async (context) => {
  const relay = await relayFor(context, "--village-size 1 --residents 1 --passive-residents");
  await relay.openRawTunnel("alice", anywhere);
  const { outcome } = await relay.handshake("alice", { ...anywhere, keyOwner: "mallory" });
  expect(outcome).toContain("belongs to another key");

  const bob = await naraAt(context, relay);
  const hasMet = (name: string) =>
    bob.view().neighbours.some((neighbour) => neighbour.name === name);
  const mallory = await joinPlaza(relay.server, "mallory", { at: "/mqtt?village=2" });
  for (const name of ["alice", "mallory"])
    mallory.publish(heyThereTopic, heyThereOf(name, "", "mallory"));
  await eventually(() => expect([hasMet("mallory"), hasMet("alice")]).toEqual([true, false]));
});

test.concurrent("a name is protected in its own village before its nara has published anything", async (context) => {
  const relay = await relayFor(context, "--village-size 5");
  await relay.openRawTunnel("alice", anywhere);
  const { client } = await relay.join("bob", anywhere);
  expect(await client.findOwners?.(["alice", "nobody"])).toMatchObject([
    { publicKey: keyOf("alice") },
  ]);
});

test.concurrent("the name of a Go nara is reserved in all villages, even after a restart", async (context) => {
  const line = `--village-size 1 --residents 1 --passive-residents --data-dir ${newFolder()}`;
  const before = await relayFor(context, line);
  const gopher = await joinPlaza(before.server, "gopher", { at: "tcp", filter: heyThereTopic });
  await gopher.waitForMessage(residentsOf(before.server)[0] ?? "");
  gopher.publish(heyThereTopic, heyThereOf("gopher", ""));
  await gopher.waitForMessage("gopher");
  const isKnown = async ({ address }: RunningRelay) =>
    expect((await httpRequest(address, { method: "POST", path: "/embed/gopher/pat" })).status).toBe(
      204,
    );
  await eventually(() => isKnown(before));
  await before.stop();

  const after = await relayFor(context, line);
  await eventually(() => isKnown(after));
  const elsewhere = { villagePreference: { village: 2, near: "" } };
  const { outcome } = await after.handshake("gopher", { ...elsewhere, keyOwner: "mallory" });
  expect(outcome).toContain("belongs to another key");
  await after.openRawTunnel("alice", anywhere);
  const { client } = await after.join("bob", anywhere);
  expect(await client.findOwners?.(["gopher"])).toMatchObject([{ publicKey: keyOf("gopher") }]);
});

test.concurrent("one client IP can open only a limited number of villages, but can join any that is open", async (context) => {
  const relay = await relayFor(context, "--village-size 2");
  const outcomeIn = async (village: number, from: string) =>
    (
      await relay.handshake(`at-${village}-${from.at(-1)}`, {
        from,
        villagePreference: { village, near: "" },
      })
    ).outcome;
  for (let village = 2; village <= 17; village++)
    expect(await outcomeIn(village, "127.0.0.2")).toMatch(/^\{/);
  expect(await outcomeIn(18, "127.0.0.2")).toContain("too many villages");
  await outcomeIn(19, "127.0.0.3");
  expect(await outcomeIn(19, "127.0.0.2")).toMatch(/^\{/);
});

test.concurrent("a new village has its own residents, and keeps its residents and naras after a restart", async (context) => {
  const line = `--village-size 1 --residents 2 --data-dir ${newFolder()}`;
  const before = await relayFor(context, line);
  const ofFirst = (await before.openRawTunnel("alice", anywhere)).guides.map(({ name }) => name);
  const bob = await naraAt(context, before);
  const bootstrapPeers = () =>
    bob
      .view()
      .neighbours.filter(({ isBootstrapPeer }) => isBootstrapPeer)
      .map(({ name }) => name);
  await eventually(() => expect(bootstrapPeers()).toHaveLength(2));
  const ofSecond = bootstrapPeers().sort();
  expect(ofSecond.filter((name) => ofFirst.includes(name))).toEqual([]);
  const cardOfBob = async ({ address }: RunningRelay) =>
    (await httpRequest(address, { path: `/card/${bob.name}.png` })).status;
  await eventually(async () => expect(await cardOfBob(before)).toBe(200));
  await bob.stop();
  await before.stop();

  const after = await relayFor(context, line);
  expect(await cardOfBob(after), "while its village is closed").toBe(200);
  expect(await after.metric("villages_open")).toBe(1);
  const again = await createNara({ server: after.server.url, soul: bob.soul, name: bob.name });
  context.onTestFinished(again.stop);
  await again.start();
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
  const relay = await relayFor(context, "--village-size 1 --residents 1 --passive-residents");
  const [alice, bob] = [await naraAt(context, relay), await naraAt(context, relay)];
  const made = await alice.invite();
  const invitation = made.ok ? made.value : expect.fail(made.error.code);
  await bob.acceptInvitation(invitation.code);
  await bob.writeLetter(invitation.from.key, "Greetings from the second village");
  await eventually(() => expect(alice.view().friends.unreadLetters).toBe(1));
  await eventually(() => expect(bob.view().friends.all[0]?.lastLetter?.state).toBe("delivered"));
});
