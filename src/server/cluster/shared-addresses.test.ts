import { expect, test } from "vitest";
import { createPublicAddresses } from "../../relay/mesh/public-addresses.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryBus } from "./bus.ts";
import { shareAddresses } from "./shared-addresses.ts";

test("two servers share four addresses, even if they give them out at the same moment", async () => {
  const [clock, bus] = [createVirtualClock(), createMemoryBus()];
  const servers = [0, 1].map(() =>
    createPublicAddresses({
      clock,
      otherRelays: shareAddresses(clock, bus),
      isPublic: () => true,
      onChange() {},
    }),
  );
  const names = [..."abcdefgh"];
  for (const [index, name] of names.entries())
    servers[index % 2]?.join({ name, address: name, isResident: false });
  for (let second = 0; second < 4; second++) {
    await clock.pass({ seconds: 1 });
    await new Promise(setImmediate);
  }
  for (const { holdsAddress } of servers)
    expect(names.filter((name) => holdsAddress(name, name))).toEqual([..."abcd"]);
});
