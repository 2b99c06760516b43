/** Tests concurrent edits of the note on devices that merge their user data later. */
import { expect, test } from "vitest";
import { unwrap } from "../../../nara/testing/unwrap.ts";
import { createVirtualClock, type VirtualClock } from "../../../simulation/virtual-clock.ts";
import { createIdleNara } from "../../testing/idle-nara.ts";
import { createMemoryDevice } from "../../testing/memory-device.ts";

function openDevice(clock: VirtualClock) {
  const nara = createIdleNara([], clock, { device: createMemoryDevice() });
  return {
    nara,
    async save(text: string) {
      await clock.advance(1000);
      await unwrap(nara.writeNote(text));
    },
    /** Saves a text in place of both versions that the user sees. */
    async merge(text: string) {
      const { note, earlier } = await unwrap(nara.readNote());
      await unwrap(nara.writeNote(text, [note!.savedAtMs, earlier!.savedAtMs]));
    },
    pull: async (other: { nara: typeof nara }) =>
      unwrap(nara.importUserData(await unwrap(other.nara.exportUserData()))),
    async shown() {
      const { note, earlier } = await unwrap(nara.readNote());
      return [note?.text, earlier?.text];
    },
  };
}

test.each([5, 33, 100])("an offline edit is offered after %i saves elsewhere", async (saves) => {
  const clock = createVirtualClock();
  const [phone, laptop] = [openDevice(clock), openDevice(clock)];
  await laptop.save("shared");
  await phone.pull(laptop);
  await phone.save("offline");
  for (let save = 1; save <= saves; save++) await laptop.save(`version ${save}`);
  await phone.pull(laptop);
  await laptop.pull(phone);
  for (const device of [phone, laptop])
    expect(await device.shown()).toEqual([`version ${saves}`, "offline"]);

  await laptop.save("unrelated");
  expect(await laptop.shown()).toEqual(["unrelated", "offline"]);
  await laptop.merge("merged");
  for (let save = 1; save <= saves; save++) await laptop.save(`merged ${save}`);
  await phone.pull(laptop);
  for (const device of [phone, laptop])
    expect(await device.shown()).toEqual([`merged ${saves}`, undefined]);
});

test("concurrent edits are offered one at a time, and equal texts only once", async () => {
  const clock = createVirtualClock();
  const laptop = openDevice(clock);
  for (const text of ["one", "two", "two", "three"]) {
    const other = openDevice(clock);
    await other.save(text);
    await laptop.pull(other);
  }
  expect(await laptop.shown()).toEqual(["three", "two"]);
  await laptop.merge("two, three");
  expect(await laptop.shown()).toEqual(["two, three", "one"]);
});
