/**
 * Tests that a nara can still store and recover its note when an attacker claims its id, which
 * anybody can do.
 */

import { expect, test } from "vitest";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { createNara, type Nara } from "../../src/nara/nara.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { seedOf } from "../support/network.ts";
import { noteAtResidents, oldNote } from "../support/note-at-residents.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";

type Scene = Awaited<ReturnType<typeof noteAtResidents>>;

/** Starts an attacker that has its own key and name, but uses alice's id. */
function startMallory({ alice, clock, createPorts }: Scene): Nara {
  const identity = createIdentity(bindSoul(seedOf("mallory"), "mallory"), "mallory");
  const mallory = createNara({
    identity: { ...identity, id: alice.runtime.me.id },
    mayHaveNote: false,
    ports: createPorts("mallory", "100.64.9.9"),
  });
  clock.beforeNext(() => mallory.runtime.settled());
  mallory.start();
  return mallory;
}

const ownerOfId = (observer: Nara, victim: Nara) =>
  observer.runtime.keyring.nameOfId(victim.runtime.me.id);

test("a visitor whose id was claimed after a server restart can save a note", async () => {
  const scene = await noteAtResidents();
  const { alice, stop, clock, openPage } = scene;
  await stop(alice, ...scene.residents);
  const residents = scene.startResidents();
  startMallory(scene);
  await clock.pass({ seconds: 400 });
  const second = openPage();
  await clock.pass({ seconds: 120 });
  for (const resident of residents) expect(ownerOfId(resident, alice)).toBe("mallory");
  void second.writeNote("milk");
  // Alice may also choose mallory as a confidant. She rejects mallory's responses, so allow for the
  // request timeout of 30 s.
  await clock.pass({ seconds: 40 });
  expect(second.view().stash.confidants).toHaveLength(3);
  await stop(second);
  const third = openPage();
  await clock.pass({ seconds: 60 });
  expect((await unwrap(third.readNote())).note?.text).toBe("milk");
});

test("a trusted key that takes the id of an owner cannot replace its note", async () => {
  const scene = await noteAtResidents(7);
  const { alice, residents, stop, clock, openPage } = scene;
  await stop(alice);
  const mallory = startMallory(scene);
  await clock.pass({ seconds: 300 });
  for (const { runtime } of residents) runtime.trust.setRecommended([mallory.runtime.me]);
  await clock.pass({ seconds: 400 });
  for (const resident of residents) expect(ownerOfId(resident, alice)).toBe("mallory");
  void mallory.writeNote("junk");
  await clock.pass({ seconds: 10 });
  expect(mallory.view().stash.confidants).toHaveLength(3);
  const reopened = openPage();
  await clock.pass({ seconds: 60 });
  expect((await unwrap(reopened.readNote())).note?.text).toBe(oldNote);
});

test("a nara without bootstrap peers recovers and stores its note with confidants whose ids were claimed", async () => {
  const { alice, residents, broker, clock, crypto, stop, openPage } = await noteAtResidents();
  const plaza = broker.plaza.connect({ clientId: "m", onOpen() {}, onClosed() {}, onFrame() {} });
  await stop(alice);
  await clock.pass({ seconds: 300 });
  const reopened = openPage([]);
  await clock.pass({ seconds: 0.2 });
  for (const { name, runtime } of residents) {
    const thief = createScriptedNara(`false-${name}`, crypto);
    plaza.publish("nara/plaza/hey_there", thief.heyThere(clock.nowNs()), 0);
    plaza.publish(`nara/newspaper/false-${name}`, thief.newspaper(runtime.me.id), 0);
  }
  await clock.pass({ seconds: 120 });
  for (const resident of residents)
    expect(ownerOfId(reopened, resident)).toBe(`false-${resident.name}`);
  expect((await unwrap(reopened.readNote())).note?.text).toBe(oldNote);
  void reopened.writeNote("milk");
  await clock.pass({ seconds: 10 });
  expect(reopened.view().stash.confidants).toHaveLength(3);
});
