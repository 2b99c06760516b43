import { expect, test } from "vitest";
import { createIdleNara } from "../../testing/idle-nara.ts";
import type { Souvenir } from "./album.ts";

const { name, id, aura, personality } = createIdleNara().me();
const souvenir = (atMs: number, kind: Souvenir["kind"] = "game"): Souvenir => ({
  id: `${kind} ${atMs}`,
  kind,
  nara: { name, id, aura, personality },
  atMs,
  sentAtMs: 0,
  text: "",
  marks: [],
});

test("souvenirs of several pages and devices are listed once, newest first", async () => {
  const [phone, laptop] = [createIdleNara(), createIdleNara()];
  await phone.addSouvenirs([souvenir(1), souvenir(2)]);
  await phone.addSouvenirs([{ ...souvenir(1), text: "ignored" }]);
  await laptop.addSouvenirs([souvenir(2), souvenir(3)]);
  const { revision } = phone.view().album;
  await phone.runtime.userData.merge([...laptop.runtime.userData.records.values()]);
  expect(phone.view().album.revision).not.toBe(revision);
  expect(await phone.listSouvenirs()).toMatchObject({
    value: [souvenir(3), souvenir(2), souvenir(1)],
  });
});

test("the album never drops a souvenir", async () => {
  const nara = createIdleNara();
  const games = Array.from({ length: 600 }, (_, at) => souvenir(at + 2));
  await nara.addSouvenirs([souvenir(0, "postcard"), souvenir(1)]);
  await nara.addSouvenirs(games);
  expect(await nara.listSouvenirs()).toMatchObject({
    value: [...games.reverse(), souvenir(1), souvenir(0, "postcard")],
  });
});

test("a resident's postcard is in the album, but does not turn sync on", async () => {
  const nara = createIdleNara();
  await nara.addSouvenirs([souvenir(1, "resident-postcard")]);
  expect(await nara.listSouvenirs()).toMatchObject({ value: [souvenir(1, "resident-postcard")] });
  expect(nara.view().sync.hasUserData).toBe(false);
});
