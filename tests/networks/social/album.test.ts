/** Tests what a nara adds to the album by itself, without a page. */
import { expect, test } from "vitest";
import type { DeviceStore } from "../../../src/app/base/app-ports.ts";
import { collectAlbumItems } from "../../../src/app/device/album-collector.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { residentNews } from "../../../src/locales/en/resident-news.ts";
import { createListeners } from "../../../src/nara/base/listeners.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { browserHost as host } from "../../support/lively-village.ts";
import { startPostNetwork } from "../../support/post-network.ts";

async function openVillage(deviceStore: DeviceStore = createMemoryDevice()) {
  const network = await startPostNetwork();
  const ana = await network.open("ana", { host, deviceStore });
  const storageChanges = createListeners<void>();
  collectAlbumItems(ana, residentNews, storageChanges.add);
  const ben = await network.open("ben", { host });
  await network.clock.pass({ minutes: 2 });
  const album = () => network.during(unwrap(ana.listAlbumItems()));
  const kinds = async () => (await album()).map(({ kind }) => kind);
  return { ...network, ana, ben, storageChanges, album, kinds };
}

test("the album gets the user's postcards, games and stamps", async () => {
  const { ana, ben, done, kinds } = await openVillage();
  await done(ben.play("ana", "rock"));
  await done(ben.sendPostcard("from Ben"));
  expect(await kinds()).toEqual([]);

  await done(ana.answerPostcard(ana.view().postcards.carriedCards[0]!.id, "🌸"));
  await done(ana.play("ben", "rock"));
  await done(ana.sendPostcard("from Ana"));
  await done(ben.answerPostcard(ben.view().postcards.carriedCards[0]!.id, "🌸"));
  expect(await kinds()).toEqual(["stamp", "postcard", "game", "stamp"]);
});

test("a character's news enters the album once, and neither a welcome nor a copy by a person does", async () => {
  const { ana, ben, residents, done, album } = await openVillage();
  const [first = "", second = ""] = residentNews.pim;
  for (const text of ["welcome, ana!", second, second])
    await done(residents[0]!.sendPostcard(text));
  await done(ben.sendPostcard(first));
  expect(ana.view().postcards.carriedCards).toHaveLength(3);
  expect(await album()).toMatchObject([{ id: "resident-postcard pim news 1", text: second }]);
  expect(ana.view().sync.hasUserData).toBe(false);
});

test("an item that could not be written is stored when the storage recovers", async () => {
  const device = createMemoryDevice();
  let isFull = false;
  const { ana, done, kinds, storageChanges, clock } = await openVillage({
    ...device,
    write: (entries) => (isFull ? Promise.reject(new Error("full")) : device.write(entries)),
  });
  isFull = true;
  await done(ana.play("ben", "rock"));
  expect(await kinds()).toEqual([]);
  isFull = false;
  storageChanges.notify();
  await clock.pass({ seconds: 1 });
  expect(await kinds()).toEqual(["game"]);
});
