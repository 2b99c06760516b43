/** The choice of confidants among silent, full and invented neighbours. */
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { accept, refuse } from "../../base/outcome.ts";
import type { Sealed } from "../../identity/seal.ts";
import { service } from "../../runtime/service.ts";
import { createMockRuntime } from "../../testing/mock-runtime.ts";
import type { ConfidantClient, ReturnedNote } from "./confidant-client.ts";
import type { Candidate } from "./confidants.ts";
import { notePlaintext } from "./note.ts";
import { createOwnNote } from "./own-note.ts";

const silentKeys = Array.from({ length: 12 }, (_, at) => `silent-${at}`);
const freeKeys = ["free-1", "free-2", "free-3"];
const friends = ["bob", "carol", "dave"];

/** Friends have been online for an hour, the full nara for two, and all others for a minute. */
function candidate(name: string): Candidate {
  const minutes = name === "full" ? 120 : friends.includes(name) ? 60 : 1;
  const acquaintance = { knownMinutes: minutes, onlineMinutes: name === "newborn" ? 0 : minutes };
  return { name, id: name, life: { lastRestartS: 0 }, acquaintance };
}

/** Alice starts while these naras are online. */
function startAmong(...names: readonly string[]) {
  const online = new Set(names);
  const sent: { readonly to: string; readonly sealed: Sealed }[] = [];
  /** What naras send back when they are asked. */
  const copies = new Map<string, ReturnedNote>();
  const unreachable = new Set<string>();
  const confidantClient: ConfidantClient = {
    requestFrom: async ({ name }) => {
      if (unreachable.has(name)) return refuse("no answer");
      const copy = copies.get(name);
      return copy ? accept(copy) : { ...refuse("no note"), isDeclined: true };
    },
    storeWith: ({ name }, sealed) =>
      new Promise((resolve) => {
        sent.push({ to: name, sealed });
        if (silentKeys.includes(name)) clock.after(30_000, () => resolve(refuse("no answer")));
        else if (name === "full") resolve({ ...refuse("no room"), isDeclined: true });
        else clock.after(100, () => resolve(accept(undefined)));
      }),
  };
  let meshTrouble = "";
  const candidates = () => [...online].map(candidate);
  const owner = service("owner", [], (nara) => ({
    copyOf: (text: string, savedAtMs: number) => ({
      ...nara.seal(notePlaintext({ text, savedAtMs }, nara.me.id)),
      storedAtS: 1,
    }),
    own: createOwnNote({
      nara: { ...nara, mesh: { ...nara.mesh, trouble: () => meshTrouble } },
      mayHaveNote: true,
      confidantClient,
      candidates,
      hasSaidChau: () => false,
      onRecovered() {},
      onChange() {},
    }),
  }));
  const { clock } = createMockRuntime({ services: [owner], crypto: createNobleCrypto() });
  const { own } = owner.running;
  return {
    copyOf: owner.running.copyOf,
    ...{ own, clock, online, sent, copies, unreachable },
    confidants: () => own.confidants().map(({ name }) => name),
    reconnect() {
      for (meshTrouble of ["no tunnel", ""]) own.meshChanged();
    },
    async meet(newcomers: readonly string[]) {
      for (const name of newcomers) online.add(name);
      void own.distribute();
      await clock.advance(1000);
    },
  };
}

/** Alice has written a note while these naras were online. */
async function writeAmong(...names: readonly string[]) {
  const scene = startAmong(...names);
  void scene.own.write("water the fern");
  await scene.clock.advance(1000);
  return scene;
}

test("a confidant counts at once, also if its copy arrives before its howdy", async () => {
  const { own, clock, copyOf, meet, sent, confidants } = startAmong();
  for (const name of friends) own.receiveCopy(copyOf("old", 1), candidate(name));
  await meet(freeKeys);
  expect(confidants()).toEqual(friends);
  await meet(friends);
  await clock.advance(60_000);
  await own.distribute();
  expect([confidants(), sent]).toEqual([friends, []]);
});

test("at most three senders that cannot be called count, and only during the recovery", async () => {
  const { own, clock, copyOf, confidants } = startAmong();
  for (const name of silentKeys) own.receiveCopy(copyOf("old", 1), candidate(name));
  expect(confidants()).toHaveLength(3);
  await clock.advance(45_000);
  await own.distribute();
  expect(confidants()).toEqual([]);
});

test("confidants get a changed note while the nara waits for silent keys", async () => {
  const { own, clock, meet, confidants } = await writeAmong("bob", "carol");
  await meet(silentKeys);
  const writing = own.write("feed the cat");
  await clock.advance(1000);
  expect(confidants()).toEqual(["bob", "carol"]);
  expect(await writing).toMatchObject({ ok: true });
});

test("a confidant that has left is removed while the nara waits for silent keys", async () => {
  const { own, online, meet, confidants } = await writeAmong("bob", "carol");
  await meet(silentKeys);
  online.delete("bob");
  void own.distribute();
  expect(confidants()).toEqual(["carol"]);
});

test("a friend that returns is asked before the remaining silent keys", async () => {
  const { clock, meet, confidants } = await writeAmong(...silentKeys);
  await meet(["bob"]);
  await clock.advance(30_000);
  expect(confidants()).toEqual(["bob"]);
});

test("free keys do not become confidants by sending a copy of the note", async () => {
  const { own, sent, meet, confidants } = await writeAmong(...friends);
  await meet(freeKeys);
  for (const name of freeKeys) {
    for (const { sealed } of sent) own.receiveCopy({ ...sealed, storedAtS: 1 }, candidate(name));
  }
  expect(confidants()).toEqual(friends);
});

test("free keys do not get the places of confidants that have left by sending a copy", async () => {
  const { own, online, sent, confidants } = await writeAmong(...friends);
  for (const name of ["carol", "dave"]) online.delete(name);
  await own.distribute();
  for (const name of freeKeys) {
    online.add(name);
    for (const { sealed } of sent) own.receiveCopy({ ...sealed, storedAtS: 1 }, candidate(name));
  }
  expect(confidants()).toEqual(["bob"]);
});

test("a much more reliable nara replaces one of three free keys", async () => {
  const { meet, confidants } = await writeAmong(...freeKeys);
  await meet(["bob"]);
  expect(confidants()).toEqual(["bob", "free-1", "free-2"]);
});

test("each version is sent once, also if the note changes before its confidants answer", async () => {
  const { own, clock, sent, confidants } = await writeAmong(...friends);
  void own.write("feed the cat");
  void own.distribute();
  void own.write("feed the dog");
  await clock.advance(1000);
  expect(confidants()).toEqual(friends);
  expect(sent.filter(({ to }) => to === "bob")).toHaveLength(3);
});

test("if the most reliable nara is full, the next one replaces a free key", async () => {
  const { meet, confidants } = await writeAmong(...freeKeys);
  await meet(["full", "bob"]);
  expect(confidants()).toContain("bob");
});

test("a newborn is asked before silent keys are asked again", async () => {
  const { own, clock, meet, confidants } = await writeAmong("bob", "carol");
  await meet([...silentKeys, "newborn"]);
  for (let check = 0; check < 30; check += 1) {
    void own.distribute();
    await clock.advance(15_000);
  }
  expect(confidants()).toContain("newborn");
});

test("a confidant that restarts just after it has stored the note gets it again", async () => {
  const { own, clock, sent } = await writeAmong(...friends);
  own.mayHaveLost("bob", msOf(clock.nowNs()));
  void own.distribute();
  expect(sent.filter(({ to }) => to === "bob")).toHaveLength(2);
});

test("storing the note again does not overwrite what another device has saved since", async () => {
  const { own, clock, copies, copyOf } = await writeAmong(...friends);
  for (const name of friends) copies.set(name, copyOf("feed the cat", msOf(clock.nowNs())));
  await clock.pass({ hours: 2 });
  void own.distribute();
  await clock.advance(1000);
  expect([own.note()?.text, own.earlier()?.text]).toEqual(["feed the cat", "water the fern"]);
});

test("a save does not ask a full nara again", async () => {
  const { own, clock, sent } = await writeAmong("full", "bob", "carol");
  void own.write("feed the cat");
  await clock.advance(1000);
  expect(sent.filter(({ to }) => to === "full")).toHaveLength(1);
});

test("a nara that stops right after a reconnection sends the note to one confidant, which may have crashed", async () => {
  const { own, reconnect } = await writeAmong(...friends);
  expect(own.missingHoldersAtShutdown()).toEqual([]);
  reconnect();
  expect(own.missingHoldersAtShutdown()).toHaveLength(1);
});

test.for([
  { silent: friends, search: "searching" },
  { silent: ["bob"], search: "nothing" },
  { silent: ["newborn"], search: "nothing" },
])("if $silent do not answer, the state of the search is $search", async ({ silent, search }) => {
  const { own, unreachable } = startAmong(...friends, "newborn");
  for (const name of silent) unreachable.add(name);
  await own.askConfidants();
  own.tryEndSearch();
  expect(own.search()).toBe(search);
});

test("an earlier note is offered until a saved note contains it", async () => {
  const { own, copyOf } = await writeAmong(...friends);
  own.receiveCopy(copyOf("old", 1), candidate("bob"));
  void own.write("milk");
  expect(own.earlier()?.text).toBe("old");
  void own.write("old, and milk");
  own.receiveCopy(copyOf("old", 1), candidate("carol"));
  expect(own.earlier()).toBeUndefined();
});

test("saving the note of another device does not discard the one that it has replaced", async () => {
  const { own, clock, copyOf } = await writeAmong(...friends);
  own.receiveCopy(copyOf("other", msOf(clock.nowNs())), candidate("bob"));
  void own.write("other");
  expect(own.earlier()?.text).toBe("water the fern");
});
