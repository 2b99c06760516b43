import { expect, test } from "vitest";
import type { AppNara } from "../../app-nara.ts";
import type { CharacterId } from "../../base/characters.ts";
import { createIdleNara } from "../../testing/idle-nara.ts";
import { syncSetting } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";
import { countPresents, meetings, openedPresents } from "./presents.ts";

const pimOf = (nara: AppNara) => nara.view().presents.characters[0];

/** Meets the residents on `day`, opens all waiting presents, and returns who gave them. */
async function visit(nara: AppNara, day: number) {
  await nara.meetResidents(day);
  const givers = nara
    .view()
    .presents.characters.filter(({ presents }) => presents.some(({ state }) => state === "waiting"))
    .map(({ id }) => id);
  for (const id of givers) await nara.openPresent(id);
  return givers;
}

test("thirty daily visits bring all 21 presents, the first on day 2, and never two on one day", async () => {
  const nara = createIdleNara();
  const days: CharacterId[][] = [];
  for (let day = 1; day <= 30; day++) days.push(await visit(nara, day));
  expect(days.slice(0, 2)).toEqual([[], ["pim"]]);
  expect(days.filter((givers) => givers.length === 1)).toHaveLength(21);
  expect(nara.view().presents.presentCount).toBe(21);
  expect(countPresents(nara.runtime.apiOf(userDataService))).toBe(21);
});

test("an absence loses no progress, and unopened presents queue in story order", async () => {
  const nara = createIdleNara();
  for (const day of [1, 2, 3, 20, 21, 400, 401]) await nara.meetResidents(day);
  await nara.openPresent("pim");
  expect(pimOf(nara)?.presents.map(({ state }) => state)).toEqual(["opened", "waiting", "not-due"]);
});

test("a present cannot be opened before it is due", async () => {
  const nara = createIdleNara();
  await nara.meetResidents(1);
  await nara.openPresent("pim");
  expect(nara.view().presents.presentCount).toBe(0);
});

test("meetings on two devices are merged, a day counts once, and only opening a present enables sync", async () => {
  const [phone, laptop] = [createIdleNara(), createIdleNara()];
  const userData = phone.runtime.apiOf(userDataService);
  await phone.meetResidents(10);
  for (const day of [10, 11]) await laptop.meetResidents(day);
  await userData.merge([...laptop.runtime.apiOf(userDataService).records.values()]);
  expect(pimOf(phone)?.daysMet).toBe(2);
  expect(userData.get(syncSetting, "enabled")).toBeUndefined();
  await phone.openPresent("pim");
  expect(userData.get(syncSetting, "enabled")).toBe(true);
});

test("meetings after the end of a story are not stored", async () => {
  const nara = createIdleNara();
  for (let day = 1; day <= 40; day++) await visit(nara, day);
  expect(pimOf(nara)?.daysMet).toBe(21);
});

test("stored progress with only some characters is kept, and the others follow one at a time", async () => {
  const nara = createIdleNara();
  await nara.runtime.apiOf(userDataService).update((transaction) => {
    for (let day = 1; day <= 21; day++) transaction.set(meetings, `pim ${day}`, true, 0);
    for (const part of [0, 1, 2]) transaction.set(openedPresents, `pim ${part}`, true);
  });
  const days: CharacterId[][] = [];
  for (let day = 31; day <= 60; day++) days.push(await visit(nara, day));
  expect(days.filter((givers) => givers.length === 1)).toHaveLength(18);
  expect(nara.view().presents.presentCount).toBe(21);
});
