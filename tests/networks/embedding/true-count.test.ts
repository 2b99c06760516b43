/**
 * The rule of a website village: one reader is one nara, which is counted and drawn awake only while
 * the reader is present, and drawn asleep only if the reader may return as that nara.
 */
import { expect, test } from "vitest";
import { provideAppPorts } from "../../../src/app/base/app-ports.ts";
import { transientGuestService } from "../../../src/app/base/transient-guest.ts";
import { createViewableNara } from "../../../src/app/view/viewable-nara.ts";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { chauTopic } from "../../../src/nara/events/presence.ts";
import { nameFromSeed } from "../../../src/nara/identity/names.ts";
import { createNara } from "../../../src/nara/nara.ts";
import { openRecentGuests } from "../../../src/server/residents/recent-guests.ts";
import { startWebsiteResidents } from "../../../src/server/residents/residents.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { register } from "../../../src/server/store/name-row.ts";
import { openNameRows } from "../../../src/server/store/name-rows.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { isGuest, neighboursIn } from "../../../src/ui/embed/village/shown-in-village.ts";
import { createNetworkOf, type JoinOptions, seedOf } from "../../support/network.ts";

interface GuestOptions extends JoinOptions {
  readonly hasStorage: boolean;
}

function createVillage(seed: number) {
  const { clock, crypto, broker, join } = createNetworkOf(
    (deps, options?: GuestOptions) =>
      createViewableNara({
        ...deps,
        services: [provideAppPorts({}), ...(options?.hasStorage ? [] : [transientGuestService])],
      }),
    { crypto: createSimulatedCrypto(), plazaLatencyMs: 20 },
  );
  const random = createSeededRandom(seed);
  const store = createMemoryStore(clock);
  const rows = openNameRows({ store, clock });
  const blocklist = { hasNara: () => false };
  const recent = openRecentGuests({ store, rows, clock, blocklist, warn() {} });
  const startResidents = () =>
    startWebsiteResidents(
      {
        clock,
        crypto,
        random,
        log() {},
        create: (identity, ports) => createNara({ identity, ports }),
        isQuiet: () => true,
        rememberGuests: (neighbours) => recent.remember("blog.example", neighbours),
      },
      broker.plaza,
    );
  let residents = startResidents();
  let born = 0;
  /** The names as which a reader may return. */
  const stored = new Set<string>();

  const createReader = (hasStorage: boolean) => {
    let name: string | undefined;
    let guest: ReturnType<typeof join> | undefined;
    let lastWill: string | undefined;
    const setLastWill = (chau: string | undefined): void => {
      lastWill = chau;
    };
    /** What the server does when a guest without storage disconnects. */
    const publishWill = (): void => {
      if (guest && lastWill && !hasStorage) broker.inject(chauTopic, utf8(lastWill));
    };
    const visit = (): void => {
      name ??= nameFromSeed(seedOf(`guest ${born++}`));
      guest ??= join(name, {
        hasStorage,
        setLastWill,
        wrapMesh: (mesh) => ({ ...mesh, villageKind: "website" }),
      });
      if (hasStorage) stored.add(name);
    };
    const leave = async (): Promise<void> => {
      publishWill();
      const stopped = hasStorage ? guest?.stop() : guest?.stopWithoutChau();
      await Promise.all([stopped, clock.pass({ seconds: 1 })]);
      guest = undefined;
      if (!hasStorage) name = undefined;
    };
    return {
      guest: () => guest,
      visit,
      leave,
      reload: () => leave().then(visit),
      loseConnection() {
        if (guest) broker.cut(guest.name);
        publishWill();
      },
      async keep() {
        if (guest === undefined) return;
        const { publicKey } = guest.view().me;
        const nowMs = msOf(clock.nowNs());
        await rows.update(guest.name, (row) => register(row, publicKey, nowMs, nowMs));
        stored.delete(guest.name);
        await leave();
        name = undefined;
        visit();
      },
      /** The reader's chau and last will are lost with the server. */
      async leaveAtRestart() {
        broker.down();
        await leave();
        await Promise.all([residents.stop(false), clock.pass({ seconds: 5 })]);
        broker.up();
        residents = startResidents();
        await clock.pass({ seconds: 1 });
      },
    };
  };
  const sleepers = async () => (await recent.list("blog.example")).map(({ name }) => name);
  return { clock, random, stored, createReader, sleepers };
}

type Reader = ReturnType<ReturnType<typeof createVillage>["createReader"]>;

/** Returns, for each reader who is present, the other guests that it sees awake, and the true ones. */
function censusOf(readers: readonly Reader[]) {
  const guests = readers.flatMap(({ guest }) => guest() ?? []);
  return guests.map((guest) => ({
    seen: neighboursIn(guest.view())
      .map(({ name }) => name)
      .filter(isGuest)
      .sort(),
    present: guests.flatMap(({ name }) => (name === guest.name ? [] : [name])).sort(),
  }));
}

const actions = [
  "visit",
  "visit",
  "leave",
  "reload",
  "keep",
  "loseConnection",
  "leaveAtRestart",
] as const;

test.each([4, 5, 6, 7])(
  "in order %i of visits, reloads, keeps and restarts, the village counts truly",
  async (seed) => {
    const { clock, random, stored, createReader, sleepers } = createVillage(seed);
    const pick = <Item>(items: readonly Item[]) =>
      items[Math.floor(random.fraction() * items.length)]!;
    const readers = [true, true, false, false].map(createReader);
    for (const { visit } of readers) visit();
    await clock.pass({ seconds: 70 });
    expect((await sleepers()).sort()).toEqual([...stored].sort());
    for (let step = 0; step < 10; step++) {
      const action = pick(actions);
      await pick(readers)[action]();
      for (let seconds = 0; seconds < 60; seconds += 3) {
        for (const { seen, present } of censusOf(readers))
          expect(present, `${seconds} s after ${action}`).toEqual(expect.arrayContaining(seen));
        await clock.pass({ seconds: 3 });
      }
      for (const { seen, present } of censusOf(readers)) expect(seen, action).toEqual(present);
      expect([...stored], action).toEqual(expect.arrayContaining(await sleepers()));
    }
  },
);

test("in a crowd, those who stay and those who arrive after a restart count truly", async () => {
  const { clock, createReader } = createVillage(1);
  const readers = Array.from({ length: 16 }, () => createReader(true));
  for (const { visit } of readers) visit();
  await clock.pass({ seconds: 30 });
  await readers[0]!.leaveAtRestart();
  await clock.pass({ seconds: 45 });
  for (const { seen, present } of censusOf(readers)) expect(seen).toEqual(present);
  const newcomer = createReader(true);
  newcomer.visit();
  await clock.pass({ seconds: 15 });
  for (const { seen, present } of censusOf([...readers, newcomer])) expect(seen).toEqual(present);
});
