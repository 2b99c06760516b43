/** Tests rock-paper-scissors between neighbours, over the mesh and over the plaza. */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { Hand } from "../../../src/app/base/hands.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { createAppNetwork } from "../../support/app-network.ts";

async function startTwoNaras({ haveMesh = true } = {}) {
  const network = createAppNetwork({ meshLatencyMs: 40 });
  const alice = network.join("alice", haveMesh ? { meshIp: "100.64.0.1" } : {});
  const bob = network.join("bob", haveMesh ? { meshIp: "100.64.0.2" } : {});
  await network.clock.advance(30_000);
  const play = async (by: AppNara, name: string, hand: Hand) => {
    const playing = by.play(name, hand);
    await network.clock.advance(20_000);
    return playing;
  };
  return { network, alice, bob, play };
}

const gameEntriesOf = (nara: AppNara) =>
  nara.view().activities.filter((item) => item.type === "game");

test("two naras play and agree on the winner, and only the games that a user played count", async () => {
  const { network, alice, bob, play } = await startTwoNaras();
  const hands = ["rock", "paper", "scissors", "rock", "rock", "paper"] as const;
  for (const hand of hands) {
    expect(await play(alice, "bob", hand)).toMatchObject({ ok: true, value: { mine: hand } });
  }
  const [ours, theirs] = [alice.view().games, bob.view().games];
  expect(ours.won + ours.lost + ours.drawn).toBe(hands.length);
  expect(theirs).toEqual({ won: 0, lost: 0, drawn: 0 });
  expect(gameEntriesOf(bob).filter(({ game }) => game.outcome === "lost")).toHaveLength(ours.won);
  expect(gameEntriesOf(alice)).toHaveLength(hands.length);
  expect(gameEntriesOf(bob)[0]).toMatchObject({ actor: "alice", isPlayedByUser: false });
  expect(gameEntriesOf(alice)[0]).toMatchObject({ actor: "bob", isPlayedByUser: true });
  expect(network.errors).toEqual([]);
});

test("naras without a mesh play over the plaza, on their peer topics", async () => {
  const { network, alice, bob, play } = await startTwoNaras({ haveMesh: false });
  expect(await play(alice, "bob", "rock")).toMatchObject({ ok: true, value: { mine: "rock" } });
  expect(await play(bob, "alice", "paper")).toMatchObject({ ok: true, value: { mine: "paper" } });
  expect(gameEntriesOf(bob)).toHaveLength(2);
  expect(network.published("nara/peer/bob")).toHaveLength(4);
  expect(network.errors).toEqual([]);
});

test("two naras that challenge each other at the same time both decline, and can then play", async () => {
  const { network, alice, bob, play } = await startTwoNaras();
  const both = [alice.play("bob", "rock"), bob.play("alice", "paper")];
  await network.clock.advance(20_000);
  for (const result of await Promise.all(both)) {
    expect(result).toMatchObject({ error: expect.objectContaining({ code: "unwilling-player" }) });
  }
  expect(await play(alice, "bob", "rock")).toMatchObject({ ok: true });
});

test("a departed nara cannot be challenged, and a read-only nara cannot challenge", async () => {
  const { network, alice, bob, play } = await startTwoNaras();
  const stopping = bob.stop();
  await network.clock.advance(5000);
  await stopping;
  expect(await play(alice, "bob", "rock")).toEqual({
    ok: false,
    error: { code: "unreachable", name: "bob" },
  });
  await alice.setPreferences({ ...defaultPreferences, readOnly: true });
  expect(await play(alice, "bob", "rock")).toEqual({
    ok: false,
    error: { code: "read-only" },
  });
  expect(alice.view().games).toEqual({ won: 0, lost: 0, drawn: 0 });
});
