import { expect, test } from "vitest";
import { mintIdentity, withNextName } from "../nara/identity/identity.ts";
import { unwrap } from "../nara/testing/unwrap.ts";
import { isAttentive } from "../nara/trust/personality-filter.ts";
import { createSeededRandom } from "../simulation/seeded-random.ts";
import { mintAsWished, renameAsWished } from "./attentive.ts";
import { createTestNetwork } from "./testing.ts";

test("new naras store the teases of people, which almost half of all naras ignore", async () => {
  const network = createTestNetwork();
  const teaser = await network.join();
  for (let count = 0; count < 3; count++) {
    const nara = await network.join();
    await network.clock.advance(30_000);
    await unwrap(network.run(teaser.tease(nara.name)));
    await network.clock.advance(1000);
    expect(nara.events({ types: ["tease"] })).toContainEqual(
      expect.objectContaining({ actor: teaser.name, target: nara.name, reason: "random" }),
    );
  }
});

const identities = Array.from({ length: 20 }, (_, byte) =>
  mintIdentity(new Uint8Array(32).fill(byte)),
);

test("new souls are attentive, unless the program allows any personality", () => {
  const network = createTestNetwork();
  const areAttentive = (options: { attentive?: boolean }) =>
    identities.map(() => isAttentive(network.create(options).view().me.personality));
  expect(areAttentive({})).not.toContain(false);
  expect(areAttentive({ attentive: false })).toContain(false);
});

test("a given soul keeps its personality", () => {
  const network = createTestNetwork();
  for (const { soulText: soul, personality } of identities)
    expect(network.create({ soul }).view().me.personality).toEqual(personality);
});

test("a new nara whose name is taken stays attentive, and any nara can take the name that it owns", () => {
  const random = createSeededRandom(1);
  for (const identity of identities) {
    const renamed = renameAsWished({}, mintAsWished({}, random), undefined)!;
    expect(isAttentive(renamed.personality)).toBe(true);
    const next = withNextName(identity)!;
    expect(renameAsWished({}, identity, next.name)).toEqual(next);
  }
});

test("naras that call no command neither tease nor follow trends, until they are told to", async () => {
  const network = createTestNetwork();
  const naras = [await network.join(), await network.join(), await network.join()];
  const watchFor = async (minutes: number) => {
    let sawTrend = false;
    for (let minute = 0; minute < minutes; minute++) {
      await network.clock.advance(60_000);
      sawTrend ||= naras.some((nara) => nara.view().neighbours.some(({ trend }) => trend));
    }
    return {
      sawTrend,
      sawTease: naras.some((nara) => nara.events({ types: ["tease"] }).length > 0),
    };
  };
  expect(await watchFor(12)).toEqual({ sawTrend: false, sawTease: false });
  for (const nara of naras)
    await unwrap(nara.setPreferences({ teasesOthers: true, followsTrends: true }));
  expect(await watchFor(12)).toEqual({ sawTrend: true, sawTease: true });
});
