/**
 * Tests the choice of confidants among neighbours that are unresponsive, full, or Sybil identities.
 */
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { err, ok } from "../../base/result.ts";
import type { Sealed } from "../../identity/seal.ts";
import { builtInService } from "../../runtime/service.ts";
import { createMockRuntime } from "../../testing/mock-runtime.ts";
import { type Candidate, upToDateConfidants } from "./confidant-selection.ts";
import type { ConfidantClient, ReturnedNote } from "./messages.ts";
import { notePlaintext, parseNote } from "./note.ts";
import { createOwnNote } from "./owner.ts";

const unresponsive = Array.from({ length: 12 }, (_, index) => `silent-${index}`);
const sybils = ["free-1", "free-2", "free-3"];
const reliable = ["bob", "carol", "dave"];

/**
 * The reliable naras have been online for an hour, the full nara for two, the newborn not at all,
 * and all others for a minute.
 */
function candidate(name: string): Candidate {
  const minutes = name === "full" ? 120 : reliable.includes(name) ? 60 : 1;
  return { name, id: name, onlineMinutes: name === "newborn" ? 0 : minutes };
}

/** Starts alice while these naras are online. */
const startAmong = (...names: readonly string[]) => start(names, true);

function start(names: readonly string[], mayHaveNote: boolean) {
  const asked: string[] = [];
  const online = new Set(names);
  const sent: { readonly to: string; readonly sealed: Sealed }[] = [];
  /** The copy that each nara returns on request. */
  const copies = new Map<string, ReturnedNote>();
  const unreachable = new Set<string>();
  const confidantClient: ConfidantClient = {
    requestFrom: async ({ name }) => {
      asked.push(name);
      if (unreachable.has(name)) return err("no answer");
      const copy = copies.get(name);
      return copy ? ok(copy) : { ...err("no note"), isDeclined: true };
    },
    storeWith: ({ name }, sealed) =>
      new Promise((resolve) => {
        sent.push({ to: name, sealed });
        if (unresponsive.includes(name)) clock.after(30_000, () => resolve(err("no answer")));
        else if (name === "full") resolve({ ...err("no room"), isDeclined: true });
        else clock.after(100, () => resolve(ok(undefined)));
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
        needsPublicAddress: () => false,
        broadcastRequest() {},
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
    own,
    clock,
    online,
    sent,
    copies,
    unreachable,
    confidants: () =>
      upToDateConfidants(own.situation())
        .map(({ name }) => name)
        .sort(),
    async meet(newcomers: readonly string[]) {
      for (const name of newcomers) online.add(name);
      own.step();
      await clock.advance(2000);
    },
  };
}

/** Starts alice among these naras, and writes a note. */
async function writeAmong(...names: readonly string[]) {
  const scene = startAmong(...names);
  await scene.clock.advance(10_000);
  void scene.own.write("water the fern");
  await scene.clock.advance(1000);
  return scene;
}

test("a confidant keeps its slot if its copy arrives before its howdy", async () => {
  const { own, clock, copyOf, copies, meet, sent, confidants } = startAmong();
  for (const name of sybils) {
    copies.set(name, copyOf("old", 1));
    own.receiveCopy(copyOf("old", 1), name);
  }
  await meet([...sybils, ...unresponsive]);
  await clock.advance(60_000);
  expect([confidants(), sent]).toEqual([sybils, []]);
});

test("a new nara requests its note only from Go naras that it has sent it to", async () => {
  const { own, clock, asked, confidants } = start([...reliable, "full"], false);
  void own.write("milk");
  await clock.advance(60_000);
  expect([confidants(), asked]).toEqual([reliable, []]);
  own.connectionChanged();
  await clock.advance(60_000);
  expect(asked.toSorted()).toEqual(reliable);
});

test("a new nara reads from Go naras before writing, once another device has written a note", async () => {
  const { own, clock, asked, copyOf } = start(reliable, false);
  own.receiveCopy(copyOf("from the phone", 1), "bob");
  await clock.advance(60_000);
  expect(asked.toSorted()).toEqual(reliable);
});

test("a refresh restores a copy that a confidant has lost, and leaves the note unchanged", async () => {
  const { own, clock, copies, sent, confidants } = await writeAmong(...reliable);
  const note = own.note();
  for (const { to, sealed } of sent.splice(0)) copies.set(to, { ...sealed, storedAtS: 1 });
  copies.delete("bob");
  own.refresh();
  await clock.advance(1000);
  expect([own.note(), sent.map(({ to }) => to), confidants()]).toEqual([note, ["bob"], reliable]);
});

test("without a note, a refresh stores nothing", async () => {
  const { own, clock, sent } = startAmong(...reliable);
  await clock.advance(60_000);
  own.refresh();
  await clock.advance(1000);
  expect([own.note(), sent]).toEqual([undefined, []]);
});

test.for(["absent", "unreachable"])(
  "a note is found on a confidant that was %s during the search",
  async (fault) => {
    const { own, clock, online, unreachable, copies, copyOf, asked, meet } = startAmong(
      ...reliable,
    );
    copies.set("bob", copyOf("water the fern", 1000));
    if (fault === "absent") online.delete("bob");
    else unreachable.add("bob");
    await clock.pass({ minutes: 10 });
    expect([own.isSearching(), own.note()]).toEqual([false, undefined]);
    expect(asked.filter((name) => name === "carol")).toHaveLength(1);
    expect(asked.filter((name) => name === "bob").length).toBeLessThan(6);
    unreachable.clear();
    await meet(["bob"]);
    await clock.pass({ minutes: 15 });
    expect(own.note()?.text).toBe("water the fern");
  },
);

test("a nara that has not reported its version is never sent the note", async () => {
  const { own, clock, unreachable, sent } = startAmong(...reliable);
  unreachable.add("bob");
  void own.write("milk");
  await clock.advance(60_000);
  own.stop();
  expect(sent.map(({ to }) => to).sort()).toEqual(["carol", "dave"]);
});

test("confidants get an update while requests to unresponsive naras are pending", async () => {
  const { own, clock, meet, confidants } = await writeAmong("bob", "carol");
  await meet(unresponsive);
  const writing = own.write("feed the cat");
  await clock.advance(1000);
  expect(confidants()).toEqual(["bob", "carol"]);
  expect(await writing).toMatchObject({ ok: true });
});

test("a confidant that left is removed while requests to unresponsive naras are pending", async () => {
  const { own, online, meet, confidants } = await writeAmong("bob", "carol");
  await meet(unresponsive);
  online.delete("bob");
  own.step();
  expect(confidants()).toEqual(["carol"]);
});

test("a reliable nara that returns is tried before the remaining unresponsive naras", async () => {
  const { clock, meet, confidants } = await writeAmong(...unresponsive);
  await meet(["bob"]);
  await clock.advance(30_000);
  expect(confidants()).toEqual(["bob"]);
});

test("Sybil identities cannot become confidants by replaying the note", async () => {
  const { own, sent, meet, confidants } = await writeAmong(...reliable);
  await meet(sybils);
  for (const name of sybils) {
    for (const { sealed } of sent) own.receiveCopy({ ...sealed, storedAtS: 1 }, name);
  }
  expect(confidants()).toEqual(reliable);
});

test("Sybil identities cannot take the slots of departed confidants by replaying the note", async () => {
  const { own, online, sent, confidants } = await writeAmong(...reliable);
  for (const name of ["carol", "dave"]) online.delete(name);
  own.step();
  for (const name of sybils) {
    online.add(name);
    for (const { sealed } of sent) own.receiveCopy({ ...sealed, storedAtS: 1 }, name);
  }
  expect(confidants()).toEqual(["bob"]);
});

test("a much more reliable nara replaces one of three Sybil identities", async () => {
  const { meet, confidants } = await writeAmong(...sybils);
  await meet(["bob"]);
  expect(confidants()).toEqual(["bob", expect.any(String), expect.any(String)]);
});

test("each version is sent once, even if the note changes before the confidants respond", async () => {
  const { own, clock, sent, confidants } = await writeAmong(...reliable);
  void own.write("feed the cat");
  own.step();
  void own.write("feed the dog");
  await clock.advance(1000);
  expect(confidants()).toEqual(reliable);
  expect(sent.filter(({ to }) => to === "bob")).toHaveLength(3);
});

test("if the most reliable nara is full, the next best replaces a Sybil identity", async () => {
  const { meet, confidants } = await writeAmong(...sybils);
  await meet(["full", "bob"]);
  expect(confidants()).toContain("bob");
});

test("a new nara is tried before unresponsive naras are retried", async () => {
  const { own, clock, meet, confidants } = await writeAmong("bob", "carol");
  await meet([...unresponsive, "newborn"]);
  for (let check = 0; check < 30; check += 1) {
    own.step();
    await clock.advance(15_000);
  }
  expect(confidants()).toContain("newborn");
});

test("a confidant that restarts just after it has stored the note gets it again", async () => {
  const { own, clock, sent } = await writeAmong(...reliable);
  own.handleHeyThere("bob", 0);
  await clock.advance(5000);
  expect(sent.filter(({ to }) => to === "bob")).toHaveLength(2);
});

test("a hey_there from before the start causes no new requests", async () => {
  const { own, clock, sent } = await writeAmong(...reliable);
  own.handleHeyThere("bob", 60_000);
  await clock.advance(5000);
  expect(sent).toHaveLength(3);
});

test("storing the note again does not overwrite what another device has saved since", async () => {
  const { own, clock, copies, copyOf } = await writeAmong(...reliable);
  for (const name of reliable) copies.set(name, copyOf("feed the cat", msOf(clock.nowNs())));
  await clock.pass({ hours: 2 });
  own.step();
  await clock.advance(1000);
  expect(own.note()?.text).toBe("feed the cat");
});

test("saving does not retry a full nara", async () => {
  const { own, clock, sent } = await writeAmong("full", "bob", "carol");
  void own.write("feed the cat");
  await clock.advance(1000);
  expect(sent.filter(({ to }) => to === "full")).toHaveLength(1);
});

test.for([
  { silent: reliable, isSearching: true },
  { silent: ["bob"], isSearching: false },
  { silent: ["newborn"], isSearching: false },
])(
  "if $silent do not respond, the search continues: $isSearching",
  async ({ silent, isSearching }) => {
    const { own, clock, unreachable } = startAmong(...reliable, "newborn");
    for (const name of silent) unreachable.add(name);
    await clock.advance(60_000);
    expect(own.isSearching()).toBe(isSearching);
  },
);

test("an earlier note is offered until a save replaces it, and does not come back", async () => {
  const { own, copyOf } = await writeAmong(...reliable);
  own.receiveCopy(copyOf("old", 1), "bob");
  expect(own.earlier()?.text).toBe("old");
  void own.write("old, and milk", undefined, [own.note()!.savedAtMs, 1]);
  own.receiveCopy(copyOf("old", 1), "carol");
  expect(own.earlier()).toBeUndefined();
});

test("no version of a long series of saves comes back as an earlier note", async () => {
  const { own, sent, clock } = await writeAmong(...reliable);
  for (let save = 0; save < 100; save++) void own.write(`version ${save}`);
  await clock.advance(0);
  for (const { sealed } of sent) own.receiveCopy({ ...sealed, storedAtS: 1 }, "bob");
  expect([own.note()?.text, own.earlier()]).toEqual(["version 99", undefined]);
});

test("a confidant's concurrent version is offered, however many saves have followed", async () => {
  const { own, copyOf } = await writeAmong(...reliable);
  for (let save = 0; save < 100; save++) void own.write(`version ${save}`);
  own.receiveCopy(copyOf("offline", 1), "bob");
  expect(own.earlier()?.text).toBe("offline");
});

test("a note with the id of another owner is rejected", () => {
  const plaintext = notePlaintext({ text: "milk", savedAtMs: 1 }, "bob-id");
  expect(parseNote(plaintext, "alice-id", 1)).toEqual(err("wrong-owner"));
});
