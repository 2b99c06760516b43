/** Tests the local copy of the note on the user's device (docs/explanation/events.md). */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { DeviceStore } from "../../../src/app/base/app-ports.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";

const confidantNames = ["bob", "carol", "dave"];

/** Creates a scene in which Alice has saved a note on her laptop, and three confidants store it. */
async function saveOnLaptop() {
  const { clock, join } = createAppNetwork({ crypto: createSimulatedCrypto() });
  const startConfidants = () =>
    confidantNames.map((name, index) => join(name, { meshIp: `100.64.0.${index + 2}` }));
  const open = async (deviceStore: DeviceStore | undefined, seconds: number) => {
    const nara = join("alice", { meshIp: "100.64.0.1", deviceStore });
    await clock.pass({ seconds });
    return nara;
  };
  const stop = (...naras: readonly AppNara[]) =>
    Promise.all([...naras.map((nara) => nara.stop()), clock.pass({ minutes: 1 })]);
  const save = async (nara: AppNara, text: string) =>
    (await Promise.all([nara.writeNote(text), clock.pass({ seconds: 15 })]))[0];
  const laptop = createMemoryDevice();
  const confidants = startConfidants();
  const alice = await open(laptop, 30);
  await save(alice, "water the fern");
  return { clock, join, startConfidants, open, stop, save, laptop, confidants, alice };
}

const textsOf = async (nara: AppNara) => {
  const { note, earlier } = await unwrap(nara.readNote());
  return [note?.text, earlier?.text];
};

test("the note survives if all confidants restart while its owner is offline, and is replicated to them again", async () => {
  const { alice, confidants, laptop, open, stop, startConfidants } = await saveOnLaptop();
  await stop(alice);
  await stop(...confidants);
  startConfidants();
  const reopened = await open(laptop, 15);
  expect(reopened.view().stash.confidants).toEqual(confidantNames);
  await stop(reopened);
  expect(await textsOf(await open(undefined, 15))).toEqual(["water the fern", undefined]);
});

test("without any neighbour, a note is saved locally and is restored at the next start", async () => {
  const { alice, confidants, laptop, open, stop, save } = await saveOnLaptop();
  await stop(...confidants);
  expect(await save(alice, "feed the cat")).toMatchObject({ ok: true });
  await stop(alice);
  expect(await textsOf(await open(laptop, 0.1))).toEqual(["feed the cat", undefined]);
});

test.for([0, 5, 10])(
  "a note that has waited %d s for confidants is replicated as soon as they have said hey_there",
  async (seconds) => {
    const { alice, confidants, clock, stop, save, startConfidants } = await saveOnLaptop();
    await stop(...confidants);
    await save(alice, "feed the cat");
    await clock.pass({ seconds });
    startConfidants();
    await clock.pass({ seconds: 10 });
    expect(alice.view().stash.confidants.toSorted()).toEqual(confidantNames);
  },
);

test("another nara on the same device does not get the note", async () => {
  const { laptop, join, clock } = await saveOnLaptop();
  const other = join("erin", { deviceStore: laptop });
  await clock.pass({ seconds: 1 });
  expect((await unwrap(other.readNote())).note).toBeUndefined();
});

test("a stale local copy is replaced by the newer note from another device", async () => {
  const { alice, laptop, open, stop, save } = await saveOnLaptop();
  await stop(alice);
  const phone = await open(createMemoryDevice(), 15);
  await save(phone, "feed the cat");
  await stop(phone);
  expect(await textsOf(await open(laptop, 15))).toEqual(["feed the cat", undefined]);
});

test("after conflicting edits on two devices, both texts are retained until the user replaces both", async () => {
  const { alice, laptop, open, stop, save, join, clock } = await saveOnLaptop();
  await stop(alice);
  const withoutMesh = join("alice", { deviceStore: laptop });
  await clock.pass({ seconds: 1 });
  await save(withoutMesh, "milk");
  await stop(withoutMesh);
  const phone = await open(undefined, 15);
  await save(phone, "bread");
  await stop(phone);
  await stop(await open(laptop, 15));
  const reopened = await open(laptop, 0.1);
  expect(await textsOf(reopened)).toEqual(["bread", "milk"]);
  await save(reopened, "bread and butter");
  expect(await textsOf(reopened)).toEqual(["bread and butter", "milk"]);
  const { note, earlier } = await unwrap(reopened.readNote());
  await unwrap(reopened.writeNote("bread and milk", [note!.savedAtMs, earlier!.savedAtMs]));
  expect(await textsOf(reopened)).toEqual(["bread and milk", undefined]);
});

test("a save before the local copy has loaded does not destroy the stored note", async () => {
  const { alice, confidants, laptop, open, stop, save, clock } = await saveOnLaptop();
  await stop(alice, ...confidants);
  const list = (key: string) =>
    new Promise<void>((resolve) => clock.after(5000, resolve)).then(() => laptop.list(key));
  const hurried = await open({ ...laptop, list }, 1);
  await save(hurried, "milk");
  await stop(hurried);
  expect(await textsOf(await open(laptop, 0.1))).toEqual(["milk", "water the fern"]);
});

test("if local storage fails, confidants still return the note, but a save is an error", async () => {
  const { alice, open, stop, save } = await saveOnLaptop();
  await stop(alice);
  const fail = () => Promise.reject(new Error("no disk"));
  const reopened = await open({ list: fail, write: fail }, 15);
  expect((await unwrap(reopened.readNote())).note?.text).toBe("water the fern");
  expect(await save(reopened, "milk")).toMatchObject({ ok: false });
});

test("a corrupt local copy is replaced by the confidants' copy", async () => {
  const { alice, confidants, open, stop } = await saveOnLaptop();
  await stop(alice);
  const damaged = createMemoryDevice();
  await damaged.write([[`note of ${alice.runtime.me.id}`, "not a note"]]);
  await stop(await open(damaged, 15), ...confidants);
  expect(await textsOf(await open(damaged, 0.1))).toEqual(["water the fern", undefined]);
});
