import { expect, test } from "vitest";
import { unwrap } from "../../../nara/testing/unwrap.ts";
import type { AppNara } from "../../app-nara.ts";
import { createIdleNara } from "../../testing/idle-nara.ts";
import { userDataService } from "../../user-data/user-data.ts";
import { type AlbumItem, type AlbumQuery, albumService } from "./album.ts";

const { name, id, aura, personality } = createIdleNara().view().me;
const albumItem = (atMs: number, kind: AlbumItem["kind"] = "game"): AlbumItem => ({
  id: `${kind} ${atMs}`,
  kind,
  nara: { name, id, aura, personality },
  atMs,
  sentAtMs: 0,
  text: "",
  marks: [],
});

const add = (nara: AppNara, items: readonly AlbumItem[]) =>
  nara.runtime.apiOf(albumService).add(() => items);

test("items from several devices are listed once, newest first", async () => {
  const [phone, laptop] = [createIdleNara(), createIdleNara()];
  await add(phone, [albumItem(1), albumItem(2)]);
  await add(phone, [{ ...albumItem(1), text: "ignored" }]);
  await add(laptop, [albumItem(2), albumItem(3)]);
  const { revision } = phone.view().album;
  await phone.runtime
    .apiOf(userDataService)
    .merge([...laptop.runtime.apiOf(userDataService).records.values()]);
  expect(phone.view().album.revision).not.toBe(revision);
  expect(await phone.listAlbumItems()).toMatchObject({
    value: [albumItem(3), albumItem(2), albumItem(1)],
  });
});

test("the album never evicts an item", async () => {
  const nara = createIdleNara();
  const games = Array.from({ length: 600 }, (_, index) => albumItem(index + 2));
  await add(nara, [albumItem(0, "postcard"), albumItem(1)]);
  await add(nara, games);
  expect(await nara.listAlbumItems()).toMatchObject({
    value: [...games.reverse(), albumItem(1), albumItem(0, "postcard")],
  });
});

test("a resident's postcard is stored in the album, but does not enable sync", async () => {
  const nara = createIdleNara();
  await add(nara, [albumItem(1, "resident-postcard")]);
  expect(await nara.listAlbumItems()).toMatchObject({ value: [albumItem(1, "resident-postcard")] });
  expect(nara.view().sync.hasUserData).toBe(false);
});

test("a query returns only the part of the album that it asks for", async () => {
  const nara = createIdleNara();
  const mark = { nara: "alice", aura, stamp: "", atMs: 0, signature: "" };
  const items = Array.from({ length: 300 }, (_, atMs) => ({
    ...albumItem(atMs, atMs % 2 === 0 ? "postcard" : "game"),
    marks: atMs % 100 === 0 ? [mark] : [],
  }));
  await add(nara, items);
  const timesOf = async (query: AlbumQuery) =>
    (await unwrap(nara.listAlbumItems(query))).map(({ atMs }) => atMs);
  expect(await timesOf({ kinds: ["postcard"], count: 2 })).toEqual([298, 296]);
  expect(await timesOf({ kinds: ["game"], count: 1, sinceMs: 295 })).toEqual([299, 297, 295]);
  expect(await timesOf({ count: 0, sinceMs: 298 })).toEqual([299, 298]);
  expect(await timesOf({ nara: "alice" })).toEqual([200, 100, 0]);
  expect(await unwrap(nara.countAlbumItems({ kinds: ["game"] }))).toBe(150);
  expect(await unwrap(nara.listPostcardReturns())).toHaveLength(150);
});
