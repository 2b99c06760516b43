/**
 * Tests the daily dream of a user who opens the page occasionally, on several devices
 * (docs/explanation/interface.md).
 */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { characters } from "../../../src/app/base/characters.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { browserHost } from "../../support/lively-village.ts";
import { startPostNetwork } from "../../support/post-network.ts";

const firstDay = 20_000;

async function startDreamNetwork() {
  const network = await startPostNetwork();
  const { open, done } = network;
  /** Opens the nara and runs the commands that a page runs when the user opens it on `day`. */
  const visit = async (name: string, day: number, options?: Parameters<typeof open>[1]) => {
    const nara = await open(name, options);
    await done(nara.growPlant(day));
    await done(nara.beginVisit(day), 4);
    await done(nara.rememberCompany());
    return nara;
  };
  return { ...network, visit };
}

function dreamOf(nara: AppNara) {
  const { today } = nara.view().dreams;
  return today.state === "dream" ? today.dream : undefined;
}

test("the first day offers one nap, with the neighbours in its dream", async () => {
  const { visit, done, residents } = await startDreamNetwork();
  const ana = await visit("ana", firstDay);
  expect(ana.view().dreams.today.state).toBe("nap");
  expect(ana.view().sync.hasUserData).toBe(false);
  await done(ana.takeNap());
  await done(ana.takeNap());
  expect(ana.view().dreams).toMatchObject({ count: 1, today: { isNewPlace: true } });
  expect(
    dreamOf(ana)
      ?.companions.map(({ name }) => name)
      .sort(),
  ).toEqual(residents.map(({ name }) => name));
  await done(ana.dismissDream());
  expect(ana.view().dreams).toMatchObject({ count: 1, today: { state: "nothing" } });
});

test("all devices show the same dream on a given day, and dismissing it syncs between them", async () => {
  const { visit, close, done } = await startDreamNetwork();
  const laptop = { deviceStore: createMemoryDevice() };
  await close(await visit("ana", firstDay));
  const onPhone = await visit("ana", firstDay + 1);
  const dream = dreamOf(onPhone);
  expect(dream).toMatchObject({ day: firstDay + 1, isNap: false });
  await close(onPhone);

  const onLaptop = await visit("ana", firstDay + 1, laptop);
  expect(dreamOf(onLaptop)).toEqual(dream);
  await done(onLaptop.dismissDream());
  await close(onLaptop);
  expect((await visit("ana", firstDay + 1)).view().dreams).toMatchObject({
    count: 1,
    today: { state: "nothing" },
  });
});

test("dismissed dreams stay dismissed when the local date goes back, and no day counts twice", async () => {
  const { visit, close, done } = await startDreamNetwork();
  await close(await visit("ana", firstDay));
  const states = [];
  for (const day of [1, 2, 1, 2, 3]) {
    const ana = await visit("ana", firstDay + day);
    const { dreams, plant } = ana.view();
    states.push(dreams.today.state);
    expect(plant.steps).toBe(dreams.count);
    await done(ana.dismissDream());
    await close(ana);
  }
  expect(states).toEqual(["dream", "dream", "nothing", "nothing", "dream"]);
});

test("without a server or neighbours, a nara dreams of the naras from its last session", async () => {
  const { visit, close, during, residents } = await startDreamNetwork();
  await close(await visit("ana", firstDay));
  for (const resident of residents) await during(resident.stop());
  const ana = await visit("ana", firstDay + 14, { server: undefined });
  const nicknames = dreamOf(ana)?.companions.map(({ nickname }) => nickname);
  expect(nicknames?.sort()).toEqual(["Oda", "Pim"]);
});

test("a friend appears in the next dream, and receives its picture in a letter", async () => {
  const { visit, open, close, done } = await startDreamNetwork();
  const [before, ben] = [await visit("ana", firstDay), await open("ben")];
  await done(ben.acceptInvitation((await done(before.invite())).code));
  await close(before);

  const ana = await visit("ana", firstDay + 1);
  const dream = dreamOf(ana)!;
  expect(dream).toMatchObject({ place: "mountain", companions: [{ name: "ben" }, {}] });
  await done(ana.sendDream(ben.runtime.me.publicKey, "Ben was a mountain", dream));
  const letter = ben.view().friends.all[0]?.lastLetter;
  expect(letter?.text).toBe("Ben was a mountain");
  expect(letter?.dream).toEqual({
    place: "mountain",
    dreamer: dream.dreamer,
    companions: dream.companions.map(({ nickname: _, ...portrait }) => portrait),
  });
});

test("a stranger's nickname is never stored in a dream", async () => {
  const { visit, open, close, done, clock, residents } = await startDreamNetwork();
  for (const resident of residents) void resident.stop();
  const stranger = await open("mallory", { host: browserHost });
  await done(stranger.setPreferences({ nickname: "something rude" }));
  const ana = await visit("ana", firstDay);
  await clock.pass({ minutes: 20 });
  expect(ana.neighbour("mallory")?.status.nickname).toBe("something rude");
  await done(ana.takeNap());
  expect(dreamOf(ana)?.companions).toMatchObject([{ name: "mallory" }]);
  expect(await done(ana.exportUserData())).not.toContain("rude");
  await close(ana);
});

test("a passer-by is in no dream, even after a tease, and a regular is", async () => {
  const { visit, open, close, done, clock } = await startDreamNetwork();
  await open("regular", { host: browserHost });
  const before = await visit("ana", firstDay);
  await clock.pass({ minutes: 20 });
  const passerBy = await open("passer-by", { host: browserHost });
  await clock.pass({ minutes: 2 });
  await done(passerBy.tease("ana"));
  await done(before.rememberCompany());
  await close(passerBy);
  await close(before);
  const names = new Set<string>();
  for (let day = 1; day <= 6; day++) {
    const ana = await visit("ana", firstDay + day);
    for (const { name } of dreamOf(ana)!.companions) names.add(name);
    await close(ana);
  }
  expect([names.has("regular"), names.has("passer-by")]).toEqual([true, false]);
});

test("a visit after a week or more is a return", async () => {
  const { open, done } = await startDreamNetwork();
  const ana = await open("ana");
  const returns = [];
  for (const day of [0, 6, 13, 14, 30]) {
    await done(ana.growPlant(firstDay + day));
    returns.push((ana.view().plant.returnDay ?? firstDay) - firstDay);
  }
  expect(returns).toEqual([0, 0, 13, 13, 30]);
});

test("each of 30 daily visits adds a new item, and nothing is lost after two weeks away", async () => {
  const { visit, close, done, clock } = await startDreamNetwork();
  const album = new Set<string>();
  /**
   * Opens the nara, collects everything that the home screen offers, and returns the number of new
   * album items.
   */
  const collect = async (day: number): Promise<number> => {
    const ana = await visit("ana", day);
    const { dreams } = ana.view();
    if (dreams.today.state === "nap") await done(ana.takeNap());
    await done(ana.meetResidents(day));
    for (const character of characters) await done(ana.openPresent(character));
    await done(ana.dismissDream());

    const items = [
      ...(await done(ana.listDreams())).map(({ place, caption }) => `${place} ${caption}`),
      ...ana
        .view()
        .presents.characters.flatMap(({ id, presents }) =>
          presents.filter(({ state }) => state === "opened").map(({ part }) => `${id} ${part}`),
        ),
    ];
    expect(items).toEqual(expect.arrayContaining([...album]));
    const before = album.size;
    for (const item of items) album.add(item);
    await close(ana);
    return album.size - before;
  };

  const gains: number[] = [];
  for (let day = 0; day < 30; day++) {
    gains.push(await collect(firstDay + day));
    await clock.sleep({ hours: 24 });
  }
  expect(Math.min(...gains)).toBe(1);
  // The album has 30 dreams, and all presents, although the village has only two residents.
  expect(album.size).toBe(30 + 21);

  await clock.sleep({ hours: 14 * 24 });
  expect(await collect(firstDay + 44)).toBe(1);
});
