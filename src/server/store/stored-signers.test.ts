import { expect, test } from "vitest";
import { testIdentityNamed } from "../../nara/testing/mesh-nara.ts";
import { createSimulatedCrypto } from "../../simulation/simulated-crypto.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryStore } from "./memory-store.ts";
import { encodeJson } from "./store.ts";
import { createStoredNames } from "./stored-names.ts";
import { locateBackup, openSignerList } from "./stored-signers.ts";
import { tables } from "./tables.ts";

test.each([1, 2])(
  "in village %i, a signer's name stays reserved, but an event alone reserves none",
  async (village) => {
    const clock = createVirtualClock();
    const store = createMemoryStore(clock);
    const names = createStoredNames({ store, clock });
    const signers = ["erin", "made-up"].map((name) =>
      testIdentityNamed(name, createSimulatedCrypto()),
    );
    await names.claim(signers[0]!, "server");
    await store.table(tables.homes).put("erin", encodeJson(village));
    for (let month = 0; month < 5; month++) {
      const list = openSignerList(locateBackup(store, village), {
        store,
        clock,
        village,
        residents: [],
      });
      await list.restore(month === 0 ? [] : signers, []);
      await list.write(signers, new Set(["erin"]));
      await clock.sleep({ hours: 30 * 24 });
    }
    const owners = await Promise.all(["erin", "made-up"].map(names.ownerOf));
    expect(owners).toEqual([signers[0]!.publicKey, undefined]);
  },
);
