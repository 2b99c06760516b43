/** The choice of confidants among silent, full and invented neighbours. */
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { accept, refuse } from "../../base/outcome.ts";
import type { Sealed } from "../../identity/seal.ts";
import { builtInService } from "../../runtime/service.ts";
import { createMockRuntime } from "../../testing/mock-runtime.ts";
import type { ConfidantClient, ReturnedNote } from "./messages.ts";
import { notePlaintext } from "./note.ts";
import { type Candidate, keepers } from "./note-plan.ts";
import { createOwnNote } from "./own-note.ts";

const silentKeys = Array.from({ length: 12 }, (_, at) => `silent-${at}`);
const freeKeys = ["free-1", "free-2", "free-3"];
const friends = ["bob", "carol", "dave"];

/** Friends have been online for an hour, the full nara for two, and all others for a minute. */
function candidate(name: string): Candidate {
  const minutes = name === "full" ? 120 : friends.includes(name) ? 60 : 1;
  return { name, id: name, onlineMinutes: name === "newborn" ? 0 : minutes };
}

/** Alice starts while these naras are online. */
const startAmong = (...names: readonly string[]) => start(names, true);

function start(names: readonly string[], mayHaveNote: boolean) {
  const asked: string[] = [];
  const online = new Set(names);
  const sent: { readonly to: string; readonly sealed: Sealed }[] = [];
  /** What naras send back when they are asked. */
  const copies = new Map<string, ReturnedNote>();
  const unreachable = new Set<string>();
  const confidantClient: ConfidantClient = {
    requestFrom: async ({ name }) => {
      asked.push(name);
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
  const candidates = () => [...online].map(candidate);
  const owner = builtInService({
    name: "owner",
    setup: (nara) => ({
      copyOf: (text: string, savedAtMs: number) => ({
        ...nara.seal(notePlaintext({ text, savedAtMs }, nara.me.id)),
        storedAtS: 1,
      }),
      own: createOwnNote({
        nara,
        mayHaveNote,
        confidantClient,
        candidates,
        askPlaza() {},
        onChange() {},
      }),
    }),
  });
  const { clock, runtime } = createMockRuntime({ services: [owner], crypto: createNobleCrypto() });
  const { own } = runtime.apiOf(owner);
  own.connectionChanged();
  return {
    copyOf: runtime.apiOf(owner).copyOf,
    asked,
    ...{ own, clock, online, sent, copies, unreachable },
    confidants: () =>
      keepers(own.situation())
        .map(({ name }) => name)
        .sort(),
    async meet(newcomers: readonly string[]) {
      for (const name of newcomers) online.add(name);
      own.step();
      await clock.advance(2000);
    },
  };
}

/** Alice has written a note while these naras were online. */
async function writeAmong(...names: readonly string[]) {
  const scene = startAmong(...names);
  await scene.clock.advance(10_000);
  void scene.own.write("water the fern");
  await scene.clock.advance(1000);
  return scene;
}

test("a confidant keeps its place if its copy arrives before its howdy", async () => {
  const { own, clock, copyOf, copies, meet, sent, confidants } = startAmong();
  for (const name of freeKeys) {
    copies.set(name, copyOf("old", 1));
    own.receiveCopy(copyOf("old", 1), name);
  }
  await meet([...freeKeys, ...silentKeys]);
  await clock.advance(60_000);
  expect([confidants(), sent]).toEqual([freeKeys, []]);
});

test("a new nara asks only those Go naras for its note that it has sent it to", async () => {
  const { own, clock, asked, confidants } = start([...friends, "full"], false);
  void own.write("milk");
  await clock.advance(60_000);
  expect([confidants(), asked]).toEqual([friends, []]);
  own.connectionChanged();
  await clock.advance(60_000);
  expect(asked.toSorted()).toEqual(friends);
});

test("a new nara asks Go naras first once another device has written a note", async () => {
  const { own, clock, asked, copyOf } = start(friends, false);
  own.receiveCopy(copyOf("from the phone", 1), "bob");
  await clock.advance(60_000);
  expect(asked.toSorted()).toEqual(friends);
});

test("a nara that does not say what it has never gets the note", async () => {
  const { own, clock, unreachable, sent } = startAmong(...friends);
  unreachable.add("bob");
  void own.write("milk");
  await clock.advance(60_000);
  own.stop();
  expect(sent.map(({ to }) => to).sort()).toEqual(["carol", "dave"]);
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
  own.step();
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
    for (const { sealed } of sent) own.receiveCopy({ ...sealed, storedAtS: 1 }, name);
  }
  expect(confidants()).toEqual(friends);
});

test("free keys do not get the places of confidants that have left by sending a copy", async () => {
  const { own, online, sent, confidants } = await writeAmong(...friends);
  for (const name of ["carol", "dave"]) online.delete(name);
  own.step();
  for (const name of freeKeys) {
    online.add(name);
    for (const { sealed } of sent) own.receiveCopy({ ...sealed, storedAtS: 1 }, name);
  }
  expect(confidants()).toEqual(["bob"]);
});

test("a much more reliable nara replaces one of three free keys", async () => {
  const { meet, confidants } = await writeAmong(...freeKeys);
  await meet(["bob"]);
  expect(confidants()).toEqual(["bob", expect.any(String), expect.any(String)]);
});

test("each version is sent once, also if the note changes before its confidants answer", async () => {
  const { own, clock, sent, confidants } = await writeAmong(...friends);
  void own.write("feed the cat");
  own.step();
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
    own.step();
    await clock.advance(15_000);
  }
  expect(confidants()).toContain("newborn");
});

test("a confidant that restarts just after it has stored the note gets it again", async () => {
  const { own, clock, sent } = await writeAmong(...friends);
  own.heardHeyThere("bob", 0);
  await clock.advance(5000);
  expect(sent.filter(({ to }) => to === "bob")).toHaveLength(2);
});

test("a hey_there from before the start causes no new requests", async () => {
  const { own, clock, sent } = await writeAmong(...friends);
  own.heardHeyThere("bob", 60_000);
  await clock.advance(5000);
  expect(sent).toHaveLength(3);
});

test("storing the note again does not overwrite what another device has saved since", async () => {
  const { own, clock, copies, copyOf } = await writeAmong(...friends);
  for (const name of friends) copies.set(name, copyOf("feed the cat", msOf(clock.nowNs())));
  await clock.pass({ hours: 2 });
  own.step();
  await clock.advance(1000);
  expect(own.note()?.text).toBe("feed the cat");
});

test("a save does not ask a full nara again", async () => {
  const { own, clock, sent } = await writeAmong("full", "bob", "carol");
  void own.write("feed the cat");
  await clock.advance(1000);
  expect(sent.filter(({ to }) => to === "full")).toHaveLength(1);
});

test.for([
  { silent: friends, isSearching: true },
  { silent: ["bob"], isSearching: false },
  { silent: ["newborn"], isSearching: false },
])(
  "if $silent do not answer, the search goes on: $isSearching",
  async ({ silent, isSearching }) => {
    const { own, clock, unreachable } = startAmong(...friends, "newborn");
    for (const name of silent) unreachable.add(name);
    await clock.advance(60_000);
    expect(own.isSearching()).toBe(isSearching);
  },
);

test("an earlier note is offered until the next save, and does not come back", async () => {
  const { own, copyOf } = await writeAmong(...friends);
  own.receiveCopy(copyOf("old", 1), "bob");
  expect(own.earlier()?.text).toBe("old");
  void own.write("old, and milk");
  own.receiveCopy(copyOf("old", 1), "carol");
  expect(own.earlier()).toBeUndefined();
});

test("no version of a long series of saves comes back as an earlier note", async () => {
  const { own, sent } = await writeAmong(...friends);
  for (let save = 0; save < 100; save++) void own.write(`version ${save}`);
  for (const { sealed } of sent) own.receiveCopy({ ...sealed, storedAtS: 1 }, "bob");
  expect([own.note()?.text, own.earlier()]).toEqual(["version 99", undefined]);
});
