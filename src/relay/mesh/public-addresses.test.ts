import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createPublicAddresses } from "./public-addresses.ts";

/** Each letter is a nara, and capitals are residents. */
function start(first: string) {
  const clock = createVirtualClock();
  const addresses = createPublicAddresses({ clock, isPublic: () => true, onChange() {} });
  const join = (name: string) => addresses.join({ name, address: name, isResident: name < "a" });
  [...first].forEach(join);
  const holdersAfter = async (seconds: number) => {
    await clock.pass({ seconds });
    return [..."ABabcdef"].filter(addresses.addressOf).join("");
  };
  return { join, leave: addresses.leave, holdersAfter };
}

test("one resident and the first visitors get an address at once, and keep it", async () => {
  const { holdersAfter } = start("ABabcd");
  expect([await holdersAfter(0), await holdersAfter(300)]).toEqual(["Aabc", "Aabc"]);
});

test("a scarce address survives a reconnect, and passes on only after a cooldown", async () => {
  const { join, leave, holdersAfter } = start("abcdf");
  for (const name of "ab") leave(name, "closed");
  expect(await holdersAfter(20)).toBe("abcd");
  for (const name of "ae") join(name);
  expect([await holdersAfter(590), await holdersAfter(30)]).toEqual(["acd", "acdf"]);
});

test("after the first visitors, a passer-by gets no address, but one who stays does", async () => {
  const { join, leave, holdersAfter } = start("a");
  leave("a", "closed");
  await holdersAfter(35);
  join("b");
  expect([await holdersAfter(100), await holdersAfter(25)]).toEqual(["", "b"]);
});

test("a silent nara loses its address at once, and the next visitor has to stay for one", async () => {
  const { join, leave, holdersAfter } = start("a");
  leave("a", "silent");
  join("b");
  expect([await holdersAfter(0), await holdersAfter(125)]).toEqual(["", "b"]);
});

test("a resident that arrives late takes the address of the newest visitor", async () => {
  const { join, holdersAfter } = start("bcd");
  await holdersAfter(1);
  for (const name of "aAB") join(name);
  expect([await holdersAfter(0), await holdersAfter(300)]).toEqual(["Abcd", "Abcd"]);
});
