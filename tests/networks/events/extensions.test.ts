/** A nara offers and sends only what its peer supports (docs/reference/capabilities.md, Peers). */

import { expect, test } from "vitest";
import { struct } from "../../../src/nara/codec/go-types.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { meshRequest } from "../../../src/nara/runtime/message-patterns.ts";
import { service } from "../../../src/nara/runtime/service.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { startGoNara } from "../../support/go-nara/go-nara.ts";
import { createNetwork } from "../../support/network.ts";

const door = meshRequest("knocks:door", struct({}), { perMinute: 10 });
const knock = meshRequest("knocks:knock", struct({}), { perMinute: 10, response: door });
const knocksService = service({
  name: "knocks",
  messages: [knock],
  setup(nara) {
    nara.onRequest(knock, () => ({}));
    return {
      knockAt: (name: string) =>
        nara.request(knock, {}, { to: nara.contact(name)!, timeoutMs: 5000 }),
    };
  },
});

async function startVillage() {
  const network = createAppNetwork();
  const services = [knocksService];
  const preferences = { ...defaultPreferences, stealth: true };
  const alice = network.join("alice", { meshIp: "100.64.0.1", services, mayHaveNote: true });
  network.join("bob", { meshIp: "100.64.0.2", services, preferences });
  const carol = network.join("carol");
  startGoNara(network, { name: "gopher", meshIp: "100.64.0.9", tailnet: new Map(), seed: "" });
  await network.clock.advance(60_000);
  const finish = async <Value>(pending: Promise<Value>): Promise<Value> => {
    await network.clock.advance(20_000);
    return pending;
  };
  const kindsSentTo = (name: string): string[] =>
    network.mesh.traffic
      .filter(({ request }) => request.target === "/mesh/message")
      .map(({ request }) => JSON.parse(fromUtf8(request.body)))
      .flatMap(({ to, kind }) => (to === name ? kind : []));
  return { alice, carol, finish, kindsSentTo, ...alice.runtime.apiOf(knocksService) };
}

test("a Go nara is sent no game, mail, custom message or search for a note", async () => {
  const { alice, finish, kindsSentTo, knockAt } = await startVillage();
  expect(await finish(alice.play("gopher", "rock"))).toMatchObject({
    error: { code: "not-a-player", name: "gopher" },
  });
  expect(await finish(alice.sendFriendRequest("gopher"))).toMatchObject({ ok: false });
  expect(await finish(knockAt("gopher"))).toMatchObject({ error: { code: "not-sent" } });
  expect(kindsSentTo("gopher")).toEqual([]);
  expect(kindsSentTo("bob")).toContain("stash:request");
  expect(
    Object.fromEntries(alice.view().neighbours.map(({ name, supports }) => [name, supports])),
  ).toMatchObject({
    bob: { games: "supported", friends: "supported" },
    gopher: { games: "unsupported", friends: "unsupported" },
  });
});

test("a custom request goes only to naras that run its service, even if they hide details", async () => {
  const { alice, finish, knockAt } = await startVillage();
  expect(alice.neighbour("bob")?.status.extensions).toContain(knock.kind);
  expect(await finish(knockAt("bob"))).toMatchObject({ ok: true });
  expect(await finish(knockAt("carol"))).toMatchObject({
    error: { code: "not-sent", message: "carol has not announced support for knocks:knock" },
  });
});

test("a nara without a mesh can play with one that has a mesh address", async () => {
  const { alice, carol, finish } = await startVillage();
  expect(await finish(carol.play("alice", "rock"))).toMatchObject({ ok: true });
  expect(await finish(alice.play("carol", "rock"))).toMatchObject({ ok: true });
});

test("a nara that runs only the protocol announces an empty list of extensions", async () => {
  const network = createNetwork();
  const alice = network.join("alice");
  network.join("bot");
  await network.clock.advance(30_000);
  expect(alice.neighbour("bot")?.status.extensions).toEqual([]);
});
