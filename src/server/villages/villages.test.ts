import { expect, test } from "vitest";
import { forEachFault, withFaults } from "../../../tests/support/faulty-store.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { emptyBlocklist } from "../../relay/admission/blocklist.ts";
import type { ClientIp } from "../../relay/admission/client-ips.ts";
import { createMemoryNames, createNameQuotas } from "../../relay/base/memory-names.ts";
import { withProvisionalNames } from "../../relay/base/provisional-names.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createContext } from "../base/context.ts";
import { createMemoryBus } from "../cluster/bus.ts";
import { createLeases } from "../cluster/leases.ts";
import { createOccupancy } from "../cluster/occupancy.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { openBridge } from "./bridge.ts";
import { labelOf, ofWebsite, villageNumbered } from "./village-id.ts";
import { createVillages } from "./villages.ts";

const clientIp = { mayRequest: () => true, acquireSlot: () => () => {} } as unknown as ClientIp;

/** Creates a cluster in memory. `log` records on which server the residents start and stop. */
function createServers() {
  const clock = createVirtualClock();
  const [store, bus, log] = [
    withFaults(createMemoryStore(clock)),
    createMemoryBus(),
    [] as string[],
  ];
  const context = { clock, random: createSystemRandom(), crypto: createNobleCrypto() };
  const start = (name: string, leases = createLeases(context, store)) => {
    const villages = createVillages({
      holdsAddress: () => false,
      ...createContext(() => {}, clock),
      ...context,
      store,
      leases,
      websites: [],
      erasures: { hasName: () => false, hasKey: () => false },
      names: withProvisionalNames(createMemoryNames(clock), undefined, () => {}),
      quotaOf: createNameQuotas(clock),
      blocklist: emptyBlocklist,
      occupancy: createOccupancy(clock, bus),
      routesGreetings: false,
      uplinkOf: (village) => openBridge(bus, labelOf(village)),
    });
    villages.startHosting(async (village) => {
      const note = (what: string) =>
        void (
          village.kind !== "first" &&
          log.push(`${village.kind === "website" ? village.site : village.number} ${what} ${name}`)
        );
      note("starts at");
      return {
        joined: Promise.resolve(),
        stop: async (isReplaced) => note(isReplaced ? "is lost at" : "stops at"),
      };
    });
    const seat = (village: number | string) => {
      const taken = villages.seat(idOf(village), clientIp);
      return taken.ok ? taken.value : expect.fail(taken.error);
    };
    return { villages, seat };
  };
  return { clock, store, log, start };
}

test.for([2, "blog.example"])(
  "village %s has residents on exactly one server while it is occupied, and then closes",
  async (village) => {
    const { clock, log, start } = createServers();
    const [a, b] = [start("a"), start("b")];
    const [alice, bob] = [a.seat(village), b.seat(village)];
    alice.leave();
    await clock.pass({ minutes: 5 });
    expect(log).toEqual([`${village} starts at a`]);
    bob.leave();
    await clock.pass({ seconds: 70 });
    expect(log).toEqual([`${village} starts at a`, `${village} stops at a`]);
    expect([a, b].map(({ villages }) => villages.plazaOf(idOf(village)))).toEqual([
      undefined,
      undefined,
    ]);
  },
);

test("when a server stops, another one takes over its residents within seconds", async () => {
  const { clock, log, start } = createServers();
  const [a, b] = [start("a"), start("b")];
  for (const { seat } of [a, b]) seat(2);
  await clock.pass({ seconds: 1 });
  await Promise.all([a.villages.stopHosting(), clock.pass({ seconds: 3 })]);
  expect(log).toEqual(["2 starts at a", "2 stops at a", "2 starts at b"]);
});

test("a server with spare capacity takes over a village, even if it has many others open", async () => {
  const { clock, log, start } = createServers();
  const [a, b, c] = [start("a"), start("b"), start("c")];
  c.villages.hostAtMost(2);
  for (const village of [2, 3, 4]) a.seat(village);
  b.seat(5);
  await clock.pass({ seconds: 1 });
  for (const village of [2, 3, 4, 5]) c.seat(village);
  await clock.pass({ seconds: 1 });
  await Promise.all([b.villages.stopHosting(), clock.pass({ seconds: 3 })]);
  expect(log.slice(-2)).toEqual(["5 stops at b", "5 starts at c"]);
});

test("residents whose lease is lost are stopped as replaced", async () => {
  const { clock, log, start } = createServers();
  let isHeld = true;
  const lease = { isHeld: () => isHeld, release: async () => {} };
  start("a", { take: async () => (isHeld ? lease : undefined) }).seat(2);
  await clock.pass({ seconds: 1 });
  isHeld = false;
  await clock.pass({ seconds: 10 });
  expect(log).toEqual(["2 starts at a", "2 is lost at a"]);
});

test("a full server evicts an empty village for a new one, but never an occupied one", async () => {
  const { clock, log, start } = createServers();
  const { villages, seat } = start("a");
  villages.hostAtMost(2);
  const alice = seat(2);
  await clock.pass({ seconds: 1 });
  expect(villages.seat(villageNumbered(3), clientIp)).toMatchObject({
    error: expect.stringContaining("village limit"),
  });
  alice.leave();
  seat(3);
  await clock.pass({ seconds: 1 });
  expect(log).toEqual(["2 starts at a", "2 stops at a", "3 starts at a"]);
});

test("the residents start once the store has recovered from a failure", () =>
  forEachFault(async (fault) => {
    const { clock, store, log, start } = createServers();
    await store.during(fault, () => {
      start("a").seat(2);
      return clock.pass({ seconds: 4 });
    });
    await clock.pass({ seconds: 30 });
    expect(log).toEqual(["2 starts at a"]);
  }));

function idOf(village: number | string) {
  return typeof village === "string" ? ofWebsite(village) : villageNumbered(village);
}
